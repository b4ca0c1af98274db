/**
 * Parses references in a string: `${name.export}`, followed by any number of `.field`, `["key"]`
 * and `[0]`; `$${` is a literal `${` (`docs/format.md`, "Values of other inventories"). `${name}`
 * without a dot is text. Returns pieces with offsets into the text, and does not check whether the
 * names exist. `writePieces` is the inverse; `test/inventory/upstream/references.test.ts` checks that both
 * agree.
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import { shorten } from '../../base/text/shorten.js';

/** One step into an export. The offsets are those of the step in the text. */
export type ReferenceStep =
  | { readonly kind: 'field'; readonly name: string; readonly start: number; readonly end: number }
  | { readonly kind: 'key'; readonly name: string; readonly start: number; readonly end: number }
  | {
      readonly kind: 'index';
      readonly index: number;
      readonly start: number;
      readonly end: number;
    };

/** A reference with its braces. */
export interface Reference {
  readonly kind: 'reference';
  readonly upstream: Word;
  readonly export: Word;
  readonly steps: readonly ReferenceStep[];
  readonly start: number;
  readonly end: number;
}

/** A name and its position in the text. */
interface Word {
  readonly name: string;
  readonly start: number;
  readonly end: number;
}

/** Text between references, with escapes resolved. */
interface TextPiece {
  readonly kind: 'text';
  readonly text: string;
}

export type Piece = TextPiece | Reference;

/** Why something that starts like a reference is not valid. */
interface ReferenceFault {
  readonly message: string;
  readonly help: string | undefined;
  readonly start: number;
  readonly end: number;
}

interface ParsedText {
  /** In order. Text pieces are never empty or adjacent, and invalid references are omitted. */
  readonly pieces: readonly Piece[];
  readonly faults: readonly ReferenceFault[];
}

const special = /\$\$\{|\$\{[ \t]*[A-Za-z0-9][A-Za-z0-9_-]*\./g;
const head = /\$\{[ \t]*([A-Za-z0-9][A-Za-z0-9_-]*)\.([A-Za-z0-9][A-Za-z0-9_-]*)/y;
const field = /\.([A-Za-z0-9_][A-Za-z0-9_-]*)/y;
const key = /\[[ \t]*("(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*')[ \t]*\]/sy;
const index = /\[[ \t]*(0|[1-9][0-9]{0,8})[ \t]*\]/y;
const close = /[ \t]*\}/y;

/** A quick test for references and escapes. A string without them needs no parsing. */
export function mayHoldReferences(text: string): boolean {
  return text.includes('${');
}

/** Splits a string into literal text and references. */
export function parseReferences(text: string): ParsedText {
  const pieces: Piece[] = [];
  const faults: ReferenceFault[] = [];
  let literal = '';
  let offset = 0;
  const flush = (): void => {
    if (literal !== '') pieces.push({ kind: 'text', text: literal });
    literal = '';
  };
  special.lastIndex = 0;
  for (let match = special.exec(text); match !== null; match = special.exec(text)) {
    literal += text.slice(offset, match.index);
    if (match[0] === '$${') {
      literal += '${';
      offset = special.lastIndex;
      continue;
    }
    const reference = readReference(text, match.index);
    if (reference.ok) {
      flush();
      pieces.push(reference.value);
    } else faults.push(reference.error);
    offset = special.lastIndex = (reference.ok ? reference.value : reference.error).end;
  }
  literal += text.slice(offset);
  flush();
  return { pieces, faults };
}

function readReference(text: string, start: number): Result<Reference, ReferenceFault> {
  const named = match(head, text, start);
  if (named === undefined) return fail(fault(text, start, text.indexOf('.', start) + 1));
  const [fullMatch, upstream = '', exported = ''] = named;
  const upstreamAt = start + fullMatch.length - exported.length - 1 - upstream.length;
  let offset = start + fullMatch.length;
  const steps: ReferenceStep[] = [];
  for (let step = readStep(text, offset); step !== undefined; step = readStep(text, offset)) {
    if (!step.ok) return step;
    steps.push(step.value);
    offset = step.value.end;
  }
  const end = match(close, text, offset);
  if (end === undefined) return fail(fault(text, start, offset));
  return ok({
    kind: 'reference',
    upstream: { name: upstream, start: upstreamAt, end: upstreamAt + upstream.length },
    export: {
      name: exported,
      start: upstreamAt + upstream.length + 1,
      end: start + fullMatch.length,
    },
    steps,
    start,
    end: offset + end[0].length,
  });
}

function readStep(text: string, start: number): Result<ReferenceStep, ReferenceFault> | undefined {
  const named = match(field, text, start);
  if (named !== undefined)
    return ok({ kind: 'field', name: named[1] ?? '', start, end: start + named[0].length });
  const numbered = match(index, text, start);
  if (numbered !== undefined)
    return ok({
      kind: 'index',
      index: Number(numbered[1]),
      start,
      end: start + numbered[0].length,
    });
  const keyed = match(key, text, start);
  if (keyed === undefined) return undefined;
  const end = start + keyed[0].length;
  const name = unquote(keyed[1] ?? '');
  return name === undefined
    ? fail({
        message: `invalid key ${keyed[1] ?? ''}`,
        help: 'write it as a JSON string: `["a key"]`',
        start,
        end,
      })
    : ok({ kind: 'key', name, start, end });
}

/**
 * Returns the text between quotes. Backslash escapes work in single quotes too. Single quotes are
 * convenient inside a double-quoted YAML string, where they need no escaping.
 */
function unquote(quoted: string): string | undefined {
  const inDoubleQuotes = (text: string): string =>
    `"${text.replace(/\\'|\\.|"/gs, (part) => requoted[part] ?? part)}"`;
  const json = quoted.startsWith('"') ? quoted : inDoubleQuotes(quoted.slice(1, -1));
  try {
    const text: unknown = JSON.parse(json);
    return typeof text === 'string' ? text : undefined;
  } catch {
    return undefined;
  }
}

/** Maps the quotes inside a single-quoted key to their spelling inside double quotes. */
const requoted: Readonly<Record<string, string>> = { '"': '\\"', "\\'": "'" };

/**
 * Builds the error for invalid syntax at `offset`. It extends to the closing brace, if there is one
 * on the same line.
 */
function fault(text: string, start: number, offset: number): ReferenceFault {
  const rest = /^[^\n}]*\}/.exec(text.slice(offset));
  const end = rest === null ? Math.max(offset, start + 2) : offset + rest[0].length;
  const excerpt = text.slice(start, end).replace(/\s+/g, ' ');
  const problem = rest === null ? 'is not closed by `}`' : 'is not a valid reference';
  const help =
    'write `${upstream.export}`, optionally with `.field`, `["key"]` or `[0]` before the `}`; for a literal `${`, write `$${`';
  return {
    message: `\`${shorten(excerpt, 60)}\` ${problem}`,
    help,
    start,
    end,
  };
}

function match(pattern: RegExp, text: string, offset: number): RegExpExecArray | undefined {
  pattern.lastIndex = offset;
  return pattern.exec(text) ?? undefined;
}

/** The name of a reference in messages, without braces: `network.subnets["a.b"][0]`. */
export function referenceName({
  upstream,
  export: exported,
  steps,
}: Pick<Reference, 'upstream' | 'export' | 'steps'>): string {
  return `${upstream.name}.${exported.name}${steps.map(stepText).join('')}`;
}

/** A step in its shortest form. */
export function stepText(step: ReferenceStep): string {
  switch (step.kind) {
    case 'field':
      return `.${step.name}`;
    case 'key':
      return `[${JSON.stringify(step.name)}]`;
    case 'index':
      return `[${step.index}]`;
  }
}

/** The text of pieces: the inverse of `parseReferences`. */
export function writePieces(pieces: readonly Piece[]): string {
  return pieces
    .map((piece) =>
      piece.kind === 'text'
        ? piece.text.replaceAll('${', () => '$${')
        : `\${${referenceName(piece)}}`,
    )
    .join('');
}
