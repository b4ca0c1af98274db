/** Decides which ignore comments a run must not call unused, because another run may need them. */
import { join } from 'node:path';
import { once } from '../base/data/memo.js';
import { findCode, type Code } from '../base/diagnostics/codes.js';
import { isWithin } from '../base/source/relative-path.js';
import { textAt, type Span } from '../base/source/source.js';
import { listTaskSources } from './conditions/written-conditions.js';
import { sharedFinder } from './linted.js';
import { recordOf } from './records/all-records.js';
import type { Need } from './records/record.js';
import type { LintInputs } from './rule.js';

/**
 * Returns a function that takes a code in an ignore comment, and says whether another run may report it: one that reads
 * more, or reads another inventory.
 */
export function createElsewhereTest(inputs: LintInputs): (word: Span) => boolean {
  const { typed, files } = inputs;
  const isShared = typed && sharedFinder(typed);
  const taskSources = once(() => new Set(files && listTaskSources(files.use.project)));
  return (word) => {
    const code = findCode(textAt(word));
    if (code !== undefined && !canFindAll(inputs, code)) return true;
    if (files !== undefined && taskSources().has(word.source))
      return (
        files.use.findInOthers(join(files.use.project.root, 'group_vars'), 'all') !== undefined
      );
    const folder = files?.folders.find(({ path }) => isWithin(path, word.source.path));
    return folder === undefined
      ? typed?.mayBeUsedElsewhere(word) === true || isShared?.(word) === true
      : files?.use.findInOthers(folder.path, 'all') !== undefined;
  };
}

/** Whether this run has all the inputs that it takes to find every finding of a code. */
function canFindAll(inputs: LintInputs, code: Code): boolean {
  const { rules, needs } = recordOf(code);
  const needsFiles =
    rules.length > 0 && rules.every((rule) => rule.needs.some((input) => input !== 'typed'));
  return (!needsFiles || has(inputs, 'files')) && needs.every((need) => has(inputs, need));
}

function has({ files, hosts, playbooks }: LintInputs, need: Need): boolean {
  switch (need) {
    case 'files':
      return files !== undefined;
    case 'all plays':
      return (
        (playbooks === undefined || playbooks === files?.use.project) &&
        hosts?.inventory.unreadSources.length === 0
      );
    case 'all hosts':
      return hosts !== undefined && hosts.unread === undefined;
    case 'another command':
      return false;
  }
}
