/**
 * Says how a play fails if a role or file that it names is not there:
 *
 *     - include_tasks: setup.yml    # no such file, so the hosts for which the condition holds may fail
 *       when: needs_setup
 *
 * The `gap` is the record of what is missing. The `call` stands in for it in the list of a host's tasks, and gets a
 * `Fault`: the reason why it fails, and how certain that is.
 */
import { basename } from 'node:path';
import { textAt } from '../../../base/source/source.js';
import { isTemplated } from '../../jinja/name-pattern.js';
import { mayBeIgnored } from '../../playbooks/ignore-files.js';
import { listBases, leavesCheckout } from '../../playbooks/locate-files.js';
import type { Gap } from '../../playbooks/project-files.js';
import { placeOf } from '../../plays/find-files.js';
import { listChain } from '../../plays/open-conditions.js';
import type { Step } from '../../plays/trace.js';
import type { Call } from '../model.js';
import { mayIgnoreFailure } from './find-fault.js';
import { toFault, type Fault } from './model.js';

/** The fault is never certain, since a role may only not be installed, and a file may be kept out of Git. */
export function findMissingPart(call: Call, gap: Gap): Fault | undefined {
  if (gap.kind !== 'missing-role' && gap.kind !== 'missing-file') return undefined;
  const { step, conditions } = call;
  // Ansible loads `roles` and imports before it decides their conditions. Only an include can be skipped.
  const isIncluded = listChain(step).some(({ task }) => task?.action.startsWith('include'));
  return toFault({ kind: 'missing part', gap }, gap.span, {
    isCertain: false,
    isConditional: conditions.length > 0 && isIncluded,
    // `ignore_errors` and `rescue` are taken to catch only a missing file of variables.
    isCaught: step.task?.action === 'include_vars' && mayIgnoreFailure(call),
  });
}

/**
 * Whether the missing file of an `include_vars` may be no fault: its name is computed, so that it may be optional, or
 * it may exist where Ansible runs, because Git ignores it or it lies outside the checkout.
 */
export function mayExistElsewhere(step: Step, { name, span }: Gap): boolean {
  const place = placeOf(step);
  return (
    isTemplated(basename(step.task?.operand ?? textAt(span))) ||
    mayBeIgnored(place.project, listBases(place, 'vars', name), name) ||
    leavesCheckout(place, 'vars', name)
  );
}
