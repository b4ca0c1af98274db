/**
 * Resolves paths and `include` globs, which are local and relative to the file that declares them.
 */
import { dirname, isAbsolute, join, resolve } from 'node:path';
import { regexMatcher } from '../../formats/jinja/expressions.js';
import { lazyPackage } from '../../base/platform/lazy-package.js';
import type { System } from '../../base/platform/system.js';
import { isUndecodable } from '../../base/platform/undecodable.js';

/** A file's path and, if that goes through a symlink, its real path. */
interface NamedFile {
  readonly path: string;
  readonly link?: { readonly target: string } | undefined;
}

/**
 * Resolves `declaredPath` relative to a file. For a symlinked file, falls back to the target's
 * folder if the path exists only there.
 */
export function resolveFrom(
  system: System,
  { path, link }: NamedFile,
  declaredPath: string,
): string {
  const pathFromLink = resolve(dirname(path), declaredPath);
  if (link === undefined || isAbsolute(declaredPath) || system.kindOf(pathFromLink) !== undefined)
    return pathFromLink;
  const pathFromTarget = resolve(dirname(link.target), declaredPath);
  return system.kindOf(pathFromTarget) === undefined ? pathFromLink : pathFromTarget;
}

const loadPicomatch = lazyPackage('picomatch') as () => typeof import('picomatch');

/** Whether `path` is a glob rather than a literal path. */
export function isGlob(path: string): boolean {
  return /[*?[\]{}()!]/.test(path) && loadPicomatch().scan(path).isGlob;
}

/**
 * Expands a glob relative to a file. For a symlinked file with no matches, tries the target's
 * folder.
 */
export function expandFrom(system: System, { path, link }: NamedFile, pattern: string): string[] {
  const matches = expandGlob(system, dirname(path), pattern);
  if (matches.length > 0 || link === undefined) return matches;
  return expandGlob(system, dirname(link.target), pattern);
}

/** Expands a glob relative to `folder`. Returns absolute paths, sorted by code unit. */
export function expandGlob(system: System, folder: string, pattern: string): string[] {
  const picomatch = loadPicomatch();
  const { base, glob } = picomatch.scan(pattern);
  const root = resolve(folder, base);
  const matches = isSimple(glob) ? picomatch(glob) : boundedMatcher(picomatch.makeRe(glob).source);
  const depth = glob.includes('**') ? Infinity : glob.split('/').length;
  return [...filesBelow(system, root, { below: '', depth, above: [] })]
    .filter((path) => path.endsWith('/') || matches(path))
    .map((path) => join(root, path))
    .sort();
}

/**
 * Whether a glob is safe from heavy backtracking: it has no groups, at most one `*` per segment and
 * at most one `**`.
 */
function isSimple(glob: string): boolean {
  return (
    !glob.includes('(') &&
    glob.split('**').length <= 2 &&
    glob.split('/').every((name) => name === '**' || name.split('*').length <= 2)
  );
}

/** Returns a matcher that rejects a path if matching it takes too long. */
function boundedMatcher(expression: string): (path: string) => boolean {
  const matcher = regexMatcher(expression);
  return (path) => typeof matcher === 'function' && matcher(path) === true;
}

/** A folder under the search root. */
interface Subfolder {
  /** Its path relative to the root. */
  readonly below: string;
  /** The number of levels left to search, including this one. */
  readonly depth: number;
  /** The real paths of its ancestors. */
  readonly above: readonly string[];
}

/**
 * Yields every file under a subfolder, relative to `root`. Skips symlinks that point back to an
 * ancestor. A folder whose name is not UTF-8 may hide matches, so it is yielded with a final slash, and reading it fails.
 */
function* filesBelow(
  system: System,
  root: string,
  { below, depth, above }: Subfolder,
): Generator<string> {
  const real = system.realPath(join(root, below));
  if (above.includes(real)) return;
  const names = system.listFolder(join(root, below));
  if (names === undefined && isUndecodable(below)) yield `${below}/`;
  for (const name of names ?? []) {
    const path = below === '' ? name : `${below}/${name}`;
    const kind = system.kindOf(join(root, path));
    if (kind === 'file') yield path;
    else if (kind === 'folder' && depth > 1 && !name.startsWith('.'))
      yield* filesBelow(system, root, {
        below: path,
        depth: depth - 1,
        above: [...above, real],
      });
  }
}
