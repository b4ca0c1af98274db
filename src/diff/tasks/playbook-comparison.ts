/**
 * What the files of this folder share while they compare one playbook. Its two sides are lined up in *rows*, each of
 * which has one task or other place. A *cause* is a changed variable, group, file or task.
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
  readonly edits: Edits;
  /** The result for all playbooks, to which this one is added. */
  readonly result: CatalogDiff;
  /** False to evaluate the rows that no cause reaches too. */
  readonly skips: boolean;
  /** The pairs whose calls are in different rows, because their task is edited or has moved. Grows with each host. */
  readonly displaced: (Both<PlacedCall> & { readonly host: string })[];
  /** The causes of each row if the lookups that only Ansible can run read nothing. */
  readonly reachWithoutLookups: () => Reach;
  readonly hiddenFiles: HiddenFiles;
  readonly oldCalls: OldCalls;
  readonly mayEvaluate: MayEvaluate;
}

/** The causes that reach a row and count for a host. */
export function causesAt({ byRow, edits }: PlaybookComparison, row: number, host: string): Causes {
  return commonOf(byRow[row] ?? noCauses, edits.origins.ofHost(host));
}

/** The part of a difference that every pair of calls has. */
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
