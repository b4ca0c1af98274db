/** The context of the subcommands of `state`. */
import { diagnostic, type Diagnostic } from '../diagnostics/diagnostic.js';
import type { StateDeclaration } from '../state/declaration.js';
import type { StateFault } from '../state/slot.js';
import type { System } from '../platform/system.js';
import type { CommandFor } from '../text/own-command.js';
import type { VaultOptions } from '../vault/identities.js';

/** The options in addition to the inventory. */
export interface StateOptions {
  readonly action: 'show' | 'history' | 'rollback' | 'pull' | 'push' | 'purge' | 'unlock';
  /** A serial, or a path; `-` is standard input. */
  readonly argument: string | undefined;
  readonly json: boolean;
  readonly force: boolean;
  readonly isDryRun: boolean;
  /** For secrets that a rollback restores from an unencrypted version. */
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

/** Converts a state error to a diagnostic at the state's declaration. */
export function faultOf(
  declaration: StateDeclaration,
  { code, message, help }: StateFault,
): Diagnostic {
  return diagnostic(code, declaration, message, { help });
}
