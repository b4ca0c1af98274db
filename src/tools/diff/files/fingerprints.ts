/** Short texts that are equal for holes and files which depend on the same. Both sides of a diff share them. */
import type {
  Content,
  FileWrite,
  Input,
  Inputs,
  Segment,
} from '../../../ansible/analysis/host-files/model.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { listInputs } from '../../../inventory/expr/template-files.js';

export interface Fingerprints {
  readonly ofInput: (input: Input) => string;
  /** Only what decides a hole counts. */
  readonly ofInputs: (inputs: Inputs) => string;
  /** The text, in which each hole and each open block is one character for private use. */
  readonly ofSegments: (segments: readonly Segment[]) => string;
  readonly ofContent: (content: Content) => string;
  readonly ofWrite: (write: FileWrite) => string;
}

export function createFingerprints(): Fingerprints {
  const [numbers, marks] = [new Map<string, number>(), new Map<string, string>()];
  const numberOf = (text: string): number => memo(numbers, text, () => numbers.size);
  const ofInput = ({ name, text }: Input): string => `${numberOf(name)}:${numberOf(text)}`;
  const ofInputs = oncePerObject((inputs: Inputs): string => {
    const deciding = listInputs(inputs).filter(({ kind }) => kind === 'decides');
    return String(numberOf([...new Set(deciding.map(ofInput))].sort().join()));
  });
  const toMark = (key: string): string => memo(marks, key, () => markOf(marks.size));
  const ofSegment = (segment: Segment): string => {
    if (segment.kind === 'hole') return toMark(`${segment.written} ${ofInputs(segment.inputs)}`);
    if (segment.kind !== 'open') return segment.text;
    return toMark(
      JSON.stringify(
        segment.branches.map(({ written, inputs, segments }) => [
          written,
          ofInputs(inputs),
          ofSegments(segments),
        ]),
      ),
    );
  };
  const ofSegments = oncePerObject((segments: readonly Segment[]): string =>
    segments.map(ofSegment).join(''),
  );
  const ofContent = (content: Content): string => {
    if (!('segments' in content))
      return toMark(
        `${content.kind} ${ofInputs(content.inputs)} ${content.withHoles ? ofContent(content.withHoles.content) : ''}`,
      );
    // The reason why a file is not rendered names a line, which does not count.
    const isRendered = content.kind !== 'not rendered';
    return ofSegments(
      isRendered ? content.segments : content.segments.map((hole) => ({ ...hole, written: '' })),
    );
  };
  const ofWrite = oncePerObject(({ content, attributes, conditions, inputs }: FileWrite): string =>
    JSON.stringify([
      numberOf(ofContent(content)),
      'segments' in content ? (content.notes ?? []) : [],
      Array.from(attributes, ([key, value]) => [key, ofSegments(value)]),
      conditions.map((one) => [one.written, ofInputs(one.inputs)]),
      ofInputs(inputs),
    ]),
  );
  return { ofInput, ofInputs, ofSegments, ofContent, ofWrite };
}

/** One plane of Unicode has this many such characters. Later marks have several. */
function markOf(index: number): string {
  const count = 65_534;
  return (
    (index < count ? '' : markOf(Math.floor(index / count))) +
    String.fromCodePoint(0xf0000 + (index % count))
  );
}

function isKnown(character = ''): boolean {
  return (character.codePointAt(0) ?? 0) < 0xf0000;
}

/** Whether two results of `ofSegments` differ, whatever their holes are. A hole that both have is the same in both. */
export function certainlyDiffer(...texts: readonly [string, string]): boolean {
  const [left = [], right = []] = texts.map((text) => Array.from(text));
  let [start, end] = [0, 0];
  const shorter = Math.min(left.length, right.length);
  while (start < shorter && left[start] === right[start]) start++;
  while (end < shorter - start && left.at(-1 - end) === right.at(-1 - end)) end++;
  const [one = [], other = []] = [left, right].map((all) => all.slice(start, all.length - end));
  if (one.length === 0 || other.length === 0) return [...one, ...other].some(isKnown);
  return [0, -1].some((index) => isKnown(one.at(index)) && isKnown(other.at(index)));
}
