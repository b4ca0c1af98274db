/**
 * Handles the files of extra variables, `-e @FILE`, that a side of `diff` lacks. A file that Git does not track is read
 * from the disk for both sides. For a tracked one that a side lacks, there is a warning.
 */
import type { Files } from '../../ansible/files/files.js';
import { listExtraFiles } from '../../ansible/vars-files/extra-vars.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { RevisionTree } from '../../base/git/revision-tree.js';
import { trackingOf } from '../../base/git/tracking.js';
import { overlay, type System } from '../../base/platform/system.js';
import { displayName } from '../../base/source/display-name.js';
import { startOf } from '../../base/source/source.js';
import { otherOf, sideKeys, type Both } from '../model/both.js';
import { readThrough } from './mixed-files.js';

/** The files of `-e` that neither a revision nor the index has, such as one that a step of CI has written. */
export async function listUntrackedExtraFiles(
  disk: Files,
  revisions: readonly RevisionTree[],
): Promise<ReadonlySet<string>> {
  const untracked = new Set<string>();
  for (const path of listExtraFiles(disk)) {
    if (revisions.some(({ system }) => system.kindOf(path) !== undefined)) continue;
    if ((await trackingOf(disk.machine, path))?.state !== 'tracked') untracked.add(path);
  }
  return untracked;
}

/** Lets a revision read the files at `paths` from the disk. They do not appear in the listing of their folder. */
export function withFilesOfDisk(
  tree: RevisionTree,
  disk: System,
  paths: ReadonlySet<string>,
): RevisionTree {
  if (paths.size === 0) return tree;
  const pick = (path: string): System => (paths.has(path) ? disk : tree.system);
  return { ...tree, system: overlay(tree.system, readThrough(pick)) };
}

/**
 * One warning for each file that is not on both sides. If a change adds the file of `-e @release.yml`, the old side goes
 * without it.
 */
export function checkExtraFiles(sides: Both<Files>): readonly Diagnostic[] {
  return listExtraFiles(sides.new).flatMap((path) => {
    const [lacking, alsoLacking] = sideKeys.filter((key) => !sides[key].read(path).ok);
    if (lacking === undefined) return [];
    const name = displayName(sides.new.system, path);
    const message =
      alsoLacking === undefined
        ? `only the ${otherOf(lacking)} side has \`${name}\`, so the ${lacking} side is read without this file of \`-e\``
        : `neither side has \`${name}\`, which Git tracks, so both are read without this file of \`-e\``;
    return diagnostic('ansible/uncertain-value', startOf({ path, name, text: '' }), message, {
      help: 'to use it for both sides, pass a copy that Git does not track',
    });
  });
}
