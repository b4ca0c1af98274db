/**
 * Keeps the proof for kept files small. If the same files set two variables, and the sources set neither, the same
 * file wins both on every host. So Ansible needs to report only one of them, and a file with 30 variables of its own
 * costs no more than a file with one.
 */
import {
  ownersOf,
  variablesOf,
  type AnsibleInventory,
} from '../../../ansible/ask/ansible-document.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo } from '../../../base/data/memo.js';
import type { KeptFiles } from './kept-files.js';

/**
 * The names that a typed inventory may set by itself, such as `inventory_tags` or the variable for the socket of a
 * jump.
 */
const derivedName = /^(?:ansible|inventory)_/;

/** The variables of the kept files for which another variable stands. */
export function listRedundantNames(
  inventory: AnsibleInventory,
  { byPath, mergesMaps }: KeptFiles,
): readonly string[] {
  // The keys of merged maps have winners of their own.
  if (mergesMaps) return [];
  const inlineNames = new Set(
    ownersOf(inventory).flatMap((owner) => [...variablesOf(inventory, owner).keys()]),
  );
  const filesByName = new Map<string, Set<number>>();
  for (const [index, { vars }] of [...byPath.values()].entries())
    for (const { key } of vars.entries)
      if (!inlineNames.has(key) && !derivedName.test(key))
        memo(filesByName, key, () => new Set()).add(index);
  const alike = groupedBy(filesByName, ([, files]) => [...files].join());
  return [...alike.values()].flatMap(([, ...others]) => others.map(([name]) => name));
}
