/** Compares each of the chosen inventories. One that cannot be compared does not stop the others. */
import { resolve } from 'node:path';
import { findAnsible } from '../../ansible/ask/start-driver.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { once } from '../../base/data/memo.js';
import { ok, type Result } from '../../base/data/result.js';
import type { GitFailure } from '../../base/git/repository.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { InventoryPair } from '../sides/pair-inventories.js';
import { onBothSides } from '../plays/changed-files.js';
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
import { enterSkeleton, listLoneEdits, mayBeSkeleton } from './skeleton-folders.js';

type ListSettings = CompareSettings &
  Pick<ChosenInventories, 'mainSources' | 'areRequired' | 'isSole'>;

/** What has become of one inventory. */
export interface ComparedEntry {
  /** Why its sources were not fetched. */
  readonly unfetched?: GitFailure;
  readonly inventory: InventoryEntry<ComparedInventory>;
  /** A skeleton has none. */
  readonly coverage?: ComparedInventory | FileCoverage<never>;
  /** The sides whose errors fail the command, and those whose errors are only printed. */
  readonly counted: readonly SideOutcome[];
  readonly advisory: readonly SideOutcome[];
}

const untouched = { compared: undefined, sides: [] };

/** The entries are in the order of the pairs. The folders that may be skeletons are compared last, because that depends on what the others have read. */
export async function compareChosen(
  machine: Machine,
  pairs: readonly InventoryPair[],
  settings: ListSettings,
): Promise<Result<readonly ComparedEntry[], GitFailure>> {
  const { system } = machine;
  const main = pairs.find(
    (pair) =>
      settings.isSole ??
      (settings.play.audience === 'programs' && isMain(pair, settings) && !pair.member.isPart),
  );
  const settingsFor = ({ member }: InventoryPair): ListSettings => ({
    ...settings,
    open: limitRunning(member, settings.open),
  });
  const open = async (pair: InventoryPair): Promise<OpenInventory | undefined> =>
    (await loadSide(system, pair.new, withoutRunning(pair, settingsFor(pair)))).inventory;
  const others = {
    canReadNamed: once(() => canReadNamed(pairs, open)),
    canReadAny: once(() => canReadAny(pairs, open)),
  };
  const entries = new Map<InventoryPair, ComparedEntry>();
  const skeletons = new Set(pairs.filter((pair) => mayBeSkeleton(machine, pair)));
  const silent = { counted: [], advisory: [] };
  for (const pair of [...pairs.filter((each) => !skeletons.has(each)), ...skeletons]) {
    const unfetched = explainUnfetched(system, pair);
    if (unfetched !== undefined) {
      const inventory = enterUnfetched(pair, settings, unfetched, pair === main);

      entries.set(pair, { ...silent, inventory, coverage: claimCauses(machine, pair), unfetched });
      continue;
    }
    const read = skeletons.has(pair) ? [...entries.values()].flatMap(claimIfRead) : [];
    const edits = read.length > 0 ? listLoneEdits(machine, pair, read) : undefined;
    if (edits?.length === 0) {
      entries.set(pair, { ...silent, inventory: enterSkeleton(system, pair) });
      continue;
    }
    const ofPair = skeletons.has(pair)
      ? settingsFor(pair)
      : acceptStandIns(pair, settingsFor(pair));
    const chosen = settings.isSole
      ? pair
      : chooseSources(machine, { ...pair, changed: edits ?? pair.changed }, ofPair);
    const entry = await compareEntry(machine, chosen, ofPair, { isMain: pair === main, others });
    if (!entry.ok) return entry;
    entries.set(pair, entry.value);
  }
  return ok(pairs.flatMap((pair) => entries.get(pair) ?? []));
}

/** What an environment claims, unless its hosts could not be read. */
function claimIfRead({ inventory: { outcome }, coverage }: ComparedEntry): FileCoverage | [] {
  const isRead =
    outcome.status === 'compared'
      ? areHostsKnown(outcome.result.comparison)
      : outcome.status === 'unaffected';
  return (isRead ? coverage : undefined) ?? [];
}

function enterUnfetched(
  pair: InventoryPair,
  settings: ListSettings,
  { problem: reason }: GitFailure,
  isMainInventory: boolean,
): InventoryEntry<ComparedInventory> {
  return {
    file: pair.file,
    causes: pair.causes ?? [],
    isReached: false,
    isMain: isMainInventory,
    outcome: { status: mustBeRead(pair, settings) ? 'errors' : 'not_compared', reason },
  };
}

/** Folders without hosts count as missing only where that matters: if the change affects them, or stand-ins are accepted. */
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

async function compareEntry(
  machine: Machine,
  pair: InventoryPair,
  given: ListSettings,
  context: { readonly isMain: boolean; readonly others: OtherEnvironments },
): Promise<Result<ComparedEntry, GitFailure>> {
  const hasStandIns = given.standIns === 'accepted' || mustBeRead(pair, given);
  const settings = hasStandIns ? given : { ...given, standIns: 'none' as const };
  const whole = hasStandIns ? withMissingSources(pair) : pair;
  const isCompared = context.isMain || mayBeAffected(machine, pair, settings);
  const isReached = !isCompared && reachesEnvironment(machine.system, whole, pair.changed);
  const entry = { file: pair.file, causes: pair.causes ?? [], isReached, isMain: context.isMain };
  const compared =
    isCompared || isReached ? await compare(machine, whole, settings, pair.changed) : undefined;
  if (compared?.ok === false) return compared;
  const { compared: findings, sides } = compared?.value ?? untouched;
  if (findings !== undefined) {
    const advised = adviseOnUnasked(machine.system, pair, findings.comparison);
    const result = { ...findings, comparison: warnOfLostInventory(pair, advised, settings) };
    const inventory = { ...entry, outcome: { status: 'compared', result } } as const;
    return ok({ inventory, coverage: result, counted: sides, advisory: [] });
  }
  const coverage = claimCauses(machine, pair);
  const silent = { coverage, counted: [], advisory: [] };
  if (compared === undefined && (!isAbsent(pair) || isInUntouchedSubmodule(machine, pair)))
    return ok({ ...silent, inventory: { ...entry, outcome: { status: 'unaffected' } } });
  const { reason, isFailure } = await explainRefusal(pair, sides, settings, context.others);
  if (isFailure && mayFail(isReached, settings))
    return ok({
      ...silent,
      inventory: { ...entry, outcome: { status: 'errors', reason } },
      counted: sides,
    });
  const inventory = { ...entry, outcome: { status: 'not_compared', reason } } as const;
  return ok({ ...silent, inventory, advisory: reason === undefined ? sides : [] });
}

/** The revisions record the commit of a submodule, so its sources are known to be the same even if it is not checked out. */
function isInUntouchedSubmodule({ system }: Machine, pair: InventoryPair): boolean {
  const { sources } = pair.expected.new;
  return (
    pair.isUntouched === true &&
    sources.every((source) => findSourceSubmodule(pair, source) !== undefined) &&
    !pair.changed.some((path) => sources.some((source) => isWithin(path, source))) &&
    !reachesEnvironment(system, withMissingSources(pair), pair.changed)
  );
}

function mayBeAffected(machine: Machine, pair: InventoryPair, settings: ListSettings): boolean {
  // No list of causes covers sources that the sides lack.
  const isCompleted =
    pair.new.privateSources !== undefined ||
    (isAbsent(pair) &&
      settings.standIns !== 'none' &&
      (settings.standIns === 'accepted' || !isInUntouchedSubmodule(machine, pair)) &&
      (mustBeRead(pair, settings) || pair.isUntouched === false));
  return pair.causes !== undefined || isCompleted || mayBeUnread(machine, pair, settings);
}

/** An inventory that only the files of plays reach fails the command only in a gate, or if it was chosen unasked. */
function mayFail(isReached: boolean, { play, areRequired }: ListSettings): boolean {
  return !isReached || play.failOn !== undefined || areRequired;
}

/** The line of an inventory that is not compared names the files that affect it. */
function claimCauses({ system }: Machine, pair: InventoryPair): FileCoverage<never> {
  const claimed = new Set(
    pair.causes?.map(({ file }) => resolve(system.realPath(system.cwd), file)),
  );
  const all = pair.changed.map(onBothSides);
  return {
    origins: pair,
    claims: { all, claimed, unclaimed: all },
    comparison: undefined,
    evidence: undefined,
  };
}

/** Whether an environment that no change affects has to be named as not compared. Ansible is not asked. */
function mayBeUnread({ system }: Machine, pair: InventoryPair, settings: ListSettings): boolean {
  if (pair.new.environment?.typed.length !== 0) return false;
  if (listRefusals(pair.new, settings.open).length > 0) return true;
  if (!mustBeRead(pair, settings)) return false;
  return hasUnreadSources(pair.new, settings.open) || findAnsible(system) === undefined;
}
