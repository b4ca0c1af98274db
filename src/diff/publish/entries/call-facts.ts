/**
 * Small facts that several kinds of entries need about a *call*, which is one use of a module on one host. Its `step`
 * is the place that makes it: a task, the start of a play, or a part of a service, which has no `task`.
 */
import type { Call } from '../../../analysis/catalog/model.js';
import { writtenName } from '../../../analysis/catalog/picked-handlers.js';
import { textOfArgument } from '../../../analysis/host-files/arguments.js';
import { showCode } from '../../../query/render/show-content.js';
import { listNotified } from '../../../analysis/catalog/stops.js';
import type { Difference } from '../../tasks/differences.js';
import type { Step } from '../../../analysis/traces/steps.js';

/**
 * The name to show for a call, without secrets. A task or play has its `name` as it is written, with its templates. A
 * call with a `gap` stands for a role or file that could not be read, and has the name of that.
 */
export function nameOfCall({ step, gap, name, module }: Call): string | undefined {
  const text =
    gap?.name ?? (step.task || module === 'play' ? writtenName(step) : textOfArgument(name));
  return text ? showCode(text, false) : undefined;
}

/** The names in the `notify` of its task, or the units that a service restarts. */
export function listNotifiedBy({ step, notifies }: Call): readonly string[] {
  return step.task ? listNotified(step) : notifies;
}

/**
 * Whether the change edits, adds or removes the text of a step. The step must be of the new side if the difference has
 * a new call, and else of the old side.
 */
export function isStepEdited({ comparer, calls }: Difference, step: Step): boolean {
  return comparer.isEdited(step, calls.new ? 'new' : 'old');
}
