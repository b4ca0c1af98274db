/**
 * Replaces references in strings. If a string is a single reference, it is replaced by the
 * referenced value, which keeps its type. References inside a longer string are converted to text.
 * The new value takes the string's position. Invalid references are reported and, like unknown
 * values, become unknown nodes. Nodes without references are returned without being copied.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { pythonFloat } from '../model/json.js';
import { holdsSensitive, isRedacted } from '../../base/secrecy/secrecy.js';
import { findKey, type Entry, type Node, type StringNode } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { isReservedKey } from '../../base/text/reserved-keys.js';
import { carriesTemplate, mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import { spanOf, type Span } from '../../base/source/source.js';
import { builtIn, typeText, type Type } from '../types/type.js';
import {
  failedAt,
  copyToSpan,
  shapesOf,
  unknownAt,
  type ReferenceResult,
} from './reference-result.js';
import { spanInScalar } from './span-in-scalar.js';
import {
  mayHoldReferences,
  parseReferences,
  referenceName,
  writePieces,
  type Piece,
  type Reference,
} from './reference-text.js';
import { literalFault, secretText, type Insertion, type VariableNamer } from './secret-text.js';
import { findDanger, isOwnTemplate, type Danger } from './template-danger.js';

/** The context of a substitution, and where it reports errors. */
export interface Substitution {
  readonly resolve: (reference: Reference, node: StringNode) => ReferenceResult;
  readonly report: (diagnostic: Diagnostic) => void;
  /** Called for each string that consisted of one reference, with the value that replaces it. */
  readonly replaced: (by: Node, reference: string, result: ReferenceResult) => void;
  /**
   * Names the variables for secrets embedded in strings; undefined if no play evaluates the result.
   */
  readonly secretName?: VariableNamer | undefined;
}

/** A value with all references in it replaced. A node shared through aliases stays shared. */
export function substituteDeep(
  substitution: Substitution,
  node: Node,
  done: Map<Node, Node>,
): Node {
  if (node.kind === 'string')
    return mayHoldReferences(node.value)
      ? memo(done, node, () => substituteText(substitution, node))
      : node;
  if (node.kind === 'list') {
    return memo(done, node, () => {
      const items = mapped(node.items, (item) => substituteDeep(substitution, item, done));
      const { source, start, end, marker } = node;
      return items === node.items ? node : { kind: 'list', items, marker, source, start, end };
    });
  }
  if (node.kind !== 'map') return node;
  return memo(done, node, () =>
    withEntries(node, (entry) => substituteDeep(substitution, entry.value, done)),
  );
}

/** Maps the values of a map. Returns the same node if nothing changed. */
export function withEntries(
  node: Extract<Node, { kind: 'map' }>,
  valueOf: (entry: Entry) => Node,
): Node {
  const entries = mapped(node.entries, (entry) => {
    const value = valueOf(entry);
    return value === entry.value
      ? entry
      : { key: entry.key, value, source: entry.source, start: entry.start, end: entry.end };
  });
  const { source, start, end, marker, sensitive } = node;
  return entries === node.entries
    ? node
    : { kind: 'map', entries, marker, source, start, end, sensitive };
}

/** Like `Array.map`, but returns the same array if no item changed. */
export function mapped<T>(
  items: readonly T[],
  change: (item: T, index: number) => T,
): readonly T[] {
  let changed: T[] | undefined;
  for (const [index, item] of items.entries()) {
    const changedItem = change(item, index);
    if (changedItem !== item) changed ??= items.slice(0, index);
    changed?.push(changedItem);
  }
  return changed ?? items;
}

/** Replaces the references in a string. */
export function substituteText(substitution: Substitution, node: StringNode): Node {
  const { pieces, faults } = parseReferences(node.value);
  for (const { message, help, start, end } of faults) {
    substitution.report(
      diagnostic('upstream/reference', spanInScalar(node, start, start, end), message, { help }),
    );
  }
  if (faults.length > 0) return failedAt(node, node.value);
  const [only, second] = pieces;
  if (only?.kind === 'reference' && second === undefined)
    return substituteReference(substitution, node, only);
  if (pieces.some((piece) => piece.kind === 'reference'))
    return interpolate(substitution, node, pieces);
  const value = only?.kind === 'text' ? only.text : '';
  return value === node.value ? node : { ...node, value };
}

/** Replaces a scalar that is a single reference. The referenced value keeps its type. */
function substituteReference(
  substitution: Substitution,
  node: StringNode,
  reference: Reference,
): Node {
  const result = substitution.resolve(reference, node);
  const value = valueAt(substitution, node, result, referenceName(reference));
  substitution.replaced(value, referenceName(reference), result);
  return value;
}

/** The value that replaces `node`, which consists of the reference `name`. */
function valueAt(
  substitution: Substitution,
  node: StringNode,
  result: ReferenceResult,
  name: string,
): Node {
  switch (result.kind) {
    case 'failed':
      return failedAt(node, name);
    case 'unknown': {
      const { type, reason, sensitive } = result;
      return unknownAt(node, `\${${name}}`, [{ name, reason }], { type, sensitive });
    }
    case 'known': {
      const fault = keyFault(result, name, node);
      if (fault === undefined) return copyToSpan(result.value, node, result.sensitive);
      substitution.report(fault);
      return failedAt(node, name);
    }
  }
}

/**
 * Rejects keys in an upstream's map that Ansible reserves or could evaluate as a template. A key
 * cannot be marked as unsafe, and up to ansible-core 2.18 a loop over keys evaluates them.
 */
function keyFault(
  { value, sensitive, exported }: Extract<ReferenceResult, { kind: 'known' }>,
  name: string,
  { source, start, end }: Span,
): Diagnostic | undefined {
  const reserved = findKey(value, isReservedKey);
  const entry = reserved ?? findKey(value, carriesTemplate);
  if (entry === undefined) return undefined;
  const isSecret = sensitive || holdsSensitive(value);
  const key = isSecret ? 'a key that' : `the key \`${entry.key}\`, which`;
  const [code, fault] =
    reserved === undefined
      ? (['upstream/template', 'Ansible could evaluate as a template'] as const)
      : (['upstream/reserved-key', 'is reserved by Ansible'] as const);
  const span = isSecret ? exported : spanOf(entry);
  return diagnostic(code, { source, start, end }, `\`${name}\` contains ${key} ${fault}`, {
    related:
      span === undefined
        ? []
        : [{ span, message: isSecret ? 'exported here' : 'defined here in the upstream' }],
    help: 'rename the key in the upstream, or refer to the individual values that you need',
  });
}

/** The results of the references in a string. */
interface TextParts {
  /** The values that are known. */
  readonly insertions: ReadonlyMap<Reference, Insertion>;
  readonly waiting: readonly { readonly name: string; readonly reason: string }[];
  /** The first reference that is sensitive or encrypted. */
  readonly secret: Reference | undefined;
  /** True if a reference is invalid or its value cannot be text; this was already reported. */
  readonly isFailed: boolean;
}

/** Interpolates references into the surrounding string. */
function interpolate(substitution: Substitution, node: StringNode, pieces: readonly Piece[]): Node {
  const { insertions, waiting, secret, isFailed } = textParts(substitution, node, pieces);
  const texts = new Map(Array.from(insertions, ([reference, value]) => [reference, value.text]));
  const isTemplate = isOwnTemplate(pieces);
  const sensitive = secret !== undefined;
  const danger = isTemplate && !sensitive ? findDanger(pieces, texts) : undefined;
  const fault = sensitive
    ? secretFault(substitution, node, pieces, secret)
    : danger && templateFault(danger, node);
  if (fault !== undefined) substitution.report(fault);
  if (isFailed || fault !== undefined) return failedAt(node, node.value);
  if (waiting.length > 0)
    return {
      ...unknownAt(node, writePieces(pieces), waiting, { type: builtIn('string'), sensitive }),
      isText: true,
    };
  if (sensitive && substitution.secretName !== undefined)
    return secretText(node, pieces, insertions, substitution.secretName);
  const value = pieces
    .map((piece) => (piece.kind === 'text' ? piece.text : (texts.get(piece) ?? '')))
    .join('');
  const { source, start, end } = node;
  return {
    kind: !isTemplate && mayBecomeTemplate(value) ? 'unsafe' : 'string',
    value,
    source,
    start,
    end,
  };
}

function textParts(
  substitution: Substitution,
  node: StringNode,
  pieces: readonly Piece[],
): TextParts {
  const insertions = new Map<Reference, Insertion>();
  const waiting: { name: string; reason: string }[] = [];
  let isFailed = false;
  let secret: Reference | undefined;
  for (const piece of pieces) {
    if (piece.kind === 'text') continue;
    const result = substitution.resolve(piece, node);
    const fault = result.kind === 'failed' ? undefined : faultInText(result, piece, node);
    if (fault !== undefined) substitution.report(fault);
    if (result.kind === 'failed' || fault !== undefined) {
      isFailed = true;
      continue;
    }
    if (result.sensitive || (result.kind === 'known' && isRedacted(result.value))) secret ??= piece;
    if (result.kind === 'unknown')
      waiting.push({ name: referenceName(piece), reason: result.reason });
    else insertions.set(piece, insertionOf(result.value, result.sensitive));
  }
  return { insertions, waiting, secret, isFailed };
}

function insertionOf(value: Node, sensitive: boolean): Insertion {
  if (value.kind === 'vault') return { kind: 'vault', text: value.value };
  return { kind: sensitive ? 'unencrypted' : 'public', text: textOf(value) ?? '' };
}

/** Reports a string that embeds `secret` but cannot be turned into a template. */
function secretFault(
  { secretName }: Substitution,
  node: StringNode,
  pieces: readonly Piece[],
  secret: Reference,
): Diagnostic | undefined {
  const fault = literalFault(pieces);
  if (secretName !== undefined && fault === undefined) return undefined;
  const [problem, help] =
    secretName === undefined
      ? [
          'is secret, and only variables can embed a secret in a longer string',
          'use the reference as the whole value, or build the string in `vars`',
        ]
      : [
          `is secret and cannot be used inside text that ${fault}`,
          'assign it to a separate variable, and use that variable in a template',
        ];
  const message = `\`${referenceName(secret)}\` ${problem}`;
  return diagnostic('upstream/sensitive', referenceSpan(secret, node), message, { help });
}

/** The position of a reference in the text of `node`. */
function referenceSpan({ start, end }: Reference, node: StringNode): Span {
  return spanInScalar(node, start, start, end);
}

function faultInText(
  result: Exclude<ReferenceResult, { kind: 'failed' }>,
  reference: Reference,
  node: StringNode,
): Diagnostic | undefined {
  const name = referenceName(reference);
  if (
    result.kind === 'known'
      ? result.value.kind === 'vault' || textOf(result.value) !== undefined
      : isTextual(result.type)
  )
    return undefined;
  return diagnostic(
    'upstream/in-text',
    referenceSpan(reference, node),
    `\`${name}\` is a \`${typeText(result.type)}\` and cannot be used inside other text`,
    { help: 'refer to a scalar inside it, or use the reference as the whole value' },
  );
}

function isTextual(type: Type): boolean {
  return shapesOf(type).has('scalar');
}

/** The text of a scalar in the output; undefined for other values. */
function textOf(value: Node): string | undefined {
  switch (value.kind) {
    case 'string':
    case 'unsafe':
      return value.value;
    case 'int':
    case 'bool':
      return String(value.value);
    case 'float':
      return pythonFloat(value.value);
    case 'null':
      return 'null';
    case 'list':
    case 'map':
    case 'vault':
    case 'unset':
    case 'unknown':
      return undefined;
  }
}

function templateFault({ reference, fault }: Danger, node: StringNode): Diagnostic {
  return diagnostic(
    'upstream/template',
    referenceSpan(reference, node),
    `\`${referenceName(reference)}\` cannot be used inside a template: ${fault}`,
    {
      help: 'assign it to a separate variable, and use that variable in the template',
    },
  );
}
