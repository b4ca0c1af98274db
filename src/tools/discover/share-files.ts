/** Caches file access in a run over several inventories, so that no lookup is repeated. */
import { createFileStore, type FileStore } from '../../inventory/load/file-store.js';
import type { ParseText } from '../../formats/yaml/read/parse.js';
import { overlay, type System } from '../../base/platform/system.js';
import { memo } from '../../base/data/memo.js';

/** Creates a file store whose `system` caches its results too. It does not notice later writes. */
export function shareFiles(system: System, parse?: ParseText): FileStore {
  const readYaml = memoize((path) => system.readFile(path));
  const sharedSystem = overlay(system, {
    cwd: system.cwd,
    // A search also reads programs and other large files, which are not worth keeping.
    readFile: (path) => (/\.ya?ml$/.test(path) ? readYaml(path) : system.readFile(path)),
    kindOf: memoize((path) => system.kindOf(path)),
    listFolder: memoize((path) => system.listFolder(path)),
    realPath: memoize((path) => system.realPath(path)),
  });
  return createFileStore(sharedSystem, parse);
}

function memoize<T>(lookUp: (path: string) => T): (path: string) => T {
  const results = new Map<string, T>();
  return (path) => memo(results, path, lookUp);
}
