/**
 * Words the warnings that `get` and `hosts` print with `--playbook` if a run may give a variable another value than
 * the one that they show, such as "only plays that may not run on `web1` have `port`".
 */
import { type Diagnostic, diagnostic } from '../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';

export const explainHelp = '`explain HOST VARIABLE --playbook FILE` shows the value of each play';

/** The variables that the output of a command depends on. Only these are warned of. */
export interface UsedVariables {
  readonly isUsed: (name: string) => boolean;
  /** The variables that the user has named. They count even if no host has them. */
  readonly named?: readonly string[];
}

/** Warns of variables that Ansible replaces in a play with its own, such as `play_hosts`. */
export function warnOfOwnNames(names: readonly string[]): Diagnostic {
  const message = `in a play, Ansible sets ${someNames(names)} itself, so no value is shown`;
  const help =
    'give the variable another name; without `--playbook`, the value of the inventory is shown';
  return warnOfUncertainValue(message, help);
}

/**
 * Warns of variables that some plays have and others lack, if none of the plays that have them certainly runs on the
 * hosts. The value is shown, although a run may never set it.
 */
export function warnOfPossiblePlays(
  names: readonly string[],
  hosts: readonly string[],
): Diagnostic {
  const message = `only plays that may not run on ${someNames(hosts)} have ${someNames(names)}`;
  return warnOfUncertainValue(message, explainHelp);
}

export function warnOfUncertainValue(message: string, help?: string): Diagnostic {
  return diagnostic('ansible/uncertain-value', nowhere, message, { help });
}
