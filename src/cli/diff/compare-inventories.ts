/** Compares each of the chosen inventories. One that cannot be compared does not stop the others. */
import { resolve } from 'node:path';
import { findAnsible } from '../../ansible/ask/start-driver.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { once } from '../../base/data/memo.js';
import { ok, type Result } from '../../base/data/result.js';
import type { GitFailure } from '../../base/git/repository.js';
import { isWithin } from '../../base/source/relative-path.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { InventoryPair } from '../../diff/sides/pair-inventories.js';
import { onBothSides } from '../../diff/plays/changed-files.js';
import { reachesEnvironment } from '../../diff/account/reaches-environment.js';
import type { InventoryEntry } from '../../diff/model/comparison.js';
import { explainUnfetched, findSourceSubmodule } from '../../diff/sides/absent-submodules.js';
import { failureText } from '../../diff/sides/revision-range.js';
import { isAbsent } from '../../diff/sides/side-environments.js';
import { hasUnreadSources, listRefusals, loadSide } from '../../diff/sides/side.js';
import type { Machine } from '../../diff/sides/snapshots.js';
import { limitRunning } from '../../analysis/discover/member.js';
import { canReadAny, canReadNamed } from '../../analysis/discover/skip-unread.js';
import type { Claimant } from '../../diff/compare/account-for-change.js';
import {
  compare,
  withoutRunning,
  type ComparedInventory,
} from '../../diff/compare/compare-sides.js';
import type { SideOutcome } from '../../diff/sides/load-sides.js';
import { areHostsKnown } from '../../diff/model/verdict.js';
import { isMain, type DiffOptions, type ChosenInventories } from './choice.js';
import {
  dropEmptyFolders,
  lacksHosts,
  settlePrivateSources,
  withMissingSources,
} from './complete-pair.js';
import { warnOfLostInventory } from './lost-inventory.js';
import { explainIgnoredPassword, sideMessages } from './side-messages.js';
import {
  acceptStandIns,
  adviseOnUnasked,
  explainRefusal,
  mustBeRead,
  type OtherEnvironments,
} from './unread-environments.js';
import { enterUnrun, listLoneEdits, mayBeUnrun } from './unrun-folders.js';
import type { Comparisons } from '../../diff/make-review.js';

export interface ListSettings
  extends DiffOptions, Pick<ChosenInventories, 'mainSources' | 'areRequired' | 'isSole'> {
  readonly colour: boolean | undefined;
}

export interface ComparedChoice extends Omit<Comparisons, 'doubts'> {
  readonly stderr: string;
  readonly ignoredPassword: string | undefined;
}

const untouched = { compared: undefined, sides: [] };

export async function compareChosen(
  machine: Machine,
  pairs: readonly InventoryPair[],
  settings: ListSettings,
): Promise<Result<ComparedChoice, GitFailure>> {
  const { system } = machine;
  const entries = await compareEntries(machine, pairs, settings);
  if (!entries.ok) return entries;
  const inOrder = pairs.flatMap((pair) => entries.value.get(pair) ?? []);
  const notes = inOrder.flatMap(({ note }) => note ?? []);
  const claimants = inOrder.flatMap(({ claimant }) => claimant ?? []);
  const comparisons = claimants.flatMap(({ comparison }) => comparison ?? []);
  const comparesTasks =
    settings.play.asksForTasks || comparisons.some((comparison) => comparison.comparesTasks);
  const messages = (['counted', 'advisory'] as const).map((kind) =>
    sideMessages(
      system,
      inOrder.flatMap((entry) => entry[kind]),
      settings,
    ),
  );
  return ok({
    inventories: inOrder.map(({ inventory }) => inventory),
    claimants,
    comparesTasks,
    stderr: [...notes, ...messages].join(''),
    ignoredPassword: explainIgnoredPassword(system, comparisons, settings),
  });
}

/** The folders that may be unrun come last, because that depends on what the others have read. */
async function compareEntries(
  machine: Machine,
  pairs: readonly InventoryPair[],
  settings: ListSettings,
): Promise<Result<ReadonlyMap<InventoryPair, ComparedEntry>, GitFailure>> {
  const { system } = machine;
  const main = pairs.find(
    (pair) => settings.isSole ?? (settings.format === 'json' && isMain(pair, settings)),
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
  const unrun = new Set(pairs.filter((pair) => mayBeUnrun(machine, pair)));
  const silent = { counted: [], advisory: [] };
  for (const pair of [...pairs.filter((each) => !unrun.has(each)), ...unrun]) {
    const unfetched = explainUnfetched(system, pair);
    if (unfetched !== undefined) {
      const inventory = enterUnfetched(pair, settings, unfetched, pair === main);
      const note = `inventory-script: ${escapeControls(failureText(unfetched))}\n`;
      entries.set(pair, { ...silent, inventory, claimant: claimCauses(machine, pair), note });
      continue;
    }
    const read = unrun.has(pair) ? [...entries.values()].flatMap(claimIfRead) : [];
    const edits = read.length > 0 ? listLoneEdits(machine, pair, read) : undefined;
    if (edits?.length === 0) {
      entries.set(pair, { ...silent, inventory: enterUnrun(system, pair) });
      continue;
    }
    const ofPair = unrun.has(pair) ? settingsFor(pair) : acceptStandIns(pair, settingsFor(pair));
    const chosen = settings.isSole
      ? pair
      : chooseSources(machine, { ...pair, changed: edits ?? pair.changed }, ofPair);
    const entry = await compareEntry(machine, chosen, ofPair, { isMain: pair === main, others });
    if (!entry.ok) return entry;
    entries.set(pair, entry.value);
  }
  return ok(entries);
}

interface ComparedEntry {
  /** A line for standard error. */
  readonly note?: string;
  readonly inventory: InventoryEntry<ComparedInventory>;
  /** An unrun folder has none. */
  readonly claimant?: ComparedInventory | Claimant<never>;
  /** The sides whose errors fail the command, and those whose errors are only printed. */
  readonly counted: readonly SideOutcome[];
  readonly advisory: readonly SideOutcome[];
}

/** What an environment claims, unless its hosts could not be read. */
function claimIfRead({ inventory: { outcome }, claimant }: ComparedEntry): Claimant | [] {
  const isRead =
    outcome.status === 'compared'
      ? areHostsKnown(outcome.result.comparison)
      : outcome.status === 'unaffected';
  return (isRead ? claimant : undefined) ?? [];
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
    return ok({ inventory, claimant: result, counted: sides, advisory: [] });
  }
  const claimant = claimCauses(machine, pair);
  const silent = { claimant, counted: [], advisory: [] };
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
function claimCauses({ system }: Machine, pair: InventoryPair): Claimant<never> {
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
