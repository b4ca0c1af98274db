/**
 * Limits the size of the group tree. Every group is normally printed wherever it occurs, so the size can double with each level
 * if groups include each other in many ways. Beyond the limit, the contents of each group are printed only once.
 */
import { pushAll } from '../../base/data/arrays.js';

/** Gives what is printed in a group; undefined for a group that is not shown. Groups never contain themselves. */
type FindGroup = (
  name: string,
) => { readonly children: readonly string[]; readonly hosts: readonly string[] } | undefined;

/**
 * A tree is printed in full if repeating groups makes it at most this many times longer, or if it
 * has at most `maxUnboundedLines` lines.
 */
const maxRepeats = 20;
const maxUnboundedLines = 20_000;

/** Groups nested more deeply than this are printed after the tree. */
export const maxDepth = 200;

/** Whether the tree rooted at `start` is too large to repeat the contents of groups. */
export function isTooLarge(start: string, findGroup: FindGroup): boolean {
  const sizes = new Map<string, { readonly lines: number; readonly depth: number }>();
  let distinctLines = 0;
  const stack = [start];
  for (let group = stack.at(-1); group !== undefined; group = stack.at(-1)) {
    const { children = [], hosts = [] } = findGroup(group) ?? {};
    const unknown = sizes.has(group) ? [] : children.filter((child) => !sizes.has(child));
    if (unknown.length > 0) {
      pushAll(stack, unknown);
      continue;
    }
    stack.pop();
    if (sizes.has(group)) continue;
    const ownLines = 1 + hosts.length;
    distinctLines += ownLines;
    let lines = ownLines;
    let depth = 1;
    for (const child of children) {
      const childSize = sizes.get(child);
      lines += childSize?.lines ?? 0;
      depth = Math.max(depth, 1 + (childSize?.depth ?? 0));
    }
    sizes.set(group, { lines, depth });
  }
  const total = sizes.get(start);
  if (total === undefined) return false;
  return (
    total.depth > maxDepth || total.lines > Math.max(maxUnboundedLines, maxRepeats * distinctLines)
  );
}
