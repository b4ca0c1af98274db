/**
 * Finds the typed inventory that an argument of the command line names, such as the `inventory.yaml` in the folder
 * `prod/`. It is for a caller that prints no error if there is none, or that words the error itself.
 */
import { fail, ok } from '../../base/data/result.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { nowhere } from '../../base/source/source.js';
import type { Operands } from './expand-operands.js';
import { findInventory, type NotFound } from '../../ansible/environments/find-inventory.js';

/**
 * Returns a function from an argument to the path of its inventory. If there is none, the error of that function is
 * only a placeholder, and `onFailure` gets the real cause.
 */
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
