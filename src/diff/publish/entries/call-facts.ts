/** Small facts about a call, one use of a module on one host, that several kinds of entries need. */
import type { Call } from '../../../analysis/catalog/model.js';
import { writtenName } from '../../../analysis/catalog/picked-handlers.js';
import { textOfArgument } from '../../../analysis/host-files/arguments.js';
import { showCode } from '../../../query/render/show-content.js';
import { listNotified } from '../../../analysis/catalog/stops.js';
import type { Difference } from '../../tasks/differences.js';
import type { Step } from '../../../analysis/traces/steps.js';

/** The name of its task, play or unread role, without secrets. */
export function nameOfCall({ step, gap, name, module }: Call): string | undefined {
  const text =
    gap?.name ?? (step.task || module === 'play' ? writtenName(step) : textOfArgument(name));
  return text ? showCode(text, false) : undefined;
}

/** The names in the `notify` of its task, or the units that a service restarts. */
export function listNotifiedBy({ step, notifies }: Call): readonly string[] {
  return step.task ? listNotified(step) : notifies;
}

/** Whether the change edits, adds or removes the text of a step. It belongs to the new call, if there is one. */
export function isStepEdited({ comparer, calls }: Difference, step: Step): boolean {
  return comparer.isEdited(step, calls.new ? 'new' : 'old');
}
