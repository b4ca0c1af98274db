/** What `doctor` reports about one subject: that it is fine, or the problem and its fix. */

/**
 * `error`: Ansible fails or gives wrong results; `warning`: the result may be unexpected; `note`:
 * good to know.
 */
export type CheckLevel = 'error' | 'warning' | 'note' | 'ok';

/** The checked subjects, in the order of the output. */
export const subjects = [
  'inventory',
  'folder',
  'exec-bit',
  'shebang',
  'guard',
  'symlink',
  'plugin',
  'group-vars',
  'host-vars',
  'ansible-settings',
  'enable-plugins',
  'ansible-cfg',
  'node',
  'cache',
  'host-sources',
  'upstreams',
  'state',
] as const;

export interface CheckResult {
  readonly subject: (typeof subjects)[number];
  readonly level: CheckLevel;
  /** One factual sentence in lower case, with user-defined names in backticks. */
  readonly message: string;
  /** What to do: an imperative, or a command. */
  readonly remedy?: string;
}

export function ok(subject: CheckResult['subject'], message: string): CheckResult {
  return { subject, level: 'ok', message };
}
