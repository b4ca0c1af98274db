/** The options of `import`. */
import type { ImportRequest } from '../../tools/import/import.js';

export interface ImportOptions extends Omit<ImportRequest, 'check' | 'folders'> {
  /** Compare `output` with the sources instead of writing it. */
  readonly check: boolean;
  readonly report: string | undefined;
  readonly format: 'text' | 'json';
  readonly colour: boolean | undefined;
}
