/**
 * Opens an inventory in Ansible's own formats for the commands. Its groups become tags whose order is
 * their depth; neither they nor the hosts have `vars`, because all values are layers.
 * Loads late: only unconverted inventories need it.
 */
import { memo, once } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { fileStart } from '../ask/log-diagnostics.js';
import { createEmptyInventory } from '../../inventory/model/empty-inventory.js';
import type { Host, Inventory, Name, Tag } from '../../inventory/model/inventory.js';
import type { LoadedInventory } from '../../pipeline.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { Span } from '../../base/source/source.js';
import { askAnsible, type AnsibleAnswer, type UnconvertedRequest } from './ask-ansible.js';
import { createInlineLister } from './host-layers.js';
import { createCrossCheck } from './cross-check.js';
import { resolveInventory, type ResolveOptions } from '../../inventory/resolve/resolve.js';
import type { Selection } from '../../inventory/resolve/select.js';
import type { OpenInventory } from '../layers/open-inventory.js';
import { viewAsPlay } from '../layers/play-view.js';
import { withPlaybookFolder } from '../vars-files/play-settings.js';
import type { Files } from '../files/files.js';

/** Without sources, or after an error, the inventory is empty. */
export async function loadUnconverted(
  machine: Files,
  request: UnconvertedRequest,
): Promise<Outcome<OpenInventory>> {
  const { system } = machine;
  const [first] = request.sources;
  const start = fileStart(system, first ?? '');
  const { value: answer, diagnostics } = await askAnsible(machine, request);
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
  const sources = answer.inventoryFiles;
  const workspace = {
    path: inventory.path,
    files: [],
    inclusions: [],
    documents: sources.map((source) => ({ source, root: undefined, usesMarkers: false })),
    complete: answer.isSound,
    upstreams: undefined,
    members: () => [],
    secrets: { spans: [], texts: new Set<string>() },
  };
  const sound = answer.isSound;
  const rest = { declarations: undefined, exports: [], sound, lacksLayer: () => false };
  const loaded = { workspace, inventory, ...rest };
  const loadWhole = once(
    async () => (await loadUnconverted(machine, { ...request, host: undefined })).value,
  );
  return { value: open(loaded, answer, loadWhole), diagnostics };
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

function open(
  loaded: LoadedInventory,
  answer: AnsibleAnswer,
  loadWhole: () => Promise<OpenInventory>,
): OpenInventory {
  const { files, reading, play } = answer;
  const { system } = files;
  const listInline = createInlineLister(system, answer);
  const isWhole = reading.hosts.every(([, json]) => json !== null);
  // Templates can read the inline variables of the hosts that Ansible was not asked about.
  const inline = isWhole ? [] : reading.assignments.map(([, , , name]) => name);
  const names = [...new Set([...reading.names, ...inline])].sort(byCodePoint);
  // A source that was not read may have the names that the others lack.
  const complete = answer.unreadSources.length === 0;
  const list = (selection: Selection): Outcome<ResolvedInventory> => {
    const { value, diagnostics } = resolveInventory(loaded.inventory, {
      ...asComplete,
      selection,
      complete,
    });
    const hosts = value.hosts.map((host) => ({ ...host, isAlone: true }));
    return { value: { ...value, hosts, names, ordinaryGroups: reading.groups }, diagnostics };
  };
  const written: OpenInventory = {
    format: 'ansible',
    files,
    loaded,
    path: loaded.inventory.path,
    sourceFiles: answer.inventoryFiles,
    isSound: answer.isSound,
    warnings: answer.warnings,
    unreadSources: answer.unreadSources,
    varsFiles: new Map(answer.varsFiles),
    loadWhole: isWhole ? undefined : loadWhole,
    select: list,
    listHosts: once(() => reading.hosts.map(([name]) => name)),
    listGroups: () => reading.groups,
    readSettings: (playbookDir) => withPlaybookFolder(system, play, playbookDir),
    listGroupLayers: (group) => listInline(group.name, group),
    findCarried: () => new Map(),
    listHostLayers: ({ host }) => ({ host: listInline(host.name) }),
  };
  const findLast = createCrossCheck(answer, written);
  const inventory: OpenInventory = {
    ...written,
    select(selection) {
      const { value, diagnostics } = list(selection);
      return { value: viewAsPlay(inventory, value).value, diagnostics };
    },
    listHostLayers: ({ host: { name } }) => ({
      host: listInline(name),
      last: findLast(name),
    }),
  };
  return inventory;
}

/** Nothing of our own format applies. */
const asComplete: Omit<ResolveOptions, 'selection' | 'complete'> = {
  usesMarkers: false,
  sound: true,
  lacksLayer: () => false,
  declared: [],
  referenceTypeOf: undefined,
  isStatic: false,
};
