/**
 * The top-level sections of an inventory, and what the phases need to know about each. A new
 * section needs a row here, its fields in `inventory.schema.json`, and a reader in `inventory/model/build.ts`.
 */
import { findEntry, type Node } from '../../formats/yaml/node.js';

interface Section {
  /** Set if it can define names or hosts, which an error in it may hide: the kind of its value. */
  readonly definesNamesIn?: 'list' | 'map';
  /** True if an error in it can leave hosts without some of their variables. */
  readonly affectsLayers?: true;
  /** True if the inventories that use this one as an upstream read it. */
  readonly isPublic?: true;
  /** Text that is typical of the section in this format, and rare in other YAML files. */
  readonly typicalText?: RegExp;
}

export const sections: ReadonlyMap<string, Section> = new Map<string, Section>([
  ['plugin', {}],
  ['include', { definesNamesIn: 'list', affectsLayers: true, isPublic: true }],
  [
    'hosts',
    {
      definesNamesIn: 'list',
      affectsLayers: true,
      typicalText: /^\s*\[\s*\]|(?:- +|\{ *)["']?(?:name|each|tags|transport)["']?:/,
    },
  ],
  [
    'host_defaults',
    { definesNamesIn: 'map', affectsLayers: true, typicalText: /\b(?:tags|transport):/ },
  ],
  [
    'host_sources',
    { definesNamesIn: 'map', typicalText: /\btype: +(?:csv|json|terraform|ansible)\b/ },
  ],
  ['vars', { affectsLayers: true }],
  ['defaults', { affectsLayers: true }],
  [
    'tags',
    {
      definesNamesIn: 'map',
      affectsLayers: true,
      typicalText: /\b(?:order|includes|services|vars):|: \{\}/,
    },
  ],
  ['services', { definesNamesIn: 'map', typicalText: /\border: +-?\d|\b(?:binaries|processes):/ }],
  ['secret_sources', { typicalText: /\bfile:/ }],
  ['types', { isPublic: true }],
  ['variables', {}],
  ['upstreams', { isPublic: true, typicalText: /\bsource:/ }],
  ['exports', { isPublic: true, typicalText: /\b(?:type|value):/ }],
  ['state', { isPublic: true }],
  ['ansible', { typicalText: /\b(?:compose|groups|keyed_groups):/ }],
]);

/** Whether a top-level key looks like a group in Ansible's YAML inventory format. */
export function isAnsibleGroup(node: Node, field: string): boolean {
  if (field === 'all') return true;
  const value = node.kind === 'map' ? findEntry(node, field)?.value : undefined;
  return (
    value?.kind === 'map' &&
    value.entries.some(
      ({ key, value: { kind } }) => /^(?:hosts|children)$/.test(key) && kind === 'map',
    )
  );
}
