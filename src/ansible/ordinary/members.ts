/**
 * The hosts and groups of an ordinary inventory in the form of a `ResolvedInventory`, a public type
 * that calls a group a tag. Its order is its depth. Nothing has `vars`, because all values are layers.
 */
import { memo } from '../../base/data/memo.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { nowhere, type Span } from '../../base/source/source.js';
import { createEmptyInventory } from '../../inventory/model/empty-inventory.js';
import type { Host, Inventory, Name, Tag } from '../../inventory/model/inventory.js';
import { resolveInventory, type ResolveOptions } from '../../inventory/resolve/resolve.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { Selection } from '../../inventory/resolve/select.js';
import type { AnsibleAnswer } from './ask-ansible.js';

interface Members extends Pick<AnsibleAnswer, 'unreadSources'> {
  readonly reading: Pick<AnsibleAnswer['reading'], 'groups' | 'hosts'>;
  readonly positions: Pick<AnsibleAnswer['positions'], 'findMention'>;
}

/** For one host without groups, which no file lists. */
export function createLoneSelector(
  host: string,
  names: readonly string[],
): ReturnType<typeof createSelector> {
  const positions = { findMention: () => undefined };
  return createSelector(
    { reading: { groups: [], hosts: [[host, null]] }, positions, unreadSources: [] },
    nowhere,
    names,
  );
}

/** `start` stands for every place that is not known. `names` are those of the variables. */
export function createSelector(
  answer: Members,
  start: Span,
  names: readonly string[],
): (selection: Selection) => Outcome<ResolvedInventory> {
  const empty = createEmptyInventory(start.source.path);
  const inventory: Inventory = {
    ...empty,
    ansible: {
      ...empty.ansible,
      serviceGroups: false,
      groupNames: 'verbatim',
      variableNames: 'verbatim',
    },
    ...defineMembers(answer, start),
  };
  // A source that was not read may have the names that the others lack.
  const complete = answer.unreadSources.length === 0;
  const ordinaryGroups = answer.reading.groups;
  return (selection) => {
    const options = { ...withoutOwnFormat, selection, complete };
    const { value, diagnostics } = resolveInventory(inventory, options);
    const hosts = value.hosts.map((host) => ({ ...host, isAlone: true }));
    return { value: { ...value, hosts, names, ordinaryGroups }, diagnostics };
  };
}

function defineMembers(
  { reading, positions }: Members,
  start: Span,
): Pick<Inventory, 'hosts' | 'tags'> {
  const groups = reading.groups.filter(({ name }) => name !== 'all' && name !== 'ungrouped');
  const locate = (kind: 'group' | 'host', name: string, parent?: string): Name => ({
    ...(positions.findMention(kind, name, parent) ?? start),
    name: parent ?? name,
  });
  const parents = { group: new Map<string, Name[]>(), host: new Map<string, Name[]>() };
  for (const { name, hosts, children } of groups) {
    for (const host of hosts) memo(parents.host, host, () => []).push(locate('host', host, name));
    for (const child of children)
      memo(parents.group, child, () => []).push(locate('group', child, name));
  }
  const depths = new Map(reading.groups.map(({ name, depth }) => [name, depth]));
  const tags = groups.map(({ name }): Tag => ({
    ...locate('group', name),
    order: depths.get(name) ?? 1,
    orderKnown: true,
    includes: parents.group.get(name) ?? [],
    services: [],
    vars: undefined,
  }));
  const hosts = reading.hosts.map(([name]): Host => {
    const listed = parents.host.get(name) ?? [];
    const withSpans = (): readonly Name[] => listed;
    const definition = {
      name: locate('host', name),
      tags: { names: listed.map((group) => group.name), withSpans },
      transport: undefined,
      vars: undefined,
      optOut: undefined,
      written: undefined,
    };
    return { name, definition, address: undefined };
  });
  return { hosts, tags: new Map(tags.map((tag) => [tag.name, tag])) };
}

const withoutOwnFormat: Omit<ResolveOptions, 'selection' | 'complete'> = {
  files: [],
  usesMarkers: false,
  sound: true,
  lacksLayer: () => false,
  declared: [],
  referenceTypeOf: undefined,
  isStatic: false,
  // These hosts have no transports or `vars`, and so no routes.
  ssh: { readSettings: () => ({}), findFolder: () => ({ path: '', room: 0 }) },
};
