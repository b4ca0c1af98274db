/** Shows a disk as it would be if some texts were saved, also those of files that do not exist yet. */
import { basename, dirname, join } from 'node:path';
import { overlay, type System } from '../../base/platform/system.js';
import { isWithin, relativePath } from '../../base/source/relative-path.js';

/** The path with its links resolved, as far as it exists. */
export function findTarget(system: System, path: string): string {
  return system.kindOf(path) !== undefined || dirname(path) === path
    ? system.realPath(path)
    : join(findTarget(system, dirname(path)), basename(path));
}

/** The keys of `texts` are results of `findTarget`. */
export function withUnsavedTexts(disk: System, texts: ReadonlyMap<string, string>): System {
  if (texts.size === 0) return disk;
  const edited = overlay(disk, {
    readFile(path) {
      const text = texts.get(findTarget(disk, path));
      return text === undefined
        ? disk.readFile(path)
        : { bytes: new TextEncoder().encode(text), stamp: { id: `unsaved ${path}`, changedAt: 0 } };
    },
  });
  const added = [...texts.keys()].filter((path) => disk.kindOf(path) === undefined);
  if (added.length === 0) return edited;
  const listAdded = (folder: string): readonly string[] =>
    added
      .filter((path) => path !== folder && isWithin(folder, path))
      .map((path) => relativePath(folder, path).split(/[/\\]/, 1).join());
  const kindOf: System['kindOf'] = (path) => {
    const kind = disk.kindOf(path);
    if (kind !== undefined) return kind;
    const target = findTarget(disk, path);
    if (texts.has(target)) return 'file';
    return listAdded(target).length > 0 ? 'folder' : undefined;
  };
  return overlay(edited, {
    kindOf,
    realPath: (path) => (kindOf(path) === undefined ? path : findTarget(disk, path)),
    listFolder(folder) {
      const [saved, names] = [disk.listFolder(folder), listAdded(findTarget(disk, folder))];
      return names.length === 0 ? saved : [...new Set([...(saved ?? []), ...names])].sort();
    },
  });
}
