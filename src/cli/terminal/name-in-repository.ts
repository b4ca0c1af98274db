/** Names files for CI annotations and code scanning. */
import { isAbsolute } from 'node:path';
import { relativePath } from '../../base/source/relative-path.js';
import type { System } from '../../base/platform/system.js';
import type { Source } from '../../base/source/source.js';

/**
 * Returns a function that names files relative to `GITHUB_WORKSPACE`, if that is set and contains
 * them.
 */
export function nameInRepository({ env }: System): (source: Source) => string {
  const checkout = env.GITHUB_WORKSPACE ?? '';
  return ({ path, name }) => {
    const inside = isAbsolute(checkout) ? relativePath(checkout, path) : '';
    return inside === '' || inside.startsWith('..') ? name : inside;
  };
}
