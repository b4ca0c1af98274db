/**
 * A slot stores one document, the state or its lock, which is always replaced as a whole. Writes
 * name the expected version, and fail if another process has changed the document in the meantime.
 * Each backend implements this (`file-state.ts`, `file-lock.ts`, `s3.ts`). I/O errors are returned,
 * never thrown.
 */
import type { Result } from '../../base/data/result.js';
import type { Code } from '../../base/diagnostics/codes.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Span } from '../../base/source/source.js';

/** Why a slot could not be read or written. It is reported at the state's declaration. */
export interface StateFault {
  readonly code: Code;
  readonly message: string;
  readonly help?: string | undefined;
}

export function reportFault(declaration: Span, { code, message, help }: StateFault): Diagnostic {
  return diagnostic(code, declaration, message, { help });
}

export type SlotRead =
  | { readonly kind: 'absent' }
  | { readonly kind: 'present'; readonly text: string; readonly version: string }
  | { readonly kind: 'failed'; readonly fault: StateFault };

/** A failed write. `cleanupFault` is set if it created something that could not be removed. */
export interface WriteFault extends StateFault {
  readonly cleanupFault?: StateFault | undefined;
  /** True if the text may have been written all the same. */
  readonly isUncertain?: boolean;
}

/** `overtaken`: another process has changed the text, and nothing was written. */
export type SlotWrite = Result<'done' | 'overtaken', WriteFault>;

export interface Slot {
  read(): Promise<SlotRead>;
  /** Writes if nothing exists yet. */
  create(text: string): Promise<SlotWrite>;
  /** Replaces the document if it still has this version. */
  replace(version: string, text: string): Promise<SlotWrite>;
  /** Removes the document if it still has this version. */
  remove(version: string): Promise<SlotWrite>;
}

/** Earlier versions of a state, each with its full text. Only the holder of the lock changes them. */
export interface History {
  /** The location of the history, for messages. */
  readonly location: string;
  /** The available serials, highest first. */
  list(): Promise<Result<readonly number[], StateFault>>;
  read(serial: number): Promise<SlotRead>;
  /** Atomically saves `text` as this version, with the permissions of the state. */
  keep(serial: number, text: string): Promise<StateFault | undefined>;
  /** Removes a version, if it exists. */
  remove(serial: number): Promise<StateFault | undefined>;
  /** Removes temporary files left by processes that were killed while saving a version. */
  tidy(): void;
  /** Whether the storage itself keeps copies of what is replaced or removed. */
  keepsCopies?(): Promise<boolean>;
}

/** The state of an inventory with its lock and history. */
export interface Backend {
  /** The name of the state in messages. */
  readonly location: string;
  /** The size of the largest state that can be read back. */
  readonly maxBytes: number;
  /** The state. With `isPrivate`, only the current user can read what is written. */
  readonly state: (isPrivate: boolean) => Slot;
  readonly lock: Slot;
  readonly history: History;
}
