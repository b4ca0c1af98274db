/**
 * Says in words why the value of a variable has changed for some hosts, such as "tag web (order 20), which they now
 * have".
 */
import { describeLayer } from '../../ansible/layers/host-layers.js';
import type { Cause } from '../model/review.js';
import { nameSome } from '../../base/text/some-names.js';

/** Names the plays that see the change, such as ", in site.yml and 3 more". Empty if the inventory alone shows it. */
export function reachText({ plays = [] }: Cause): string {
  return plays.length === 0 ? '' : `, in ${nameSome(plays, plays.length > 2 ? 1 : 2)}`;
}

/**
 * "They" are the hosts. The verb is `sets` if the cause explains a variable, and `gives` if it explains the membership
 * of a group.
 */
export function causeText(cause: Cause, verb: 'sets' | 'gives' = 'sets'): string {
  const { kind, reason, over = '', plays = [] } = cause;
  const subject = nameSource(cause);
  switch (reason) {
    case 'edited':
      return subject;
    case 'joined':
      return `${subject}, which they now have`;
    case 'left':
      return `${subject}, which they no longer have`;
    case 'silent': {
      // These sources are named in the plural, as in "the host's own vars" or "group_vars".
      const isPlural = /^(?:inventory|host)$|_vars$|_files$/.test(kind);
      // "For them", because the hosts may have left the play, while its files are unchanged.
      return `${subject}, which no longer ${isPlural ? 'set' : verb} it${plays.length > 0 ? ' for them' : ''}`;
    }
    case 'wins':
      return `${subject}, which now wins over ${over}`;
  }
}

function nameSource(cause: Cause): string {
  const { kind, name = '', order } = cause;
  if (kind === 'host') return "the host's own vars";
  if (kind === 'extra_vars') return '-e';
  if (kind === 'upstream') return `the upstream value${name.includes(', ') ? 's' : ''} ${name}`;
  const layer = describeLayer({ kind, name: cause.name, order });
  return kind === 'groups' || kind === 'keyed_groups' ? `${layer}: ${name}` : layer;
}
