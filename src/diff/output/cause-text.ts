/** Says in words why a value has changed. */
import { describeLayer } from '../../ansible/layers/host-layers.js';
import type { Cause } from '../model/review.js';

/** Of many plays only one is named, to keep the heading short. */
export function reachText({ plays = [] }: Cause): string {
  const named = plays.length > 2 ? [plays[0], `${plays.length - 1} more`] : plays;
  return plays.length === 0 ? '' : `, in ${named.join(' and ')}`;
}

/** The reason in words: "tag web (order 20), which they now have". */
export function causeText(
  { kind, name, order, reason, over, plays = [] }: Cause,
  sets: 'sets' | 'gives' = 'sets',
): string {
  const subject = causeSubject(kind, name, order);
  switch (reason) {
    case 'edited':
      return subject;
    case 'joined':
      return `${subject}, which they now have`;
    case 'left':
      return `${subject}, which they no longer have`;
    case 'silent':
      // The hosts may have left the play, while its files are unchanged.
      return `${subject}, which no longer ${/^(?:inventory|host)$|_vars$|_files$/.test(kind) ? 'set' : sets} it${plays.length > 0 ? ' for them' : ''}`;
    case 'wins':
      return `${subject}, which now wins over ${over ?? ''}`;
  }
}

function causeSubject(
  kind: Cause['kind'],
  name: string | undefined,
  order: number | undefined,
): string {
  switch (kind) {
    case 'host':
      return "the host's own vars";

    case 'extra_vars':
      return '-e';

    case 'upstream':
      return `the upstream value${name?.includes(', ') === true ? 's' : ''} ${name ?? ''}`;
    case 'groups':
    case 'keyed_groups':
      return `${describeLayer({ kind, name, order })}: ${name ?? ''}`;
    default:
      return describeLayer({ kind, name, order });
  }
}
