/**
 * Presents an inventory in Ansible's own formats as a loaded inventory, so that the existing views
 * can show it. Groups become tags whose order is their depth.
 * Loads late: only ordinary inventories need it.
 */
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import { fileStart } from '../ask/log-diagnostics.js';
import { unusedVarsFiles } from '../ask/unused-files.js';
import { findVarsFiles } from '../ask/source-files.js';
import { createEmptyInventory } from '../../inventory/model/empty-inventory.js';
import type { Host, Inventory, Name, Tag } from '../../inventory/model/inventory.js';
import type { LoadedInventory } from '../../pipeline.js';
import type { System } from '../../base/platform/system.js';
import { listAllFiles } from '../../inventory/resolve/host-files.js';
import type { AnyInventory, OrdinaryReading } from '../../inventory/resolve/ordinary.js';
import type { ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import type { Variable } from '../../inventory/resolve/variables.js';
import type { Span } from '../../base/source/source.js';
import { askAnsible, type AnsibleAnswer, type OrdinaryRequest } from './ask-ansible.js';
import { createHostReader } from './host-layers.js';

/** Without sources, or after an error, the inventory is empty. */
export async function loadOrdinary(
  system: System,
  request: OrdinaryRequest,
): Promise<Outcome<LoadedInventory>> {
  const [first] = request.sources;
  const start = fileStart(system, first ?? '');
  const { value: answer, diagnostics } =
    first === undefined ? { value: undefined, diagnostics: [] } : await askAnsible(system, request);
  const empty = createEmptyInventory(start.source.path);
  const inventory: AnyInventory = {
    ...empty,
    ansible: {
      ...empty.ansible,
      serviceGroups: false,
      groupNames: 'verbatim',
      variableNames: 'verbatim',
    },
    ...(answer && { ...defineMembers(answer, start), ordinary: createReading(system, answer) }),
  };
  const sources = answer?.inventoryFiles ?? [];
  const workspace = {
    path: inventory.path,
    files: [],
    inclusions: [],
    documents: sources.map((source) => ({ source, root: undefined, usesMarkers: false })),
    complete: answer !== undefined,
    upstreams: undefined,
    members: () => [],
    secrets: { spans: [], texts: new Set<string>() },
  };
  const sound = answer !== undefined || first === undefined;
  const rest = { declarations: undefined, exports: [], sound, lacksLayer: () => false };
  return { value: { workspace, inventory, ...rest }, diagnostics };
}

function findUnusedFiles(
  system: System,
  { reading, varsFolders }: AnsibleAnswer,
): readonly Diagnostic[] {
  const owners = {
    groups: new Map(reading.groups.map((group) => [group.name, group])),
    hosts: reading.hosts.map(([name]) => name),
  };
  const files = findVarsFiles(varsFolders, owners);
  const unread = files.unread.filter(({ of, name }) => of !== 'host' || name !== 'localhost');
  return unusedVarsFiles(system, { ...files, unread }, owners);
}

function defineMembers(
  { reading, positions }: AnsibleAnswer,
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
      tags: { names: listed.map((group) => group.name), withSpans, places: withSpans },
      transport: undefined,
      vars: undefined,
      optOut: undefined,
      written: undefined,
    };
    return { name, definition, address: undefined };
  });
  return { hosts, tags: new Map(tags.map((tag) => [tag.name, tag])) };
}

function createReading(system: System, answer: AnsibleAnswer): OrdinaryReading {
  const { reading, plans, varsFiles, play, doubts } = answer;
  const readHost = createHostReader(system, answer);
  const names = reading.names.toSorted(byCodePoint);
  const ranks = new Map(names.map((name, rank) => [name, rank]));
  const allNames = new Map(names.map((name) => [name, name]));
  const addValues = (listed: ResolvedHost): ResolvedHost => {
    const { name: host } = listed.host;
    const variables = (): readonly Variable[] =>
      [...readHost(host).values]
        .map(([name, value]): Variable => {
          return { name, value, rank: ranks.get(name) ?? -1, scope: 'set', id: -1 };
        })
        .sort((a, b) => a.rank - b.rank);
    const sources = (plans.get(host)?.sources ?? []).flatMap((source) =>
      typeof source === 'string' ? [] : (varsFiles.get(source) ?? []),
    );
    const { mergesMaps } = play;
    const files = { sources, mergesMaps, names: allNames, carried: new Set<string>(), listed };
    return { ...listed, isAlone: true, variables, files };
  };
  return {
    groups: reading.groups,
    addValues: (resolved) => ({ ...resolved, names, hosts: resolved.hosts.map(addValues) }),
    listLayers: (host) => readHost(host).layers,
    listUnusedFiles: () => findUnusedFiles(system, answer),
    listUnread: ({ hosts }) => [
      ...doubts,
      ...listAllFiles(hosts).flatMap(({ unread }) => unread ?? []),
    ],
  };
}
