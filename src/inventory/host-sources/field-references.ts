/** Compiles the strings of an `each` entry that refer to a record, such as `${ec2.ip}`. */
import { mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import { memo } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { HostRecord, HostSource } from '../model/host-source.js';
import { pythonFloat } from '../model/json.js';
import type { Span } from '../../base/source/source.js';
import { asWord, nearestName, unknownNameHelp } from '../../formats/yaml/advice.js';
import type { Node, StringNode } from '../../formats/yaml/node.js';
import { builtIn, isAny, typeText, unionOf, type Type } from '../types/type.js';
import { copyToSpan, shapesOf, type ReferenceResult } from '../upstream/reference-result.js';
import {
  parseReferences,
  referenceName,
  type Piece,
  type Reference,
  type ReferenceStep,
} from '../upstream/reference-text.js';
import { spanInScalar } from '../upstream/span-in-scalar.js';
import { substituteText, type Substitution } from '../upstream/substitute.js';
import { isOwnTemplate } from '../upstream/template-danger.js';
import type { RecordError } from './answer.js';
import { alternativesOf, nullNode } from './field-values.js';
import { followKeys } from './key-path.js';

/** The surroundings of an `each` entry, and where its errors go. */
export interface EntryContext {
  readonly hostSource: HostSource;
  /** Resolves references to upstreams; undefined if there are none. */
  readonly upstreams: Substitution | undefined;
  readonly diagnostics: Diagnostic[];
}

/** Computes a value for a record. If the record does not fit, adds the reason to `errors`. */
export type Fill<T = Node> = (record: HostRecord, errors: RecordError[]) => T;

interface FieldReference {
  readonly name: string;
  readonly type: Type;
  readonly span: Span;
  readonly read: (record: HostRecord) => Node;
}

export interface CompiledText {
  readonly pieces: readonly Piece[];
  /** The references to the record. */
  readonly references: ReadonlyMap<Piece, FieldReference>;
  /** The only reference, if the string has no other text. The value then keeps its type. */
  readonly whole: FieldReference | undefined;
  /** Gives null if a value inside other text is null. */
  readonly fill: Fill;
}

export function compileText(context: EntryContext, node: StringNode): CompiledText {
  const { pieces, faults } = parseReferences(node.value);
  for (const { message, help, start, end } of faults)
    context.diagnostics.push(
      diagnostic('source/reference', spanInScalar(node, start, start, end), message, {
        help: help?.replace('upstream.export', 'source.field'),
      }),
    );
  const references = new Map<Piece, FieldReference>();
  let hasOthers = false;
  for (const piece of pieces) {
    if (piece.kind === 'text') continue;
    if (piece.upstream.name !== context.hostSource.name && context.upstreams) hasOthers = true;
    else references.set(piece, compileReference(context, piece, node));
  }
  const whole = pieces.length === 1 ? [...references.values()][0] : undefined;
  if (whole !== undefined)
    return { pieces, references, whole, fill: (record) => placeValue(whole.read(record), node) };
  for (const { name, type, span } of references.values())
    if (!shapesOf(type).has('scalar'))
      context.diagnostics.push(
        diagnostic(
          'source/reference',
          span,
          `\`${name}\` is a \`${typeText(type)}\` and cannot be used inside other text`,
          {
            help: 'refer to a scalar inside it, or use the reference as the whole value',
          },
        ),
      );
  const fill =
    hasOthers || isOwnTemplate(pieces)
      ? substituter(context, node, references)
      : joiner(node, pieces, references);
  return { pieces, references, whole, fill };
}

/** Copies a value to where it is used, and marks text that Ansible could take for a template. */
function placeValue(value: Node, span: Span): Node {
  const { source, start, end } = span;
  if (value.kind === 'int') return { kind: 'int', value: value.value, source, start, end };
  return value.kind === 'string' ? placeText(value.value, span) : copyToSpan(value, span, false);
}

function placeText(value: string, { source, start, end }: Span): Node {
  return { kind: mayBecomeTemplate(value) ? 'unsafe' : 'string', value, source, start, end };
}

/** The text of a scalar other than null. */
export function scalarText(value: Node): string | undefined {
  if (value.kind === 'float') return pythonFloat(value.value);
  return 'value' in value ? String(value.value) : undefined;
}

function joiner(
  node: StringNode,
  pieces: readonly Piece[],
  references: ReadonlyMap<Piece, FieldReference>,
): Fill {
  const parts = pieces.map((piece) => (piece.kind === 'text' ? piece.text : references.get(piece)));
  return (record, errors) => {
    let text = '';
    for (const part of parts) {
      if (typeof part !== 'object') {
        text += part ?? '';
        continue;
      }
      const value = part.read(record);
      const inserted = scalarText(value);
      if (inserted === undefined) {
        if (value.kind !== 'null')
          errors.push({
            message: `: \`${part.name}\` is a ${value.kind}, which cannot be used inside other text`,
          });
        return placeValue(nullNode, node);
      }
      text += inserted;
    }
    return placeText(text, node);
  };
}

/** For the author's own templates, and text that also refers to upstreams: their rules apply. */
function substituter(
  { hostSource, upstreams, diagnostics }: EntryContext,
  node: StringNode,
  references: ReadonlyMap<Piece, FieldReference>,
): Fill {
  const byName = new Map([...references.values()].map((reference) => [reference.name, reference]));
  const results = new Map<string, ReferenceResult>();
  const substitute = (
    read: (reference: FieldReference) => Node,
    report: Substitution['report'],
  ): Node =>
    substituteText(
      {
        resolve(reference) {
          const name = referenceName(reference);
          const field = byName.get(name);
          if (field === undefined)
            return memo(
              results,
              name,
              () => upstreams?.resolve(reference, node) ?? { kind: 'failed' },
            );
          const { type } = field;
          return {
            kind: 'known',
            value: read(field),
            type,
            sensitive: false,
            exported: hostSource,
            isDeclared: false,
          };
        },
        report,
        replaced: () => undefined,
        secretName: upstreams?.secretName,
      },
      node,
    );
  // A harmless value reveals the errors that do not depend on a record.
  substitute(
    () => ({ ...nullNode, kind: 'int', value: 1 }),
    (fault) => void diagnostics.push(fault),
  );
  return (record, errors) =>
    [...byName.values()].some(({ read }) => read(record).kind === 'null')
      ? placeValue(nullNode, node)
      : substitute(
          ({ read }) => read(record),
          ({ message, help, span }) =>
            void errors.push({
              message: `: ${message}`,
              help,
              related: [{ span, message: 'used here' }],
            }),
        );
}

function compileReference(
  { hostSource, diagnostics }: EntryContext,
  reference: Reference,
  node: StringNode,
): FieldReference {
  const spanAt = ({ start, end }: { start: number; end: number }): Span =>
    spanInScalar(node, reference.start, start, end);
  const name = referenceName(reference);
  const failed = (fault: Diagnostic): FieldReference => {
    diagnostics.push(fault);
    return { name, type: { kind: 'unknown-type' }, span: spanAt(reference), read: () => nullNode };
  };
  const { upstream: written, export: fieldName } = reference;
  if (written.name !== hostSource.name)
    return failed(
      diagnostic(
        'source/reference',
        spanAt(written),
        `this entry can only refer to the source \`${hostSource.name}\`, not to \`${written.name}\``,
        {
          help:
            nearestName(written.name, [hostSource.name], asWord) ??
            'to join another source, add an entry with `each` and `amends`; for a literal `${`, write `$${`',
        },
      ),
    );
  const index = hostSource.fields.findIndex((field) => field.name === fieldName.name);
  let type = hostSource.fields[index]?.type;
  if (type === undefined)
    return failed(
      diagnostic(
        'source/reference',
        spanAt(fieldName),
        `the source \`${hostSource.name}\` has no field \`${fieldName.name}\``,
        {
          help: unknownNameHelp(
            fieldName.name,
            hostSource.fields.map((field) => field.name),
            asWord,
          ),
        },
      ),
    );
  for (const step of reference.steps) {
    const parts: readonly Type[] = alternativesOf(type).flatMap((member) => stepInto(member, step));
    if (parts.length === 0)
      return failed(
        diagnostic(
          'source/reference',
          spanAt(step),
          `\`${name}\` is not a part of the type \`${typeText(type)}\``,
        ),
      );
    type = unionOf([...parts, builtIn('null')]);
  }
  const steps = reference.steps.map((step) => (step.kind === 'index' ? step.index : step.name));
  const read = ({ values }: HostRecord): Node => followKeys(values[index], steps) ?? nullNode;
  return { name, type, span: spanAt(reference), read };
}

function stepInto(type: Type, step: ReferenceStep): readonly Type[] {
  if (isAny(type) || type.kind === 'unknown-type') return [type];
  if (step.kind === 'index') return type.kind === 'list' ? [type.item] : [];
  if (type.kind === 'map') return [type.value];
  return type.kind === 'object'
    ? type.fields.filter(({ name }) => name === step.name).map((field) => field.type)
    : [];
}
