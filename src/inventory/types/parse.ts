/**
 * Parses types from YAML (`docs/format.md`, "Types and declared variables"): a string, a plain
 * null, a map with `type` or `enum` (a refinement), a map with only `fields`, or any other map (an
 * object type). Never fails: an invalid part is reported and becomes the unknown type.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { Help } from '../../base/diagnostics/suggestion.js';
import { writeText } from '../../formats/yaml/advice.js';
import { describeNode } from '../../formats/yaml/describe-node.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { spanWithin } from '../../base/source/span-within.js';
import { parseRefinement } from './parse-refinement.js';
import { parseTypeText, type TypeScope } from './parse-text.js';
import { builtIn, unknownType, type Field, type Type } from './type.js';

/** Parses the value of `type:`, or a definition under `types`. */
export function parseType(node: Node, scope: TypeScope): Outcome<Type> {
  switch (node.kind) {
    case 'string': {
      const { type, faults } = parseTypeText(node.value, scope);
      const diagnostics = faults.map(({ code, message, help, ...span }) =>
        diagnostic(
          code,
          span.start === span.end ? node : spanWithin({ value: node.value, span: node }, span),
          message,
          { help },
        ),
      );
      return { value: type, diagnostics };
    }
    case 'null':
      return node.start === node.end
        ? failed(
            node,
            'missing type',
            'specify a type, e.g. `string`; for the null type, write `null`',
          )
        : { value: builtIn('null'), diagnostics: [] };
    case 'map':
      return isRefinement(node) ? parseDeclaredType(node, scope, []) : parseObject(node, scope);
    default:
      return failed(
        node,
        `expected a type (a name or a map), got ${describeNode(node)}`,
        undefined,
      );
  }
}

/** True for a map that refines a type. */
export function isRefinement(map: MapNode): boolean {
  return findEntry(map, 'type') !== undefined || findEntry(map, 'enum') !== undefined;
}

/**
 * Parses a declaration with `type`, `enum`, constraints and `description`. `extraKeys` are left to
 * the caller. Without `type` or `enum`, any value is allowed.
 */
export function parseDeclaredType(
  map: MapNode,
  scope: TypeScope,
  extraKeys: readonly string[],
): Outcome<Type> {
  const diagnostics: Diagnostic[] = [];
  const typeNode = findEntry(map, 'type')?.value;
  const base = typeNode === undefined ? undefined : parseType(typeNode, scope);
  if (base !== undefined) for (const diagnostic of base.diagnostics) diagnostics.push(diagnostic);
  const refined = parseRefinement(map, base?.value, extraKeys);
  return { value: refined.value, diagnostics: [...diagnostics, ...refined.diagnostics] };
}

function parseObject(map: MapNode, scope: TypeScope): Outcome<Type> {
  const [first, second] = map.entries;
  if (first === undefined)
    return failed(
      map,
      'an object type needs at least one field',
      writeText('map<any>', { suffix: ' for a map with any content' }),
    );
  const explicit =
    first.key === 'fields' && second === undefined && first.value.kind === 'map'
      ? first.value
      : map;
  const diagnostics: Diagnostic[] = [];
  const fields = new Map<string, Field>();
  for (const entry of explicit.entries) {
    const field = parseField(entry, scope, fields, diagnostics);
    if (field !== undefined) fields.set(field.name, field);
  }
  return { value: { kind: 'object', fields: [...fields.values()] }, diagnostics };
}

/** Parses a required field (`port: port`) or an optional one (`port?: port`). */
function parseField(
  entry: Entry,
  scope: TypeScope,
  before: ReadonlyMap<string, Field>,
  diagnostics: Diagnostic[],
): Field | undefined {
  const required = !entry.key.endsWith('?');
  const name = required ? entry.key : entry.key.slice(0, -1);
  const duplicate = before.get(name);
  if (name === '' || name === '__proto__') {
    diagnostics.push(
      diagnostic('types/syntax', entry, `\`${entry.key}\` cannot be the name of a field`),
    );
    return undefined;
  }
  if (duplicate?.span !== undefined) {
    diagnostics.push(
      diagnostic('types/syntax', entry, `the field \`${name}\` is declared twice`, {
        related: [{ span: duplicate.span, message: 'first declared here' }],
        help: 'keep `name` if the field is required, or `name?` if it is optional',
      }),
    );
    return undefined;
  }
  const { value } = entry;
  const isDeclaration = value.kind === 'map' && isRefinement(value);
  const type = isDeclaration
    ? parseDeclaredType(value, scope, ['sensitive'])
    : parseType(value, scope);
  for (const typeDiagnostic of type.diagnostics) diagnostics.push(typeDiagnostic);
  const field = { name, required, type: type.value, span: entry };
  const flag = isDeclaration ? findEntry(value, 'sensitive')?.value : undefined;
  if (flag === undefined || (flag.kind === 'bool' && !flag.value)) return field;
  if (flag.kind !== 'bool')
    diagnostics.push(
      diagnostic(
        'types/constraint',
        flag,
        `\`sensitive\`: expected true or false, got ${describeNode(flag)}`,
      ),
    );
  return { ...field, sensitive: true };
}

function failed(node: Node, message: string, help: Help | undefined): Outcome<Type> {
  return { value: unknownType, diagnostics: [diagnostic('types/syntax', node, message, { help })] };
}
