/**
 * Attaches each comment to the item that a reader would expect: the item on the same line, or else
 * the next one. Comments that continue a block, such as a commented-out last host, stay below the
 * previous item.
 */
import {
  isCommentedOut,
  type Comment,
  type Item,
  type ScannedFile,
} from '../../../formats/inventory-text/item.js';

/**
 * Attaches every comment to exactly one item. The file header, which ends at a blank line or `---`,
 * goes above the root.
 */
export function attachComments({ root, targets, comments }: ScannedFile): Item {
  let index = 0;
  let previous: Item | undefined;
  for (const next of [...targets, undefined]) {
    const first = index;
    while ((comments[index]?.offset ?? Infinity) < (next?.start ?? Infinity)) index++;
    const run = comments.slice(first, index);
    if (previous === undefined) {
      root.above = run.splice(0, headLength(run, next));
      if (next !== undefined) next.above = run;
    } else if (run.length > 0) attachBetween(previous, run, next);
    previous = next;
  }
  return root;
}

function headLength(run: readonly Comment[], next: Item | undefined): number {
  if (next === undefined || next.hasBlankAbove) return run.length;
  const marker = next.source.text.slice(0, next.start).search(/^---/m);
  return Math.max(
    run.findLastIndex((comment) => comment.hasBlankAbove),
    run.filter((comment) => comment.offset < marker).length,
  );
}

function attachBetween(previous: Item, run: readonly Comment[], next: Item | undefined): void {
  previous.beside = run.filter(({ gap }) => gap !== undefined);
  const lines = run.filter(({ gap }) => gap === undefined);
  const trailing = lines.splice(0, trailingLength(previous, lines, next));
  let owner = previous;
  for (const comment of trailing) {
    const column = Math.max(indentOf(comment), next?.column ?? 0);
    while (owner.column > column && owner.parent?.parent !== undefined) owner = owner.parent;
    owner.below.push(outdented(comment, owner));
  }
  if (next !== undefined) next.above = lines.map((comment) => outdented(comment, next));
}

/** How many of the comment lines between two items belong to the first. */
function trailingLength(previous: Item, lines: readonly Comment[], next: Item | undefined): number {
  if (next === undefined) return lines.length;
  if (next.parent === previous) return 0;
  // Comments directly below the previous item belong to it if a blank line follows them.
  let length = Math.max(
    [...lines, next].findIndex((line) => line.hasBlankAbove),
    0,
  );
  let valueEnd = previous.valueEnd;
  for (let outer = previous.parent; outer && outer.valueEnd <= next.start; outer = outer.parent)
    valueEnd = Math.max(valueEnd, outer.valueEnd);
  const continuesBlock = (comment: Comment): boolean =>
    previous.form === 'ini'
      ? next.parent?.parent === undefined &&
        isCommentedOut(comment) &&
        (next.hasBlankAbove || !comment.hasBlankAbove)
      : comment.offset < valueEnd || indentOf(comment) > next.column;
  for (let line = lines[length]; line && continuesBlock(line); line = lines[length]) length++;
  return length;
}

/**
 * Removes the indentation from commented-out YAML if its `#` is in the left margin. In the output,
 * the `#` itself is indented to the item's column.
 */
function outdented(comment: Comment, item: Item): Comment {
  const margin = item.column - comment.column;
  if (margin < 2 || !comment.text.startsWith(`#${' '.repeat(margin)}`)) return comment;
  return { ...comment, text: `#${comment.text.slice(margin)}` };
}

/**
 * Returns the column of a comment. For commented-out YAML with the `#` in the margin, returns the
 * column of the YAML.
 */
function indentOf({ text, column }: Comment): number {
  return column + (/^#( {2,})(?:- |\S+:)/.exec(text)?.[1]?.length ?? 0);
}
