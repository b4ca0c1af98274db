/**
 * Judges a role or file that a play names, and that is not there. Such a *gap* gets a made-up call in the catalog, and
 * this gives that call its fault.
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
    isCaught: step.task?.action === 'include_vars' && mayIgnoreFailure(call),
  });
}

/** Whether the missing file of an `include_vars` may be there when Ansible runs. A name that is computed may be optional. */
export function mayExistElsewhere(step: Step, { name, span }: Gap): boolean {
  const place = placeOf(step);
  return (
    isTemplated(basename(step.task?.operand ?? textAt(span))) ||
    mayBeIgnored(place.project, listBases(place, 'vars', name), name) ||
    leavesCheckout(place, 'vars', name)
  );
}
