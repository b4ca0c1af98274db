/** The options of `import`. */
import type { ImportRequest } from '../../tools/import/import.js';

export interface ImportOptions extends Omit<ImportRequest, 'check' | 'folders' | 'ownFiles'> {
  /** Compare `output` with the sources instead of writing it. */
  readonly check: boolean;
  /** The source that is a folder and contains `output`, if there is one. */
  readonly enclosingSource: string | undefined;
  readonly report: string | undefined;
  readonly format: 'text' | 'json';
  readonly colour: boolean | undefined;
}
