/**
 * Finds out whether a task fails because it notifies a handler that its play does not have:
 *
 *     - command: reload-rules
 *       notify: restart firewal
 *
 * Only a task that always reports a change counts. A `Call` is the task with its arguments on one host.
 */
import { stringsOf } from '../../playbooks/fields.js';
import { handlersOfPlay } from '../../playbooks/handlers.js';
import { isTemplated } from '../../jinja/name-pattern.js';
import { findKeyword } from '../../plays/conditions.js';
import type { Step } from '../../traces/steps.js';
import type { Call } from '../model.js';
import { toFault, type Fault } from './model.js';

const errorOnMissingHandler = {
  type: 'boolean',
  env: ['ANSIBLE_ERROR_ON_MISSING_HANDLER'],
  ini: ['defaults.error_on_missing_handler'],
} as const;

export function findMissingHandler(call: Call): Fault | undefined {
  const { step, notifies } = call;
  if (notifies.length === 0 || step.isHandler || !alwaysChanges(call)) return undefined;
  const { project } = step.run;
  if (project.files.all.config().get(errorOnMissingHandler)?.value === false) return undefined;
  const name = stringsOf(findKeyword(step, 'notify')).find(
    (written) => written !== '' && !isTemplated(written) && !mayHaveHandler(step, written),
  );
  return name === undefined ? undefined : toFault({ kind: 'missing handler', name }, step.node);
}

/**
 * Whether a call reports a change in every run. Ansible looks for the handler only after one, and most modules make
 * none on a host that is up to date.
 */
function alwaysChanges({ module, args, keywords }: Call): boolean {
  return (
    /^(?:command|shell|raw|script)$/.test(module) &&
    !['creates', 'removes'].some((key) => args.has(key)) &&
    !['changed_when', 'check_mode'].some((key) => keywords.has(key))
  );
}

/**
 * Whether the play may have a handler of this name. A play that stands for one service of a typed inventory may have
 * any: in a real run, it also gets the handlers of all other services.
 */
function mayHaveHandler({ run, play }: Step, name: string): boolean {
  const { keep, project } = run.interpreter;
  return (
    play.service !== undefined ||
    keep(play, handlersOfPlay, () => handlersOfPlay(project, play)).mayHave(name)
  );
}
