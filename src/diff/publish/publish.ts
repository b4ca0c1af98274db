/**
 * The door between a comparison and the printers. It hides the secrets that an audience may not see, and leaves only
 * plain data. `word-comparisons.ts` has done that for the tasks and files before.
 */
import { isStandInName } from '../../base/text/stand-in-names.js';
import { createAllowance, type Allowance } from '../derived/allowance.js';
import {
  noEntries,
  toComparison,
  mapResult,
  listResults,
  type Audience,
  type Doubt,
  type WordedComparison,
  type InventoryEntry,
  type Remainder,
} from '../model/comparison.js';
import type { Change, Diff, SideName } from '../model/model.js';
import { createCopyHiders } from './replaced-text.js';
import type {
  ChangesForPeople,
  ChangesForPrograms,
  InventoryReview,
  Review,
  ShownRemainder,
  WordedDoubt,
} from '../model/review.js';
import { anyOf, type SecretTest } from '../model/secret-paths.js';
import {
  judge,
  judgeRemainder,
  weigh,
  joinVerdicts,
  type Verdict,
  type GateLevel,
} from '../model/verdict.js';
import { displayChange, type DisplayedChange } from './display.js';
import { listChanges } from './for-programs.js';
import { showChanges } from './for-people.js';
import { hidePlainText } from './hide-plain-text.js';
import { withPlace } from './places.js';
import { mapBoth, sideKeys, type Both } from '../model/both.js';
import { wordEdit } from './word-edits.js';
import { wordReason } from './word-reasons.js';

export type ChangesFor<Reader extends Audience> = {
  people: ChangesForPeople;
  programs: ChangesForPrograms;
}[Reader];

/** What the reviews in one output have in common. */
interface Shared {
  readonly isSecret: SecretTest;
  readonly allowance: Allowance;
  /** False if a part of the change that belongs to no inventory is in doubt. */
  readonly isRestClear?: boolean;
}

type Publisher<Reader extends Audience> = (
  changes: readonly DisplayedChange[],
  notices: readonly DisplayedChange[],
  shared: Shared,
) => ChangesFor<Reader>;

const publishers: { readonly [Reader in Audience]: Publisher<Reader> } = {
  people: (changes, notices, { isSecret }) => showChanges(changes, notices, isSecret),
  programs: (changes, notices, { allowance }) => listChanges(changes, notices, allowance),
};

function publishInventory<Reader extends Audience>(
  comparison: WordedComparison,
  audience: Reader,
  shared: Shared,
  failOn: GateLevel | undefined,
): InventoryReview<ChangesFor<Reader>> {
  const { names, hosts, isOrdinary, files, tasks, taskNotices } = comparison;
  const { changes, redactedSides } = hidePlainText(comparison);
  const hideCopies = createCopyHiders(comparison.replacedTexts).new;
  const withoutCopies = <Entry extends Record<'conditions' | 'guards', readonly string[]>>(
    entry: Entry,
  ): Entry => ({
    ...entry,
    conditions: entry.conditions.map(hideCopies),
    guards: entry.guards.map(hideCopies),
  });
  const verdict = judge(comparison, failOn);
  const { list = [], isComplete = false } = comparison.runs ?? {};
  return {
    ...publishRemainder(comparison, verdict),
    runs: { list, isComplete: isComplete && verdict.isExhaustive && shared.isRestClear === true },
    names,
    hosts,
    isOrdinary,
    redactedSides: sideKeys.filter(
      (key) => redactedSides.includes(key) || comparison.redactedSides.includes(key),
    ),
    changes: publishers[audience](changes, comparison.notices.map(displayChange), shared),
    files: files
      .map(withoutCopies)
      .map((file) => ({
        ...file,
        path: hideCopies(file.path),
        remarks: file.remarks.map(hideCopies),
      }))
      .map(withPlace),
    tasks: tasks.map(withoutCopies).map(withPlace),
    loadFailures: comparison.loadFailures.map((failure) =>
      withPlace({ ...failure, reason: wordReason(failure.reason) }),
    ),
    warnings: comparison.warnings?.map(withPlace) ?? [],
    taskNotices: taskNotices.map(withPlace),
    omitsLines: false,
    omitsTasks: comparison.omitsTasks === true,
    outsideHosts: listOutsideHosts(comparison),
  };
}

function listOutsideHosts({ sides, files, tasks }: WordedComparison): readonly string[] {
  const hosts = new Set([...tasks, ...files].flatMap((entry) => entry.hosts));
  for (const { resolved } of [sides.old, sides.new])
    for (const { host } of resolved.hosts) hosts.delete(host.name);
  return [...hosts].filter((host) => !isStandInName(host));
}

/** The inventories share one output, so a variable that is hidden in one of them is hidden in all. */
export function publish<Reader extends Audience>(
  entries: readonly InventoryEntry<WordedComparison>[],
  remainder: Remainder,
  audience: Reader,
  failOn?: GateLevel,
): Review<ChangesFor<Reader>> {
  const rest = publishRemainder(remainder, judgeRemainder(remainder));
  const shared = { ...share(listResults(entries)), isRestClear: rest.verdict.isExhaustive };
  const inventories = entries.map((entry) =>
    mapResult(entry, (comparison) => publishInventory(comparison, audience, shared, failOn)),
  );
  return { inventories, rest, verdict: joinVerdicts(inventories, rest, failOn) };
}

/** For two inventories of which nothing else is compared. */
export function publishDiff<Reader extends Audience>(
  diff: Diff,
  names: Both<SideName>,
  audience: Reader,
): Review<ChangesFor<Reader>> {
  const result = { ...toComparison(diff, names), ...noEntries };
  const entry = { file: names.new.path, causes: [], isReached: false, isMain: true };
  return publish([{ ...entry, outcome: { status: 'compared', result } }], result, audience);
}

/** For changes that belong to no comparison of inventories, such as those of a state. */
export function publishChanges<Reader extends Audience>(
  changes: readonly Change[],
  audience: Reader,
): ChangesFor<Reader> {
  return publishers[audience](changes.map(displayChange), [], share([]));
}

function share(comparisons: readonly WordedComparison[]): Shared {
  return {
    isSecret: anyOf(comparisons.map(({ isSecret }) => isSecret)),
    allowance: createAllowance(),
  };
}

function publishRemainder(remainder: Remainder, verdict: Verdict): ShownRemainder {
  const { comparesTasks, doubts, idleEdits } = remainder;
  return {
    comparesTasks,
    verdict,
    doubts: doubts.map((doubt) => ({
      ...publishDoubt(doubt),
      weight: weigh(doubt, remainder),
    })),
    idleEdits: idleEdits.map(wordEdit),
  };
}

function publishDoubt(doubt: Doubt): WordedDoubt {
  switch (doubt.kind) {
    case 'unexplained-edit':
      return { kind: doubt.kind, ...wordEdit(doubt) };
    case 'uncompared-file': {
      const { reason, ...file } = doubt.uncompared;
      return { ...doubt, uncompared: { ...file, reason: reason && wordReason(reason) } };
    }
    case 'left-out-source': {
      const reason = wordReason(doubt.reason);
      const lead = reason.includes(doubt.file) ? '' : `${doubt.file} is not compared: `;
      return { ...doubt, reason, sentence: lead + reason };
    }
    case 'version-change': {
      const { versions, copy } = doubt;
      const shown = 'version' in copy ? { ...copy, version: showVersion(copy.version) } : copy;
      return { ...doubt, versions: mapBoth(versions, showVersion), copy: shown };
    }
    default:
      return doubt;
  }
}

/** Text that is no version, range or name of a revision may be a piece of a URL. */
function showVersion(version: string | undefined): string | undefined {
  return version === undefined || /^[\w.+*/<>=!~^, -]{1,80}$/.test(version)
    ? version
    : '(not shown)';
}
