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
  /** Why it has no limit. */
  readonly trap: Trap | undefined;
  /** The options without which it does not reach the change. */
  readonly needs: readonly string[];
  /** Whether the review had values of `-e`, which the command leaves out. */
  readonly lacksValues: boolean;
}

/** What could give the hosts of a limit something else than a full run. */
export interface Trap {
  readonly kind: 'adds' | 'fetches' | 'ends' | 'counts' | 'selects' | 'reads' | 'unread';
  /** The file and line of the task, or the name of what was not read. */
  readonly place: string;
}

export interface Runs {
  readonly list: readonly Run[];
  /** False if the change may need more runs, hosts or options. */
  readonly isComplete: boolean;
}
