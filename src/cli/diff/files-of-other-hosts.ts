/** Inventories may share a folder `host_vars`. An edit of `host_vars/db1.yml` then concerns only those that have `db1`. */
import { parse, resolve, sep } from 'node:path';
import { classifyPath } from '../../ansible/files/path-kind.js';
import type { System } from '../../base/platform/system.js';
import type { ComparedSides } from '../../diff/compare/compare-sides.js';
import type { InventoryPair } from '../../diff/sides/pair-inventories.js';
import { areHostsKnown } from '../../diff/model/verdict.js';

/** The display names of the changed files in `host_vars` whose host neither side has. Empty if the hosts are not known. */
export function listFilesOfOtherHosts(
  system: System,
  { causes = [] }: InventoryPair,
  { comparison, hosts }: NonNullable<ComparedSides['compared']>,
): readonly string[] {
  if (!areHostsKnown(comparison)) return [];
  const removed = comparison.changes.flatMap(({ subject, name }) =>
    subject === 'host' ? name : [],
  );
  // Ansible reads the files of `localhost` also if no inventory lists it.
  const names = new Set([...hosts, ...removed, 'localhost']);
  return causes.flatMap(({ file }) => {
    const { kind, inner } = classifyPath({ files: { system } }, resolve(system.cwd, file));
    const [entry = ''] = inner.split(sep);
    return kind === 'host_vars' && !names.has(entry) && !names.has(parse(entry).name) ? file : [];
  });
}
