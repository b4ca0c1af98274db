/** Finds the undecided `if` or `for` around a changed line of a file. */
import { showCondition } from '../../query/render/show-content.js';
import type { FileLine } from './file-lines.js';

/**
 * Returns a function that gives the marker of the innermost open branch in which a line starts, such as
 * `⟦if tier == "gold"⟧`, or an empty text. Call it with rising indexes.
 */
export function createBranchFinder(lines: readonly FileLine[]): (index: number) => string {
  /** For each open statement, the markers of its branches so far. */
  const statements: { readonly segment: unknown; readonly markers: string[] }[] = [];
  let next = 0;
  return (index) => {
    for (; next < index; next++)
      for (const { segment, text } of lines[next]?.pieces ?? []) {
        if (segment.kind !== 'open') continue;
        const innermost = statements.at(-1);
        if (innermost?.segment !== segment) statements.push({ segment, markers: [text] });
        else if (innermost.markers.push(text) > segment.branches.length) statements.pop();
      }
    const markers = statements.at(-1)?.markers ?? [];
    // An `else` says nothing without its `if`.
    const needed = /^.else.$/.test(markers.at(-1) ?? '') ? markers.slice(-2) : markers.slice(-1);
    return needed.map((marker) => showCondition(marker)).join(' … ');
  };
}
