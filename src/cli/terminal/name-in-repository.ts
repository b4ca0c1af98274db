/** Names files for CI annotations and code scanning, which only know the files that Git has. */
import { isAbsolute, join } from 'node:path';
import { isWithin, relativePath } from '../../base/source/relative-path.js';
import type { System } from '../../base/platform/system.js';
import type { Source } from '../../base/source/source.js';

/**
 * Returns a function that names the real file behind any links. In `GITHUB_WORKSPACE`, the name starts at the top of
 * the file's repository. Without that variable, it starts at the current folder, as in messages.
 */
export function nameInRepository(system: System): (source: Source) => string {
  const workspace = system.env.GITHUB_WORKSPACE ?? '';
  const hasWorkspace = isAbsolute(workspace);
  const top = system.realPath(hasWorkspace ? workspace : system.cwd);
  return ({ path, name }) => {
    const real = isAbsolute(path) ? system.realPath(path) : top;
    if (real === top || !isWithin(top, real)) return name;
    if (hasWorkspace) return relativePath(findCheckout(system, top, real), real);
    return real === path ? name : relativePath(top, real);
  };
}

/** `actions/checkout` clones below the workspace if it has a `path`. A submodule is part of the repository around it. */
function findCheckout(system: System, workspace: string, file: string): string {
  let folder = workspace;
  for (const name of relativePath(workspace, file).split('/')) {
    if (system.kindOf(join(folder, '.git')) !== undefined) return folder;
    folder = join(folder, name);
  }
  return workspace;
}
