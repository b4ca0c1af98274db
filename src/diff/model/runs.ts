/** The `ansible-playbook` commands that bring a change to the hosts, which end a review. Nothing here is a secret. */

export interface Run {
  /** The display name, or the name of a collection's playbook. */
  readonly playbook: string;
  /** The affected hosts, as far as they are known. */
  readonly hosts: readonly string[];
  /** The value of `--limit`, if the command has one. */
  readonly limit: string | undefined;
  /** The folder in which to run the command, relative to the working directory. */
  readonly directory: string;
  readonly command: readonly string[];
  /** Why it has no limit. */
  readonly trap: Trap | undefined;
  /** The options without which it does not reach the change. */
  readonly needs: readonly string[];
  /** Whether the review had values of `-e`, which the command leaves out. */
  readonly lacksValues: boolean;
}

/** A task that makes `--limit` unsafe, because the selected hosts could get something else than in a full run. */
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
