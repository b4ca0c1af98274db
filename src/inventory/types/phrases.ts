/** Describes expected values in messages. */
import { formats } from './formats.js';
import {
  literalText,
  typeText,
  type BuiltInName,
  type Constraints,
  type Literal,
  type Type,
} from './type.js';
import { counted } from '../../base/text/counted.js';

/** Completes "expected …" for a value of `type` that fails the given JSON Schema keyword. */
export function expectation(type: Type, keyword: string): string {
  switch (type.kind) {
    case 'built-in':
      return builtInPhrase(type.name);
    case 'list':
      return `a list (\`${typeText(type)}\`)`;
    case 'map':
    case 'object':
      return `a map (\`${typeText(type)}\`)`;
    case 'union':
      return `\`${typeText(type)}\``;
    case 'enum':
      return choices(type.values);
    case 'refined':
      return constraintPhrase(type.constraints, keyword);
    case 'named':
    case 'unknown-type':
      return `type \`${typeText(type)}\``;
  }
}

/** Completes "expected …" for an unknown value, which has only a type. */
export function typeExpectation(type: Type): string {
  return type.kind === 'built-in' ? builtInPhrase(type.name) : `type \`${typeText(type)}\``;
}

/** "a string", "a port (an integer from 1 to 65535)". */
function builtInPhrase(name: BuiltInName): string {
  switch (name) {
    case 'any':
      return 'anything';
    case 'string':
    case 'number':
      return `a ${name}`;
    case 'integer':
      return 'an integer';
    case 'boolean':
      return 'true or false';
    case 'null':
      return 'null';
    case 'port':
      return 'a port (an integer from 1 to 65535)';
    default:
      return formats.get(name)?.phrase ?? name;
  }
}

function choices(values: readonly Literal[]): string {
  const isShort = values.length <= 12;
  const texts = (isShort ? values : values.slice(0, 10)).map(
    (value) => `\`${literalText(value)}\``,
  );
  const labels = isShort ? texts : [...texts, `${values.length - 10} more`];
  return labels.length === 1
    ? (labels[0] ?? '')
    : `${labels.slice(0, -1).join(', ')} or ${labels.at(-1) ?? ''}`;
}

/** The wording of limits on the number of characters, items or entries. */
const sizePhrases: Readonly<
  Record<string, readonly [limit: string, singular: string, plural?: string]>
> = {
  minLength: ['at least', 'character'],
  maxLength: ['at most', 'character'],
  minItems: ['at least', 'item'],
  maxItems: ['at most', 'item'],
  minProperties: ['at least', 'entry', 'entries'],
  maxProperties: ['at most', 'entry', 'entries'],
};

/** The wording of numeric constraints. */
const numberPhrases: Readonly<Record<string, string>> = {
  minimum: 'at least',
  maximum: 'at most',
  exclusiveMinimum: 'more than',
  exclusiveMaximum: 'less than',
  multipleOf: 'a multiple of',
};

function constraintPhrase(constraints: Constraints, keyword: string): string {
  if (keyword === 'enum') return choices(constraints.enum ?? []);
  if (keyword === 'pattern') return `text that matches \`${constraints.pattern ?? ''}\``;
  const value = constraints[keyword as Exclude<keyof Constraints, 'enum' | 'pattern'>] ?? 0;
  const comparison = numberPhrases[keyword];
  if (comparison !== undefined) return `${comparison} ${value}`;
  const [limit, ...nouns] = sizePhrases[keyword] ?? ['', 'item'];
  return `${limit} ${counted(Number(value), ...nouns)}`;
}
