/**
 * Turns comparisons, which hold secrets and syntax nodes, into a `Review`: the plain data that the printers get. It
 * hides the secrets in variables that the audience may not see. `word-comparisons.ts` has done that for tasks and
 * files before.
 */
import { isStandInName } from '../../base/text/stand-in-names.js';
import { createAllowance } from '../derived/allowance.js';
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
import { anyOf } from '../model/secret-paths.js';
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

/** Turns the changes of an inventory's hosts, groups and variables into the form that one audience gets. */
type Publisher<Reader extends Audience> = (
  changes: readonly DisplayedChange[],
  notices: readonly DisplayedChange[],
) => ChangesFor<Reader>;

/**
 * `entries` has one entry for each inventory. `remainder` has what could not be checked about the changed files that no
 * inventory uses. `failOn` is the level of `--fail-on`.
 */
export function publish<Reader extends Audience>(
  entries: readonly InventoryEntry<WordedComparison>[],
  remainder: Remainder,
  audience: Reader,
  failOn?: GateLevel,
): Review<ChangesFor<Reader>> {
  const rest = publishRemainder(remainder, judgeRemainder(remainder));
  const publisher = createPublisher(listResults(entries), audience);
  const inventories = entries.map((entry) =>
    mapResult(entry, (comparison) => publishInventory(comparison, publisher, rest.verdict, failOn)),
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
  return createPublisher([], audience)(changes.map(displayChange), []);
}

/** The comparisons share one output, so a variable that is hidden in one of them is hidden in all. */
function createPublisher<Reader extends Audience>(
  comparisons: readonly WordedComparison[],
  audience: Reader,
): Publisher<Reader> {
  const isSecret = anyOf(comparisons.map((comparison) => comparison.isSecret));
  // A limit on the total size of the results of templates, which all inventories share.
  const allowance = createAllowance();
  const publishers: { readonly [Each in Audience]: Publisher<Each> } = {
    people: (changes, notices) => showChanges(changes, notices, isSecret),
    programs: (changes, notices) => listChanges(changes, notices, allowance),
  };
  return publishers[audience];
}

/** `restVerdict` is the verdict on the changed files that belong to no inventory. */
function publishInventory<Reader extends Audience>(
  comparison: WordedComparison,
  publisher: Publisher<Reader>,
  restVerdict: Verdict,
  failOn: GateLevel | undefined,
): InventoryReview<ChangesFor<Reader>> {
  const { names, hosts, isOrdinary, files, tasks, taskNotices } = comparison;
  const { changes, redactedSides } = hidePlainText(comparison);
  const hideCopies = createCopyHiders(comparison.replacedTexts).new;
  // Conditions and paths may quote a text that the change has replaced with a secret, so its copies are hidden there
  // too.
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
    // The list of playbooks to run is complete only if nothing was left unchecked.
    runs: { list, isComplete: isComplete && verdict.isExhaustive && restVerdict.isExhaustive },
    names,
    hosts,
    isOrdinary,
    // The sides on which something was hidden: in the variables just above, or in the tasks and files before.
    redactedSides: sideKeys.filter(
      (key) => redactedSides.includes(key) || comparison.redactedSides.includes(key),
    ),
    changes: publisher(changes, comparison.notices.map(displayChange)),
    files: files.map((file) =>
      withPlace({
        ...withoutCopies(file),
        path: hideCopies(file.path),
        remarks: file.remarks.map(hideCopies),
      }),
    ),
    tasks: tasks.map(withoutCopies).map(withPlace),
    loadFailures: comparison.loadFailures.map((failure) =>
      withPlace({ ...failure, reason: wordReason(failure.reason) }),
    ),
    warnings: comparison.warnings?.map(withPlace) ?? [],
    taskNotices: taskNotices.map(withPlace),
    omitsTasks: comparison.omitsTasks === true,
    outsideHosts: listOutsideHosts(comparison),
  };
}

/** The hosts of tasks and files that neither inventory has, such as the target of a `delegate_to`. */
function listOutsideHosts({ sides, files, tasks }: WordedComparison): readonly string[] {
  const hosts = new Set([...tasks, ...files].flatMap((entry) => entry.hosts));
  for (const { resolved } of [sides.old, sides.new])
    for (const { host } of resolved.hosts) hosts.delete(host.name);
  return [...hosts].filter((host) => !isStandInName(host));
}

/** Publishes the verdict, the things that could not be checked (`doubts`), and the edits that reach no host. */
function publishRemainder(remainder: Remainder, verdict: Verdict): ShownRemainder {
  const { comparesTasks, doubts, idleEdits = [] } = remainder;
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

/** Puts the reason of a doubt into words, and removes what may hold a secret. */
function publishDoubt(doubt: Doubt): WordedDoubt {
  switch (doubt.kind) {
    case 'unexplained-edit':
      return { kind: doubt.kind, ...wordEdit(doubt) };
    case 'uncompared-file': {
      const { reason, ...file } = doubt.uncompared;
      return { ...doubt, uncompared: { ...file, reason: reason && wordReason(reason) } };
    }
    case 'left-out-source':
      return { ...doubt, reason: wordReason(doubt.reason) };
    case 'version-change': {
      // `copy` describes the copy of the role or collection that the comparison has read.
      const { versions, copy } = doubt;
      const shown = 'version' in copy ? { ...copy, version: showVersion(copy.version) } : copy;
      return { ...doubt, versions: mapBoth(versions, showVersion), copy: shown };
    }
    default:
      return doubt;
  }
}

/** Hides text that is no version, range or name of a revision, since it may be a piece of a URL with a password. */
function showVersion(version: string | undefined): string | undefined {
  return version === undefined || /^[\w.+*/<>=!~^, -]{1,80}$/.test(version)
    ? version
    : '(not shown)';
}
