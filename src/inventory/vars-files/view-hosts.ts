/** What lies below and above the inventory's own values for each host: `defaults` and `group_vars` below, and `host_vars` above. */
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import { hasDefaults } from '../model/has-defaults.js';
import type { Inventory } from '../model/inventory.js';
import { variableName } from '../model/safe-name.js';
import { listDefaults } from '../resolve/defaults.js';
import { buildGroups } from '../resolve/groups.js';
import type { VarsFile } from '../resolve/host-files.js';
import type { RankedGroup } from '../resolve/layer.js';
import { overlayAlone } from '../resolve/overlay.js';
import { valuesByAnsibleName } from '../resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../resolve/resolved-host.js';
import type { HostBeside, ValueBeside } from '../resolve/values-beside.js';
import type { FilesBeside } from './files-beside.js';
import { findParents, rankGroups } from './group-ranks.js';

/** Some layers of variables, which are read from the top until a question is answered. */
export interface Stack {
  find(name: string): ValueBeside | undefined;
  findUnread(): VarsFile | undefined;
  /** The names of all variables that can be read. */
  listNames(): readonly string[];
}

export interface HostView extends HostBeside {
  /** Its groups without `all`, lowest first. */
  readonly groups: readonly RankedGroup[];
  /** Hosts with the same groups share it. */
  readonly below: Stack;
  readonly above: Stack;
  /** The value that the inventory itself gives. */
  findOwn(name: string): Node | undefined;
}

export interface HostViews {
  readonly inventory: Inventory;
  readonly files: FilesBeside;
  /** Group → its parents except `all`. */
  readonly parents: ReadonlyMap<string, readonly string[]>;
  readonly viewOf: (host: ResolvedHost) => HostView;
}

/** One map of variables. `file` is undefined for `defaults`. */
interface StackLayer {
  readonly vars: MapNode;
  readonly file: VarsFile | undefined;
}

export function viewHosts(files: FilesBeside, resolved: ResolvedInventory): HostViews {
  const { inventory } = resolved;
  const links = buildGroups(resolved);
  const groupsOf = rankGroups(links);
  const shared = new Map<readonly RankedGroup[], Stack>();
  const inAnsibleNames = oncePerObject((vars: MapNode): MapNode => {
    const rename = (entry: Entry): Entry => {
      const key = variableName(entry.key, inventory.ansible);
      return key === entry.key ? entry : { ...entry, key };
    };
    return { ...vars, entries: vars.entries.map(rename) };
  });
  function* listBelow(host: ResolvedHost, groups: readonly RankedGroup[]): Iterable<StackLayer> {
    for (const name of ['all', ...groups.map((group) => group.name)].reverse())
      yield* files.filesOf('group_vars', name).map(asLayer);
    if (!hasDefaults(inventory)) return;
    for (const { vars } of listDefaults(inventory, host).toReversed())
      yield { vars: inAnsibleNames(vars), file: undefined };
  }
  const viewOf = (host: ResolvedHost): HostView => {
    const { name } = host.host;
    const groups = groupsOf(name);
    const below = memo(shared, groups, () => openStack(files, () => listBelow(host, groups)));
    const above = openStack(files, () => files.filesOf('host_vars', name).map(asLayer));
    return viewHost(host, { groups, below, above }, { inventory, files });
  };
  return { inventory, files, parents: findParents(links), viewOf };
}

function asLayer(file: VarsFile): StackLayer {
  return { vars: file.vars, file };
}

/** `listLayers` starts with the highest. */
function openStack(files: FilesBeside, listLayers: () => Iterable<StackLayer>): Stack {
  const search = (name: string): ValueBeside | undefined => {
    let winner: ValueBeside | undefined;
    let unread: VarsFile | undefined;
    for (const { vars, file } of listLayers()) {
      if (file?.unread) unread ??= file;
      const entry = findEntry(vars, name);
      if (entry === undefined) continue;
      const value = winner ? overlayAlone(entry.value, winner.value) : entry.value;
      winner = { entry, file, ...winner, value, unread };
      if (!letsThrough(files, entry.value)) break;
    }
    return winner;
  };
  const values = new Map<string, ValueBeside | undefined>();
  return {
    find: (name) => memo(values, name, search),
    findUnread: () => [...listLayers()].find(({ file }) => file?.unread)?.file,
    listNames: () => [...listLayers()].flatMap(({ vars }) => vars.entries.map(({ key }) => key)),
  };
}

/** Whether Ansible keeps something of the value below this one. */
function letsThrough(files: FilesBeside, value: Node | undefined): boolean {
  return value === undefined || (value.kind === 'map' && files.mergesMaps());
}

function viewHost(
  host: ResolvedHost,
  layers: Pick<HostView, 'groups' | 'below' | 'above'>,
  { inventory: { ansible }, files }: Pick<HostViews, 'inventory' | 'files'>,
): HostView {
  const { below, above } = layers;
  const ownValues = once(() => valuesByAnsibleName(host, ansible));
  const findOwn = (name: string): Node | undefined => ownValues().get(name);
  const findWinner = (name: string): ValueBeside | undefined => {
    const high = above.find(name);
    if (!letsThrough(files, high?.value)) return high;
    const own = findOwn(name);
    const low = letsThrough(files, own) ? below.find(name) : undefined;
    const top = high ?? low;
    if (top === undefined) return undefined;
    const value = [low?.value, own, high?.value]
      .filter((part) => part !== undefined)
      .reduce((lower, higher) => overlayAlone(lower, higher));
    return { ...top, value, unread: above.findUnread() ?? low?.unread };
  };
  const findAboveShared = (name: string): ValueBeside | undefined => {
    const { vars } = host.host.definition;
    if (ansible.variables === 'hosts' || (vars && findEntry(vars, name))) return undefined;
    const low = below.find(name);
    return low?.file && low;
  };
  return {
    ...layers,
    findOwn,
    findWinner,
    findPossibleWinner: (name) => findWinner(name) ?? findAboveShared(name),
    findUnread: () => above.findUnread() ?? below.findUnread(),
  };
}
