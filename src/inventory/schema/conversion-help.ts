/** Suggests a correction for a list, number or boolean field whose value is in another form. */
import type { Help } from '../../base/diagnostics/suggestion.js';
import { writeText } from '../../formats/yaml/advice.js';
import { findEntry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { textAt } from '../../base/source/source.js';
import type { DataLocation, Schema } from './locate.js';
import { inlineText } from './inline-text.js';

/** Common spellings of booleans, mapped to `true` or `false`. */
const booleans: ReadonlyMap<string, string> = new Map([
  ...['true', 'yes', 'on', '1'].map((text) => [text, 'true'] as const),
  ...['false', 'no', 'off', '0'].map((text) => [text, 'false'] as const),
]);

/** Suggests a corrected value for the field `name`; undefined if the intent is unclear. */
export function conversionHelp({ node, schema }: DataLocation, name: string): Help | undefined {
  if (takes(schema, 'array')) return listHelp(node, schema, name);
  const text = scalarText(node);
  if (text === undefined || takes(schema, 'string')) return undefined;
  if (takes(schema, 'integer')) {
    const whole = /^([+-]?\d+)(?:\.0*)?$/.exec(text)?.[1];
    return whole === undefined ? undefined : correction(node, name, String(BigInt(whole)));
  }
  const corrected = takes(schema, 'boolean') ? booleans.get(text.toLowerCase()) : undefined;
  return corrected && correction(node, name, corrected);
}

function takes({ type }: Schema, name: string): boolean {
  return [type].flat().includes(name);
}

function scalarText(node: Node): string | undefined {
  if (node.kind === 'string') return node.value;
  return node.kind === 'int' || node.kind === 'float' ? inlineText(node) : undefined;
}

function correction(node: Node, name: string, corrected: string): Help {
  const isQuoted = node.kind === 'string' && node.value === corrected;
  return writeText(corrected, {
    verb: isQuoted ? 'write it without quotes:' : 'write',
    lead: `${name}: `,
    isCertain: isQuoted && !textAt(node).includes('${'),
  });
}

/** Suggests wrapping a single value in brackets, or converting a map's entries to list items. */
function listHelp(node: Node, schema: Schema, name: string): Help | undefined {
  if (node.kind === 'map') {
    const items = itemsOf(node, schema, name);
    return items && writeText(`[${items.join(', ')}]`, { lead: `${name}: ` });
  }
  const valueText = node.kind === 'string' ? inlineText(node) : undefined;
  const item = definesHosts(schema, name) ? `{name: ${valueText ?? ''}}` : valueText;
  return (
    valueText &&
    writeText(`[${item ?? ''}]`, { lead: `${name}: `, isCertain: /^[\w./-]+$/.test(valueText) })
  );
}

function itemsOf(node: MapNode, schema: Schema, name: string): readonly string[] | undefined {
  if (node.entries.length === 0) return [];
  if (definesHosts(schema, name))
    return allDefined(node.entries.map(({ key, value }) => hostItem(key, value)));
  const isSet = node.entries.every(({ value }) => isEmpty(value));
  if (schema.items?.type === 'string')
    return isSet
      ? node.entries.map(({ source, start, end }) => source.text.slice(start, end))
      : undefined;
  const valueText = inlineText(node);
  return valueText === undefined ? undefined : [valueText];
}

/** The `hosts` of a tag only name them. */
function definesHosts(schema: Schema, name: string): boolean {
  return name === 'hosts' && schema.items?.type !== 'string';
}

function allDefined(items: readonly (string | undefined)[]): readonly string[] | undefined {
  const definedItems = items.filter((item) => item !== undefined);
  return definedItems.length === items.length ? definedItems : undefined;
}

/**
 * Converts a host from Ansible's YAML format, where the name is a key and its value holds the
 * variables.
 */
function hostItem(name: string, value: Node): string | undefined {
  if (isEmpty(value)) return `{name: ${name}}`;
  const valueText = inlineText(value);
  if (valueText === undefined || value.kind !== 'map') return undefined;
  const isHost = ['tags', 'transport', 'vars'].some((field) => findEntry(value, field));
  return isHost ? `{name: ${name}, ${valueText.slice(1)}` : `{name: ${name}, vars: ${valueText}}`;
}

function isEmpty(node: Node): boolean {
  return node.kind === 'null' || (node.kind === 'map' && node.entries.length === 0);
}
