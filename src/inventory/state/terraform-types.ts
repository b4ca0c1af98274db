/**
 * Converts the JSON type expressions of Terraform and OpenTofu, e.g.
 * `["object", {"host": "string"}]`, to types of inventory-script. The value is used to refine the
 * type: a `number` with a whole value is an integer, a tuple is a list of its item types, and
 * `dynamic` is the type of the value.
 */
import { findEntry, type Node } from '../../formats/yaml/node.js';
import { builtIn, unionOf, type Field, type Type } from '../types/type.js';

/**
 * Converts a type expression; undefined if it is invalid. As in Terraform, all types allow null.
 */
export function typeOfTerraform(expression: Node, value: Node | undefined): Type | undefined {
  const type =
    expression.kind === 'string'
      ? primitive(expression.value, value)
      : constructed(expression, value);
  return type !== undefined && value?.kind === 'null' ? builtIn('null') : type;
}

function primitive(name: string, value: Node | undefined): Type | undefined {
  switch (name) {
    case 'string':
      return builtIn('string');
    case 'bool':
      return builtIn('boolean');
    case 'number':
      return builtIn(value?.kind === 'int' ? 'integer' : 'number');
    case 'dynamic':
      return value === undefined ? builtIn('any') : typeOfValue(value);
    default:
      return undefined;
  }
}

function constructed(expression: Node, value: Node | undefined): Type | undefined {
  if (expression.kind !== 'list') return undefined;
  const [word, inner, optional] = expression.items;
  if (word?.kind !== 'string' || inner === undefined) return undefined;
  const items = value?.kind === 'list' ? value.items : [];
  const values = value?.kind === 'map' ? value.entries.map((entry) => entry.value) : [];
  switch (word.value) {
    case 'list':
    case 'set':
      return wrap(commonType(inner, items), (item) => ({ kind: 'list', item }));
    case 'map':
      return wrap(commonType(inner, values), (valueType) => ({ kind: 'map', value: valueType }));
    case 'tuple': {
      if (inner.kind !== 'list') return undefined;
      const types = inner.items.map((item, index) => typeOfTerraform(item, items[index]));
      return allDefined(types)
        ? { kind: 'list', item: types.length === 0 ? builtIn('any') : unionOf(types) }
        : undefined;
    }
    case 'object':
      return objectType(inner, value, optional?.kind === 'list' ? optional.items : []);
    default:
      return undefined;
  }
}

function objectType(
  inner: Node,
  value: Node | undefined,
  optional: readonly Node[],
): Type | undefined {
  if (inner.kind !== 'map') return undefined;
  const names = new Set(optional.flatMap((item) => (item.kind === 'string' ? [item.value] : [])));
  const fields: Field[] = [];
  for (const { key: name, value: expression } of inner.entries) {
    const fieldValue = value?.kind === 'map' ? findEntry(value, name)?.value : undefined;
    const type = typeOfTerraform(expression, fieldValue);
    if (type === undefined) return undefined;
    fields.push({ name, required: !names.has(name), type });
  }
  return { kind: 'object', fields };
}

/** The item type of a collection: the union of the types of its values. */
function commonType(expression: Node, values: readonly Node[]): Type | undefined {
  const types = (values.length === 0 ? [undefined] : values).map((member) =>
    typeOfTerraform(expression, member),
  );
  if (!allDefined(types)) return undefined;
  const isMixed = types.some((type) => type.kind === 'built-in' && type.name === 'number');
  return isMixed
    ? unionOf(types.filter((type) => type.kind !== 'built-in' || type.name !== 'integer'))
    : unionOf(types);
}

/** Infers a type from the value alone. */
export function typeOfValue(value: Node): Type {
  switch (value.kind) {
    case 'int':
      return builtIn('integer');
    case 'float':
      return builtIn('number');
    case 'bool':
      return builtIn('boolean');
    case 'null':
      return builtIn('null');
    case 'list':
      return {
        kind: 'list',
        item: value.items.length === 0 ? builtIn('any') : unionOf(value.items.map(typeOfValue)),
      };
    case 'map':
      return {
        kind: 'object',
        fields: value.entries.map((entry) => ({
          name: entry.key,
          required: true,
          type: typeOfValue(entry.value),
        })),
      };
    default:
      return builtIn('string');
  }
}

function wrap(type: Type | undefined, make: (type: Type) => Type): Type | undefined {
  return type === undefined ? undefined : make(type);
}

function allDefined(types: readonly (Type | undefined)[]): types is Type[] {
  return types.every((type) => type !== undefined);
}
