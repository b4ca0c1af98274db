/** The settings of Ansible that decide how variables are merged and which files it reads. */

export interface AnsibleSettings {
  /** The version of ansible-core. */
  readonly version: string;
  readonly hashBehaviour: 'replace' | 'merge';
  /** Suffixes of file names that Ansible ignores in an inventory folder. */
  readonly ignoredEnds: readonly string[];
  /** Python regular expressions for further ignored names. */
  readonly ignoredPatterns: readonly string[];
  /** The extensions of variables files, including the dot. */
  readonly varsExtensions: readonly string[];
  /** The `playbook_dir` setting. */
  readonly playbookDir: string | null;
}
