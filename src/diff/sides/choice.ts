/**
 * The request and the result of the first step of `diff`, which chooses the inventories to compare. The result, a
 * `Choice`, is one of three:
 * - the inventories, each with its old and new side;
 * - a refusal, as for an unknown revision;
 * - another project in which to choose again, as for `diff main infra/`.
 */
import { ordinaryMember } from '../../analysis/discover/member.js';
import type { NotFound } from '../../ansible/environments/find-inventory.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { GitFailure } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { isWithin } from '../../base/source/relative-path.js';
import type { InventoryPair, PairOptions } from './pair-inventories.js';
import { askGitForChanges, type Origins } from './side-environments.js';
import type { LoadOptions } from './side.js';
import type { Purpose } from './choose-repository.js';

export interface SideOptions extends PairOptions, LoadOptions {
  readonly play: LoadOptions['play'] & Purpose;
}

export interface SideChoiceRequest {
  readonly options: SideOptions;
  /** The first inventory that is named. */
  readonly file: string | undefined;
  /** The path by which the program was started. */
  readonly scriptPath: string;
  /** True if the `files` of the options come from a search, and not from the user. */
  readonly isGuessed?: boolean;
  /** Words the error for an inventory that was not found, with advice in terms of the command line. */
  readonly explainNotFound: (
    system: System,
    notFound: NotFound,
    file: string | undefined,
  ) => Diagnostic;
  /** If `file` is the folder of a typed inventory, notifies the user of the other sources there, which are not read. */
  readonly noteLeftOutSources: (system: System, file: string) => void;
}

export interface ChosenInventories {
  readonly kind: 'inventories';
  readonly pairs: readonly InventoryPair[];
  /**
   * The sources of the main inventory, which the command line or the settings in use name. Undefined if there is none,
   * as after a search.
   */
  readonly mainSources?: readonly string[] | undefined;
  /** True if the command fails unless it can read each of the `pairs`. */
  readonly areRequired: boolean;
  /** True for the one inventory that the user means. Its sides are complete, and JSON has no list of inventories. */
  readonly isSole?: true;
}

/**
 * The choice of one inventory, which is compared whatever the change edits. `origins` says where its sides come from.
 */
export async function chooseSole(system: System, origins: Origins): Promise<Choice> {
  const changed = await askGitForChanges(system, origins);
  if (!changed.ok) return refusal(changed.error);
  const environment = origins.new.environment ?? origins.old.environment;
  if (environment === undefined) throw new Error('neither side has the chosen inventory');
  // A `member` describes an inventory as a search would list it: its name, its sources, and whether it may be skipped.
  const member = { ...ordinaryMember(system, environment), isRequired: true };
  const pair = {
    ...origins,
    file: member.name,
    member,
    expected: { old: environment, new: environment },
    causes: [],
    changed: changed.value,
  };
  const mainSources = environment.sources;
  return { kind: 'inventories', pairs: [pair], mainSources, areRequired: true, isSole: true };
}

/**
 * Whether an inventory is the one that a command reads without `--recursive`. It is not if a nested project, the
 * `borrower`, only uses the same sources for its own playbooks.
 */
export function isMain(
  { member: { environment } }: InventoryPair,
  { mainSources = [] }: Pick<ChosenInventories, 'mainSources'>,
): boolean {
  return (
    environment.borrower === undefined &&
    environment.sources.some((source) => mainSources.some((main) => isWithin(main, source)))
  );
}

export interface FailedChoice {
  readonly kind: 'refusal';
  readonly cause: GitFailure | readonly Diagnostic[];
}

export function refusal(cause: FailedChoice['cause']): FailedChoice {
  return { kind: 'refusal', cause };
}

/** The project in which the sides are to be chosen: that of the working directory, of an operand, or of a search. */
export interface ProjectStart {
  readonly kind: 'project';
  readonly system: System;
  readonly request: SideChoiceRequest;
}

export type Choice = ChosenInventories | FailedChoice | ProjectStart;

/** Tells a finished choice from the intermediate result of a step. */
export function isChoice(result: object): result is Choice {
  return 'kind' in result;
}
