/** The context of the subcommands of `state`. */
import { fail, type Result } from '../../base/data/result.js';
import { type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { StateDeclaration } from '../../inventory/state/declaration.js';
import { backendOf } from '../../inventory/state/backend.js';
import { reportFault, type Backend } from '../../inventory/state/slot.js';
import type { System } from '../../base/platform/system.js';
import type { CommandFor } from '../../base/text/own-command.js';
import type { VaultOptions } from '../../formats/vault/identities.js';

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
