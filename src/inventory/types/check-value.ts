/**
 * Checks a value against a declared type, without changing it. Each diagnostic points to the
 * innermost wrong value and to the declaration of its type.
 * Loads late: only inventories with declared types or exports need it.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { diagnostic, type Diagnostic, type Related } from '../../base/diagnostics/diagnostic.js';
import type { Help } from '../../base/diagnostics/suggestion.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { nearestName, quoteValue, unknownNameHelp, writeText } from '../../formats/yaml/advice.js';
import { describeNode } from '../../formats/yaml/describe-node.js';
import { findEntry, type Node, type UnknownNode } from '../../formats/yaml/node.js';
import { parsePath, pathText } from '../../base/text/path-text.js';
import { textAt, type Span } from '../../base/source/source.js';
import { repeatedItem } from './exact-values.js';
import { fits } from './fits.js';
import { expectation, typeExpectation } from './phrases.js';
import {
  findMismatches,
  passes,
  type DeclarationSite,
  type TypeMismatch,
} from './find-mismatches.js';
import { takesDecrypted, takesText } from './takes-text.js';
import { visibleSteps } from './visible-steps.js';
import {
  enumTexts,
  fieldNames,
  plainType,
  type Literal,
  type Type,
  type UnionType,
} from './type.js';

/** How messages refer to the value. */
interface ValueContext {
  /** Its name, e.g. `vmango.listen`. The default is "the value". */
  readonly name?: string | undefined;
  /** The key of the value, empty for an item of a list; by default the last part of `name`. */
  readonly field?: string | undefined;
  /** The span to report if the value is empty in the source. */
  readonly key?: Span | undefined;
  /** Where its type is declared. The declaration of a named type or field takes precedence. */
  readonly declared?: DeclarationSite | undefined;
  /** True to hide the value, and any key that its type does not declare. */
  readonly redact?: boolean | undefined;
  /** True if `name` refers to a secret that contains the value. */
  readonly isPart?: boolean | undefined;
}

/** One type error in a value. */
export interface TypeViolation {
  readonly diagnostic: Diagnostic;
  /** True if it concerns a map or list as a whole, which may be merged from several layers. */
  readonly isAboutWhole: boolean;
}

/** Reports every way in which `node` does not match `type`. */
export function checkValue(node: Node, type: Type, context: ValueContext = {}): Diagnostic[] {
  return findViolations(node, type, context).map((violation) => violation.diagnostic);
}

/** Like `checkValue`, but also classifies each error. */
export function findViolations(
  node: Node,
  type: Type,
  context: ValueContext = {},
): TypeViolation[] {
  return findMismatches(node, type, judgeUnknown).flatMap((fault) => {
    const isSecret = context.redact === true;
    const steps =
      isSecret || isSensitive(fault.node)
        ? visibleSteps(node, type, fault.steps, isSecret)
        : fault.steps;
    const isPart = context.isPart === true || steps.length < fault.steps.length;
    return describeFault({ ...fault, steps }, { ...context, isPart });
  });
}

/**
 * Ansible evaluates a template later, and decrypts a vault value to a string. The value of a
 * reference that is not applied yet has only a type.
 */
function judgeUnknown(node: Node, type: Type): boolean | undefined {
  if (node.kind === 'unknown')
    return node.isFailed || (node.isText ? takesText(type) : fits(node.type as Type, type));
  const isAccepted =
    node.kind === 'unset' ||
    (node.kind === 'string' && holdsTemplate(node.value)) ||
    (node.kind === 'vault' && takesDecrypted(type, node.sopsType ?? 'string'));
  return isAccepted || undefined;
}

const unnamed = 'the value';

const collectionKeywords: ReadonlySet<string> = new Set([
  'required',
  'minItems',
  'maxItems',
  'minProperties',
  'maxProperties',
  'uniqueItems',
]);

function describeFault(fault: TypeMismatch, context: ValueContext): TypeViolation[] {
  const { node, type, keyword, field = '' } = fault;
  const name = nameOf(fault, context);
  if (node.kind === 'unknown') {
    const message = `${leadOf(name)}expected ${typeExpectation(type)}, ${describeUnknown(node)}`;
    return [violationOf(fault, context, { span: node, message, help: undefined })];
  }
  if (type.kind === 'union') return describeUnion(fault, type, context);
  switch (keyword) {
    case 'required': {
      return [
        violationOf(fault, context, {
          span: errorSpan(fault, context),
          message: `missing field \`${field}\` in ${name}`,
          help: undefined,
        }),
      ];
    }
    case 'additionalProperties': {
      const isHidden = context.redact === true || isSensitive(node);
      const allowedFields = type.kind === 'object' ? fieldNames(type) : [];
      return [
        violationOf(fault, context, {
          span: (node.kind === 'map' ? findEntry(node, field) : undefined) ?? node,
          message: isHidden ? `unknown field in ${name}` : `unknown field \`${field}\` in ${name}`,
          help: isHidden ? undefined : unknownNameHelp(field, allowedFields),
        }),
      ];
    }
    case 'uniqueItems': {
      const repeatedNode = node.kind === 'list' ? node.items[repeatedItem(node) ?? 0] : undefined;
      return [
        violationOf(fault, context, {
          span: repeatedNode ?? node,
          message: `${name} contains an item twice`,
          help: 'remove the repeated item',
        }),
      ];
    }
    default:
      return [mismatch(fault, context, expectation(type, keyword))];
  }
}

/** Builds an "expected …, got …" error. */
function mismatch(fault: TypeMismatch, context: ValueContext, expected: string): TypeViolation {
  const { node } = fault;
  const actual =
    context.redact === true
      ? ''
      : `, got ${collectionKeywords.has(fault.keyword) && !isSensitive(node) ? countOf(node) : describeNode(node)}`;
  return violationOf(fault, context, {
    span: errorSpan(fault, context),
    message: `${leadOf(nameOf(fault, context))}expected ${expected}${actual}`,
    help: context.redact === true ? undefined : helpFor(fault, context),
  });
}

function countOf(node: Node): string {
  const parts = node.kind === 'map' ? node.entries : [];
  const count = node.kind === 'list' ? node.items.length : parts.length;
  return count === 0 ? 'none' : String(count);
}

function describeUnknown(node: UnknownNode): string {
  const names = node.references.map((reference) => `\`${reference.name}\``).join(' and ');
  if (node.isText) return `got a string that contains ${names}`;
  return node.references.length === 1
    ? `got ${names} of type \`${node.typeName}\``
    : `got a value of type \`${node.typeName}\`, composed of ${names}`;
}

/**
 * Explains why a value does not match a union. If only one member has the value's shape, or one is
 * the closest match, reports the errors for that member. Otherwise reports a single mismatch.
 */
function describeUnion(
  fault: TypeMismatch,
  type: UnionType,
  context: ValueContext,
): TypeViolation[] {
  const { node } = fault;
  const shape = shapeOfNode(node);
  const candidates = type.members.filter((member) => shapesOf(member).includes(shape));
  const inner: ValueContext = {
    ...context,
    name: nameText(fault, context),
    key: fault.key ?? context.key,
    declared: fault.declared ?? context.declared,
  };
  if (shape !== 'scalar' || candidates.length === 1) {
    const tries = candidates
      .map((member) => findViolations(node, member, inner))
      .sort((left, right) => left.length - right.length);
    const [best, second] = tries;
    if (best !== undefined && (second === undefined || best.length < second.length)) return best;
  }
  return [mismatch(fault, context, expectation(type, 'type'))];
}

type ValueShape = 'map' | 'list' | 'scalar';

function shapeOfNode(node: Node): ValueShape {
  return node.kind === 'map' || node.kind === 'list' ? node.kind : 'scalar';
}

/** Returns the shapes of a type's values, except null, which is unlikely to be what was meant. */
function shapesOf(type: Type): readonly ValueShape[] {
  const plain = plainType(type);
  switch (plain.kind) {
    case 'map':
    case 'object':
      return ['map'];
    case 'list':
      return ['list'];
    case 'union':
      return plain.members.flatMap(shapesOf);
    case 'built-in':
      if (plain.name === 'null') return [];
      return plain.name === 'any' ? ['map', 'list', 'scalar'] : ['scalar'];
    case 'enum':
      return ['scalar'];
    case 'unknown-type':
      return [];
  }
}

/** The non-string kinds that an unquoted scalar can have. */
const unquotedKinds: ReadonlySet<Node['kind']> = new Set(['int', 'float', 'bool', 'null']);

/** Suggests adding or removing quotes, or the nearest enum value. */
function helpFor(
  { node, type, steps }: TypeMismatch,
  { name = '', field }: ValueContext,
): Help | undefined {
  const sourceText = textAt(node);
  if (sourceText.includes('${') || isSensitive(node)) return undefined;
  const last = steps.length === 0 ? (field ?? parsePath(name)?.at(-1)) : steps.at(-1);
  const lead = typeof last === 'string' && last !== '' ? `${last}: ` : '';
  if (unquotedKinds.has(node.kind) && sourceText !== '') {
    return passes({ kind: 'string', value: sourceText }, type)
      ? quoteValue(sourceText, { lead, isCertain: node.kind !== 'null' })
      : undefined;
  }
  if (node.kind === 'vault' && node.sopsType === undefined)
    return 'Ansible decrypts a `!vault` value to a string: declare a type that accepts strings';
  if (node.kind !== 'string') return undefined;
  const plain = literalOf(node.value);
  if (plain !== undefined && passes(plain, type))
    return writeText(node.value, { verb: 'write it without quotes:', lead, isCertain: true });
  const values = plainType(type);
  return values.kind === 'enum' ? nearestName(node.value, enumTexts(values)) : undefined;
}

/** The number or boolean that a string would be without its quotes. */
function literalOf(text: string): Literal | undefined {
  if (/^(?:true|false)$/.test(text)) return { kind: 'bool', value: text === 'true' };
  if (/^-?(?:0|[1-9][0-9]{0,15})$/.test(text)) return { kind: 'int', value: Number(text) };
  return /^-?(?:0|[1-9][0-9]*)\.[0-9]+$/.test(text)
    ? { kind: 'float', value: Number(text) }
    : undefined;
}

/** The location and text of a message about a value. */
interface Wording {
  readonly span: Span;
  readonly message: string;
  readonly help: Help | undefined;
}

function violationOf(
  fault: TypeMismatch,
  context: ValueContext,
  { span, message, help }: Wording,
): TypeViolation {
  const declared = fault.declared ?? context.declared;
  const related: Related[] =
    declared === undefined
      ? []
      : [{ span: declared.span, message: `${declared.label} is declared here` }];
  const isAboutWhole = collectionKeywords.has(fault.keyword);
  return { diagnostic: diagnostic('types/value', span, message, { related, help }), isAboutWhole };
}

/** The span of the value, or of its key if the value is empty. */
function errorSpan({ node, key, steps }: TypeMismatch, context: ValueContext): Span {
  const isEmpty = node.start === node.end;
  return isEmpty ? (key ?? (steps.length === 0 ? context.key : undefined) ?? node) : node;
}

function nameOf(fault: TypeMismatch, context: ValueContext): string {
  const name = nameText(fault, context);
  const label = name === '' ? unnamed : `\`${name}\``;
  return context.isPart === true ? `a part of ${label}` : label;
}

/** The prefix of a mismatch message: the name of the value, if it has one. */
function leadOf(name: string): string {
  return name === unnamed ? '' : `${name}: `;
}

function nameText({ steps }: TypeMismatch, { name = '' }: ValueContext): string {
  return steps.reduce<string>((text, step) => {
    if (typeof step === 'number') return `${text}[${step}]`;
    const key = pathText([step]);
    return text === '' || key.startsWith('[') ? `${text}${key}` : `${text}.${key}`;
  }, name);
}
