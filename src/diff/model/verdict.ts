/**
 * Sums up a comparison in a `Verdict`, from which the exit code, the JSON field `equal` and the first line of a review
 * all come. A changed task gives the outcome `different` and the exit code 1. So may a *doubt*, which is something that
 * could not be checked, such as a changed file that was not compared.
 *
 * With `--fail-on`, `diff` is a *gate*: it exits with 1 only for new mistakes, and not for differences.
 */
import { oncePerObject } from '../../base/data/memo.js';
import {
  areSourcesSkipped,
  listResults,
  isLacking,
  isAffected,
  type Doubt,
  type InventoryEntry,
  type Remainder,
  type WordedComparison,
  noEntries,
} from './comparison.js';
import type { FileChange } from './file-changes.js';
import { findUncertainty, type Outcome } from './task-changes.js';

/**
 * What a doubt does to the verdict, from most to least:
 * - `difference`: it gives the exit code 1.
 * - `assumption`: the first line becomes "no differences in what could be read".
 * - `caveat`: no line says that nothing else changes, such as "no file on a host changes".
 * - `remark`: it is only printed.
 */
export type Weight = 'difference' | 'assumption' | 'caveat' | 'remark';

/** The values of `--fail-on` that make a gate. */
export type GateLevel = 'failure' | 'warning';

export interface Verdict {
  /** With `noteworthy`, nothing differs, but there is more to show than "no differences". */
  readonly outcome: 'different' | 'noteworthy' | 'equal';
  /** It is 2 if a source of hosts is missing, and the user has not accepted that, or if the change is too large for the gate. */
  readonly exitCode: 0 | 1 | 2;
  /** Set with `failOn`: whether there is a new failure, or at that level a warning. It then decides between 0 and 1. */
  readonly gate?: 'passes' | 'fails' | undefined;
  readonly failOn?: GateLevel | undefined;
  readonly areHostsKnown: boolean;
  /** False if a run may change in a way that the differences do not show. */
  readonly isExhaustive: boolean;
}

/**
 * The kinds of doubts whose weight does not depend on the rest of the comparison. `comparison.ts` explains each kind.
 */
const fixedWeights = {
  'uncompared-file': 'difference',
  'unexplained-edit': 'difference',
  'lost-role': 'difference',
  'regained-role': 'difference',
  'assumed-undefined': 'assumption',
  'unknown-hosts': 'assumption',
  'left-out-guest': 'assumption',
  'other-repository': 'assumption',
  'left-out-source': 'caveat',
  'own-lookup': 'caveat',
  'unread-reader': 'caveat',
  'guessed-role': 'remark',
  'version-change': 'remark',
  'private-source': 'remark',
  'other-file': 'remark',
  'other-playbook': 'remark',
  'unread-vault': 'remark',
} as const;

export function weigh(doubt: Doubt, { comparesTasks, doubts }: Remainder): Weight {
  switch (doubt.kind) {
    // If tasks are compared, those that the unread values may affect are among the differences.
    case 'unread-values':
      return comparesTasks ? 'remark' : 'caveat';
    // A missing role matters only if it might use a changed file that nothing else is known to use.
    case 'missing-code':
      return hasUnclaimedContent(doubts) ? 'assumption' : 'remark';
    default:
      return fixedWeights[doubt.kind];
  }
}

/** The parts of a comparison that count for the verdict. */
type Findings = Pick<
  WordedComparison,
  | 'changes'
  | 'notices'
  | 'files'
  | 'tasks'
  | 'taskNotices'
  | 'mayReachCreatedHosts'
  | 'loadFailures'
  | 'warnings'
>;

export function judge(comparison: Remainder & Findings, failOn?: GateLevel): Verdict {
  const { comparesTasks, doubts, changes, notices, files, tasks, taskNotices } = comparison;
  const weights = new Set(doubts.map((doubt) => weigh(doubt, comparison)));
  const isDifferent = weights.has('difference') || changes.length + files.length + tasks.length > 0;
  const isNoteworthy = notices.length + taskNotices.length > 0;
  // A template in a file that was not read may pass a changed variable on to a task.
  const mayPassVariableOn =
    changes.some(({ subject }) => subject === 'variable') &&
    doubts.some(({ kind }) => kind === 'unread-values' || kind === 'unread-vault');
  // Nothing may change unseen. The `notices` are plays that gain or lose hosts, whose effect is known only if tasks
  // were compared. The values of the hosts that `add_host` creates are not compared.
  const isExhaustive =
    [...weights].every((weight) => weight === 'remark') &&
    (comparesTasks || notices.length === 0) &&
    !mayPassVariableOn &&
    comparison.mayReachCreatedHosts !== true;
  const unknownHosts = doubts.find((doubt) => doubt.kind === 'unknown-hosts');
  // The gate gives up if the change reaches more tasks than it may check.
  const givesUp = tasks.some((task) => findUncertainty(task, 'over limit')?.gate === 'gave up');
  const hasErrors = givesUp || (unknownHosts !== undefined && lacksSource(unknownHosts));
  // What fails a gate. A `lost-role` is one that Ansible no longer finds. Only `--fail-on warning` gives `warnings`.
  const fails =
    [...tasks, ...files].some(isNewFailure) ||
    doubts.some(({ kind }) => kind === 'lost-role') ||
    comparison.loadFailures.length + (comparison.warnings?.length ?? 0) > 0;
  return {
    ...conclude({ isDifferent, isNoteworthy, hasErrors, fails }, failOn),
    areHostsKnown: unknownHosts === undefined,
    isExhaustive,
  };
}

/** The outcome, the exit code and the gate. `fails` says that there is something for which a gate fails. */
function conclude(
  summary: Record<'isDifferent' | 'isNoteworthy' | 'hasErrors' | 'fails', boolean>,
  failOn: GateLevel | undefined,
): Pick<Verdict, 'outcome' | 'exitCode' | 'failOn' | 'gate'> {
  const withoutDifferences = summary.isNoteworthy ? 'noteworthy' : 'equal';
  const diffExitCode = summary.isDifferent ? 1 : 0;
  return {
    outcome: summary.isDifferent ? 'different' : withoutDifferences,
    exitCode: summary.hasErrors ? 2 : diffExitCode,
    failOn,
    gate: failOn && (summary.fails ? 'fails' : 'passes'),
  };
}

/** Whether a source of hosts is missing, and `--without-hosts` has not accepted that. */
export function lacksSource({
  isAccepted,
  sources,
}: Extract<Doubt, { kind: 'unknown-hosts' }>): boolean {
  return !isAccepted && !areSourcesSkipped(sources);
}

export function areHostsKnown({ doubts }: Remainder): boolean {
  return !doubts.some(({ kind }) => kind === 'unknown-hosts');
}

/** The verdict on the changed files that no inventory uses. */
export function judgeRemainder(remainder: Remainder): Verdict {
  return judge({ ...remainder, ...noEntries, changes: [], notices: [], loadFailures: [] });
}

/** Matches the files that no role reads, such as `docs/setup.md`, `LICENSE` and `.gitignore`. */
const documentation = /\.(?:md|rst|adoc)$|(?:^|\/)(?:README|LICENSE|CHANGELOG)[^/]*$|(?:^|\/)\.git/;

/** Whether the change has a file that no task is known to use, but that a role which is not installed might read. */
export const hasUnclaimedContent = oncePerObject((doubts: readonly Doubt[]): boolean =>
  doubts.some((doubt) => {
    if (doubt.kind === 'other-file') return !documentation.test(doubt.file);
    if (doubt.kind !== 'uncompared-file') return false;
    const { kind, file, isUncertain } = doubt.uncompared;
    // `content` is a file for tasks to copy or render. With `isUncertain`, it belongs to a role that is not found, and
    // the review says that already.
    return kind === 'content' && !isUncertain && !documentation.test(file);
  }),
);

/**
 * The verdict on the whole change. It is only `equal` or exhaustive if that holds for each inventory. `rest` is the
 * result for the changed files that no inventory uses.
 */
export function joinVerdicts(
  entries: readonly InventoryEntry<{ readonly verdict: Verdict }>[],
  rest: { readonly verdict: Verdict; readonly comparesTasks: boolean },
  failOn: GateLevel | undefined,
): Verdict {
  const verdicts = [...listResults(entries), rest].map(({ verdict }) => verdict);
  // The inventories that were not compared, although they are affected or have errors.
  const uncompared = entries.filter(isLacking);
  // An inventory that was not compared counts as different if a changed file reaches it through its plays
  // (`isReached`), or affects it in any way while tasks are compared.
  const isDifferent =
    verdicts.some(({ outcome }) => outcome === 'different') ||
    uncompared.some((entry) => entry.isReached || (rest.comparesTasks && isAffected(entry)));
  const isNoteworthy = uncompared.length > 0 || verdicts.some(({ outcome }) => outcome !== 'equal');
  const hasErrors =
    uncompared.some(({ outcome }) => outcome.status === 'errors') ||
    verdicts.some(({ exitCode }) => exitCode === 2);
  const fails = verdicts.some(({ gate }) => gate === 'fails');
  return {
    ...conclude({ isDifferent, isNoteworthy, hasErrors, fails }, failOn),
    areHostsKnown: verdicts.every((verdict) => verdict.areHostsKnown),
    isExhaustive: uncompared.length === 0 && verdicts.every(({ isExhaustive }) => isExhaustive),
  };
}

/** Whether a task or file fails the gate of `--fail-on failure`. So does each of the `loadFailures` of a review. */
export function isNewFailure(
  entry: Outcome | Pick<FileChange, 'status' | 'isNewFailure'>,
): boolean {
  return entry.status === 'fails' && entry.isNewFailure === true;
}

/** The exit code of the process. */
export function exitCodeOf({ exitCode, gate }: Pick<Verdict, 'exitCode' | 'gate'>): 0 | 1 | 2 {
  if (gate === undefined || exitCode === 2) return exitCode;
  return gate === 'fails' ? 1 : 0;
}
