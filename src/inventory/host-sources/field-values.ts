/**
 * Makes the value of a record fit the type of its field. The cells of a table are text, which the
 * type converts; any other value must already have the type.
 */
import { carriesTemplate } from '@inventory-script/jinja/template-markers';
import { nowhere } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { isReservedKey } from '../../base/text/reserved-keys.js';
import { plainType, type Type, enumTexts } from '../types/type.js';
import { passes } from '../types/find-mismatches.js';
import { isVaultText } from '../../base/secrecy/vault-text.js';
import { splitCell, withPlainSpaces, type Separators } from './split-cell.js';

const { source, start, end } = nowhere;

export const nullNode: Node = { kind: 'null', source, start, end };

export function textNode(value: string): Node {
  return { kind: 'string', value, source, start, end };
}

/** Returns the value as the type has it, or undefined if it does not fit. `isText` is true for a cell. */
export function convertValue(
  node: Node,
  type: Type,
  isText: boolean,
  separators?: Separators,
): Node | undefined {
  if (!isText) return passes(node, type) ? node : undefined;
  switch (type.kind) {
    case 'named':
      return convertValue(node, type.type, true, separators);
    case 'union':
      return type.members.reduce<Node | undefined>(
        (value, member) => value ?? convertValue(node, member, true, separators),
        undefined,
      );
    case 'refined': {
      const { enum: values } = type.constraints;
      const value = convertValue(
        node,
        values ? { kind: 'enum', values } : type.base,
        true,
        separators,
      );
      return value && convertValue(value, type, false);
    }
    case 'list': {
      const parts =
        node.kind === 'string'
          ? splitCell(node.value, separators).map(textNode)
          : node.kind === 'list' && node.items;
      const items = parts && parts.map((part) => convertValue(part, type.item, true, separators));
      return items && items.every((item) => item !== undefined)
        ? { kind: 'list', items, source, start, end }
        : undefined;
    }
    default:
      if (passes(node, type)) return node;
      return node.kind === 'string' ? readCell(node.value, type) : undefined;
  }
}

/** The first value of a type that the text can stand for. `Db` is `db`, unless two values differ only in case. */
function readCell(text: string, type: Type): Node | undefined {
  const lowered = withPlainSpaces(text).toLowerCase();
  const [word, rival] = (type.kind === 'enum' ? enumTexts(type) : []).filter(
    (choice) => choice.toLowerCase() === lowered,
  );
  if (word !== undefined && rival === undefined) return textNode(word);
  for (const parse of [parseNumber, parseWhole, parseBoolean]) {
    const value = parse(text);
    if (value !== undefined && passes(value, type)) return value;
  }
  return undefined;
}

export function parseBoolean(text: string): Node | undefined {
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
      if (isVaultText(node.value)) return 'is encrypted with Ansible Vault';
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
