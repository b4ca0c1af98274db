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
 * Words stand-ins in few phrases. Those that differ only in their first group are merged first ("a host of web or db
 * that is also in prod"), and then the phrases that differ only in their other groups, or only in their host.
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
  const byRest = splitBy(standIns, ({ also, host }) => `${also}\n${host}`);
  const phrases = byRest.map((alike) => ({
    ...alike[0],
    firstGroups: joinWithOr(
      alike.map(({ first }) => first),
      maxNames,
    ),
  }));
  // Phrases with a host may differ only in that host. The others may differ in `also`, but must all have or all lack
  // one.
  const byFirstGroups = splitBy(phrases, ({ firstGroups, also, host }) =>
    [firstGroups, host === '' ? also === '' : also].join('\n'),
  );
  return byFirstGroups.map((alike) => {
    const [{ firstGroups, also, host }] = alike;
    const list = (key: 'also' | 'host'): string =>
      joinWithOr(
        alike.map((phrase) => phrase[key]),
        maxNames,
      );
    if (host !== '')
      return `${list('host')}, if it is in ${[firstGroups, also].filter(Boolean).join(' and ')}`;
    return `a host of ${firstGroups}${also === '' ? '' : ` that is also in ${list('also')}`}`;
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
