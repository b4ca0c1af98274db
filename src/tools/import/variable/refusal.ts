/** The error for a variable that cannot move. It names a line and quotes none, because the file may hold secrets. */
import { diagnostic, type Diagnostic } from '../../../base/diagnostics/diagnostic.js';
import { formatLocation } from '../../../base/source/position.js';
import { nowhere } from '../../../base/source/source.js';
import type { Entry } from '../../../formats/yaml/node.js';

export interface Cause {
  /** Follows "because". */
  readonly reason: string;
  readonly help: string;
}

export function refuse(entry: Entry, { reason, help }: Cause): Diagnostic {
  const message = `\`${entry.key}\` cannot move from \`${formatLocation(entry)}\`, because ${reason}`;
  return diagnostic('import/cannot-move', nowhere, message, { help });
}
