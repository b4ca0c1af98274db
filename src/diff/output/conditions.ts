/**
 * Says when a task runs or a file is written, as in `(handler)  if use_tls`, and which handlers it notifies. Plays
 * may reach one task along several *ways*, such as two includes with different `when`, and one way is enough for it
 * to run.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import {
  describeConditions,
  joinConditions,
  keepShared,
} from '../../query/render/describe-conditions.js';
import { nameHosts } from '../model/host-words.js';
import { type ShownFile, type ShownTask, splitBy, unite, type Group } from '../model/review.js';
import { nameSome } from '../../base/text/some-names.js';

/** One way to a task or file. `guards` are those of its `conditions` that the project has written as `when`. */
type Guarded = Pick<ShownFile, 'hosts' | 'conditions' | 'guards' | 'labels'> & {
  readonly isHandler?: boolean;
};

/** Without `-v`, conditions are printed up to this length. */
const maxLength = 80;

/**
 * Words the conditions of all ways to one task. Only `when` is printed. Other conditions get a label such as
 * "(rescue)", or with `-v` a description. If the `when` itself is edited, `editedWhen` is the line that shows the edit.
 * The conditions in that line are then not repeated, and "handler" is the only label.
 */
export function describeWays(
  ways: Group<Guarded>,
  isVerbose: boolean,
  editedWhen = '',
): readonly [label: string, condition: string] {
  const labels = [
    ...(ways[0].isHandler ? ['handler'] : []),
    ...(isVerbose || editedWhen !== '' ? [] : listLabels(ways)),
  ];
  const label = labels.length === 0 ? '' : `(${labels.join(', ')})`;
  const describe = (some: readonly Guarded[]): string => describeAny(some, isVerbose, editedWhen);
  // Each host gets the condition of its own ways. With a single way, all hosts have the same, so that is skipped.
  const visits =
    ways.length > 1 ? ways.flatMap((way) => way.hosts.map((host) => ({ host, way }))) : [];
  const wordsByHost = splitBy(visits, ({ host }) => host).map((ofHost) => ({
    host: ofHost[0].host,
    words: describe(ofHost.map(({ way }) => way)),
  }));
  const byWords = groupedBy(wordsByHost, ({ words }) => words);
  if (byWords.size < 2) return [label, wordsByHost[0]?.words ?? describe(ways)];
  // The hosts differ. For example, one play always runs a role, and another only with `when: tls`.
  const hostConditions = [...byWords]
    .filter(([words]) => words !== '')
    .map(([words, alike]) => `on ${nameHosts(alike.map(({ host }) => host))} only ${words}`);
  return [
    label,
    hostConditions.length > 3 && !isVerbose
      ? 'under conditions that -v lists'
      : hostConditions.join('; '),
  ];
}

/** The labels of all ways. Those that only some ways have follow "in some cases". */
export function listLabels(ways: readonly Guarded[]): readonly string[] {
  const shared = keepShared(ways.map(({ labels }) => labels));
  const others = unite(ways, ({ labels }) => labels).filter((label) => !shared.includes(label));
  return others.length === 0 ? shared : [...shared, `in some cases ${others.join(', ')}`];
}

/** The condition under which at least one of the ways is taken. Empty if the task runs in any case. */
function describeAny(ways: readonly Guarded[], isVerbose: boolean, editedWhen: string): string {
  const allConditions = joinConditions(ways.map(({ conditions }) => conditions));
  const guards = joinConditions(ways.map((way) => way.guards));
  // A handler always has one condition beside its `when`, which is that a task notifies it. That one does not count.
  const hasMoreThanWhen =
    allConditions.length > guards.length + Number(ways[0]?.isHandler === true);
  const unedited = (isVerbose && hasMoreThanWhen ? allConditions : guards).filter(
    (text) => !editedWhen.includes(text),
  );
  // Conditions are kept from the start, for as long as they fit. If not even the first does, a short form is printed.
  let room = isVerbose ? Infinity : maxLength;
  const fitting: string[] = [];
  for (const condition of unedited) {
    room -= condition.length;
    if (room >= 0) fitting.push(condition);
  }
  const [words] = describeConditions(fitting, Infinity);
  if (words === undefined) return describeConditions(unedited, maxLength / 2).join();
  return fitting.length < unedited.length ? `${words} and …` : words;
}

export function describeNotified(items: readonly Pick<ShownTask, 'notifies'>[]): string {
  const names = unite(items, ({ notifies }) => notifies).map((name) => `"${name}"`);
  return names.length === 0 ? '' : `notifies ${nameSome(names)}`;
}
