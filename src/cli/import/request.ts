/** The options of `import`. */
import type { ImportRequest } from '../../tools/import/import.js';
import type { Conversion } from './conversion.js';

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
