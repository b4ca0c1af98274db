/** Says when a task runs or a file is written, and what it then notifies. */
import { groupedBy } from '../../base/data/grouped-by.js';
import {
  describeConditions,
  joinConditions,
  keepShared,
} from '../../query/render/describe-conditions.js';
import { nameHosts } from '../model/host-words.js';
import type { ShownFile, ShownTask } from '../model/review.js';
import { nameSome } from './page.js';
import { unite, type Group } from './pool.js';

/** The conditions of a task or file. */
type Guarded = Pick<ShownFile, 'hosts' | 'conditions' | 'guards' | 'labels'> & {
  readonly isHandler?: boolean;
};

/** An unchanged condition is printed up to this length. */
const maxLength = 80;

/**
 * `ways` are the entries of one task, which hosts and playbooks may reach under different conditions. Only the
 * project's own conditions are printed. Others get a label such as "(rescue)", or with `-v` our words.
 * `edited` is the line of the entry that shows an edited condition, which is then not repeated.
 */
export function describeWays(
  ways: Group<Guarded>,
  isUnfolded: boolean,
  edited = '',
): readonly [label: string, condition: string] {
  const byHost = groupedBy(
    ways.flatMap((way) => way.hosts.map((host) => ({ host, way }))),
    ({ host }) => host,
  );
  const ofHosts = Array.from(ways.length > 1 ? byHost : [], ([host, pairs]) => ({
    host,
    words: describeAny(
      pairs.map(({ way }) => way),
      isUnfolded,
      edited,
    ),
  }));
  const byWords = groupedBy(ofHosts, ({ words }) => words);
  const labels = [
    ...(ways[0].isHandler ? ['handler'] : []),
    ...(isUnfolded || edited !== '' ? [] : listLabels(ways)),
  ];
  const label = labels.length === 0 ? '' : `(${labels.join(', ')})`;
  if (byWords.size < 2) return [label, ofHosts[0]?.words ?? describeAny(ways, isUnfolded, edited)];
  // For example, one play always runs a role, and another only with `when: tls`.
  const limits = [...byWords]
    .filter(([words]) => words !== '')
    .map(([words, alike]) => `on ${nameHosts(alike.map(({ host }) => host))} only ${words}`);
  return [
    label,
    limits.length > 3 && !isUnfolded ? 'under conditions that -v lists' : limits.join('; '),
  ];
}

export function listLabels(ways: readonly Guarded[]): readonly string[] {
  const shared = keepShared(ways.map(({ labels }) => labels));
  const others = unite(ways, ({ labels }) => labels).filter((label) => !shared.includes(label));
  return others.length === 0 ? shared : [...shared, `in some cases ${others.join(', ')}`];
}

/** One of the ways is enough. Empty if it runs in any case. */
function describeAny(ways: readonly Guarded[], isUnfolded: boolean, edited: string): string {
  const all = joinConditions(ways.map(({ conditions }) => conditions));
  const guards = joinConditions(ways.map((way) => way.guards));
  // A handler always has the condition that it is notified.
  const hasOurs = all.length > guards.length + Number(ways[0]?.isHandler === true);
  const older = (isUnfolded && hasOurs ? all : guards).filter((text) => !edited.includes(text));
  let room = isUnfolded ? Infinity : maxLength;
  const short = older.filter(({ length }) => (room -= length) >= 0);
  const [words] = describeConditions(short, Infinity);
  const isCut = short.length < older.length;
  if (words === undefined && isCut) return describeConditions(older, maxLength / 2).join();
  if (words === undefined) return '';
  return isCut ? `${words} and …` : words;
}

export function describeNotified(items: readonly Pick<ShownTask, 'notifies'>[]): string {
  const names = unite(items, ({ notifies }) => notifies).map((name) => `"${name}"`);
  return names.length === 0 ? '' : `notifies ${nameSome(names)}`;
}
