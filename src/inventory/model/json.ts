/**
 * Serializes values as JSON, exactly and identically on every machine: integers with all digits,
 * floats as Python prints them, raw UTF-8, and keys in their original order. Vault and unsafe
 * strings become Ansible's wrapper objects.
 */
import { mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import { isRedacted, redacted, secrecyOf } from '../../base/secrecy/secrecy.js';
import { unknownText, type MapNode, type Node, type UnknownNode } from '../../formats/yaml/node.js';
import { escapeJson } from '../../base/text/terminal.js';
import { isSpecial, type Data } from './component-data.js';
import { unknownTemplate } from './unknown-template.js';

/** How values that are not plain JSON are written. */
export interface JsonStyle {
  /** One level of indentation, or '' to print everything on one line. */
  readonly unit: string;
  /**
   * True for display: secrets become `<redacted>`, and unknown values show the references they wait
   * for.
   */
  readonly redact: boolean;
  /** True to describe unknown and encrypted values in unquoted prose, and unsafe ones with their tag. The result is then not valid JSON. */
  readonly inWords?: boolean;
  /** True to write a key that is no string, such as `10`, without quotes. The result is then not valid JSON. */
  readonly showsKeyTypes?: boolean;
  /** True for Ansible: strings in plain data that it could mistake for templates are marked as unsafe, and unknown values fail in a play. */
  readonly markTemplates: boolean;
  /** Replaces the text of a map or list that is a member of another, such as with a reference. */
  readonly share?: (json: string) => string;
}

/** The JSON text of a merged value; lines after the first are indented by `indent`. */
export function nodeToJson(node: Node, style: JsonStyle, indent: string): string {
  if (style.redact && isRedacted(node)) {
    if (secrecyOf(node) !== 'vault-text') return `"${redacted}"`;
    return style.inWords ? '(encrypted)' : wrapped('__ansible_vault', redacted, style, indent);
  }
  switch (node.kind) {
    case 'string':
      return quoted(node.value, style);
    case 'int':
      return String(node.value);
    case 'float':
      return pythonFloat(node.value);
    case 'bool':
      return node.value ? 'true' : 'false';
    case 'null':
    case 'unset':
      return 'null';
    case 'vault':
      return wrapped('__ansible_vault', node.value, style, indent);
    case 'unsafe':
      return style.inWords === true
        ? `!unsafe ${quoted(node.value, style)}`
        : wrapped('__ansible_unsafe', node.value, style, indent);
    case 'list':
      return jsonList(itemsToJson(node.items, style, indent + style.unit), style, indent);
    case 'map':
      return mapToJson(node, style, indent);
    case 'unknown':
      return unknownToJson(node, style, indent);
  }
}

const itemsPerRun = 1000;

/** Joins the items of a long list in runs, because millions of short strings need much more memory than their text. */
function itemsToJson(items: readonly Node[], style: JsonStyle, indent: string): string[] {
  if (items.length <= itemsPerRun) return items.map((item) => memberToJson(item, style, indent));
  const separator = style.unit === '' ? ', ' : `,\n${indent}`;
  return Array.from({ length: Math.ceil(items.length / itemsPerRun) }, (_, run) => {
    const part = items.slice(run * itemsPerRun, (run + 1) * itemsPerRun);
    return itemsToJson(part, style, indent).join(separator);
  });
}

function memberToJson(node: Node, style: JsonStyle, indent: string): string {
  const json = nodeToJson(node, style, indent);
  return style.share !== undefined && (node.kind === 'map' || node.kind === 'list')
    ? style.share(json)
    : json;
}

/** The fields of `$unknown`. */
export function describeUnknown(node: UnknownNode): Readonly<Record<string, string>> {
  const { references, typeName } = node;
  return {
    ref: references.map((reference) => reference.name).join(', '),
    type: typeName,
    reason: [...new Set(references.map((reference) => reference.reason))].join('; '),
    text: unknownText(node),
  };
}

/** Describes an unknown value for display or for Ansible. For any other output, callers must remove it first. */
function unknownToJson(node: UnknownNode, style: JsonStyle, indent: string): string {
  if (!style.redact && style.markTemplates) return JSON.stringify(unknownTemplate(node));
  if (!style.redact) throw new Error(`cannot write an unknown value ${unknownText(node)}`);
  if (style.inWords === true) return unknownText(node);
  const inner = indent + style.unit;
  return jsonObject(
    [
      [
        '$unknown',
        jsonObject(
          Object.entries(describeUnknown(node)).map(([key, text]) => [key, JSON.stringify(text)]),
          style,
          inner,
        ),
      ],
    ],
    style,
    indent,
  );
}

/** Concatenates without intermediate arrays, because most of a large output is built here. */
function mapToJson({ entries }: MapNode, style: JsonStyle, indent: string): string {
  if (entries.length === 0) return '{}';
  const inner = indent + style.unit;
  const between = style.unit === '' ? ', ' : `,\n${inner}`;
  let text = style.unit === '' ? '{' : `{\n${inner}`;
  let lead = '';
  for (const { key, keyType, value } of entries) {
    const name = style.showsKeyTypes === true && keyType !== undefined ? key : quoted(key, style);
    text += `${lead}${name}: ${memberToJson(value, style, inner)}`;
    lead = between;
  }
  return style.unit === '' ? `${text}}` : `${text}\n${indent}}`;
}

/** The JSON text of plain data; undefined fields are omitted. */
export function dataToJson(data: Data, style: JsonStyle, indent: string): string {
  if (typeof data === 'string') {
    return style.markTemplates && mayBecomeTemplate(data)
      ? wrapped('__ansible_unsafe', data, style, indent)
      : quoted(data, style);
  }
  if (typeof data === 'number' || typeof data === 'boolean') return String(data);
  const inner = indent + style.unit;
  if (isSpecial(data)) return specialToJson(data.special, style, indent);
  if (isList(data))
    return jsonList(
      data.map((item) => dataToJson(item, style, inner)),
      style,
      indent,
    );
  const pairs =
    data instanceof Map
      ? [...(data as ReadonlyMap<string, Data>)]
      : Object.entries(data as Readonly<Record<string, Data | undefined>>);
  return jsonObject(
    pairs.flatMap(([key, value]): [string, string][] =>
      value === undefined || isOmitted(value, style)
        ? []
        : [[key, dataToJson(value, style, inner)]],
    ),
    style,
    indent,
  );
}

/** Unknown values are omitted, except for display and for Ansible. */
function isOmitted(data: Data, { redact, markTemplates }: JsonStyle): boolean {
  return !redact && !markTemplates && isSpecial(data) && data.special.kind === 'unknown';
}

function specialToJson(node: Node, style: JsonStyle, indent: string): string {
  if (style.redact || (node.kind !== 'string' && node.kind !== 'unsafe'))
    return nodeToJson(node, style, indent);
  return dataToJson(node.value, style, indent);
}

/** Builds an object from keys and serialized values, in the given order. */
export function jsonObject(
  pairs: readonly (readonly [string, string])[],
  { unit }: JsonStyle,
  indent: string,
): string {
  if (pairs.length === 0) return '{}';
  if (unit === '')
    return `{${pairs.map(([key, text]) => `${JSON.stringify(key)}: ${text}`).join(', ')}}`;
  const inner = indent + unit;
  return `{\n${pairs.map(([key, text]) => `${inner}${JSON.stringify(key)}: ${text}`).join(',\n')}\n${indent}}`;
}

/** Builds an array from serialized items. */
export function jsonList(items: readonly string[], { unit }: JsonStyle, indent: string): string {
  if (items.length === 0) return '[]';
  if (unit === '') return `[${items.join(', ')}]`;
  const inner = indent + unit;
  return `[\n${inner}${items.join(`,\n${inner}`)}\n${indent}]`;
}

/** Serializes host, group or tag names, which never need escaping. */
export function namesJson(names: readonly string[], style: JsonStyle, indent: string): string {
  const { open, between, close } = namePunctuation(style, indent);
  return names.length === 0 ? '[]' : `${open}${names.join(between)}${close}`;
}

/** The text before, between and after the names in a list that is not empty, including quotes. */
export function namePunctuation(
  { unit }: JsonStyle,
  indent: string,
): Readonly<Record<'open' | 'between' | 'close', string>> {
  return unit === ''
    ? { open: '["', between: '", "', close: '"]' }
    : { open: `[\n${indent}${unit}"`, between: `",\n${indent}${unit}"`, close: `"\n${indent}]` };
}

/** A float as Python's `json` writes it: `1.0`, `1e+16`, `5e-324`, `NaN`. */
export function pythonFloat(value: number): string {
  if (!Number.isFinite(value)) return String(value);
  if (Object.is(value, -0)) return '-0.0';
  const [digits = '0', exponentText = '0'] = value.toExponential().split('e');
  const exponent = Number(exponentText);
  if (exponent >= -4 && exponent < 16) {
    const fixed = String(value);
    return fixed.includes('.') ? fixed : `${fixed}.0`;
  }
  const width = String(Math.abs(exponent)).padStart(2, '0');
  return `${digits}e${exponent < 0 ? '-' : '+'}${width}`;
}

/** Quotes a string. For display, terminal control characters are escaped too. */
function quoted(text: string, { redact }: JsonStyle): string {
  const json = JSON.stringify(text);
  return redact ? escapeJson(json) : json;
}

function wrapped(key: string, value: string, style: JsonStyle, indent: string): string {
  return jsonObject([[key, quoted(value, style)]], style, indent);
}

function isList(data: Data): data is readonly Data[] {
  return Array.isArray(data);
}
