/**
 * Path helpers that also work on Windows. `style` defaults to the current platform; tests override
 * it.
 */
import nativeStyle from 'node:path';

const emptyOrDotStep = /\/\.{0,2}(?:\/|$)/;

/** Whether a path is absolute, and needs no normalizing. */
function isPlain(path: string): boolean {
  return path.startsWith('/') && !emptyOrDotStep.test(path);
}

/**
 * The path from `folder` to `path` with `/`, as Git and inventories write it. Absolute if they are
 * on different drives.
 */
export function relativePath(folder: string, path: string, style = nativeStyle): string {
  // Nearly all paths are plainly below the folder, and `relative` is slow because it resolves both.
  if (folder !== '' && style.sep === '/' && path.startsWith(folder)) {
    const rest = path.slice(folder.length);
    if (rest.startsWith('/') && !emptyOrDotStep.test(rest)) return rest.slice(1);
  }
  return style.relative(folder, path).replaceAll(style.sep, '/');
}

/** Whether `path` is `folder` or is below it. Links are not followed. */
export function isWithin(folder: string, path: string, style = nativeStyle): boolean {
  if (style.sep === '/' && isPlain(folder) && isPlain(path))
    return path.startsWith(folder) && (path[folder.length] ?? '/') === '/';
  const steps = relativePath(folder, path, style);
  return steps !== '..' && !steps.startsWith('../') && !style.isAbsolute(steps);
}
