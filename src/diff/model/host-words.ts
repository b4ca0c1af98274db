/**
 * Words a list of hosts. If the real hosts are not known, the list has *stand-ins*: made-up hosts whose names say
 * which groups they are in, such as `⟦web:&prod⟧`. These are described by their groups, and never counted.
 */
import { counted } from '../../base/text/counted.js';
import { namesText } from '../../base/text/fold-ranges.js';
import {
  anyHost,
  hostOfNoGroup,
  isStandInName,
  readStandInName,
} from '../../base/text/stand-in-names.js';
import { splitBy } from './lists.js';

/** Such as "48 hosts: web[01:48]", or "a host of web that is also in prod". */
export function describeHosts(hosts: readonly string[], maxNames = 3): string {
  const count = hosts.some(isStandInName) ? '' : `${counted(hosts.length, 'host')}: `;
  return count + nameHosts(hosts, maxNames);
}

/** Marks text that comes from the project, so that none of it becomes markup. */
export type Quote = (text: string) => string;

/** Like `describeHosts`, without the count. The project's names pass through `quote`, and our words do not. */
export function nameHosts(hosts: readonly string[], maxNames = 3, quote: Quote = String): string {
  if (!hosts.some(isStandInName)) return quote(namesText(hosts, maxNames));
  if (hosts.includes(anyHost))
    return hosts.includes('localhost') ? 'localhost and any host' : 'any host';
  const named = hosts.filter((host) => !isStandInName(host));
  const standIns = hosts.filter((host) => isStandInName(host) && host !== hostOfNoGroup);
  const parts = [
    ...(named.length === 0 ? [] : [quote(namesText(named, maxNames))]),
    ...describeStandIns(standIns, maxNames, quote),
    ...(hosts.includes(hostOfNoGroup) ? ['a host of no group that a play names'] : []),
  ];
  return parts.join('; ');
}

/**
 * Words stand-ins in few phrases, by merging them twice:
 *
 *     ⟦web:&prod⟧ ⟦db:&prod⟧ ⟦web:&test⟧ ⟦db:&test⟧
 *     1. a host of web or db that is also in prod; a host of web or db that is also in test
 *     2. a host of web or db that is also in prod or test
 *
 * A stand-in for a named host, such as `⟦web⟧shop1`, becomes "shop1, if it is in web".
 */
function describeStandIns(
  names: readonly string[],
  maxNames: number,
  quote: Quote,
): readonly string[] {
  // For `⟦web:&prod⟧`, `first` is `web` and `also` is `prod`. `host` is empty unless the stand-in is for a named host.
  const standIns = names.map(readStandInName).map(({ groups: [first = '', ...others], host }) => ({
    first: first && quote(first),
    host: host && quote(host),
    also: others.map(quote).join(' and '),
  }));
  // The first merge joins the stand-ins that differ only in their first group.
  const byAlsoAndHost = splitBy(standIns, ({ also, host }) => `${also}\n${host}`);
  const phrases = byAlsoAndHost.map((alike) => ({
    ...alike[0],
    firstGroups: joinWithOr(
      alike.map(({ first }) => first),
      maxNames,
    ),
  }));
  // The second merge joins phrases with the same first groups. Those for named hosts must have the same `also` too. The
  // others may differ in `also`, but must all have or all lack one.
  const byFirstGroups = splitBy(phrases, ({ firstGroups, also, host }) =>
    [firstGroups, host === '' ? also === '' : also].join('\n'),
  );
  return byFirstGroups.map((alike) => {
    const [{ firstGroups, also, host }] = alike;
    const joinField = (key: 'also' | 'host'): string =>
      joinWithOr(
        alike.map((phrase) => phrase[key]),
        maxNames,
      );
    if (host !== '')
      return `${joinField('host')}, if it is in ${[firstGroups, also].filter(Boolean).join(' and ')}`;
    return `a host of ${firstGroups}${also === '' ? '' : ` that is also in ${joinField('also')}`}`;
  });
}

/** Such as "web, db or 3 more". */
function joinWithOr(names: readonly string[], maxNames: number): string {
  const items =
    names.length > maxNames + 1
      ? [...names.slice(0, maxNames), `${names.length - maxNames} more`]
      : names;
  return [items.slice(0, -1).join(', '), items.at(-1)].filter(Boolean).join(' or ');
}
