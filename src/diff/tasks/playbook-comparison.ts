/**
 * The state that the files of this folder share while they compare one playbook.
 *
 * The old and new tasks are lined up in `rows`, like the lines of a diff. `byRow` has the *causes* of each row: the
 * changed variables, groups, files or tasks that may make it differ. If `port` changes for `web1`, a task that reads
 * `{{ port }}` has that cause, and is evaluated for `web1` only. `Causes` is a bit mask, so `|` joins two sets.
 */
import type { AlignedPlaybook, CatalogDiff, Difference, MayEvaluate } from './differences.js';
import type { Both } from '../model/both.js';
import { type CallPair, type PlacedCall, callsOfPair } from './pair/call-comparer.js';
import { type Causes, commonOf, noCauses } from './reach/causes.js';
import type { Edits } from './reach/edits.js';
import type { HiddenFiles } from './reach/hidden-rows.js';
import type { OldCalls } from './pair/old-calls.js';
import type { Reach } from './reach/reach.js';

export interface PlaybookComparison extends AlignedPlaybook, Reach {
  /** The changed variables, groups and files. */
  readonly edits: Edits;
  /** The result for all playbooks, to which this one is added. */
  readonly result: CatalogDiff;
  /** True if the rows without a cause are not evaluated. `INVENTORY_SCRIPT_COMPARE_ALL=1` turns it off. */
  readonly skips: boolean;
  /**
   * The old and new calls of a module that belong together but are in different rows, because their task is edited or
   * has moved. The list grows with each compared host.
   */
  readonly displaced: (Both<PlacedCall> & { readonly host: string })[];
  /** The causes of each row, assuming that the lookups which only Ansible can run read no variable. */
  readonly reachWithoutLookups: () => Reach;
  /** The changed files of variables that a side cannot read, such as vaults. */
  readonly hiddenFiles: HiddenFiles;
  /** Looks up what hosts did on the old side. */
  readonly oldCalls: OldCalls;
  /** Gives false once the limit on the work is reached. */
  readonly mayEvaluate: MayEvaluate;
}

/** The causes that reach a row and count for a host. */
export function causesAt({ byRow, edits }: PlaybookComparison, row: number, host: string): Causes {
  return commonOf(byRow[row] ?? noCauses, edits.origins.ofHost(host));
}

/**
 * Starts the record of a difference between an old and a new call on a host. The caller adds what is special about it,
 * such as a move.
 */
export function toDifference(
  playbook: PlaybookComparison,
  host: string,
  pair: CallPair,
): Difference {
  const { comparer, standIn } = playbook;
  const causes =
    causesAt(playbook, pair.old?.row ?? -1, host) | causesAt(playbook, pair.new?.row ?? -1, host);
  return { host, calls: callsOfPair(pair), comparer, standIn, causes, hasMoved: 'no' };
}
