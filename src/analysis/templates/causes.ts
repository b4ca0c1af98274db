/** Why a value is not known before a run. The evaluator, the interpreter of plays and the holes of files share these words. */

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
  | 'undefined'
  /** It needs a secret. */
  | 'encrypted'
  | 'upstream'
  /** Only Ansible can evaluate it. */
  | 'unsupported'
  | 'cycle'
  /** It has too many options, or takes too much work. */
  | 'limit'
  /** It fails in Ansible too. */
  | 'error';

type OfRun = 'fact' | 'result' | 'order' | 'input';

/** The JSON of `explain` has one word for all that only a run knows. */
export function toPublicCause(cause: Cause): Exclude<Cause, OfRun> {
  return cause === 'fact' || cause === 'result' || cause === 'order' || cause === 'input'
    ? 'run-time'
    : cause;
}
