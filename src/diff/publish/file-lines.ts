/**
 * Splits the content of a file into lines, and finds the lines that differ between two contents. A content is a list
 * of *segments*: plain text, the value of a `{{ … }}`, a *hole* whose value only a run knows, or an *open* `if` or
 * `for` that only a run decides. Holes and open statements are written as markers, such as `⟦ansible_hostname⟧` and
 * `⟦if tls⟧`.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { mapBoth, type Both } from '../model/both.js';
import { diffArrays } from 'diff';
import { inBrackets, type Segment } from '../../analysis/host-files/model.js';
import type { SecretRange } from '../../base/secrecy/redact-text.js';
import { createSecretFinder, cutRanges } from '../../query/render/show-content.js';
import type { SideKey } from '../model/model.js';
import { oncePerObject } from '../../base/data/memo.js';

/** The part of a segment that lies on one line, or a marker. */
export interface Piece {
  readonly text: string;
  readonly segment: Segment;
  /** The recognised secrets in `text`. A hole has one if it stands where a secret would. */
  readonly secrets: readonly SecretRange[];
}

export interface FileLine {
  /** It may hold secrets. */
  readonly text: string;
  readonly pieces: readonly Piece[];
}

/** `isCommand` says that the text is shell code, in which a secret ends with its word. */
export function splitLines(segments: readonly Segment[], isCommand = false): readonly FileLine[] {
  return isCommand ? splitCommand(segments) : splitText(segments);
}

const splitCommand = /* @__PURE__ */ oncePerObject((all: readonly Segment[]) => split(all, true));
const splitText = /* @__PURE__ */ oncePerObject((all: readonly Segment[]) => split(all, false));

function split(all: readonly Segment[], isCommand: boolean): readonly FileLine[] {
  // Each call of `findSecrets` gives the secrets of the next text, value or hole, so it is called once for each, in
  // order.
  const findSecrets = createSecretFinder(all, isCommand);
  const lines: Piece[][] = [[]];
  const addMarker = (segment: Segment, written: string): void => {
    const secrets = segment.kind === 'hole' ? findSecrets() : [];
    // A marker such as `⟦if tls⟧` at the start of a line gets that line to itself.
    const isAlone = segment.kind === 'open' && lines.at(-1)?.length === 0;
    lines.at(-1)?.push({ text: inBrackets(written), segment, secrets });
    if (isAlone) lines.push([]);
  };
  const addText = (segment: Extract<Segment, { text: string }>): void => {
    const ranges = findSecrets();
    let offset = 0;
    for (const [index, text] of segment.text.split('\n').entries()) {
      if (index > 0) lines.push([]);
      const secrets = cutRanges(ranges, { start: offset, end: offset + text.length });
      // The empty part beside a line break is no piece. A wholly empty segment is one, so that its line still has it.
      if (text !== '' || segment.text === '') lines.at(-1)?.push({ text, segment, secrets });
      offset += text.length + 1;
    }
  };
  const add = (segment: Segment): void => {
    if (segment.kind === 'hole') addMarker(segment, segment.written);
    else if (segment.kind !== 'open') addText(segment);
    else {
      for (const { written, segments } of segment.branches) {
        addMarker(segment, written);
        segments.forEach(add);
      }
      addMarker(segment, `end${segment.statement}`);
    }
  };
  all.forEach(add);
  if (lines.at(-1)?.length === 0) lines.pop();
  return lines.map((pieces) => ({ pieces, text: pieces.map(({ text }) => text).join('') }));
}

export interface ChangedLine {
  readonly key: SideKey;
  readonly index: number;
  /** The same for lines with no unchanged line between them. */
  readonly hunk: number;
}

/** Beyond this many added and removed lines, the search would take seconds, so all lines count as changed. */
const maxEditLength = 2000;

/**
 * Lists the removed and added lines in order. With `skipsMoved`, or if the sides are too different to align, a line
 * that both sides have equally often is left out, since it has only moved.
 */
export function compareLines(
  lines: Both<readonly FileLine[]>,
  skipsMoved: boolean,
): readonly ChangedLine[] {
  const texts = mapBoth(lines, (ofSide) => ofSide.map(({ text }) => text));
  const aligned = diffArrays(texts.old, texts.new, { maxEditLength });
  // If the search has given up, all old lines count as removed and all new lines as added.
  const parts = aligned ?? [
    { added: false, removed: true, count: lines.old.length },
    { added: true, removed: false, count: lines.new.length },
  ];
  const changed: ChangedLine[] = [];
  // The index of the next line on each side.
  const next = { old: 0, new: 0 };
  let hunk = 0;
  for (const { added, removed, count } of parts) {
    if (added || removed) {
      const key = added ? 'new' : 'old';
      for (const end = next[key] + count; next[key] < end; next[key]++)
        changed.push({ key, index: next[key], hunk });
    } else {
      next.old += count;
      next.new += count;
      hunk++;
    }
  }
  if (aligned !== undefined && !skipsMoved) return changed;
  const copies = mapBoth(texts, (all) => groupedBy(all, (text) => text));
  return changed.filter(({ key, index }) => {
    const text = texts[key][index] ?? '';
    return copies.old.get(text)?.length !== copies.new.get(text)?.length;
  });
}
