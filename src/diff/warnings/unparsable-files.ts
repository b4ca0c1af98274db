/**
 * Warns of a YAML or JSON file that a task writes to a host, and that could be parsed before a change but not after it,
 * as when a template of `config.json` loses a comma. The warning quotes no content.
 *
 * The content may have *holes*, values that only a run knows, and these must not be taken for the error:
 * - A hole that follows other text in an unedited line, as in `address: {{ ip }}`, is tried with several values.
 * - Any other hole may stand for whole lines, so only a syntax error above it counts.
 */
import type { FileWrite, Segment } from '../../analysis/host-files/model.js';
import { memo } from '../../base/data/memo.js';
import { spanOf, startOf } from '../../base/source/source.js';
import type { Both } from '../model/both.js';
import type { WritePair } from '../files/pair-files.js';
import type { GateWarning } from '../model/gate-warning.js';
import type { PlaySide } from '../plays/play-side.js';
import { chooseSyntax } from './syntax-faults.js';
import { addIfNew } from '../../base/data/arrays.js';
import { keyOfPosition } from '../inventory/compared-values.js';

/** One warning for each template, or for each task that has none. */
export function listUnparsableFiles(
  sides: Both<PlaySide>,
  pairs: readonly WritePair[],
): readonly GateWarning[] {
  const warnings = new Map<string, GateWarning>();
  // Hosts that get the same file share its write, so each pair of a new and an old write is checked once.
  const checked = new Map<FileWrite, Set<FileWrite>>();
  for (const { writes } of pairs) {
    const { old, new: current } = writes;
    if (!old || !current) continue;
    const origin = current.source ?? keyOfPosition(current.span);
    const checkedOldWrites = memo(checked, current, () => new Set());
    // `addIfNew` notes the pair, and is false if it was checked before.
    if (warnings.has(origin) || !addIfNew(checkedOldWrites, old) || !breaksFile(old, current))
      continue;
    const template =
      current.source === undefined ? undefined : sides.new.files.read(current.source);
    const span = template?.ok ? startOf(template.value) : spanOf(current.span);
    warnings.set(origin, {
      code: 'lint/unparsable-output',
      span,
      write: current,
    });
  }
  return [...warnings.values()];
}

/** These characters stand in a text for a hole, and for a branch or loop that only a run decides. */
const hole = '\uE000';
const openBlock = '\uE001';
const marks = /[\uE000\uE001]/g;

/** What a hole may be: a scalar, nothing, or a quoted string. */
const fillings = ['0', '', '"a"'];

/** The marks of a template that another program renders before it parses the file. */
const foreignTemplate = /\{\{|\{%|<%/;

/** Whether the new content is invalid with every filling of its holes, and the old one valid with some. */
export function breaksFile(old: FileWrite, current: FileWrite): boolean {
  const findFault = chooseSyntax(current.path);
  if (findFault === undefined) return false;
  const before = markUnknowns(old);
  const after = markUnknowns(current);
  if (before === undefined || after === undefined) return false;
  const fill = (text: string, filling: string): string =>
    text.replaceAll(marks, (mark) => (mark === hole ? filling : ''));
  // A syntax error counts only in the part above the first unknown that may stand for whole lines.
  const certainPart = cutAtUnknown(after, new Set(before.split('\n')));
  const isBroken = (filling: string): boolean => {
    const text = fill(after, filling);
    const offset = findFault(text);
    if (offset === undefined || foreignTemplate.test(lineAt(text, offset))) return false;
    return certainPart === after || offset < fill(certainPart, filling).length;
  };
  const triedFillings = (before + after).includes(hole) ? fillings : [''];
  return (
    triedFillings.every(isBroken) &&
    triedFillings.some((filling) => findFault(fill(before, filling)) === undefined)
  );
}

/** The content with a mark for each unknown part. Undefined if it was not rendered. */
function markUnknowns({ content }: FileWrite): string | undefined {
  if (content.kind !== 'text' && content.kind !== 'copy') return undefined;
  return content.segments.map(markSegment).join('');
}

/** Of an `if` or `for` that only a run decides, the first branch is taken. */
function markSegment(segment: Segment): string {
  if ('text' in segment) return segment.text;
  if (segment.kind === 'hole') return hole;
  return openBlock + (segment.branches[0]?.segments ?? []).map(markSegment).join('');
}

/**
 * The lines above the first one with an unknown part that may decide the syntax: an open branch or loop, a hole that
 * starts its line, or a hole in an edited line.
 */
function cutAtUnknown(text: string, oldLines: ReadonlySet<string>): string {
  const lines = text.split('\n');
  const index = lines.findIndex(
    (line) =>
      line.includes(openBlock) ||
      (line.includes(hole) && (line.trimStart().startsWith(hole) || !oldLines.has(line))),
  );
  return index < 0 ? text : lines.slice(0, index).join('\n');
}

function lineAt(text: string, offset: number): string {
  const end = text.indexOf('\n', offset);
  return text.slice(text.lastIndexOf('\n', offset - 1) + 1, end < 0 ? undefined : end);
}
