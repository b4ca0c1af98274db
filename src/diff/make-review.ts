/**
 * Turns the comparisons of all inventories into one `Review`, in three steps:
 *
 * 1. `publish/` puts their changed tasks and files into words.
 * 2. `accountForChange` checks that these words cover every changed file and edit. For each that they miss, it adds a
 *    *doubt*, which the review prints under "Not known".
 * 3. `publish/` hides the secrets in the changed variables, and leaves only plain data.
 */
import { listRuns } from './runs/list-runs.js';
import type { System } from '../base/platform/system.js';
import { accountForChange, type FileCoverage } from './compare/account-for-change.js';
import type { ComparedEntry } from './compare/compare-inventories.js';
import type { DiffPlayOptions } from './compare/compare-playbooks.js';
import {
  type Audience,
  type Remainder,
  type InventoryEntry,
  type WordedComparison,
  mapResult,
} from './model/comparison.js';
import { publish, type ChangesFor } from './publish/publish.js';
import type { Review } from './model/review.js';
import type { ComparedInventory, CompareSettings } from './compare/compare-sides.js';
import { openRefutedFilter } from './compare/refuted-findings.js';
import { openWording } from './publish/word-comparisons.js';
import { doubtOtherHosts } from './account/assumptions.js';
import { oncePerObject } from '../base/data/memo.js';
import { unite } from './model/lists.js';

export interface Comparisons extends Pick<Remainder, 'comparesTasks' | 'doubts'> {
  readonly inventories: readonly InventoryEntry<ComparedInventory>[];
  /** Which changed files each inventory accounts for. One that was compared has its comparison here too. */
  readonly coverages: readonly (ComparedInventory | FileCoverage<never>)[];
}

export function makeReview<Reader extends Audience>(
  system: System,
  { inventories, coverages, comparesTasks, doubts }: Comparisons,
  { failOn }: DiffPlayOptions,
  audience: Reader,
): Review<ChangesFor<Reader>> {
  // Only an inventory that was compared has `hosts`.
  const compared = coverages.filter((coverage) => 'hosts' in coverage);
  const describe = createDescriber(system, compared);
  const describedCoverages = coverages.map((coverage) =>
    'hosts' in coverage ? { ...coverage, comparison: describe(coverage) } : coverage,
  );
  const hosts = unite(compared, (inventory) => inventory.hosts);
  const remainder = accountForChange(system, describedCoverages, comparesTasks, hosts);
  const entries = inventories.map((entry) => mapResult(entry, describe));
  return publish(
    entries,
    { ...remainder, doubts: [...remainder.doubts, ...doubts] },
    audience,
    failOn,
  );
}

/**
 * Returns a function that puts the comparison of one of the `inventories` into words, and caches the result. It adds
 * the doubts about hosts that no entry of the review names, and the `ansible-playbook` commands that apply the change
 * (`runs`).
 */
function createDescriber(
  system: System,
  inventories: readonly ComparedInventory[],
): (inventory: ComparedInventory) => WordedComparison {
  // Drops the findings that another inventory refutes, such as that no host runs a task.
  const dropRefuted = oncePerObject(openRefutedFilter(inventories));
  const toWords = openWording(inventories.map(dropRefuted));
  return oncePerObject((inventory: ComparedInventory) => {
    const findings = dropRefuted(inventory);
    const comparison = toWords(findings);
    // `calls` is the comparison of the tasks, if they were compared. `listRuns` gets it without the refuted findings.
    const { calls } = findings;
    const doubts = calls ? doubtOtherHosts(calls, comparison.namedHosts) : [];
    const worded = { ...comparison, doubts: [...comparison.doubts, ...doubts] };
    return { ...worded, runs: listRuns(system, { ...inventory, calls }, worded) };
  });
}

/** Collects the results of the chosen inventories for `makeReview`. */
export function joinEntries(
  entries: readonly ComparedEntry[],
  { play }: Pick<CompareSettings, 'play'>,
): Comparisons {
  const coverages = entries.flatMap(({ coverage }) => coverage ?? []);
  const comparesTasks =
    play.asksForTasks || coverages.some(({ comparison }) => comparison?.comparesTasks);
  return {
    inventories: entries.map(({ inventory }) => inventory),
    coverages,
    comparesTasks,
    doubts: [],
  };
}
