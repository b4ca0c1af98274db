/**
 * Tells the paths among the operands of `diff` from the Git revisions. What they are decides the kind of comparison:
 * `diff a/ b/` has two folders as its sides, and `diff main...HEAD a/ b/` compares two inventories between revisions.
 */
import { resolve } from 'node:path';
import { findRepository, resolveRevision } from '../../base/git/repository.js';
import type { System } from '../../base/platform/system.js';
import type { PairOptions, SortedOperands } from './pair-inventories.js';
import { isExistingPath } from './operands.js';

export async function sortOperands(
  system: System,
  { operands, files, recursive, git }: PairOptions,
): Promise<SortedOperands> {
  const paths: string[] = [];
  const revisions: string[] = [];
  for (const word of operands) ((await isPath(system, word, git)) ? paths : revisions).push(word);
  const areSides = paths.length === 2 && operands.length + files.length === 2 && !git;
  // A range such as `main...HEAD` counts as two operands, so a path next to it selects an inventory.
  const ranges = revisions.filter((revision) => /^[^:]*\.\./.test(revision));
  const namesSeveral =
    new Set([...paths, ...files]).size > 1 || operands.length + ranges.length > 2;
  return { paths, revisions, areSides, areSeveral: recursive || (namesSeveral && !areSides) };
}

/** Whether an operand is a path. One that does not exist is a path if it starts with `/`, `./` or `../`. */
async function isPath(system: System, word: string, prefersRevisions: boolean): Promise<boolean> {
  if (!isExistingPath(system, word)) return /^\.{0,2}\//.test(word);
  if (!prefersRevisions) return true;
  const lookup = await findRepository(system, resolve(system.cwd, word));
  return !lookup.ok || !(await resolveRevision(lookup.value.repository, word)).ok;
}
