/**
 * The sentences that say why an edit shows up nowhere else in a review, such as "every host skips it". `ledger/`
 * chooses the reason.
 */
import { showCondition } from '../../query/render/show-content.js';
import type { Edit } from '../model/comparison.js';
import type { EditReason } from '../model/reasons.js';
import type { ShownEdit } from '../model/review.js';
import { placeOf } from './places.js';

const sentences: Readonly<Record<EditReason, string>> = {
  'outside-folders': 'no task names it',
  'unnamed-template': 'no task names it, but a variable of the inventory may',
  'no-host-gets': 'no host of the inventory gets it',
  'no-play-uses': 'no play uses it',
  'no-play-used': 'it is removed, and no play used it',
  'no-play-runs': 'no play runs it',
  'no-play-ran': 'it is removed, and no play ran it',
  'no-named-playbook': 'the named playbooks do not use it',
  'open-roles': 'no play is known to use it, but a role has a computed name',
  'no-known-task': 'no task is known to use it, but a missing role may',
  'no-task-uses': 'no task that runs uses it',
  'no-task-used': 'it is removed, and no task used it',
  'no-task-reads': 'no task that runs reads it',
  'nothing-names': 'it is removed, and nothing names it',
  skipped: 'every host skips it',
  'skipped-readers': 'every host skips the tasks that read it',
  'unreached-readers': 'no host gets to the tasks that read it',
  'unrendered-lines': 'no host renders the edited lines',
  'kept-value': 'every host of the inventory keeps its value',
  overridden: 'another value wins on every host',
  'hangs-on-undefined':
    'it has no effect only if no encrypted file or missing role sets an undefined variable',
  'other-choice': 'no host loads its file, unless a run computes another name, as with `-e`',
  'unknown-effect': 'its effect on the tasks is not known',
  'untaken-branch': 'it may change a file',
  'moved-variable': 'it moves, so another value may win on some host',
  'moved-task': 'it moves, so other conditions may apply to it',
  'equal-calls': 'with the variables in Git, no call changes',
  'only-added': 'it is added, but no call changes',
  'only-removed': 'it is removed, but no call changes',
  'only-value': 'its value changes, but no call does',
  'only-order': 'its order changes, but no call does',
  'only-content': 'its content changes, but no call does',
  'only-text': 'its text changes, but no file does',
};

export function wordEdit(edit: Edit): ShownEdit {
  const { span, key, guard, isBare } = edit;
  const lead = edit.isOfGitVariables ? 'with the variables in Git, ' : '';
  const condition = guard === undefined ? '' : `, depending on \`${showCondition(guard)}\``;
  const reason = lead + sentences[edit.reason] + condition;
  return { place: placeOf(span), key, reason, isBare };
}
