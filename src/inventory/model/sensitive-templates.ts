/**
 * Finds the content of `sensitive` files in a tree. Reads no definitions, because the files that
 * messages quote have errors. In case of doubt, a value is secret.
 */
import type { Secrets } from '../../base/diagnostics/conceal.js';
import { holdsSensitive, redacted } from '../../base/secrecy/secrecy.js';
import { type Entry, type MapNode, type Node, type Document } from '../../formats/yaml/node.js';
import { nearest } from '../../base/text/suggest.js';
import { isSpecial, type Data } from './component-data.js';

/** The fields of a sensitive file and of its template that are not secret. */
const publicFields: ReadonlySet<string> = new Set(
  'type path owner group mode selinux sensitive description file state validate'.split(' '),
);

const componentKeys: ReadonlySet<string> = new Set(['services', 'configs', 'processes']);

/** The maps of the sensitive files in an inventory file or a service file. */
export function findSensitiveFiles(root: Node | undefined): readonly MapNode[] {
  if (root?.kind !== 'map' || !root.source.text.includes('sensitive')) return [];
  const maps = new Set(
    root.entries.flatMap(({ key, value }) =>
      value.kind === 'map' && (componentKeys.has(key) || nearest(key, componentKeys) !== undefined)
        ? [value]
        : [],
    ),
  );
  for (const map of maps)
    for (const { value } of map.entries) if (value.kind === 'map') maps.add(value);
  return [...maps].filter(({ entries }) => isMarkedSensitive(entries));
}

/** The values of those files that must not be shown. */
export function findSensitiveTemplates(root: Node | undefined): readonly Node[] {
  return findSensitiveFiles(root).flatMap(secretValues);
}

/** Adds the content of the sensitive files in `documents` to the secrets of an inventory. */
export function withTemplates(secrets: Secrets, documents: readonly Document[]): Secrets {
  const templates = documents.flatMap(({ root }) => findSensitiveTemplates(root));
  return templates.length === 0
    ? secrets
    : { ...secrets, spans: [...secrets.spans, ...templates], templates };
}

function secretValues(node: Node): readonly Node[] {
  if (node.kind !== 'map') return [node];
  return node.entries.filter(isSecretField).flatMap(({ value }) => secretValues(value));
}

export function isSecretField({ key }: Pick<Entry, 'key'>): boolean {
  return !publicFields.has(key) && (key === 'inline' || nearest(key, publicFields) === undefined);
}

export function isMarkedSensitive(entries: readonly Entry[]): boolean {
  return entries.some(
    ({ key, value }) =>
      key === 'sensitive' && value.kind !== 'map' && !(value.kind === 'bool' && !value.value),
  );
}

/** The data of components as people may see it. */
export function redactTemplates(data: Data): Data {
  if (typeof data !== 'object' || Array.isArray(data)) return data;
  if (isSpecial(data)) return holdsSensitive(data.special) ? redacted : data;
  if (data instanceof Map)
    return new Map(
      [...(data as ReadonlyMap<string, Data>)].map(([key, value]) => [key, redactTemplates(value)]),
    );
  const fields = data as Fields;
  if (isSensitiveInline(fields))
    return { ...fields, template: { ...(fields.template as Fields), inline: redacted } };
  return Object.fromEntries(
    Object.entries(fields).map(([key, value]) => [
      key,
      value === undefined ? value : redactTemplates(value),
    ]),
  );
}

/** Whether any file of a service is sensitive and has its template in the inventory, or git-crypt protects a part. */
export function hasSensitiveTemplate(data: Data): boolean {
  if (typeof data !== 'object' || Array.isArray(data)) return false;
  if (isSpecial(data)) return holdsSensitive(data.special);
  if (data instanceof Map)
    return [...(data as ReadonlyMap<string, Data>).values()].some(hasSensitiveTemplate);
  const fields = data as Fields;
  return (
    isSensitiveInline(fields) ||
    Object.values(fields).some((value) => value !== undefined && hasSensitiveTemplate(value))
  );
}

type Fields = Readonly<Record<string, Data | undefined>>;

function isSensitiveInline({ sensitive, template }: Fields): boolean {
  return sensitive === true && (template as Fields | undefined)?.inline !== undefined;
}
