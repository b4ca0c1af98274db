/** Keeps a list of lines short. */
import { counted } from '../../../base/text/counted.js';
import { line, type Block } from '../change-line.js';

export const maxLines = 12;

/** The rest of the groups is counted. */
export function withinBound<Group extends readonly unknown[]>(
  groups: readonly Group[],
  noun: string,
  toBlock: (group: Group) => Block,
): readonly Block[] {
  const shown = groups.slice(0, groups.length === maxLines + 1 ? undefined : maxLines);
  const rest = groups.slice(shown.length).flat().length;
  const more = line(' ', [`… and ${counted(rest, `more ${noun}`)}; --json lists all`]);
  return [...shown.map(toBlock), ...(rest === 0 ? [] : [[more]])];
}
