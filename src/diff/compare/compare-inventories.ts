/**
 * Compares each inventory of a project, and gives it a status. An inventory that cannot be compared does not stop the
 * others. After an edit of `inventories/staging/hosts`, the result may be:
 *
 *     inventories/staging   compared
 *     inventories/prod      unaffected
 *     inventories/cloud     not_compared, since its script may not run
 *
 * The fourth status, `errors`, fails the command. An `InventoryPair` is one inventory with its old and its new side,
 * and its `causes` are the changed files that affect it.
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
  /**
   * The changed files that its part of the review accounts for. Missing for a folder that only looks like an
   * environment (`skeleton-folders.ts`).
   */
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
  // The main inventory is compared even if the change does not affect it. A sole inventory is always the main one.
  // Among several, only JSON (for `programs`) has a main one: the default inventory, and not just a subfolder of it.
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
  // Whether an unreadable inventory may be skipped depends on whether others can be read. Those are loaded only when
  // that question comes up.
  const others = {
    canReadNamed: once(() => canReadNamed(pairs, open)),
    canReadAny: once(() => canReadAny(pairs, open)),
  };
  const entries = new Map<InventoryPair, ComparedEntry>();
  // A *skeleton* looks like an environment, but is never run: its `ansible.cfg` is only there for other folders to link
  // to or copy. Possible skeletons come last, because they are compared only for the changed files that no other
  // inventory uses.
  const skeletons = new Set(pairs.filter((pair) => mayBeSkeleton(machine, pair)));
  for (const pair of [...pairs.filter((candidate) => !skeletons.has(candidate)), ...skeletons]) {
    // The sources may be in a submodule that lacks the recorded commit.
    const unfetched = explainUnfetched(system, pair);
    if (unfetched !== undefined) {
      const status = mustBeRead(pair, settings) ? 'errors' : 'not_compared';
      const entry = toEntry(pair, { status, reason: unfetched.problem }, pair === main);
      entries.set(pair, { ...entry, coverage: claimCauses(machine, pair), unfetched });
      continue;
    }
    const filesOnlyHere = skeletons.has(pair)
      ? listFilesOnlyIn(machine, pair, [...entries.values()])
      : undefined;
    if (filesOnlyHere?.length === 0) {
      entries.set(
        pair,
        toEntry(pair, { status: 'not_compared', reason: explainSkeleton(system, pair) }, false),
      );
      continue;
    }
    // *Stand-ins* are made-up hosts in the place of a source that cannot be read. An inventory that the command could
    // do without may get them, but a skeleton does not.
    const pairSettings = skeletons.has(pair)
      ? settingsFor(pair)
      : acceptStandIns(pair, settingsFor(pair));
    const withChosenSources = settings.isSole
      ? pair
      : chooseSources(machine, { ...pair, changed: filesOnlyHere ?? pair.changed }, pairSettings);
    const entry = await compareEntry(machine, withChosenSources, pairSettings, {
      isMain: pair === main,
      others,
    });
    if (!entry.ok) return entry;
    entries.set(pair, entry.value);
  }
  return ok(pairs.flatMap((pair) => entries.get(pair) ?? []));
}

/** The changed files that a skeleton uses, and none of the `others`. Undefined if none of those could be read. */
function listFilesOnlyIn(
  machine: Machine,
  skeleton: InventoryPair,
  others: readonly ComparedEntry[],
): readonly string[] | undefined {
  const coverageOfOthers = others.flatMap(({ inventory: { outcome }, coverage }) => {
    const isRead =
      outcome.status === 'compared'
        ? areHostsKnown(outcome.result.comparison)
        : outcome.status === 'unaffected';
    return (isRead ? coverage : undefined) ?? [];
  });
  return coverageOfOthers.length > 0
    ? listLoneEdits(machine, skeleton, coverageOfOthers)
    : undefined;
}

/** An entry without any messages of the sides. */
function toEntry(
  { file, causes = [] }: InventoryPair,
  outcome: ComparedEntry['inventory']['outcome'],
  isMainInventory: boolean,
  isReachedOnlyByPlays = false,
): ComparedEntry {
  return {
    inventory: { file, causes, isReached: isReachedOnlyByPlays, isMain: isMainInventory, outcome },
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
  const needsHosts = given.causes !== undefined || settings.standIns === 'accepted';
  const pair = needsHosts && lacksHosts(machine.system, given) ? dropEmptyFolders(given) : given;
  return settlePrivateSources(machine, pair, settings);
}

/** Compares one inventory if the change concerns it, and gives it its status. */
async function compareEntry(
  machine: Machine,
  pair: InventoryPair,
  requested: ListSettings,
  context: { readonly isMain: boolean; readonly others: OtherEnvironments },
): Promise<Result<ComparedEntry, GitFailure>> {
  // Made-up hosts replace an unreadable source only if the user accepts them, or the command would otherwise fail.
  const allowsStandIns = requested.standIns === 'accepted' || mustBeRead(pair, requested);
  const settings = allowsStandIns ? requested : { ...requested, standIns: 'none' as const };
  const withSources = allowsStandIns ? withMissingSources(pair) : pair;
  const isAffectedOrMain = context.isMain || mayBeAffected(machine, pair, settings);
  // The change may leave the inventory itself alone, and still edit a file that its plays use.
  const isReachedOnlyByPlays =
    !isAffectedOrMain && reachesEnvironment(machine.system, withSources, pair.changed);
  const entryWith = (outcome: ComparedEntry['inventory']['outcome']): ComparedEntry =>
    toEntry(pair, outcome, context.isMain, isReachedOnlyByPlays);
  const attempt =
    isAffectedOrMain || isReachedOnlyByPlays
      ? await compare(machine, withSources, settings, pair.changed)
      : undefined;
  // Only Git can fail the attempt. If a side cannot be read, there are no `findings`, and `sides` say why.
  if (attempt?.ok === false) return attempt;
  const { compared: findings, sides = [] } = attempt?.value ?? {};
  if (findings !== undefined) {
    const advised = adviseOnUnasked(machine.system, pair, findings.comparison);
    const result = { ...findings, comparison: warnOfLostInventory(pair, advised, settings) };
    return ok({ ...entryWith({ status: 'compared', result }), coverage: result, counted: sides });
  }
  const coverage = claimCauses(machine, pair);
  // Without an `attempt`, no comparison was needed. But an *absent* inventory, whose sources neither side has, is known
  // to be unaffected only if these lie in an untouched submodule.
  if (attempt === undefined && (!isAbsent(pair) || isInUntouchedSubmodule(machine, pair)))
    return ok({ ...entryWith({ status: 'unaffected' }), coverage });
  // What is left is an inventory that could not be read.
  const { reason, isFailure } = await explainRefusal(pair, sides, settings, context.others);
  if (isFailure && mayFail(isReachedOnlyByPlays, settings))
    return ok({ ...entryWith({ status: 'errors', reason }), coverage, counted: sides });
  // Without a reason, the files of a side have errors. These are printed, but do not fail the command.
  const advisory = reason === undefined ? sides : [];
  return ok({ ...entryWith({ status: 'not_compared', reason }), coverage, advisory });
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
  // Git shows no changes in a private source, which is kept out of it, so such a source may always have changed.
  if (pair.causes !== undefined || pair.new.privateSources !== undefined) return true;
  if (!isAbsent(pair)) return mayBeUnread(machine, pair, settings);
  if (settings.standIns === 'none') return false;
  // `offered` stand-ins are used without being asked for, but only where there would be no review otherwise.
  if (settings.standIns === 'offered' && isInUntouchedSubmodule(machine, pair)) return false;
  // An absent inventory is compared with stand-ins if it is required, or if a changed file would affect it.
  return mustBeRead(pair, settings) || pair.isUntouched === false;
}

/**
 * If only the files of its plays have changed, an unreadable inventory fails the command only with `--fail-on`,
 * or if all inventories are required.
 */
function mayFail(isReachedOnlyByPlays: boolean, { play, areRequired }: ListSettings): boolean {
  return !isReachedOnlyByPlays || play.failOn !== undefined || areRequired;
}

/**
 * The coverage of an inventory that is not compared: the changed files that affect it, which its line in the review
 * names.
 */
function claimCauses({ system }: Machine, pair: InventoryPair): FileCoverage<never> {
  const claimed = pair.causes?.map(({ file }) => resolve(system.realPath(system.cwd), file));
  return { origins: pair, claims: claimOnly(claimed, pair.changed) };
}

/**
 * Whether an inventory in Ansible's own formats cannot be read, and so has to be named as not compared although no
 * change affects it. This is decided without starting Ansible.
 */
function mayBeUnread({ system }: Machine, pair: InventoryPair, settings: ListSettings): boolean {
  // The new side must have the inventory, and none of its sources may be typed.
  if (pair.new.environment?.typed.length !== 0) return false;
  if (listRefusals(pair.new, settings.open).length > 0) return true;
  if (!mustBeRead(pair, settings)) return false;
  return hasUnreadSources(pair.new, settings.open) || findAnsible(system) === undefined;
}
