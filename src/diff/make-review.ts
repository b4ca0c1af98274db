/**
 * The way from comparisons to a review. `publish/` words their tasks and files, the account checks that the words
 * cover every changed file and edit, and `publish/` then hides the secrets in the variables.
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

export interface Comparisons extends Pick<Remainder, 'comparesTasks' | 'doubts'> {
  readonly inventories: readonly InventoryEntry<ComparedInventory>[];
  /** The results of the `inventories`, and what those without a result make of the changed files. */
  readonly coverages: readonly (ComparedInventory | FileCoverage<never>)[];
}

export function makeReview<Reader extends Audience>(
  system: System,
  { inventories, coverages, comparesTasks, doubts }: Comparisons,
  { failOn }: DiffPlayOptions,
  audience: Reader,
): Review<ChangesFor<Reader>> {
  const compared = coverages.filter((coverage) => 'hosts' in coverage);
  const word = openEntries(system, compared);
  const worded = coverages.map((coverage) =>
    'hosts' in coverage ? { ...coverage, comparison: word(coverage) } : coverage,
  );
  const hosts = [...new Set(compared.flatMap((inventory) => inventory.hosts))];
  const rest = accountForChange(system, worded, comparesTasks, hosts);
  const entries = inventories.map((entry) => mapResult(entry, word));
  return publish(entries, { ...rest, doubts: [...rest.doubts, ...doubts] }, audience, failOn);
}

/** Returns a function that gives one of `all` its entries, the doubts about the hosts that these do not name, and its runs. */
function openEntries(
  system: System,
  all: readonly ComparedInventory[],
): (findings: ComparedInventory) => WordedComparison {
  const select = oncePerObject(openRefutedFilter(all));
  const word = openWording(all.map(select));
  return oncePerObject((given: ComparedInventory) => {
    const findings = { ...given, ...select(given) };
    const { comparison, namedHosts } = word(select(given));
    const { calls } = findings;
    const doubts = calls
      ? doubtOtherHosts(calls.sides, calls.edits, calls.compared, namedHosts)
      : [];
    const worded = { ...comparison, doubts: [...comparison.doubts, ...doubts] };
    return { ...worded, runs: listRuns(system, findings, worded) };
  });
}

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
