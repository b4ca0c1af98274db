/**
 * Finds the file of `group_vars` that would beat a value of the typed inventory on whichever group
 * that value stood. The value must then stand on the host, where it beats every such file.
 */
import { memo } from '../../base/data/memo.js';

interface RivalFile {
  readonly path: string;
  readonly group: string;
  /** The names of the variables that it sets. */
  readonly names: Iterable<string>;
}

/** Gives the absolute path of a file that sets the variable for a group of the host. */
export type FindRival = (host: string, variable: string) => string | undefined;

/**
 * Returns the function that finds the rival file of a value. `groupsOf` lists the groups of a host, including `all`.
 */
export function rivalFinder(
  files: readonly RivalFile[],
  groupsOf: (host: string) => readonly string[],
): FindRival {
  const pathsByVariable = new Map<string, Map<string, string>>();
  for (const { path, group, names } of files)
    for (const name of names) memo(pathsByVariable, name, () => new Map()).set(group, path);
  return (host, variable) => {
    const paths = pathsByVariable.get(variable);
    return (
      paths &&
      groupsOf(host)
        .map((group) => paths.get(group))
        .findLast((path) => path !== undefined)
    );
  };
}
