/** What the user asks of `diff`, and the inventories that are chosen for it. */
import type { Environment } from '../../ansible/environments/environment.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { GitFailure } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import { isWithin } from '../../base/source/relative-path.js';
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

export interface OneInventory {
  readonly kind: 'one';
  readonly origins: Origins;
  /** Set if it is the default inventory of this machine. */
  readonly onDisk: Environment | undefined;
}

export interface SeveralInventories {
  readonly kind: 'several';
  readonly pairs: readonly InventoryPair[];
  /** The sources that the command line or the settings in use name. With `--recursive`, only if none is typed. */
  readonly mainSources: readonly string[] | undefined;
  /** True if the user has not asked for several. Each must then be read, and an entry that they share is printed once. */
  readonly isImplied: boolean;
}

/** Whether it is the inventory that a command reads without `--recursive`. */
export function isMain(
  { member: { environment } }: InventoryPair,
  { mainSources = [] }: Pick<SeveralInventories, 'mainSources'>,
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
  | OneInventory
  | SeveralInventories
  | FailedChoice
  /** The choice starts again, in another project or with a name for the inventory. */
  | { readonly kind: 'again'; readonly system: System; readonly request: DiffRequest };
