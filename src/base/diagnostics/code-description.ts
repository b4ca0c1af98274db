/** The catalogue entry of a code. Text is Markdown that uses only backticks. */

/** Files and the command that reports the code on them. */
export interface Example {
  /** File contents by path; the inventory is `inventory.yaml`. */
  readonly files: Readonly<Record<string, string>>;
  /** The arguments of `inventory-script`. */
  readonly command: string;
}

export interface CodeDescription {
  /** The problem and its effect. Lists show only the first sentence. */
  readonly cause: string;
  /** Describes when the code is reported. Used if no example file can demonstrate it. */
  readonly situation?: string;
  readonly example?: Example;
  /** What to change. */
  readonly fix: string;
  /** The example after the fix; only the files that changed. */
  readonly corrected?: Example;
}
