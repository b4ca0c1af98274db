/**
 * Decides which ignore comments must not be reported as unused, although they have silenced nothing in this run of
 * `lint`. Another run may need them: one that reads more of the project, or one for another inventory that shares the
 * file. For example, a comment in a role may silence a finding that only the inventory `prod` causes, while this run
 * checks `staging`.
 */
import { join } from 'node:path';
import { once } from '../base/data/memo.js';
import { findCode, type Code } from '../base/diagnostics/codes.js';
import { isWithin } from '../base/source/relative-path.js';
import { textAt, type Span } from '../base/source/source.js';
import { listTaskSources } from './conditions/written-conditions.js';
import { listRealPaths, type Linted } from './linted.js';
import { recordOf } from './records/all-records.js';
import type { Need } from './records/record.js';
import type { LintInputs } from './rule.js';

/**
 * Returns a function that takes a code in an ignore comment, and says whether another run may report that code there.
 */
export function createElsewhereTest(inputs: LintInputs): (word: Span) => boolean {
  // `typed` is the typed inventory, and `files` are the files in Ansible's own formats. A run may lack either.
  const { typed, files } = inputs;
  const isInSharedInventoryFile = typed && createSharedTest(typed);
  const taskSources = once(() => new Set(files && listTaskSources(files.project)));
  return (word) => {
    const code = findCode(textAt(word));
    if (code !== undefined && !canFindAll(inputs, code)) return true;
    // A comment in a playbook or role may be needed by any other inventory of the project. `findInOthers` finds another
    // inventory that reads a folder and has a group. Every inventory has `all`, so here it finds any.
    if (files !== undefined && taskSources().has(word.source))
      return files.use.findInOthers(join(files.project.root, 'group_vars'), 'all') !== undefined;
    // The comment is in a `group_vars` or `host_vars` folder, or else in the inventory itself.
    const folder = files?.folders.find(({ path }) => isWithin(path, word.source.path));
    return folder === undefined
      ? isInSharedInventoryFile?.(word) === true
      : files?.use.findInOthers(folder.path, 'all') !== undefined;
  };
}

/** Returns a test for whether another typed inventory reads the file of a span, or may read it. */
function createSharedTest({
  neighbours,
  realPath,
  mayBeUsedElsewhere,
}: Linted): (span: Span) => boolean {
  const paths = new Set(neighbours.resolutions.flatMap((other) => listRealPaths(other, realPath)));
  return (span) => mayBeUsedElsewhere(span) || paths.has(realPath(span.source.path));
}

/** Whether this run has all the inputs that it takes to find every finding of a code. */
function canFindAll(inputs: LintInputs, code: Code): boolean {
  const { rules, needs } = recordOf(code);
  // Whether only rules that read Ansible's own files can report the code.
  const needsFiles =
    rules.length > 0 && rules.every((rule) => rule.needs.some((input) => input !== 'typed'));
  return (!needsFiles || has(inputs, 'files')) && needs.every((need) => has(inputs, need));
}

/** Whether this run has read what a code needs. */
function has({ files, hosts, playbooks }: LintInputs, need: Need): boolean {
  switch (need) {
    case 'files':
      return files !== undefined;
    case 'all plays':
      return (
        (playbooks === undefined || playbooks === files?.project) &&
        hosts?.inventory.unreadSources.length === 0
      );
    case 'all hosts':
      return hosts !== undefined && hosts.unread === undefined;
    // A command other than `lint` reports the code too.
    case 'another command':
      return false;
  }
}
