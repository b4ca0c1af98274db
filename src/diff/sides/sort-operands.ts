/**
 * Sorts the operands of `diff` into paths and Git revisions, and so decides the kind of comparison:
 *
 *     diff a/ b/                  the two folders are the old and the new side (`areSides`)
 *     diff main...HEAD a/ b/      two inventories are each compared between the revisions (`areSeveral`)
 */
import { resolve } from 'node:path';
import { findRepository, resolveRevision } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import type { PairOptions, SortedOperands } from './pair-inventories.js';
import { isExistingPath } from './operands.js';

export async function sortOperands(
  system: System,
  { operands, files: inventoryFlags, recursive, git: prefersRevisions }: PairOptions,
): Promise<SortedOperands> {
  const paths: string[] = [];
  const revisions: string[] = [];
  for (const word of operands)
    if (await isPath(system, word, prefersRevisions)) paths.push(word);
    else revisions.push(word);
  // Two paths are the sides if nothing else is given: no revision, no `-i` and no `--git`.
  const areSides =
    paths.length === 2 && operands.length + inventoryFlags.length === 2 && !prefersRevisions;
  // Matches a range such as `main...HEAD`, but not `main:../hosts`. A range names both sides, and so counts as two
  // operands.
  const ranges = revisions.filter((revision) => /^[^:]*\.\./.test(revision));
  const namesSeveral =
    new Set([...paths, ...inventoryFlags]).size > 1 || operands.length + ranges.length > 2;
  return { paths, revisions, areSides, areSeveral: recursive || (namesSeveral && !areSides) };
}

/**
 * Whether an operand is a path. An operand that does not exist is a path if it starts with `/`, `./` or `../`. With
 * `--git` (`prefersRevisions`), an operand that is both a path and a revision is the revision.
 */
async function isPath(system: System, word: string, prefersRevisions: boolean): Promise<boolean> {
  if (!isExistingPath(system, word)) return /^\.{0,2}\//.test(word);
  if (!prefersRevisions) return true;
  const lookup = await findRepository(system, resolve(system.cwd, word));
  return !lookup.ok || !(await resolveRevision(lookup.value.repository, word)).ok;
}
