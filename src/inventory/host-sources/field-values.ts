/**
 * Makes the value of a record fit the type of its field. The cells of a table are text, which the
 * type converts; any other value must already have the type.
 */
import { carriesTemplate } from '@inventory-script/jinja/template-markers';
import { nowhere } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { isReservedKey } from '../../base/text/reserved-keys.js';
import { checkValue } from '../types/check-value.js';
import { formats } from '../types/formats.js';
import { plainType, type BuiltInName, type Literal, type Type } from '../types/type.js';
import { copyToSpan } from '../upstream/reference-result.js';

/** Returns the value as the type has it, or undefined if it does not fit. */
export type Convert = (node: Node) => Node | undefined;

const { source, start, end } = nowhere;

export const nullNode: Node = { kind: 'null', source, start, end };

export function textNode(value: string): Node {
  return { kind: 'string', value, source, start, end };
}

/** Common types are checked here, because loading ajv takes longer than reading most sources. */
export function createConverter(type: Type, isText: boolean): Convert {
  switch (type.kind) {
    case 'named':
      return createConverter(type.type, isText);
    case 'built-in':
      return builtInConverter(type.name, isText);
    case 'enum':
      return enumConverter(type.values, isText);
    case 'union': {
      const members = type.members.map((member) => createConverter(member, isText));
      return (node) => {
        for (const convert of members) {
          const value = convert(node);
          if (value !== undefined) return value;
        }
        return undefined;
      };
    }
    case 'list':
      return listConverter(createConverter(type.item, isText), isText);
    case 'refined': {
      const { enum: values } = type.constraints;
      const base = values ? enumConverter(values, isText) : createConverter(type.base, isText);
      return (node) => ifValid(base(node), type);
    }
    case 'map':
    case 'object':
      return (node) => ifValid(node, type);
    case 'unknown-type':
      return (node) => node;
  }
}

/** The copy marks templates as unsafe, since a template would fit every type. */
function ifValid(node: Node | undefined, type: Type): Node | undefined {
  return node && checkValue(copyToSpan(node, nowhere, false), type).length === 0 ? node : undefined;
}

function builtInConverter(name: BuiltInName, isText: boolean): Convert {
  const read = (node: Node, parse: (text: string) => Node | undefined): Node | undefined =>
    isText && node.kind === 'string' ? parse(node.value) : node;
  const only =
    (kinds: readonly Node['kind'][], parse: (text: string) => Node | undefined): Convert =>
    (node) => {
      const value = read(node, parse);
      return value !== undefined && kinds.includes(value.kind) ? value : undefined;
    };
  switch (name) {
    case 'any':
      return (node) => node;
    case 'null':
      return (node) => (node.kind === 'null' ? node : undefined);
    case 'boolean':
      return only(['bool'], parseBoolean);
    case 'integer':
      return only(['int'], parseWhole);
    case 'number':
      return only(['int', 'float'], parseNumber);
    case 'port':
      return (node) => {
        const value = read(node, parseWhole);
        return value?.kind === 'int' && value.value >= 1 && value.value <= 65_535
          ? value
          : undefined;
      };
    default: {
      const accepts = formats.get(name)?.accepts ?? (() => true);
      return (node) => (node.kind === 'string' && accepts(node.value) ? node : undefined);
    }
  }
}

function parseBoolean(text: string): Node | undefined {
  const value = /^(?:true|yes|on|1)$/i.test(text);
  return value || /^(?:false|no|off|0)$/i.test(text)
    ? { kind: 'bool', value, source, start, end }
    : undefined;
}

/** Spreadsheets write `22` as `22.0` or `22,00`. Three zeros may be thousands, so they are rejected. */
function parseWhole(text: string): Node | undefined {
  const [, digits] = /^\+?(-?\d{1,400})(?:[.,]0{1,2})?$/.exec(text) ?? [];
  if (digits === undefined) return undefined;
  const value = Number.isSafeInteger(Number(digits)) ? Number(digits) + 0 : BigInt(digits);
  return { kind: 'int', value, source, start, end };
}

function parseNumber(text: string): Node | undefined {
  if (/^[-+]?\d+$/.test(text)) return parseWhole(text);
  const isDecimal = /^[-+]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[-+]?\d+)?$|^[-+]?\d+,\d{1,2}$/i.test(text);
  const value = isDecimal ? Number(text.replace(',', '.')) : NaN;
  return Number.isFinite(value) ? { kind: 'float', value, source, start, end } : undefined;
}

/** In a table, `Db` stands for `db`, unless two values differ only in case. */
function enumConverter(values: readonly Literal[], isText: boolean): Convert {
  const exact = new Map<unknown, Node>();
  const folded = new Map<string, Node | undefined>();
  const others: Literal[] = [];
  for (const literal of values) {
    if (literal.kind !== 'string') others.push(literal);
    else {
      const key = literal.value.toLowerCase();
      exact.set(literal.value, textNode(literal.value));
      folded.set(key, folded.has(key) ? undefined : exact.get(literal.value));
    }
  }
  const isOther = (node: Node | undefined): boolean =>
    others.some(
      (literal) =>
        literal.kind === node?.kind &&
        (literal.kind === 'null' || ('value' in node && literal.value === node.value)),
    );
  return (node) => {
    if (node.kind !== 'string') return isOther(node) ? node : undefined;
    const { value } = node;
    if (!isText) return exact.get(value);
    return (
      exact.get(value) ??
      folded.get(value.toLowerCase()) ??
      [parseWhole(value), parseNumber(value), parseBoolean(value)].find(isOther)
    );
  };
}

/** The items of a list in a cell. */
export function splitCell(text: string): Node[] {
  return text
    .split(/[\s,;]+/)
    .filter((word) => word !== '')
    .map(textNode);
}

function listConverter(convertItem: Convert, isText: boolean): Convert {
  return (node) => {
    const written = isText && node.kind === 'string' ? splitCell(node.value) : undefined;
    const parts = node.kind === 'list' ? node.items : written;
    if (parts === undefined) return undefined;
    const items: Node[] = [];
    for (const part of parts) {
      const item = convertItem(part);
      if (item === undefined) return undefined;
      items.push(item);
    }
    return { kind: 'list', items, source, start, end };
  };
}

/** The alternatives of a type, without names and constraints. */
export function alternativesOf(type: Type): readonly Type[] {
  const plain = plainType(type);
  return plain.kind === 'union' ? plain.members.flatMap(alternativesOf) : [plain];
}

/** Why no field can hold a value, whatever its type: completes "the value …". */
export function findForbidden(node: Node): string | undefined {
  switch (node.kind) {
    case 'vault':
      return 'is encrypted with Ansible Vault';
    case 'string':
    case 'unsafe':
      if (node.value.startsWith('$ANSIBLE_VAULT;')) return 'is encrypted with Ansible Vault';
      return /\p{Cs}/u.test(node.value) ? 'is not valid Unicode text' : undefined;
    case 'float':
      return Number.isFinite(node.value) ? undefined : 'is not a finite number';
    case 'list':
      return firstFault(node.items);
    case 'map':
      if (node.entries.some(({ key }) => isReservedKey(key)))
        return 'has a key that Ansible reserves';
      return node.entries.some(({ key }) => carriesTemplate(key) || /\p{Cs}/u.test(key))
        ? 'has a key that Ansible could evaluate as a template, or cannot read'
        : firstFault(node.entries.map(({ value }) => value));
    default:
      return undefined;
  }
}

function firstFault(nodes: readonly Node[]): string | undefined {
  for (const node of nodes) {
    const fault = findForbidden(node);
    if (fault !== undefined) return fault;
  }
  return undefined;
}

/**
 * Removes unsafe marks, which differ between versions of Ansible. Strings are marked again when
 * they are put into a host.
 */
export function withoutMarks(node: Node): Node {
  switch (node.kind) {
    case 'unsafe':
      return textNode(node.value);
    case 'list':
      return { kind: 'list', items: node.items.map(withoutMarks), source, start, end };
    case 'map': {
      const entries = node.entries.map(({ key, value }) => {
        return { key, value: withoutMarks(value), source, start, end };
      });
      return { kind: 'map', entries, source, start, end };
    }
    default:
      return node;
  }
}
