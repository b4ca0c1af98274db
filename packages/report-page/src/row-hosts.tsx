/** The hosts of a row that stands for several. If the filter names some of them, the row shows these. */
import type { JSX } from 'preact';
import { useMemo } from 'preact/hooks';
import { useChoice, useOpenRows } from './address.js';
import { labelsOf, matching, wordsOf } from './match.js';
import type { Model } from './model.js';
import { counted, ShowAll, SourceLocation } from './parts.js';
import { linkTo } from './route.js';

interface SoughtHosts {
  /** All hosts of the row, if the filter is about none of them. */
  readonly hosts: readonly number[];
  /** The words of the filter that are about hosts. */
  readonly words: readonly string[];
}

/** `otherText` is the rest of the row. A word that occurs there is about a host only if it is its whole name. */
export function useSoughtHosts(
  model: Model,
  hosts: readonly number[],
  otherText: string,
): SoughtHosts {
  const [query] = useChoice('q');
  const [partial] = useChoice('partial');
  return useMemo(() => {
    if (query.trim() === '') return { hosts, words: [] };
    const names = labelsOf(hosts.map(model.hostName));
    const find = (word: string): readonly number[] => {
      const tag = model.findTag(word);
      if (tag !== undefined)
        return hosts.flatMap((host, index) => (model.hasTag(host, tag) ? index : []));
      const named = names.lower.indexOf(word);
      if (named >= 0) return partial === '' ? [named] : matching(names, word);
      return otherText.toLowerCase().includes(word) ? [] : matching(names, word);
    };
    const hostWords = wordsOf(query)
      .map((word) => ({ word, indexes: new Set(find(word)) }))
      .filter(({ indexes }) => indexes.size > 0);
    const withAll = hosts.filter((_, index) =>
      hostWords.every(({ indexes }) => indexes.has(index)),
    );
    if (withAll.length > 0) return { hosts: withAll, words: hostWords.map(({ word }) => word) };
    // Each word names another host.
    const withAny = hosts.filter((_, index) => hostWords.some(({ indexes }) => indexes.has(index)));
    return { hosts: withAny, words: [] };
  }, [hosts, otherText, query, partial]);
}

/** So many hosts are listed until the reader asks for all. */
const maxHosts = 200;

interface HostLinksProps {
  readonly model: Model;
  /** The variable that the links lead to. */
  readonly path: string;
  readonly hosts: readonly number[];
  readonly sought: readonly number[];
  /** Where each host gets the value. Undefined if all get it in one place. */
  readonly places: ReadonlyMap<number, string> | undefined;
}

export function HostLinks({ model, path, hosts, sought, places }: HostLinksProps): JSX.Element {
  const complete = useOpenRows('all');
  const key = model.hostName(hosts[0] ?? -1);
  const isComplete = complete.isOpen(key);
  const count = Math.min(sought.length, maxHosts);
  // Scrolling renders the row again, which must not build thousands of links each time.
  const links = useMemo(
    () => (
      <ul class={places === undefined ? 'names' : 'names placed'}>
        {(isComplete ? hosts : sought.slice(0, count)).map((host) => (
          <li key={host}>
            <a href={linkTo('host', model.hostName(host), path)}>{model.hostName(host)}</a>{' '}
            {places !== undefined && <SourceLocation location={places.get(host) ?? ''} />}
          </li>
        ))}
      </ul>
    ),
    [isComplete ? hosts : sought, isComplete],
  );
  return (
    <>
      {links}
      {count < hosts.length && (
        <ShowAll rows={complete} row={key} all={counted(hosts.length, 'host')} />
      )}
    </>
  );
}
