/**
 * Finds what is printed above a changed line of a file, so that a reader can place it: the heading of its INI
 * section, such as `[Service]`, and the undecided `if` or `for` around it, such as `⟦if tier == "gold"⟧`.
 */
import { showCondition } from '../../query/render/show-content.js';
import type { FileLine } from './file-lines.js';
import type { HidingRules } from './hiding-rules.js';
import { shorten } from '../../base/text/shorten.js';

/** The longest line that is printed. */
export const maxWidth = 200;

export interface Context {
  /** The heading and the branch. It may be empty. */
  readonly text: string;
  readonly isInBranch: boolean;
}

/** Returns a function that gives the context of the line at an index. Call it with rising indexes. */
export function createContextFinder(
  lines: readonly FileLine[],
  { namesBranches, redactedSides }: HidingRules,
): (index: number) => Context {
  const findHeading = createHeadingFinder(lines);
  const findBranch = createBranchFinder(lines);
  return (index) => {
    // On the `redactedSides`, a condition may have the plain text of a secret, so then no branch is shown.
    const branch =
      namesBranches && redactedSides.size === 0 ? shorten(findBranch(index), maxWidth) : '';
    return {
      text: [findHeading(index), branch].filter(Boolean).join(' '),
      isInBranch: branch !== '',
    };
  };
}

/**
 * Returns a function that gives the last heading before a line. A heading with a value or a secret in it is not
 * shown.
 */
function createHeadingFinder(lines: readonly FileLine[]): (index: number) => string {
  let nextIndex = 0;
  let heading = '';
  return (index) => {
    for (; nextIndex <= index; nextIndex++) {
      const { text = '', pieces = [] } = lines[nextIndex] ?? {};
      // Each piece of a line comes from a *segment* of the template: plain text, a value, or an undecided statement.
      const isPlain = pieces.every(
        ({ segment, secrets }) => segment.kind === 'text' && secrets.length === 0,
      );
      // A line that is a heading itself gets no heading above it.
      if (/^\s*\[[\w .:"-]{1,60}\]\s*$/.test(text))
        heading = isPlain && nextIndex < index ? text : '';
    }
    return heading;
  };
}

/**
 * Returns a function that gives the marker of the innermost undecided branch in which a line starts, or an empty
 * text.
 */
function createBranchFinder(lines: readonly FileLine[]): (index: number) => string {
  /** For each open statement, the markers of its branches so far. */
  const statements: { readonly segment: unknown; readonly markers: string[] }[] = [];
  let nextIndex = 0;
  return (index) => {
    for (; nextIndex < index; nextIndex++)
      for (const { segment, text } of lines[nextIndex]?.pieces ?? []) {
        // An `open` segment is an undecided `if` or `for`, and its pieces are markers such as `⟦if tls⟧`.
        if (segment.kind !== 'open') continue;
        const innermost = statements.at(-1);
        // All markers of one statement share a segment. It has one for each branch, and a last one such as `⟦endif⟧`,
        // which closes it.
        if (innermost?.segment !== segment) statements.push({ segment, markers: [text] });
        else {
          innermost.markers.push(text);
          if (innermost.markers.length > segment.branches.length) statements.pop();
        }
      }
    const markers = statements.at(-1)?.markers ?? [];
    // The marker `⟦else⟧` says nothing without the one before it.
    const needed = /^.else.$/.test(markers.at(-1) ?? '') ? markers.slice(-2) : markers.slice(-1);
    return needed.map((marker) => showCondition(marker)).join(' … ');
  };
}
