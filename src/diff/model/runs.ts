/** The commands that bring a change to the hosts. Nothing here is a secret. */

export interface Run {
  /** The display name, or the name of a collection's playbook. */
  readonly playbook: string;
  /** The affected hosts, as far as they are known. */
  readonly hosts: readonly string[];
  readonly limit: string | undefined;
  /** Where the paths of the command start. It starts at the working directory. */
  readonly directory: string;
  readonly command: readonly string[];
  /** Why it has no limit, and what it needs to reach the change. */
  readonly remarks: readonly string[];
}

export interface Runs {
  readonly list: readonly Run[];
  /** False if the change may need more runs, hosts or options. */
  readonly isComplete: boolean;
}
