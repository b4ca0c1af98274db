/**
 * Resolves paths relative to the inventory file that declares them. If that file is a symlink, a
 * path is first tried relative to the link, then relative to the link's target.
 */
import { dirname, isAbsolute, resolve } from 'node:path';
import type { Source, Spanned } from './source.js';

/** Resolves a path declared in a loaded file to an absolute path. */
export function pathFrom({ path, link }: Source, declaredPath: string): string {
  return link?.paths.get(declaredPath) ?? resolve(dirname(path), declaredPath);
}

/** The same for a path that knows where it is declared, such as the file of a template. */
export function resolveDeclared({ span, value }: Spanned<string>): string {
  return pathFrom(span.source, value);
}

/** Callbacks that resolve symlinks and format paths for messages. */
interface LinkNames {
  readonly realPath: (path: string) => string;
  readonly nameOf: (path: string) => string;
}

/**
 * Returns help for a missing path in a symlinked file, naming the other location that was tried.
 */
export function linkHelp(
  { path, name, link }: Source,
  declaredPath: string,
  { realPath, nameOf }: LinkNames,
): string | undefined {
  if (link === undefined || isAbsolute(declaredPath)) return undefined;
  const [pathFromLink, pathFromTarget] = [path, link.target].map((file) =>
    resolve(dirname(file), declaredPath),
  );
  if (pathFromLink === undefined || pathFromTarget === undefined) return undefined;
  if (realPath(dirname(pathFromLink)) === realPath(dirname(pathFromTarget))) return undefined;
  return `\`${name}\` is a link to \`${nameOf(link.target)}\`, and \`${nameOf(pathFromTarget)}\` does not exist either`;
}
