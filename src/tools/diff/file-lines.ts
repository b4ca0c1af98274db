/** Splits the content of a file into lines, and finds those that differ between two. The work is linear. */
import { inBrackets, type Segment } from '../../ansible/analysis/host-files/model.js';
import type { SecretRange } from '../../base/secrecy/redact-text.js';
import { createSecretFinder, cutRanges } from '../render/show-content.js';
import type { SideKey } from './model.js';
import { oncePerObject } from '../../base/data/memo.js';

/** The part of a segment that lies on one line, or the marker of a hole or a block. */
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
  const findSecrets = createSecretFinder(all, isCommand);
  const lines: Piece[][] = [[]];
  const mark = (segment: Segment, written: string): void => {
    const secrets = segment.kind === 'hole' ? findSecrets() : [];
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
      if (text !== '' || segment.text === '') lines.at(-1)?.push({ text, segment, secrets });
      offset += text.length + 1;
    }
  };
  const add = (segment: Segment): void => {
    if (segment.kind === 'hole') mark(segment, segment.written);
    else if (segment.kind !== 'open') addText(segment);
    else {
      for (const { written, segments } of segment.branches) {
        mark(segment, written);
        segments.forEach(add);
      }
      mark(segment, `end${segment.statement}`);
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

/**
 * A line counts as changed only if one side has it more often, so that a line which has merely moved is
 * never shown. `hasMoved` says that there are such lines.
 */
export function compareLines(
  old: readonly FileLine[],
  current: readonly FileLine[],
): { readonly changed: readonly ChangedLine[]; readonly hasMoved: boolean } {
  const surplus = new Map<string, number>();
  const count = (text: string, added: number): void =>
    void surplus.set(text, (surplus.get(text) ?? 0) + added);
  for (const { text } of old) count(text, 1);
  for (const { text } of current) count(text, -1);
  const changed: ChangedLine[] = [];
  let [left, right, hunk, hasMoved] = [0, 0, 0, false];
  while (left < old.length || right < current.length) {
    const [before, after] = [old[left]?.text, current[right]?.text];
    if (before !== undefined && before !== after && (surplus.get(before) ?? 0) > 0) {
      count(before, -1);
      changed.push({ key: 'old', index: left++, hunk });
    } else if (after !== undefined && before !== after && (surplus.get(after) ?? 0) < 0) {
      count(after, 1);
      changed.push({ key: 'new', index: right++, hunk });
    } else {
      hasMoved ||= before !== after;
      [left, right, hunk] = [left + 1, right + 1, hunk + 1];
    }
  }
  return { changed, hasMoved };
}
