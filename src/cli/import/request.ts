/** The options of `import`. */
import type { ImportRequest } from '../../tools/import/import.js';

/** Which files a plain import replaces, and with what. All paths are absolute. */
export interface Conversion {
  /** The static files, which the result replaces. */
  readonly files: readonly string[];
  /** The scripts, plugins and typed inventories of the environment, which stay. */
  readonly others: readonly string[];
  /** The sources as they were named, so with folders. */
  readonly named: readonly string[];
  /** Whether the folder of the result has a source of another environment. */
  readonly sharesFolder: boolean;
  /** A name for the result that is free, if there is one. */
  readonly target: string;
  /** A typed inventory that may be the result of an earlier import. */
  readonly existing: string | undefined;
}

export interface ImportOptions extends Omit<ImportRequest, 'check' | 'folders' | 'ownFiles'> {
  /** Compare `output` with the sources instead of writing it. */
  readonly check: boolean;
  /** Print the result, even if `output` says where it would be. */
  readonly prints: boolean;
  readonly recursive: boolean;
  readonly switch: boolean;
  /** Set if the variables files are kept. */
  readonly conversion?: Conversion;
  /** The flags with which `import --switch` would take up this import. */
  readonly typedFlags: readonly string[];
  readonly report: string | undefined;
  readonly format: 'text' | 'json';
  readonly colour: boolean | undefined;
}
