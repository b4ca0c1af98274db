/**
 * Compares each of the inventories that `sides/` has chosen, and gives each a status: compared, unaffected by the
 * change, not compared, or with errors. One that cannot be compared does not stop the others.
 *
 * An entry of `pairs` is one inventory with its old and its new side. It is *absent* if neither side has its sources.
 * *Stand-ins* are made-up hosts in the place of a source that cannot be read. A *gate* is a run with `--fail-on`.
 */
import { resolve } from 'node:path';
import { findAnsible } from '../../ansible/ask/start-driver.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { once } from '../../base/data/memo.js';
import { ok, type Result } from '../../base/data/result.js';
import type { GitFailure } from '../../base/git/repository.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { InventoryPair } from '../sides/pair-inventories.js';
import { reachesEnvironment } from '../account/reaches-environment.js';
import type { InventoryEntry } from '../model/comparison.js';
import { explainUnfetched, findSourceSubmodule } from '../sides/absent-submodules.js';
import { isAbsent } from '../sides/side-environments.js';
import { hasUnreadSources, listRefusals, loadSide } from '../sides/side.js';
import type { Machine } from '../sides/snapshots.js';
import { limitRunning } from '../../analysis/discover/member.js';
import { canReadAny, canReadNamed } from '../../analysis/discover/skip-unread.js';
import type { FileCoverage } from './account-for-change.js';
import {
  compare,
  withoutRunning,
  type ComparedInventory,
  type CompareSettings,
} from './compare-sides.js';
import type { SideOutcome } from '../sides/load-sides.js';
import { areHostsKnown } from '../model/verdict.js';
import { isMain, type ChosenInventories } from '../sides/choice.js';
import {
  dropEmptyFolders,
  lacksHosts,
  settlePrivateSources,
  withMissingSources,
} from '../sides/complete-pair.js';
import { warnOfLostInventory } from '../sides/lost-inventory.js';
import {
  acceptStandIns,
  adviseOnUnasked,
  explainRefusal,
  mustBeRead,
  type OtherEnvironments,
} from './unread-environments.js';
import { explainSkeleton, listLoneEdits, mayBeSkeleton } from './skeleton-folders.js';
import { claimOnly } from '../account/unclaimed-files.js';

type ListSettings = CompareSettings &
  Pick<ChosenInventories, 'mainSources' | 'areRequired' | 'isSole'>;

/** What has become of one inventory. */
export interface ComparedEntry {
  /** Set if its sources are in a submodule that lacks the recorded commit. */
  readonly unfetched?: GitFailure;
  readonly inventory: InventoryEntry<ComparedInventory>;
  /** Which changed files it answers for. Missing for a skeleton, a folder that is never run (`skeleton-folders.ts`). */
  readonly coverage?: ComparedInventory | FileCoverage<never>;
  /** The sides whose errors fail the command. */
  readonly counted: readonly SideOutcome[];
  /** The sides whose errors are only printed. */
  readonly advisory: readonly SideOutcome[];
}

/** The entries are in the order of the pairs. */
export async function compareChosen(
  machine: Machine,
  pairs: readonly InventoryPair[],
  settings: ListSettings,
): Promise<Result<readonly ComparedEntry[], GitFailure>> {
  const { system } = machine;
  // The main inventory is compared even if the change does not affect it. A sole inventory is always the main one. Among
  // several, only the output for programs (JSON) has a main one, which is the default inventory.
  const main = pairs.find(
    (pair) =>
      settings.isSole ??
      (settings.play.audience === 'programs' && isMain(pair, settings) && !pair.member.isPart),
  );
  // `--run-sources` is turned off for an inventory that the user has not asked for.
  const settingsFor = ({ member }: InventoryPair): ListSettings => ({
    ...settings,
    open: limitRunning(member, settings.open),
  });
  const open = async (pair: InventoryPair): Promise<OpenInventory | undefined> =>
    (await loadSide(system, pair.new, withoutRunning(pair, settingsFor(pair)))).inventory;
  // Whether an unreadable inventory may be skipped depends on whether others can be read. They are loaded only if asked.
  const others = {
    canReadNamed: once(() => canReadNamed(pairs, open)),
    canReadAny: once(() => canReadAny(pairs, open)),
  };
  const entries = new Map<InventoryPair, ComparedEntry>();
  const skeletons = new Set(pairs.filter((pair) => mayBeSkeleton(machine, pair)));
  // A skeleton is a folder that looks like an environment, but is never run. The candidates come last, because such a
  // folder is compared only for the changed files that none of the other inventories uses.
  for (const pair of [...pairs.filter((candidate) => !skeletons.has(candidate)), ...skeletons]) {
    const unfetched = explainUnfetched(system, pair);
    if (unfetched !== undefined) {
      const status = mustBeRead(pair, settings) ? 'errors' : 'not_compared';
      const entry = toEntry(pair, { status, reason: unfetched.problem }, pair === main);
      entries.set(pair, { ...entry, coverage: claimCauses(machine, pair), unfetched });
      continue;
    }
    const readOthers = skeletons.has(pair) ? [...entries.values()].flatMap(coverageIfRead) : [];
    // The changed files that reach only this folder. Undefined unless it may be a skeleton, and another one was read.
    const loneEdits = readOthers.length > 0 ? listLoneEdits(machine, pair, readOthers) : undefined;
    if (loneEdits?.length === 0) {
      entries.set(
        pair,
        toEntry(pair, { status: 'not_compared', reason: explainSkeleton(system, pair) }, false),
      );
      continue;
    }
    const pairSettings = skeletons.has(pair)
      ? settingsFor(pair)
      : acceptStandIns(pair, settingsFor(pair));
    const chosen = settings.isSole
      ? pair
      : chooseSources(machine, { ...pair, changed: loneEdits ?? pair.changed }, pairSettings);
    const entry = await compareEntry(machine, chosen, pairSettings, {
      isMain: pair === main,
      others,
    });
    if (!entry.ok) return entry;
    entries.set(pair, entry.value);
  }
  return ok(pairs.flatMap((pair) => entries.get(pair) ?? []));
}

/** The changed files that an inventory answers for; nothing if its hosts could not be read. */
function coverageIfRead({ inventory: { outcome }, coverage }: ComparedEntry): FileCoverage | [] {
  const isRead =
    outcome.status === 'compared'
      ? areHostsKnown(outcome.result.comparison)
      : outcome.status === 'unaffected';
  return (isRead ? coverage : undefined) ?? [];
}

/** An entry without any messages of the sides. `isReached` says that only the files of its plays have changed. */
function toEntry(
  { file, causes = [] }: InventoryPair,
  outcome: ComparedEntry['inventory']['outcome'],
  isMainInventory: boolean,
  isReached = false,
): ComparedEntry {
  return {
    inventory: { file, causes, isReached, isMain: isMainInventory, outcome },
    counted: [],
    advisory: [],
  };
}

/**
 * Settles the sources that are kept out of Git. A folder without a file of hosts becomes a missing source, but only if
 * the change affects it, or made-up hosts are accepted.
 */
function chooseSources(
  machine: Machine,
  given: InventoryPair,
  settings: ListSettings,
): InventoryPair {
  const { system } = machine;
  const needsHosts = given.causes !== undefined || settings.standIns === 'accepted';
  const pair = needsHosts && lacksHosts(system, given) ? dropEmptyFolders(given) : given;
  return settlePrivateSources(machine, pair, settings);
}

/** Compares one inventory if the change concerns it, and gives it its status. */
async function compareEntry(
  machine: Machine,
  pair: InventoryPair,
  given: ListSettings,
  context: { readonly isMain: boolean; readonly others: OtherEnvironments },
): Promise<Result<ComparedEntry, GitFailure>> {
  const hasStandIns = given.standIns === 'accepted' || mustBeRead(pair, given);
  const settings = hasStandIns ? given : { ...given, standIns: 'none' as const };
  const withSources = hasStandIns ? withMissingSources(pair) : pair;
  const isCompared = context.isMain || mayBeAffected(machine, pair, settings);
  // The change may leave the inventory itself alone, and still edit a file that its plays use.
  const isReached = !isCompared && reachesEnvironment(machine.system, withSources, pair.changed);
  const enter = (outcome: ComparedEntry['inventory']['outcome']): ComparedEntry =>
    toEntry(pair, outcome, context.isMain, isReached);
  const compared =
    isCompared || isReached
      ? await compare(machine, withSources, settings, pair.changed)
      : undefined;
  if (compared?.ok === false) return compared;
  const { compared: findings, sides = [] } = compared?.value ?? {};
  if (findings !== undefined) {
    const advised = adviseOnUnasked(machine.system, pair, findings.comparison);
    const result = { ...findings, comparison: warnOfLostInventory(pair, advised, settings) };
    return ok({ ...enter({ status: 'compared', result }), coverage: result, counted: sides });
  }
  // There is no comparison. Either none was needed, or the inventory could not be read.
  const coverage = claimCauses(machine, pair);
  if (compared === undefined && (!isAbsent(pair) || isInUntouchedSubmodule(machine, pair)))
    return ok({ ...enter({ status: 'unaffected' }), coverage });
  const { reason, isFailure } = await explainRefusal(pair, sides, settings, context.others);
  if (isFailure && mayFail(isReached, settings))
    return ok({ ...enter({ status: 'errors', reason }), coverage, counted: sides });
  // Without a reason, the files of a side have errors. These are printed, but do not fail the command.
  const advisory = reason === undefined ? sides : [];
  return ok({ ...enter({ status: 'not_compared', reason }), coverage, advisory });
}

/**
 * Whether all sources are in a submodule that is not checked out, and the change touches neither its recorded commit
 * nor the plays. The inventory is then known to be unaffected without reading it.
 */
function isInUntouchedSubmodule({ system }: Machine, pair: InventoryPair): boolean {
  const { sources } = pair.expected.new;
  return (
    pair.isUntouched === true &&
    sources.every((source) => findSourceSubmodule(pair, source) !== undefined) &&
    !pair.changed.some((path) => sources.some((source) => isWithin(path, source))) &&
    !reachesEnvironment(system, withMissingSources(pair), pair.changed)
  );
}

/** Whether an inventory has to be loaded: the change may affect it, or it must be named as not compared. */
function mayBeAffected(machine: Machine, pair: InventoryPair, settings: ListSettings): boolean {
  // Git shows no changes in a source that is kept out of it.
  if (pair.causes !== undefined || pair.new.privateSources !== undefined) return true;
  if (!isAbsent(pair)) return mayBeUnread(machine, pair, settings);
  if (settings.standIns === 'none') return false;
  if (settings.standIns === 'offered' && isInUntouchedSubmodule(machine, pair)) return false;
  // An absent inventory is compared with stand-ins if it is required, or if a changed file would affect it.
  return mustBeRead(pair, settings) || pair.isUntouched === false;
}

/**
 * If only the files of its plays have changed, an unreadable inventory fails the command only in a gate, or if all are
 * required.
 */
function mayFail(isReached: boolean, { play, areRequired }: ListSettings): boolean {
  return !isReached || play.failOn !== undefined || areRequired;
}

/**
 * The coverage of an inventory that is not compared. It *claims* the changed files that affect it, its `causes`, which
 * means that it answers for them: its line in the review names them.
 */
function claimCauses({ system }: Machine, pair: InventoryPair): FileCoverage<never> {
  const claimed = pair.causes?.map(({ file }) => resolve(system.realPath(system.cwd), file));
  return { origins: pair, claims: claimOnly(claimed, pair.changed) };
}

/**
 * Whether an ordinary inventory that no change affects cannot be read, and so has to be named as not compared. This is
 * decided without starting Ansible.
 */
function mayBeUnread({ system }: Machine, pair: InventoryPair, settings: ListSettings): boolean {
  if (pair.new.environment?.typed.length !== 0) return false;
  if (listRefusals(pair.new, settings.open).length > 0) return true;
  if (!mustBeRead(pair, settings)) return false;
  return hasUnreadSources(pair.new, settings.open) || findAnsible(system) === undefined;
}
