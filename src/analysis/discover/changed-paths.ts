/**
 * Decides whether the changed paths of a commit touch a path that an inventory depends on. Comparing the two as text is not
 * enough: either may be a folder or lead through a link, and a changed file may have been removed.
 */
import { basename, dirname, join, relative, resolve } from 'node:path';
import { maxLinks } from '../../base/platform/max-links.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { overlay, type System } from '../../base/platform/system.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';

/**
 * Returns a function that finds the changes affecting a path. These include changes to files below
 * the path, and to a link or submodule above it.
 */
export function changeFinder(
  system: System,
  changed: readonly string[],
): (path: string) => readonly string[] {
  const byTarget = groupedBy(changed, (path) => system.realPath(path));
  const withParents = changed.flatMap((path) =>
    pathAndParents(path).map((parent) => ({ parent, path })),
  );
  const byParent = groupedBy(withParents, ({ parent }) => parent);
  return (dependency) => {
    const target = system.realPath(dependency);
    return [
      ...pathAndParents(target).flatMap((parent) => byTarget.get(parent) ?? []),
      ...(byParent.get(target) ?? []).map(({ path }) => path),
    ];
  };
}

/** The paths to which a missing path would lead through its dangling links. A change may have removed their target. */
export function followBrokenLinks(system: System, start: string): readonly string[] {
  const targets: string[] = [];
  let path = start;
  while (system.kindOf(path) === undefined && targets.length < maxLinks) {
    const link = pathAndParents(path).findLast((outer) => system.kindOf(outer) === undefined);
    const target = link && system.machine().linkTarget(link);
    if (link === undefined || target === undefined) break;
    path = resolve(system.realPath(dirname(link)), target, relative(link, path));
    targets.push(path);
  }
  return targets;
}

/**
 * Lists removed files as if they still existed, so that the globs that matched them try to read them.
 * Returns `system` itself if there are none.
 */
export function withRemovedFiles(system: System, changed: readonly string[]): System {
  const isMissing = (path: string): boolean => system.kindOf(path) === undefined;
  const removed = new Set(changed.filter(isMissing).flatMap(pathAndParents).filter(isMissing));
  if (removed.size === 0) return system;
  const byFolder = groupedBy([...removed], dirname);
  const realPath = (path: string): string =>
    isMissing(path) && dirname(path) !== path
      ? join(realPath(dirname(path)), basename(path))
      : system.realPath(path);
  return overlay(system, {
    realPath,
    kindOf(path) {
      if (!removed.has(realPath(path))) return system.kindOf(path);
      return byFolder.has(realPath(path)) ? 'folder' : 'file';
    },
    listFolder(folder) {
      const names = byFolder.get(realPath(folder))?.map((path) => basename(path));
      return names === undefined
        ? system.listFolder(folder)
        : [...(system.listFolder(folder) ?? []), ...names].sort();
    },
  });
}
