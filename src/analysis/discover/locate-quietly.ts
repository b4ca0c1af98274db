/** Finds the typed inventory of an operand, for a caller that does not print why there is none. */
import { fail, ok } from '../../base/data/result.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { nowhere } from '../../base/source/source.js';
import type { Operands } from './expand-operands.js';
import { findInventory, type NotFound } from '../../ansible/environments/find-inventory.js';

/** The error that it returns is only a placeholder. `onFailure` gets the real cause. */
export function locateQuietly(
  system: System,
  onFailure?: (notFound: NotFound) => void,
): Operands['locate'] {
  return (file) => {
    const located = findInventory(system, { file, scriptPath: '' });
    if ('path' in located) return ok(located.path);
    onFailure?.(located);
    return fail(diagnostic('load/not-found', nowhere, `\`${file}\` has no inventory`));
  };
}
