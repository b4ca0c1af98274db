/**
 * The way from comparisons to a review. `publish/` words their tasks and files, the account checks that the words
 * cover every changed file and edit, and `publish/` then hides the secrets in the variables.
 */
import type { System } from '../base/platform/system.js';
import { accountForChange, type Claimant } from './compare/account-for-change.js';
import type { DiffPlayOptions } from './compare/compare-playbooks.js';
import {
  type Audience,
  type Remainder,
  type InventoryEntry,
  type WordedComparison,
  mapResult,
} from './model/comparison.js';
import { publish, type ChangesFor, publishSeveral } from './publish/publish.js';
import type { Review, SeveralReviews } from './model/review.js';
import { withGate, withGates } from './model/gate.js';
import type { ComparedInventory, Findings } from './compare/compare-sides.js';
import { openStandInFilter } from './compare/needless-stand-ins.js';
import { openWording } from './publish/word-comparisons.js';
import { doubtOtherHosts } from './account/assumptions.js';
import { oncePerObject } from '../base/data/memo.js';

export function review<Reader extends Audience>(
  system: System,
  compared: ComparedInventory,
  { failOn }: DiffPlayOptions,
  audience: Reader,
): Review<ChangesFor<Reader>> {
  const comparison = openEntries([compared])(compared);
  const { doubts, idleEdits } = accountForChange(
    system,
    [{ ...compared, comparison }],
    comparison.comparesTasks,
    compared.hosts,
  );
  const shown = publish(
    { ...comparison, doubts: [...comparison.doubts, ...doubts], idleEdits },
    audience,
  );
  return failOn ? withGate(shown, failOn) : shown;
}

export interface SeveralComparisons extends Pick<Remainder, 'comparesTasks' | 'doubts'> {
  readonly inventories: readonly InventoryEntry<ComparedInventory>[];
  /** The results of the `inventories`, and what those without a result make of the changed files. */
  readonly claimants: readonly (ComparedInventory | Claimant<never>)[];
}

export function reviewSeveral<Reader extends Audience>(
  system: System,
  { inventories, claimants, comparesTasks, doubts }: SeveralComparisons,
  { failOn }: DiffPlayOptions,
  audience: Reader,
): SeveralReviews<ChangesFor<Reader>> {
  const word = openEntries(claimants.filter((claimant) => 'hosts' in claimant));
  const worded = claimants.map((claimant) =>
    'hosts' in claimant ? { ...claimant, comparison: word(claimant) } : claimant,
  );
  const rest = accountForChange(system, worded, comparesTasks, []);
  const shown = publishSeveral(
    inventories.map((entry) => mapResult(entry, word)),
    { ...rest, doubts: [...rest.doubts, ...doubts] },
    audience,
  );
  return failOn ? withGates(shown, failOn) : shown;
}

/** Returns a function that gives one of `all` its entries, and the doubts about the hosts that these do not name. */
function openEntries(all: readonly Findings[]): (findings: Findings) => WordedComparison {
  const select = oncePerObject(openStandInFilter(all));
  const word = openWording(all.map(select));
  return oncePerObject((given: Findings) => {
    const findings = select(given);
    const { comparison, namedHosts } = word(findings);
    if (findings.calls === undefined) return comparison;
    const { sides, edits, compared } = findings.calls;
    const doubts = doubtOtherHosts(sides, edits, compared, namedHosts);
    return { ...comparison, doubts: [...comparison.doubts, ...doubts] };
  });
}
