/**
 * Turns the rendered content of a file into the parts that `render` and the preview show. A part is text, a hole, or an
 * `if` or `for` block that could not be decided. A hole stands for a value that is not known or is secret, and is printed
 * as its code in brackets: `listen ⟦ansible_default_ipv4.address⟧:80`. Secrets that are recognised in the text become holes too.
 */
import { inBrackets, holdsSecret, type Segment } from '../../analysis/host-files/model.js';
import { obstacleOf } from '../../analysis/templates/obstacles.js';
import { oncePerObject } from '../../base/data/memo.js';
import { isPlainSecret } from '../../base/secrecy/plain-secrets.js';
import { redactRanges, restNote, type SecretRange } from '../../base/secrecy/redact-text.js';
import { redacted } from '../../base/secrecy/secrecy.js';
import { findWrittenSecrets } from '../../base/secrecy/written-secrets.js';
import { overlappingRanges, type OffsetRange } from '../../base/source/ranges.js';
import type { Unknown } from '../../formats/jinja/expressions.js';

/** Why a part is not shown, in the words of the JSON of `render`. */
export type Cause = 'fact' | 'run' | 'secret' | 'unsupported';

export type Part =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'hole'; readonly written: string; readonly cause: Cause }
  | {
      readonly kind: 'open';
      readonly statement: 'if' | 'for';
      readonly cause: Cause;
      readonly branches: readonly { readonly written: string; readonly parts: readonly Part[] }[];
    };

/** `isCommand` says that the text is shell code. */
export function toParts(
  segments: readonly Segment[],
  reveals: boolean,
  isCommand = false,
): readonly Part[] {
  const findSecrets = reveals ? undefined : createSecretFinder(segments, isCommand);
  const convert = (all: readonly Segment[]): readonly Part[] =>
    joinTexts(
      all.flatMap((segment): readonly Part[] => {
        const secrets = segment.kind === 'open' ? [] : findSecrets?.();
        if (segment.kind === 'text' || segment.kind === 'value')
          return secrets ? hide(segment, secrets) : [{ kind: 'text', text: segment.text }];
        const cause = causeOf(segment.unknown);
        const show = (code: string): string =>
          secrets ? showCode(code, secrets.length > 0) : code;
        if (segment.kind === 'hole')
          return [{ kind: 'hole', written: show(segment.written), cause }];
        const branches = segment.branches.map(({ written, segments: own }) => ({
          written: show(written),
          parts: convert(own),
        }));
        return [{ kind: 'open', statement: segment.statement, cause, branches }];
      }),
    );
  return convert(segments);
}

function joinTexts(parts: readonly Part[]): readonly Part[] {
  const joined: Part[] = [];
  for (const part of parts) {
    const last = joined.at(-1);
    if (part.kind === 'text' && last?.kind === 'text')
      joined[joined.length - 1] = { kind: 'text', text: last.text + part.text };
    else if (part.kind !== 'text' || part.text !== '') joined.push(part);
  }
  return joined;
}

function causeOf(unknown: Unknown): Cause {
  const { kind } = obstacleOf(unknown);
  if (kind === 'encrypted') return 'secret';
  if (kind === 'unsupported' || kind === 'error' || kind === 'cycle') return 'unsupported';
  return kind === 'fact' ? 'fact' : 'run';
}

type Known = Extract<Segment, { text: string }>;

type Leaf = Exclude<Segment, { kind: 'open' }>;

function listLeaves(segments: readonly Segment[]): readonly Leaf[] {
  return segments.flatMap((segment) =>
    segment.kind === 'open' ? segment.branches.flatMap((one) => listLeaves(one.segments)) : segment,
  );
}

/**
 * The text that stands for a segment while secrets are searched for. A hole is replaced by a template, which is never a
 * secret. But if its code has a string literal, as in `given | default('x')`, it is replaced by a word that can be one.
 */
function textOfLeaf(leaf: Leaf): string {
  if (leaf.kind !== 'hole') return leaf.text;
  return hideStrings(leaf.written) === leaf.written ? '{{ hole }}' : 'string-1';
}

/**
 * Captures the string literals that may become the value, such as that of `default('x')`. It skips keys, as in `users['ann']`,
 * and the arguments of other calls, as in `lookup('env', 'X')`, which only say where a value comes from.
 */
const strings =
  /\b(?!(?:default|d|ternary|get)\()\w+\([^()]*\)|\[["'][\w.-]*["']\]|('[^']*'|"[^"]*")/g;

function hideStrings(code: string): string {
  return code.replaceAll(strings, (all, literal = '') =>
    /\w/.test(literal as string) ? redacted : all,
  );
}

/** Code may hold a secret too, as in `password = {{ given | default('secret') }}`. */
export function showCode(code: string, givesSecret: boolean): string {
  return givesSecret ? hideStrings(code) : redactRanges(code, findWrittenSecrets(code));
}

/** A condition that names a secret may compare it with its value. */
export function showCondition(code: string): string {
  const namesSecret =
    /[=!]=|\bin\b/.test(code) &&
    (code.match(/(?<![\w'"])[a-z_]\w*(?![\w'"])/gi) ?? []).some((word) =>
      isPlainSecret(word, { kind: 'string', value: 'string-1' }),
    );
  return showCode(code, namesSecret);
}

/** Returns a function that gives the ranges of recognised secrets in the next text, value or hole. Call it for each, in order. */
export function createSecretFinder(
  segments: readonly Segment[],
  isCommand: boolean,
): () => readonly SecretRange[] {
  const leaves = listLeaves(segments);
  const texts = leaves.map(textOfLeaf);
  const secrets = findInLeaves(leaves, texts, isCommand);
  let [index, offset] = [0, 0];
  return () => {
    const start = offset;
    offset += texts[index++]?.length ?? 0;
    return cutRanges(secrets, { start, end: offset });
  };
}

/**
 * Finds the secrets in the joined `texts`. In `password={{ phrase }}`, a space or quote in the value would seem to end the
 * secret. So such a value is hidden as a whole, and the text is searched again with those characters masked.
 */
function findInLeaves(
  leaves: readonly Leaf[],
  texts: readonly string[],
  isCommand: boolean,
): readonly SecretRange[] {
  const secrets = findWrittenSecrets(texts.join(''), isCommand);
  const values = listSecretValues(leaves, texts, secrets);
  if (values.size === 0) return secrets;
  const masked = texts.map((text, index) =>
    values.has(index) ? text.replaceAll(/[^\w\n]/g, '_') : text,
  );
  const later = findWrittenSecrets(masked.join(''), isCommand);
  return [...later, ...values.values(), ...listSecretValues(leaves, texts, later).values()];
}

/** The values of one line that are the first in a secret, or in which a secret ends. The keys are their indexes. */
function listSecretValues(
  leaves: readonly Leaf[],
  texts: readonly string[],
  secrets: readonly SecretRange[],
): ReadonlyMap<number, OffsetRange> {
  const values = new Map<number, OffsetRange>();
  if (secrets.length === 0) return values;
  let previous: OffsetRange | undefined;
  let offset = 0;
  for (const [index, text] of texts.entries()) {
    const start = offset;
    offset += text.length;
    if (leaves[index]?.kind !== 'value' || /^\w*$|\n./.test(text)) continue;
    const [secret] = overlappingRanges(secrets, {
      start,
      end: start + (/^["']/.test(text) ? 2 : 1),
    });
    if (secret !== undefined && (secret !== previous || secret.end < offset))
      values.set(index, { start, end: start + text.trimEnd().length });
    previous = secret;
  }
  return values;
}

const listRests = oncePerObject((ranges: readonly SecretRange[]) =>
  ranges.filter(({ isRest }) => isRest),
);

/** The parts of the ranges that lie in a window, counted from its start. */
export function cutRanges(
  ranges: readonly SecretRange[],
  window: OffsetRange,
): readonly SecretRange[] {
  return (ranges.length === 0 ? [] : overlappingRanges(ranges, window)).map((range) => ({
    start: Math.max(range.start, window.start) - window.start,
    end: Math.min(range.end, window.end) - window.start,
    isRest: overlappingRanges(listRests(ranges), range).length > 0,
  }));
}

/**
 * Whether an evaluated expression reads a secret, or starts with a name that suggests one, such as `db.password`.
 * That name may also be one that the template sets, or the parameter of a macro.
 */
export function readsSecret({
  inputs,
  written,
  value,
}: Extract<Segment, { kind: 'value' }>): boolean {
  const name = /^[\w.]*/.exec(written)?.[0].split('.').at(-1) ?? '';
  return (
    holdsSecret(inputs) ||
    (typeof value === 'string' && isPlainSecret(name, { kind: 'string', value }))
  );
}

function hide(segment: Known, ranges: readonly SecretRange[]): readonly Part[] {
  const { text } = segment;
  const isWhole = ranges.some(({ start, end }) => end - start === text.length);
  if (segment.kind === 'value' && (isWhole || readsSecret(segment)))
    return [{ kind: 'hole', written: showCode(segment.written, true), cause: 'secret' }];
  return [...ranges, { start: text.length, end: text.length }].flatMap(
    ({ start, end, isRest }: SecretRange, index): readonly Part[] => [
      { kind: 'text', text: text.slice(ranges[index - 1]?.end ?? 0, start) },
      ...(start < end
        ? [
            {
              kind: 'hole',
              written: `secret${isRest === true ? restNote : ''}`,
              cause: 'secret',
            } as const,
          ]
        : []),
    ],
  );
}

/** A marker of a block that starts a line gets that line to itself, as it had in the template. */
export function textOfParts(parts: readonly Part[]): string {
  const texts: string[] = [];
  const add = (all: readonly Part[]): void => {
    for (const part of all) {
      if (part.kind !== 'open') {
        texts.push(part.kind === 'text' ? part.text : inBrackets(part.written));
        continue;
      }
      const isAlone =
        (texts.at(-1)?.endsWith('\n') ?? true) &&
        part.branches.every(({ parts: own }) => endsLine(own));
      for (const branch of part.branches) {
        texts.push(inBrackets(branch.written) + (isAlone ? '\n' : ''));
        add(branch.parts);
      }
      texts.push(inBrackets(`end${part.statement}`) + (isAlone ? '\n' : ''));
    }
  };
  add(parts);
  return texts.join('');
}

function endsLine(parts: readonly Part[]): boolean {
  const last = parts.at(-1);
  if (last?.kind === 'open') return last.branches.every((one) => endsLine(one.parts));
  return last === undefined || (last.kind === 'text' && last.text.endsWith('\n'));
}

/** How many parts are not known, for each cause. */
export function countCauses(
  parts: readonly Part[],
  counts = new Map<Cause, number>(),
): ReadonlyMap<Cause, number> {
  for (const part of parts) {
    if (part.kind !== 'text') counts.set(part.cause, (counts.get(part.cause) ?? 0) + 1);
    for (const branch of part.kind === 'open' ? part.branches : [])
      countCauses(branch.parts, counts);
  }
  return counts;
}
