/**
 * Decides what happens in a `diff` of several environments, such as staging and production, if one of them cannot be
 * read. Its source may be a script that must not run, for example. The environment is skipped, or made-up hosts
 * (*stand-ins*) replace its hosts, or the command fails.
 *
 * That depends on how the environment was found, which `pair.member` records:
 * - The *main* one is what a command reads without `--recursive`.
 * - An *optional* one was found by a search beside others, and has only scripts and plugins.
 * - A *typed* one is in this tool's own format.
 */
import { findSkipReason, isAlwaysSkippable } from '../../analysis/discover/skip-unread.js';
import { adaptTrustHelp } from '../../analysis/discover/trust-help.js';
import type { System } from '../../base/platform/system.js';
import type { Comparison } from '../model/comparison.js';
import { listStoppingErrors, type SideOutcome } from '../sides/load-sides.js';
import type { InventoryPair } from '../sides/pair-inventories.js';
import { isAbsent } from '../sides/side-environments.js';
import { isMain, type ChosenInventories } from '../sides/choice.js';
import type { CompareSettings } from './compare-sides.js';

type Settings = CompareSettings & Pick<ChosenInventories, 'mainSources' | 'areRequired'>;

interface Obstacle {
  /** Why the inventory cannot be read; undefined if a side has errors. */
  readonly reason: string | undefined;
  /** True if the command fails because of that. */
  readonly isFailure: boolean;
}

/** Whether the other environments can be read. The command never passes without having read any. */
export interface OtherEnvironments {
  /** Whether one that `-i` or an `ansible.cfg` names can be read. */
  readonly canReadNamed: () => Promise<boolean>;
  readonly canReadAny: () => Promise<boolean>;
}

/** Says why an environment was not compared, and whether the command fails because of that. */
export async function explainRefusal(
  pair: InventoryPair,
  sides: readonly SideOutcome[],
  settings: Settings,
  others: OtherEnvironments,
): Promise<Obstacle> {
  const diagnostics = sides.flatMap((side) => side.diagnostics);
  // There is a reason to skip it if it only needs a password or `--run-sources`.
  const skipReason = findSkipReason(pair.member, diagnostics);
  if (skipReason !== undefined && !settings.areRequired) {
    const isSkipped = isAlwaysSkippable(pair.member) || (await others.canReadNamed());
    if (isSkipped) return { reason: skipReason, isFailure: false };
  }
  if (wasAlreadyBroken(pair, sides, settings) && (await others.canReadAny()))
    return { reason: 'it has errors before and after the change', isFailure: false };
  const reason = isAbsent(pair) ? 'its sources do not exist' : findReason(sides);
  // Without a reason, the files themselves have errors. These pass only in an optional environment.
  const hasErrors = reason === undefined && pair.member.isOptional !== true;
  return { reason, isFailure: hasErrors || mustBeRead(pair, settings) };
}

/**
 * Whether the environment has errors on both sides, and is neither the default nor named. The change is not to blame
 * for those.
 */
function wasAlreadyBroken(
  pair: InventoryPair,
  sides: readonly SideOutcome[],
  settings: Settings,
): boolean {
  return (
    pair.member.isRequired !== true &&
    !isMain(pair, settings) &&
    sides.length > 0 &&
    sides.every((side) => listStoppingErrors(side).length > 0)
  );
}

/** Whether the command fails if it cannot read this environment. */
export function mustBeRead(pair: InventoryPair, settings: Settings): boolean {
  const { path: typedPath, environment, isBesideTyped, isOptional } = pair.member;
  // A nested project that only borrows the inventory of another is never required.
  if (environment.borrower !== undefined) return false;
  if (settings.areRequired) return true;
  if (isOptional === true) return false;
  // A typed inventory is required, and so is one that the command line names.
  if (typedPath !== undefined || environment.origin === 'named') return true;
  // With `--fail-on`, the main inventory is required even beside a typed one.
  if (settings.play.failOn !== undefined && isMain(pair, settings)) return true;
  // Unless a typed inventory lies beside it, the main inventory is required, or each one if none is the main.
  return !isBesideTyped && (settings.mainSources === undefined || isMain(pair, settings));
}

/**
 * Allows stand-ins for an environment that the command could do without. An optional one gets them only if the change
 * affects it, that is, if the pair has `causes`.
 */
export function acceptStandIns<Given extends Settings>(
  pair: InventoryPair,
  settings: Given,
): Given {
  const isWanted = !pair.member.isOptional || pair.causes !== undefined;
  return isWanted && !settings.open.runsSources && !mustBeRead(pair, settings)
    ? { ...settings, standIns: 'accepted' }
    : settings;
}

/**
 * Corrects the advice on a source that was not run, for an environment other than the default one. `--run-sources`
 * alone would not help there, since it runs only the default environment.
 */
export function adviseOnUnasked(
  system: System,
  { member }: InventoryPair,
  comparison: Comparison,
): Comparison {
  const doubts = comparison.doubts.map((doubt) =>
    doubt.kind === 'left-out-source' && doubt.help !== undefined
      ? { ...doubt, help: adaptTrustHelp(system, member, doubt.help) }
      : doubt,
  );
  return { ...comparison, doubts };
}

/**
 * The first error about a source that was not read, or about the lack of Ansible. Undefined if the files themselves
 * have errors.
 */
function findReason(sides: readonly SideOutcome[]): string | undefined {
  const errors = sides.flatMap(({ diagnostics, unreadSources }) => [
    ...unreadSources.filter(({ severity }) => severity === 'error'),
    ...diagnostics.filter(({ code }) => code === 'import/no-ansible'),
  ]);
  return errors[0]?.message;
}
