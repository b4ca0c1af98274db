/**
 * Short texts that are equal for holes, texts and files which are the same function of the same unknowns. So
 * `{{ ansible_fqdn }}:80` equals itself on the other side of a `diff`, although nobody knows the fact.
 */
import { hash } from 'node:crypto';
import { itemAt } from '../../base/data/arrays.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import {
  inputsOf,
  type Input,
  type Inputs,
  type Segment,
} from '../../formats/jinja/template-files.js';
import type { Content, FileWrite, OpenCondition } from './model.js';

/** They are made from secrets, and must not be shown. */
export interface Digests {
  readonly ofText: (text: string) => string;
  /** Empty if nothing in them decides. */
  readonly ofInputs: (inputs: Inputs) => string;
  /** The text, in which each hole and each open block is one character for private use. */
  readonly ofSegments: (segments: readonly Segment[]) => string;
  readonly ofContent: (content: Content) => string;
  /** The order of conditions, and whether `and` or a list joins them, do not count. */
  readonly ofConditions: (conditions: readonly OpenCondition[]) => string;
  readonly ofWrite: (write: FileWrite) => string;
}

interface DigestOptions {
  /** The folders of two copies of a project, which count as the same. */
  readonly roots: readonly string[];
}

export function createDigests({ roots }: DigestOptions): Digests {
  const patterns = roots
    .map((root) => root.replaceAll(/[^\w/]/g, '\\$&'))
    .sort((left, right) => right.length - left.length);
  const anyRoot = new RegExp(`(?<![\\w/.-])(?:${patterns.join('|')})(?![\\w.-])`, 'g');
  const withoutRoots = (text: string): string =>
    roots.length === 0 ? text : text.replaceAll(anyRoot, '.');
  const ofText = (text: string): string =>
    hash('sha256', withoutRoots(text), 'base64').slice(0, 22);
  const ofInputs = createInputDigest(ofText);
  const marks = new Map<string, string>();
  const toMark = (key: string): string => memo(marks, key, () => markOf(marks.size));
  const ofUnknown = oncePerObject((segment: Segment) => toMark(ofInputs(inputsOf([segment]))));
  const joinTexts = joinInRuns((segment) =>
    'text' in segment ? segment.text : ofUnknown(segment),
  );
  const ofSegments: Digests['ofSegments'] = (segments) => withoutRoots(joinTexts(segments));
  const ofContent = (content: Content): string => {
    if ('segments' in content) return ofSegments(content.segments);
    return toMark(
      `${content.kind} ${content.withHoles ? ofContent(content.withHoles.content) : ofInputs(content.inputs)}`,
    );
  };
  const ofConditions: Digests['ofConditions'] = (conditions) => {
    const all = conditions.flatMap(({ when, written, inputs }) =>
      when ? inputs.map((one) => ofInputs([one])) : written + ofInputs(inputs),
    );
    return [...new Set(all)].sort().join();
  };
  const ofWrite = oncePerObject(({ content, attributes, conditions, inputs }: FileWrite): string =>
    JSON.stringify([
      ofText(ofContent(content)),
      'segments' in content ? (content.notes ?? []) : [],
      Array.from(attributes, ([key, value]) => [key, ofSegments(value)]),
      ofConditions(conditions),
      ofInputs(inputs),
    ]),
  );
  return { ofText, ofInputs, ofSegments, ofContent, ofConditions, ofWrite };
}

const runLength = 256;

/** The files of all hosts share the segments of a loop over those hosts, so each run of them is joined only once. */
function joinInRuns(textOf: (segment: Segment) => string): Digests['ofSegments'] {
  const runs = new WeakMap<Segment, { readonly run: readonly Segment[]; readonly text: string }>();
  const joinRun = (run: readonly Segment[]): string => {
    const earlier = runs.get(itemAt(run, 0));
    if (earlier?.run.every((segment, index) => segment === run[index])) return earlier.text;
    const text = run.map(textOf).join('');
    if (run.length === runLength) runs.set(itemAt(run, 0), { run, text });
    return text;
  };
  return (segments) => {
    let text = '';
    for (let start = 0; start < segments.length; start += runLength)
      text += joinRun(segments.slice(start, start + runLength));
    return text;
  };
}

function createInputDigest(ofText: Digests['ofText']): Digests['ofInputs'] {
  const digests = new WeakMap<Input | Inputs, string>();
  const join = (operation: string, parts: Inputs): string => {
    const own = parts.map(digest).filter(Boolean);
    return operation === '' && own.length < 2
      ? (own[0] ?? '')
      : ofText(`${operation}(${own.join()})`);
  };
  const compute = (part: Input | Inputs): string => {
    if (!('kind' in part)) {
      const formula = part.findLast((one) => 'kind' in one && one.kind === 'formula');
      return formula ? digest(formula) : join('', part);
    }
    return part.kind === 'formula'
      ? join(part.text, part.parts ?? []) || (part.name && ofText(part.name))
      : ofText(`"${part.text}`);
  };
  const decides = ({ kind }: Input): boolean => kind === 'decides' || kind === 'formula';
  const digest = (part: Input | Inputs): string => {
    if ('kind' in part ? !decides(part) : part.length === 0) return '';
    const earlier = digests.get(part);
    if (earlier !== undefined) return earlier;
    // A list that a template changes is among its own inputs.
    digests.set(part, 'itself');
    const result = compute(part);
    digests.set(part, result);
    return result;
  };
  return digest;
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
