/** `diff` for several environments. One that cannot be compared does not stop the others. */
import { resolve } from 'node:path';
import { findSourceFiles } from '../../ansible/ask/source-files.js';
import { defaultIgnoredNames } from '../../ansible/environments/source-folders.js';
import { findAnsible } from '../../ansible/ask/start-driver.js';
import { findUnreadSources } from '../../ansible/unconverted/unread-sources.js';
import { pushAll } from '../../base/data/arrays.js';
import { once } from '../../base/data/memo.js';
import { fail, ok, type Result } from '../../base/data/result.js';
import type { GitFailure } from '../../base/git/repository.js';
import { displayName } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { InventoryPair } from '../../tools/diff/sides/pair-inventories.js';
import { onBothSides } from '../../tools/diff/plays/changed-files.js';
import type { Rest } from '../../tools/diff/account/other-files.js';
import type { Claims } from '../../tools/diff/account/unclaimed-files.js';
import { reachesEnvironment } from '../../tools/diff/account/reaches-environment.js';
import type {
  InventoryDiff,
  LeftOut,
  NotCompared,
} from '../../tools/diff/output/render-several.js';
import { listRefusals, loadSide } from '../../tools/diff/sides/side.js';
import type { Machine } from '../../tools/diff/sides/snapshots.js';
import { canReadNamed, findSkipReason } from '../../tools/discover/skip-unread.js';
import { type Claimant, accountForAll } from './account-for-files.js';
import {
  compareOrigins,
  sideMessages,
  type CompareSettings,
  type SideOutcome,
} from './compare-origins.js';
import { hideVariables } from '../../tools/diff/secrets/hide-variables.js';

export interface SeveralSettings extends CompareSettings {
  readonly colour: boolean | undefined;
  /** The ordinary sources that the command line or the settings in use name, if none is typed. */
  readonly mainSources: readonly string[] | undefined;
  /** True if the output has the fields of a single diff for these sources. */
  readonly showsMain: boolean;
}

export interface SeveralDiffs {
  readonly inventories: readonly InventoryDiff[];
  /** The changed files that none of them is known to use. */
  readonly rest: Rest;
  readonly stderr: string;
}

export async function diffSeveral(
  machine: Machine,
  pairs: readonly InventoryPair[],
  settings: SeveralSettings,
): Promise<Result<SeveralDiffs, GitFailure>> {
  const { system } = machine;
  const main = settings.showsMain ? pairs.find((pair) => isMain(pair, settings)) : undefined;
  const inventories: InventoryDiff[] = [];
  const sides: Record<'counted' | 'advisory', SideOutcome[]> = { counted: [], advisory: [] };
  const maySkip = once(() =>
    canReadNamed(pairs, async (pair) => (await loadSide(system, pair.new, settings)).inventory),
  );
  const claimants: Claimant[] = [];
  for (const pair of pairs) {
    const { file, causes } = pair;
    const isCompared =
      causes !== undefined || pair === main || mayBeUnread(machine, pair, settings);
    const isReached = !isCompared && reachesEnvironment(system, pair, pair.changed);
    const changed = Promise.resolve(ok(pair.changed));
    const compared =
      isCompared || isReached ? await compareOrigins(machine, pair, settings, changed) : undefined;
    if (compared?.ok === false) return fail(compared.error);
    const { result, sides: own = [], claims } = compared?.value ?? {};
    claimants.push(toClaimant(machine, pair, claims));
    const entry = { file, causes: causes ?? [], isReached, isMain: pair === main };
    if (result === 'errors' || isAbsent(pair)) {
      const { reason, isFailure } = await explainRefusal(pair, own, settings, maySkip);
      // Files that are only listed never fail the command.
      const refusal = { reason, isFailure: isFailure && (!isReached || settings.play.takesAll) };
      inventories.push({ ...entry, leftOut: [], result: refusal });
      if (refusal.isFailure) pushAll(sides.counted, own);
      else if (refusal.reason === undefined) pushAll(sides.advisory, own);
    } else {
      inventories.push({ ...entry, result, leftOut: listLeftOut(machine, pair, own) });
      pushAll(sides.counted, own);
    }
  }
  const messages = [sides.counted, sides.advisory].map((own) =>
    sideMessages(system, own, settings.colour),
  );
  return ok({
    inventories: hideInAll(inventories),
    rest: accountForAll(system, claimants, settings.play),
    stderr: messages.join(''),
  });
}

/** The inventories share one output, so a variable that is a secret in one of them is hidden in all. */
function hideInAll(inventories: readonly InventoryDiff[]): readonly InventoryDiff[] {
  const secrets = inventories.flatMap(({ result }) =>
    result && 'diff' in result ? (result.diff.secrets ?? []) : [],
  );
  return inventories.map(({ result, ...inventory }) => ({
    ...inventory,
    result:
      result && 'diff' in result
        ? { ...result, diff: hideVariables(result.diff, secrets) }
        : result,
  }));
}

/** The line of an inventory that is not compared names the files that affect it. */
function toClaimant(
  { system }: Machine,
  pair: InventoryPair,
  claims: Claims | undefined,
): Claimant {
  if (claims !== undefined) return { origins: pair, claims };
  const claimed = new Set(
    pair.causes?.map(({ file }) => resolve(system.realPath(system.cwd), file)),
  );
  return { origins: pair, claims: { claimed, unclaimed: pair.changed.map(onBothSides) } };
}

function isAbsent({ old, new: current }: InventoryPair): boolean {
  return old.environment === undefined && current.environment === undefined;
}

async function explainRefusal(
  pair: InventoryPair,
  sides: readonly SideOutcome[],
  settings: SeveralSettings,
  maySkip: () => Promise<boolean>,
): Promise<NotCompared> {
  const diagnostics = sides.flatMap((side) => side.diagnostics);
  const skipReason = findSkipReason(pair.member, diagnostics);
  if (skipReason !== undefined && (await maySkip()))
    return { reason: skipReason, isFailure: false };
  const reason = isAbsent(pair) ? 'its sources do not exist' : findReason(sides);
  const { isBesideTyped, isOptional = false } = pair.member;
  const hasErrors = reason === undefined && !isBesideTyped && !isOptional;
  return { reason, isFailure: hasErrors || mustBeRead(pair, settings) };
}

export function listLeftOut(
  { system }: Machine,
  { missing }: Pick<InventoryPair, 'missing'>,
  sides: readonly SideOutcome[],
): readonly LeftOut[] {
  const reasons = new Map([
    ...missing.map((path) => [path, 'it exists on neither side'] as const),
    ...sides
      .flatMap(({ unreadSources }) => unreadSources)
      .map(({ span, message }) => [span.source.path, message] as const),
  ]);
  return [...reasons].map(([path, reason]) => ({ file: displayName(system, path), reason }));
}

function isMain({ member }: InventoryPair, { mainSources = [] }: SeveralSettings): boolean {
  return member.environment.sources.some((source) =>
    mainSources.some((main) => isWithin(main, source)),
  );
}

/**
 * Whether the command fails without this environment. A project may rely on a comparison that
 * passes as long as its typed inventories, or else those that it names, can be read.
 */
function mustBeRead(pair: InventoryPair, settings: SeveralSettings): boolean {
  const { path, environment, isBesideTyped, isOptional } = pair.member;
  if (isOptional === true) return false;
  if (path !== undefined || environment.origin === 'named') return true;
  return !isBesideTyped && (settings.mainSources === undefined || isMain(pair, settings));
}

/** Whether an environment that no change affects has to be named as not compared. Ansible is not asked. */
function mayBeUnread({ system }: Machine, pair: InventoryPair, settings: SeveralSettings): boolean {
  const { environment, analysis } = pair.new;
  if (environment?.typed.length !== 0) return false;
  if (listRefusals(pair.new, settings.open).length > 0) return true;
  if (!mustBeRead(pair, settings)) return false;
  const files = analysis.files.system;
  const { read } = findSourceFiles(files, environment.sources, defaultIgnoredNames);
  const inFolders = findUnreadSources(files, read, settings.open);
  return inFolders.length > 0 || findAnsible(system) === undefined;
}

/** Undefined if the files themselves have errors. */
function findReason(sides: readonly SideOutcome[]): string | undefined {
  const errors = sides.flatMap(({ diagnostics, unreadSources }) => [
    ...unreadSources.filter(({ severity }) => severity === 'error'),
    ...diagnostics.filter(({ code }) => code === 'import/no-ansible'),
  ]);
  return errors[0]?.message;
}
