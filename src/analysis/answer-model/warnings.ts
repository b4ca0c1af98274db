/** The warnings about the values of plays that `get` gives for one host, and `hosts` for many. */
import { type Diagnostic, diagnostic } from '../../base/diagnostics/diagnostic.js';
import { nowhere } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';

export const explainHelp = '`explain HOST VARIABLE --playbook FILE` shows the value of each play';

export interface UsedVariables {
  /** Whether a variable matters. */
  readonly isUsed: (name: string) => boolean;
  /** The variables that the user has named. They matter even if no host has them. */
  readonly named?: readonly string[];
}

/** For variables of the project that have the name of one which Ansible sets itself. */
export function warnOfOwnNames(names: readonly string[]): Diagnostic {
  const message = `in a play, Ansible sets ${someNames(names)} itself, so no value is shown`;
  const help =
    'give the variable another name; without `--playbook`, the value of the inventory is shown';
  return warnOfUncertainValue(message, help);
}

/** A play that lacks a variable does not count, but it may be the only one that runs. */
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
