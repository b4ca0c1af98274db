/**
 * Why a value is not known before a run. The evaluator of templates, the interpreter of plays and the renderer of files
 * all use these causes.
 */

export type Cause =
  /** It needs a fact. */
  | 'fact'
  /** It needs a variable that Ansible sets while a play runs. */
  | 'run-time'
  /** It needs the result of a task. */
  | 'result'
  /** It depends on what has run before, as in a loop whose items are not known. */
  | 'order'
  /** It needs a prompt, a variable that only `-e` can set, or a file that cannot be read. */
  | 'input'
  /** It needs a variable or key that is not defined. */
  | 'undefined'
  /** It needs a secret. */
  | 'encrypted'
  /** It needs a value that another inventory has not exported yet. */
  | 'upstream'
  /** Only Ansible can evaluate it. */
  | 'unsupported'
  /** Its templates read each other in a circle. */
  | 'cycle'
  /** It has too many possible values, or takes too much work. */
  | 'limit'
  /** It fails in Ansible too. */
  | 'error';

type CauseInRun = 'fact' | 'result' | 'order' | 'input';

/** The cause as the JSON of `explain` names it. That has one word, `run-time`, for all that only a run knows. */
export function toPublicCause(cause: Cause): Exclude<Cause, CauseInRun> {
  return cause === 'fact' || cause === 'result' || cause === 'order' || cause === 'input'
    ? 'run-time'
    : cause;
}
