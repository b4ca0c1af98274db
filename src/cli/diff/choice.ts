/** What the user asks of `diff`, and the inventories that are chosen for it. */
import { ordinaryMember } from '../../analysis/discover/member.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { GitFailure } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { isWithin } from '../../base/source/relative-path.js';
import { askGitForChanges } from '../../diff/plays/changed-files.js';
import type { ShownLines } from '../../diff/publish/select-lines.js';
import type { CompareSettings } from '../../diff/compare/compare-sides.js';
import type { InventoryPair, PairOptions } from '../../diff/sides/pair-inventories.js';
import type { Origins } from '../../diff/sides/side-environments.js';
import type { CommandRequest } from '../arguments/context.js';

export interface DiffOptions extends PairOptions, CompareSettings {
  readonly format: 'text' | 'json' | 'markdown';
  /** True if text and Markdown are to list each task and each edit. */
  readonly isUnfolded: boolean;
  readonly shownLines: ShownLines;
}

/** Markdown tends to end up in a comment, so it must show nothing of a private source. */
export function isPublished({ format }: Pick<DiffOptions, 'format'>): boolean {
  return format === 'markdown';
}

export interface DiffRequest {
  readonly command: CommandRequest;
  readonly options: DiffOptions;
  /** True if the `files` of the options come from a search, and not from the user. */
  readonly isGuessed?: boolean;
}

export interface ChosenInventories {
  readonly kind: 'inventories';
  readonly pairs: readonly InventoryPair[];
  /** The sources that the command line or the settings in use name. With `--recursive`, only if none is typed. */
  readonly mainSources: readonly string[] | undefined;
  /** True if the command fails unless it can read each of them. */
  readonly areRequired: boolean;
  /** True for the one inventory that the user means. Its sides are complete, and JSON has no list of inventories. */
  readonly isSole?: true;
}

/** The choice of one inventory, which is compared whatever the change edits. */
export async function chooseSole(system: System, origins: Origins): Promise<Choice> {
  const changed = await askGitForChanges(system, origins);
  if (!changed.ok) return { kind: 'refusal', cause: changed.error };
  const environment = origins.new.environment ?? origins.old.environment;
  if (environment === undefined) throw new Error('neither side has the chosen inventory');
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

/** Whether it is the inventory that a command reads without `--recursive`. */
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

export type Choice =
  | ChosenInventories
  | FailedChoice
  /** The choice starts again, in another project or with a name for the inventory. */
  | { readonly kind: 'again'; readonly system: System; readonly request: DiffRequest };
