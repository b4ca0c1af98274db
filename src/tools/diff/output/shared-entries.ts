/** Takes the entries that several inventories have in common out of their reviews, so that each is printed once. */
import { groupedBy } from '../../../base/data/grouped-by.js';
import type { DiffSection } from '../change-line.js';
import type { Review, ShownDoubt } from '../review.js';
import { listDoubtSections } from './doubt-lines.js';
import { listHostFileSections } from './file-sections.js';
import { listChangeSections } from './lines.js';
import { listTaskSections } from './task-sections.js';

/** The entries that the same inventories have, each with the hosts of all of them. */
export interface SharedPart {
  readonly owners: readonly Review[];
  readonly entries: Review;
}

export interface Sharing {
  readonly parts: readonly SharedPart[];
  /** A review without the entries of the parts. */
  readonly restOf: (review: Review) => Review;
}

export function shareEntries(reviews: readonly Review[]): Sharing {
  const all = reviews.flatMap((review) => listEntries(review).map((entry) => ({ review, entry })));
  const ownersOf = (copies: Readonly<typeof all>): readonly Review[] => [
    ...new Set(copies.map(({ review }) => review)),
  ];
  const shared = [...groupedBy(all, ({ entry }) => keyOf(entry)).values()].filter(
    (copies) => ownersOf(copies).length > 1,
  );
  const taken = new Set(shared.flat().map(({ entry }) => entry));
  const byOwners = groupedBy(shared, (copies) =>
    ownersOf(copies)
      .map((review) => reviews.indexOf(review))
      .join(),
  );
  const parts = Array.from(byOwners.values(), (alike) => {
    const [[{ review: first }]] = alike;
    const joined = new Map(
      alike.map((copies) => [copies[0].entry, joinHosts(copies.map(({ entry }) => entry))]),
    );
    const changes = { ...first.changes, hosts: [], others: [], notices: [] };
    const doubts = first.doubts.filter(isEntry);
    const bare = { ...first, changes, doubts, readers: [], idleEdits: [], hiddenSides: [] };
    return { owners: ownersOf(alike[0]), entries: mapEntries(bare, (entry) => joined.get(entry)) };
  });
  const restOf = (review: Review): Review =>
    mapEntries(review, (entry) => (taken.has(entry) ? undefined : entry));
  return { parts, restOf };
}

/** The hosts of several inventories are named, and not counted against a total. */
export function listSharedSections(
  { entries }: SharedPart,
  isUnfolded: boolean,
): readonly DiffSection[] {
  return [
    ...listChangeSections(entries.changes, undefined, 'groups'),
    ...listTaskSections(entries, isUnfolded),
    ...listHostFileSections(entries),
    ...listDoubtSections(entries, isUnfolded),
  ];
}

/** A group of variables, a task, a file, a notice on a task, or a doubt on a file, task or version. */
type Entry = object;

function isEntry({ kind }: ShownDoubt): boolean {
  return kind === 'uncompared-file' || kind === 'other-task' || kind === 'version-change';
}

function listEntries({ changes, tasks, files, taskNotices, doubts }: Review): readonly Entry[] {
  return [...changes.variables, ...tasks, ...files, ...taskNotices, ...doubts.filter(isEntry)];
}

/** `replace` returns an entry of the same kind, or undefined to drop it. */
function mapEntries(review: Review, replace: (entry: Entry) => Entry | undefined): Review {
  const map = <Item extends Entry>(items: readonly Item[]): readonly Item[] =>
    items.flatMap((item) => (replace(item) as Item | undefined) ?? []);
  return {
    ...review,
    changes: { ...review.changes, variables: map(review.changes.variables) },
    tasks: map(review.tasks),
    files: map(review.files),
    taskNotices: map(review.taskNotices),
    doubts: review.doubts.flatMap((doubt) => (isEntry(doubt) ? map([doubt]) : doubt)),
  };
}

/** Equal entries may differ in their hosts, unless they show the values of one host as an example. */
function keyOf(entry: Entry): string {
  const isExample = 'differ' in entry && entry.differ !== 'nothing';
  return JSON.stringify(entry, (key, value: unknown) =>
    isHostList(key) && !isExample ? undefined : value,
  );
}

function isHostList(key: string): boolean {
  return key === 'hosts' || key === 'possibleHosts';
}

/** The copies are plain data with the same key. The result is like them, and each list of hosts is their union. */
function joinHosts<Value>(copies: readonly Value[], key = ''): Value {
  const [first] = copies as [Value];
  if (typeof first !== 'object' || first === null) return first;
  if (isHostList(key)) return [...new Set(copies.flat())] as Value;
  const joinField = (field: string): unknown =>
    joinHosts(
      copies.map((copy) => (copy as Record<string, unknown>)[field]),
      field,
    );
  const fields = Object.keys(first).map((field) => [field, joinField(field)] as const);
  return (
    Array.isArray(first) ? fields.map(([, value]) => value) : Object.fromEntries(fields)
  ) as Value;
}
