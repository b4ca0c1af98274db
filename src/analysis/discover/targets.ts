/** The arguments of a command line that say which inventories the command works on. */
export interface Targets {
  /** Files and folders from the command line; at least one. */
  readonly operands: readonly string[];
  /** How many of the first operands are values of `-i`. */
  readonly flagCount?: number;
  readonly isRecursive: boolean;
  /**
   * Limits the choice to the inventories affected by a change, specified by `revisions` (as for
   * `diff`) or by `changed` files.
   */
  readonly revisions?: readonly string[] | undefined;
  readonly changed?: readonly string[] | undefined;
}
