/** The context of the subcommands of `state`. */
import { fail, type Result } from '../collections/result.js';
import { type Diagnostic } from '../diagnostics/diagnostic.js';
import type { StateDeclaration } from '../state/declaration.js';
import { backendOf } from '../state/backend.js';
import { reportFault, type Backend } from '../state/slot.js';
import type { System } from '../platform/system.js';
import type { CommandFor } from '../text/own-command.js';
import type { VaultOptions } from '../vault/identities.js';

/** The options in addition to the inventory. */
export interface StateOptions {
  readonly force: boolean;
  readonly isDryRun: boolean;
  /** For restored secrets that are unencrypted, or have an earlier password. */
  readonly vault: VaultOptions;
  readonly allowSensitive: boolean;
  /** Seconds to wait for a lock held by another process. */
  readonly lockTimeout: number;
}

export interface StateContext {
  readonly system: System;
  /** The absolute path of the inventory. */
  readonly path: string;
  readonly declaration: StateDeclaration;
  /** Creates a command line for the inventory, for messages. */
  readonly command: CommandFor;
  readonly options: StateOptions;
}

export function openBackend({ system, declaration }: StateContext): Result<Backend, Diagnostic> {
  const opened = backendOf(system, declaration);
  return opened.ok ? opened : fail(reportFault(declaration, opened.error));
}
