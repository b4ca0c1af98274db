/**
 * The `ansible-playbook` commands that a review suggests at its end, to bring the change to the hosts, such as
 * `ansible-playbook site.yml --limit web1`. Nothing here is a secret.
 */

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
  /** Set if the command has no `--limit` because that would be unsafe. */
  readonly trap: Trap | undefined;
  /** The options without which the command does not reach the change. */
  readonly needs: readonly string[];
  /** Whether the review had values of `-e`, which the command leaves out. */
  readonly lacksValues: boolean;
}

/** A task that makes `--limit` unsafe, because the selected hosts could get something else than in a full run. */
export interface Trap {
  /**
   * What the task does:
   * - `adds`: it adds hosts, or sets their facts.
   * - `fetches`: it fetches a file that other hosts may need.
   * - `ends`: it may end the play for all hosts.
   * - `counts`: it depends on which hosts are in the play.
   * - `selects`: it reads the limit, or a group that the run fills.
   * - `reads`: it may read the facts or results of other hosts.
   * - `unread`: it was not read, so it may do any of these.
   */
  readonly kind: 'adds' | 'fetches' | 'ends' | 'counts' | 'selects' | 'reads' | 'unread';
  /** The file and line of the task, or the name of what was not read. */
  readonly place: string;
}

export interface Runs {
  readonly list: readonly Run[];
  /** False if the change may need more runs, hosts or options. */
  readonly isComplete: boolean;
}
