/**
 * Finds the hosts, tags, services and exports in an inventory and its included files, for
 * completion. Files are scanned line by line. If any file is too unusual to scan, the regular
 * loader is used instead. Never fails: unreadable files contribute no names.
 */
import { expandRange } from '../../inventory/model/host-range.js';
import { expandFrom, isGlob, resolveFrom } from '../../inventory/load/paths.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import { loadNames } from './load-names.js';
import { scanNames, type InventoryNames, type ScannedNames } from './scan-names.js';

/** The names in the inventory at `path` (absolute). */
export function namesIn(system: System, path: string): InventoryNames {
  const scanned = scanAll(system, path, new Set());
  if (scanned === undefined) return loadNames(system, path);
  return {
    hosts: expandAll(scanned.flatMap(({ hosts }) => hosts)),
    tags: scanned.flatMap(({ tags }) => tags),
    services: scanned.flatMap(({ services }) => services),
    exports: scanned.flatMap(({ exports }) => exports),
  };
}

/**
 * The names in each file, starting with the one at `path`; undefined if a file cannot be scanned.
 */
function scanAll(
  system: System,
  path: string,
  visited: Set<string>,
): readonly ScannedNames[] | undefined {
  const real = system.realPath(path);
  if (visited.has(real)) return [];
  visited.add(real);
  const read = system.readFile(path);
  if ('failure' in read) return [];
  const names = scanNames(decodeLeniently(read.bytes));
  if (names === undefined) return undefined;
  const file = { path, link: real === path ? undefined : { target: real } };
  const allNames = [names];
  for (const include of names.includes) {
    const paths = isGlob(include)
      ? expandFrom(system, file, include)
      : [resolveFrom(system, file, include)];
    for (const includedPath of paths) {
      const includedNames = scanAll(system, includedPath, visited);
      if (includedNames === undefined) return undefined;
      for (const fileNames of includedNames) allNames.push(fileNames);
    }
  }
  return allNames;
}

function expandAll(patterns: readonly string[]): readonly string[] {
  const names: string[] = [];
  for (const pattern of patterns) {
    if (!pattern.includes('[')) {
      names.push(pattern);
      continue;
    }
    const expansion = expandRange(pattern);
    if (expansion.ok) for (const name of expansion.value) names.push(name);
  }
  return names;
}
