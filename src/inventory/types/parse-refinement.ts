/**
 * Parses the constraints next to `type` and `enum`. They must be known, applicable and satisfiable.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Help } from '../../base/diagnostics/suggestion.js';
import { unknownKeywordHelp } from '../../formats/yaml/advice.js';
import { describeNode } from '../../formats/yaml/describe-node.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { checkValue } from './check-value.js';
import { aliasHelp } from './constraint-aliases.js';
import {
  constraintEntry,
  constraintNames,
  contradiction,
  familiesOf,
  familyPhrase,
} from './constraints.js';
import { patternFault, type PatternFault } from './pattern/pattern.js';
import {
  builtIn,
  typeText,
  unknownType,
  type Constraints,
  type Literal,
  type Type,
} from './type.js';

/** Refines `base` with the constraints in `map`. `base` is undefined if there is no `type`. */
export function parseRefinement(
  map: MapNode,
  base: Type | undefined,
  extraKeys: readonly string[],
): Outcome<Type> {
  const diagnostics: Diagnostic[] = [];
  const values = parseEnum(findEntry(map, 'enum'), base, diagnostics);
  const withoutValues = findEntry(map, 'enum') === undefined ? builtIn('any') : unknownType;
  const baseType: Type = base ?? (values === undefined ? withoutValues : { kind: 'enum', values });
  const constraints = parseConstraints(map, baseType, extraKeys, diagnostics);
  const allConstraints: Constraints =
    base === undefined || values === undefined ? constraints : { enum: values, ...constraints };
  const clash = contradiction(constraints);
  if (clash !== undefined) {
    const [low, high] = clash.map((name) => findEntry(map, name));
    if (low !== undefined && high !== undefined)
      diagnostics.push(
        diagnostic(
          'types/constraint',
          high.value,
          `no value can satisfy both \`${low.key}\` and \`${high.key}\``,
          { related: [{ span: low, message: `\`${low.key}\` is set here` }] },
        ),
      );
  }
  const isBare = Object.keys(allConstraints).length === 0 || baseType.kind === 'unknown-type';
  return {
    value: isBare ? baseType : { kind: 'refined', base: baseType, constraints: allConstraints },
    diagnostics,
  };
}

function parseConstraints(
  map: MapNode,
  baseType: Type,
  extraKeys: readonly string[],
  diagnostics: Diagnostic[],
): Constraints {
  const constraints: Record<string, unknown> = {};
  const families = familiesOf(baseType);
  for (const entry of map.entries) {
    const { key, value } = entry;
    if (key === 'type' || key === 'enum' || extraKeys.includes(key)) continue;
    if (key === 'description') {
      if (value.kind !== 'string')
        diagnostics.push(
          diagnostic(
            'types/constraint',
            value,
            `\`description\`: expected a string, got ${describeNode(value)}`,
          ),
        );
      continue;
    }
    const constraint = constraintEntry(key);
    if (constraint === undefined) {
      diagnostics.push(
        diagnostic('types/constraint', entry, `unknown constraint \`${key}\``, {
          help: aliasHelp(key, families) ?? unknownHelp(key, extraKeys),
        }),
      );
    } else if (
      constraint.family !== undefined &&
      baseType.kind !== 'unknown-type' &&
      !families.includes(constraint.family)
    ) {
      diagnostics.push(
        diagnostic(
          'types/constraint',
          entry,
          `\`${key}\` applies only to ${familyPhrase[constraint.family]}, not to \`${typeText(baseType)}\``,
          { help: 'remove it, or use another type' },
        ),
      );
    } else {
      const read = readConstraint(entry, constraint.takes, diagnostics);
      if (read !== undefined) constraints[key] = read;
    }
  }
  return constraints;
}

function unknownHelp(key: string, extraKeys: readonly string[]): Help | undefined {
  if (key === 'format') return 'use a built-in type such as `ip`, `hostname` or `email` as `type`';
  if (key === 'sensitive') return 'only an export, or a field of an object type, can be sensitive';
  if (key === 'items') return 'write `type: list<…>`';
  if (key === 'properties' || key === 'fields')
    return 'write the fields as a map after `type`: `type: {host: hostname, port?: port}`';
  if (key === 'default')
    return 'set the value in the `vars` of the inventory, which every other layer overrides';
  return (
    unknownKeywordHelp(key, [...extraKeys, 'type', 'description', ...constraintNames]) ??
    'for an object type with a field named `type` or `enum`, write `{fields: {…}}`'
  );
}

function readConstraint(
  { key, value }: Entry,
  takes: 'pattern' | 'count' | 'number' | 'flag' | 'values',
  diagnostics: Diagnostic[],
): unknown {
  const wrong = (expected: string): unknown => {
    diagnostics.push(
      diagnostic(
        'types/constraint',
        value,
        `\`${key}\`: expected ${expected}, got ${describeNode(value)}`,
      ),
    );
    return undefined;
  };
  switch (takes) {
    case 'pattern':
      if (value.kind !== 'string') return wrong('a regular expression');
      return readPattern(value, value.value, diagnostics);
    case 'count':
      return value.kind === 'int' && typeof value.value === 'number' && value.value >= 0
        ? value.value
        : wrong('an integer of at least 0');
    case 'flag':
      return value.kind === 'bool' ? value.value : wrong('true or false');
    default:
      if (value.kind !== 'int' && value.kind !== 'float') return wrong('a number');
      return key === 'multipleOf' && value.value <= 0
        ? wrong('a number greater than 0')
        : value.value;
  }
}

function readPattern(node: Node, text: string, diagnostics: Diagnostic[]): string | undefined {
  const fault = patternFault(text);
  if (fault === undefined) return text;
  diagnostics.push(wrongPattern(node, fault));
  return undefined;
}

function wrongPattern(node: Node, { fault, isRefusal }: PatternFault): Diagnostic {
  return isRefusal
    ? diagnostic('types/constraint', node, `unsupported \`pattern\`: ${fault}`, {
        help: 'patterns must run in linear time: avoid lookaheads, lookbehinds and back references, and stay below 30,000 characters with all repetitions expanded',
      })
    : diagnostic('types/constraint', node, `\`pattern\` is not a regular expression: ${fault}`, {
        help: 'use the syntax of JSON Schema (ECMAScript with Unicode), and double each `\\` inside double quotes',
      });
}

/**
 * Parses `enum`: distinct scalars of the base type. Returns undefined if it is missing or invalid.
 */
function parseEnum(
  entry: Entry | undefined,
  base: Type | undefined,
  diagnostics: Diagnostic[],
): readonly Literal[] | undefined {
  if (entry === undefined) return undefined;
  const { value: list } = entry;
  if (list.kind !== 'list' || list.items.length === 0) {
    const actual = list.kind === 'list' ? 'an empty list' : describeNode(list);
    diagnostics.push(
      diagnostic(
        'types/constraint',
        list.start === list.end ? entry : list,
        `\`enum\`: expected a list of values, got ${actual}`,
        { help: 'write `enum: [dev, prod]`' },
      ),
    );
    return undefined;
  }
  const values = new Map<string, Literal>();
  for (const item of list.items) {
    const literal = literalOf(item);
    if (literal === undefined) {
      diagnostics.push(
        diagnostic(
          'types/constraint',
          item,
          `\`enum\`: expected a scalar, got ${describeNode(item)}`,
        ),
      );
      continue;
    }
    const key = `${literal.kind} ${literal.kind === 'null' ? '' : String(literal.value)}`;
    if (values.has(key))
      diagnostics.push(
        diagnostic('types/constraint', item, `\`enum\` contains ${describeNode(item)} twice`, {
          help: 'remove one of them',
        }),
      );
    values.set(key, literal);
    if (base !== undefined)
      for (const valueDiagnostic of checkValue(item, base, { name: 'enum', field: '' }))
        diagnostics.push({ ...valueDiagnostic, code: 'types/constraint' });
  }
  return [...values.values()];
}

function literalOf(node: Node): Literal | undefined {
  switch (node.kind) {
    case 'string':
    case 'unsafe':
      return { kind: 'string', value: node.value };
    case 'int':
      return { kind: node.kind, value: node.value };
    case 'float':
      return { kind: node.kind, value: node.value };
    case 'bool':
      return { kind: node.kind, value: node.value };
    case 'null':
      return { kind: node.kind };
    default:
      return undefined;
  }
}
