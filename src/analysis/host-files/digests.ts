/**
 * Makes the short texts, called *digests*, by which `diff` compares files and conditions of which only a run knows some
 * parts. `{{ ansible_fqdn }}:80` has the same digest in both revisions, although nobody knows the fact.
 *
 * A rendered text is a list of `Segment`s: known texts, and *holes* for the unknown parts. Each hole has its *inputs*,
 * the values and code that it has read. Two holes get the same digest if they are the same function of the same inputs.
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
import { type Content, type FileWrite, type OpenCondition, findFormula } from './model.js';

/** The functions that make digests. A digest may be made from a secret, and must not be shown. */
export interface Digests {
  readonly ofText: (text: string) => string;
  /** The digest of what a hole has read. Empty if none of the inputs is of a kind that decides its value. */
  readonly ofInputs: (inputs: Inputs) => string;
  /** The text, in which each hole and each undecided `if` or `for` is a character from Unicode's private use area. */
  readonly ofSegments: (segments: readonly Segment[]) => string;
  readonly ofContent: (content: Content) => string;
  /** The order of conditions, and whether `and` or a list joins them, do not count. */
  readonly ofConditions: (conditions: readonly OpenCondition[]) => string;
  /** The digest of a file that a task writes, with its attributes and the conditions for writing it. */
  readonly ofWrite: (write: FileWrite) => string;
}

interface DigestOptions {
  /** The folders of two copies of a project, which count as the same. */
  readonly roots: readonly string[];
}

export function createDigests({ roots }: DigestOptions): Digests {
  const escapedRoots = roots
    .map((root) => root.replaceAll(/[^\w/]/g, '\\$&'))
    .sort((left, right) => right.length - left.length);
  // Matches a root as a whole path or the start of one, so `/repo` in `/repo/a` but not in `/repository`.
  const anyRoot = new RegExp(`(?<![\\w/.-])(?:${escapedRoots.join('|')})(?![\\w.-])`, 'g');
  const withoutRoots = (text: string): string =>
    roots.length === 0 ? text : text.replaceAll(anyRoot, '.');
  const ofText = (text: string): string =>
    hash('sha256', withoutRoots(text), 'base64').slice(0, 22);
  const ofInputs = createInputDigest(ofText);
  // A *mark* is the character that stands for an unknown part. Parts with the same digest get the same mark.
  const marks = new Map<string, string>();
  const toMark = (key: string): string => memo(marks, key, () => markOf(marks.size));
  const markOfUnknown = oncePerObject((segment: Segment) => toMark(ofInputs(inputsOf([segment]))));
  const joinTexts = joinInChunks((segment) =>
    'text' in segment ? segment.text : markOfUnknown(segment),
  );
  const ofSegments: Digests['ofSegments'] = (segments) => withoutRoots(joinTexts(segments));
  const ofContent = (content: Content): string => {
    if ('segments' in content) return ofSegments(content.segments);
    // The template fails or is missing, so one mark stands for the whole content. If it fails only for undefined
    // names, `withHoles` is the content in which these names are holes.
    return toMark(
      `${content.kind} ${content.withHoles ? ofContent(content.withHoles.content) : ofInputs(content.inputs)}`,
    );
  };
  const ofConditions: Digests['ofConditions'] = (conditions) => {
    // Each input of a `when` is one operand of `and`, and gets a digest of its own.
    const digests = conditions.flatMap(({ when, written, inputs }) =>
      when ? inputs.map((input) => ofInputs([input])) : written + ofInputs(inputs),
    );
    return [...new Set(digests)].sort().join();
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

const chunkLength = 256;

/**
 * Returns a function that joins the texts of segments. The files of all hosts share the segments of a loop over those
 * hosts, so each chunk of `chunkLength` segments is joined only once.
 */
function joinInChunks(textOf: (segment: Segment) => string): Digests['ofSegments'] {
  // A full chunk is cached under its first segment, and reused only if all its other segments are the same objects too.
  const joinedChunks = new WeakMap<
    Segment,
    { readonly chunk: readonly Segment[]; readonly text: string }
  >();
  const joinChunk = (chunk: readonly Segment[]): string => {
    const earlier = joinedChunks.get(itemAt(chunk, 0));
    if (earlier?.chunk.every((segment, index) => segment === chunk[index])) return earlier.text;
    const text = chunk.map(textOf).join('');
    if (chunk.length === chunkLength) joinedChunks.set(itemAt(chunk, 0), { chunk, text });
    return text;
  };
  return (segments) => {
    let text = '';
    for (let start = 0; start < segments.length; start += chunkLength)
      text += joinChunk(segments.slice(start, start + chunkLength));
    return text;
  };
}

/**
 * Returns a function that hashes a nested list of inputs. A single input has a `kind`, and only two kinds count:
 * - `decides` counts by its text.
 * - `formula` is an operation, named in `text`, on further inputs. It counts in place of the whole list that has it.
 *
 * If `a`, `b` and `c` decide, and have the digests A, B and C:
 *
 *     [[a], an input of another kind]    A
 *     [a, b]                             the hash of `(A,B)`
 *     [a, the formula `+` on b and c]    the hash of `+(B,C)`
 */
function createInputDigest(ofText: Digests['ofText']): Digests['ofInputs'] {
  const digests = new WeakMap<Input | Inputs, string>();
  /** Without an operation, a single part keeps its digest, so that the nesting of lists does not count. */
  const digestOperation = (operation: string, parts: Inputs): string => {
    const partDigests = parts.map(digest).filter(Boolean);
    if (operation === '' && partDigests.length < 2) return partDigests[0] ?? '';
    return ofText(`${operation}(${partDigests.join()})`);
  };
  const digestAnew = (part: Input | Inputs): string => {
    // A list of inputs has no `kind`.
    if (!('kind' in part)) {
      const formula = findFormula(part);
      return formula ? digest(formula) : digestOperation('', part);
    }
    // The quote keeps a text apart from an operation.
    if (part.kind !== 'formula') return ofText(`"${part.text}`);
    // A formula with neither an operation nor parts that count is identified by its name.
    return digestOperation(part.text, part.parts ?? []) || (part.name && ofText(part.name));
  };
  /** The entry point, to which the two functions above come back for each part. It caches its results. */
  const digest = (part: Input | Inputs): string => {
    const counts =
      'kind' in part ? part.kind === 'decides' || part.kind === 'formula' : part.length > 0;
    if (!counts) return '';
    return memo(digests, part, () => {
      // A list that a template changes is among its own inputs. This provisional digest ends the recursion.
      digests.set(part, 'itself');
      return digestAnew(part);
    });
  };
  return digest;
}

/**
 * The characters that stand for the hole with this index. One plane of Unicode has 65,534 for private use, so later
 * holes get several.
 */
function markOf(index: number): string {
  const count = 65_534;
  return (
    (index < count ? '' : markOf(Math.floor(index / count))) +
    String.fromCodePoint(0xf0000 + (index % count))
  );
}

/** False for a character of `markOf`, which stands for a hole. */
function isKnownCharacter(character = ''): boolean {
  return (character.codePointAt(0) ?? 0) < 0xf0000;
}

/**
 * Whether two results of `ofSegments` differ, whatever their holes are. A hole that both have is the same in both. With
 * the holes X and Y, `X:80` certainly differs from `X:81` and from `Y:81`, but may equal `Y:80`.
 */
export function certainlyDiffer(leftText: string, rightText: string): boolean {
  const left = Array.from(leftText);
  const right = Array.from(rightText);
  const shorter = Math.min(left.length, right.length);
  let start = 0;
  while (start < shorter && left[start] === right[start]) start++;
  let end = 0;
  while (end < shorter - start && left.at(-1 - end) === right.at(-1 - end)) end++;
  // What is left between the common start and the common end.
  const leftRest = left.slice(start, left.length - end);
  const rightRest = right.slice(start, right.length - end);
  // A hole may be empty, so only a known character is certainly more than nothing.
  if (leftRest.length === 0 || rightRest.length === 0)
    return [...leftRest, ...rightRest].some(isKnownCharacter);
  // The rests differ in their first and in their last characters. That is certain only where neither is a hole.
  return [0, -1].some(
    (index) => isKnownCharacter(leftRest.at(index)) && isKnownCharacter(rightRest.at(index)),
  );
}
