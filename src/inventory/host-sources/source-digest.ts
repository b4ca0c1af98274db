/**
 * Digests of what decides the records of a source. They ignore comments, layout, the order of keys,
 * and the options that only judge an answer. Snapshots store them, so they must never change.
 */
import { byCodePoint } from '../../base/data/order.js';
import { readSource } from '../load/read-source.js';
import type { HostSource } from '../model/host-source.js';
import { nonEmptyTextAt } from '../model/read.js';
import type { System } from '../../base/platform/system.js';
import { resolveDeclared } from '../../base/source/path-from.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import { parseDocument } from '../../formats/yaml/read/parse.js';
import { typeKey } from '../types/data.js';
import { builtIns, type Type } from '../types/type.js';
import { alternativesOf } from './field-values.js';

const ignoredOptions: ReadonlySet<string> = new Set([
  'description',
  'expect',
  'timeout',
  'max_age',
  'allow_warnings',
  'invalid',
  // These two are added in a form that ignores their spelling.
  'fields',
  'where',
]);

/**
 * Stored values are checked against their types whenever they are read, so a type counts only as
 * far as it converts them. With `invalid: skip`, it also decides which records are stored.
 */
export function digestDeclaration({ options, fields, where, skipsInvalid }: HostSource): string {
  const entries = options.entries.filter(({ key }) => !ignoredOptions.has(key));
  const declaredFields = [...fields]
    .sort((a, b) => byCodePoint(a.name, b.name))
    .map(({ name, from, type, separators = [] }) => [
      name,
      from?.value.trim() ?? name,
      skipsInvalid ? typeKey(type) : describeShape(type),
      ...[...separators].sort(byCodePoint),
    ]);
  return sha256([
    canonical({ ...options, entries }),
    where?.value.trim() ?? null,
    skipsInvalid,
    declaredFields,
  ]);
}

/** The digest of the plugin's file of an `ansible` source; undefined if there is none to read. */
export function digestPluginFile(system: System, { options }: HostSource): string | undefined {
  const inventory = nonEmptyTextAt(options, 'inventory');
  if (inventory === undefined || !/\.ya?ml$/.test(inventory.value)) return undefined;
  const path = resolveDeclared(inventory);
  const { value: source } = readSource(system, path, path);
  const root =
    source && /^["']?plugin["']?:|^\{/m.test(source.text)
      ? parseDocument(source).value.root
      : undefined;
  return root?.kind === 'map' && findEntry(root, 'plugin') ? sha256(canonical(root)) : undefined;
}

function describeShape(type: Type): string {
  const shapes = alternativesOf(type).flatMap((member): string[] => {
    if (member.kind === 'list') return [`list<${describeShape(member.item)}>`];
    if (member.kind === 'enum') return member.values.map(({ kind }) => kind);
    if (member.kind !== 'built-in') return ['map'];
    if (member.name === 'port' || member.name === 'integer') return ['int'];
    return [builtIns[member.name] === undefined ? member.name : 'string'];
  });
  return [...new Set(shapes)]
    .filter((shape) => shape !== 'null')
    .sort(byCodePoint)
    .join('|');
}

function canonical(node: Node): unknown {
  switch (node.kind) {
    case 'map':
      return {
        map: [...node.entries]
          .sort((a, b) => byCodePoint(a.key, b.key))
          .map(({ key, value }) => [key, canonical(value)]),
      };
    case 'list':
      return node.items.map(canonical);
    default:
      return 'value' in node ? String(node.value) : null;
  }
}

function sha256(data: unknown): string {
  const hash = process.getBuiltinModule('node:crypto').createHash('sha256');
  return `sha256:${hash.update(JSON.stringify(data)).digest('hex')}`;
}
