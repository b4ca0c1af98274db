/**
 * What a typed inventory says, in Ansible's names: the variables that each group sets, and the final
 * values of each host. It is the input of `place-values.ts`, and knows nothing of `group_vars`.
 */
import { layersOf } from '../../ansible/layers/host-layers.js';
import { completeForAnsible } from '../../ansible/output/host-carriers.js';
import { secretVariablesOf } from '../../ansible/output/secret-variables.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { reachableFrom } from '../../base/data/reachable.js';
import { spanOf, type Span } from '../../base/source/source.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { isWrittenBy } from '../../inventory/model/host-owner.js';
import type { Host, Inventory, Name, Tag } from '../../inventory/model/inventory.js';
import { ownJump } from '../../inventory/model/jumps.js';
import { constructedGroup, variableName } from '../../inventory/model/safe-name.js';
import { listNamesOfGroup, listTagGroups } from '../../inventory/model/tag-groups.js';
import { hasFields, type TransportLayer } from '../../inventory/model/transport.js';
import { derivedSocketValue } from '../../inventory/resolve/control-path.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { transportVariables, writtenVariables } from '../../inventory/resolve/transport.js';
import { createMerger } from '../../inventory/resolve/variables.js';
import { listKeptTransports } from '../../inventory/resolve/transport-kinds.js';
import { valueKey } from './values.js';
import { listAllDefaults } from '../../inventory/resolve/defaults.js';
import { splitDefaults } from '../../ansible/layers/default-layers.js';

export const jumpVariable = 'ansible_ssh_common_args';

/** A variable that a tag sets, or the inventory for `all`. */
export interface GroupSetting {
  /** What a host with no other tag gets. Undefined if only the hosts can tell, as for a jump through a host. */
  readonly value: Node | undefined;
  /** Where it is written, and how. Undefined for one of our own variables. */
  readonly written: { readonly span: Span; readonly value: Node | undefined } | undefined;
  /** Set for a `proxy_jump`, and for `proxy_jump: null`. */
  readonly jump?: 'sets' | 'drops';
}

export interface TypedGroup {
  /** Undefined for `all`, and for the second name of a tag. */
  readonly tag: Tag | undefined;
  /** For the second name of a tag: the main one. */
  readonly sameAs?: string;
  /** In written order. */
  readonly settings: ReadonlyMap<string, GroupSetting>;
}

export interface HostValue {
  readonly value: Node;
  /** `vars` and `transport` are those of the host or its amendments. `derived` is made for this host alone. */
  readonly origin: 'vars' | 'transport' | 'derived' | 'inherited';
  /** For `vars`: the key, and what the host would get without it. */
  readonly key?: Span;
  readonly inherited?: Node | undefined;
  /** True for the arguments that undo the jump of a group. Only `place-values.ts` adds them. */
  readonly isNoJump?: true;
}

export interface TypedHost {
  readonly host: Host;
  /** Those of its transport come first, then its own `vars` in written order. */
  readonly values: ReadonlyMap<string, HostValue>;
}

export interface TypedValues {
  /** `all` and the groups of tags. */
  readonly groups: ReadonlyMap<string, TypedGroup>;
  /** Group → its `defaults`, which stay inline. Both names of a tag have them. */
  readonly defaults: ReadonlyMap<string, ReadonlyMap<string, Entry>>;
  readonly hosts: readonly TypedHost[];
  /** What a host without `ansible_ssh_common_args` passes to ssh: the `ssh_common_args` of Ansible's settings, or nothing. */
  readonly directArguments: string;
}

type MergeTags = (tags: readonly Tag[]) => ReadonlyMap<string, Node>;

/** `ownNames` are those of our `inventory_…` variables that the hosts must keep. */
export function readTypedValues(
  resolved: ResolvedInventory,
  ownNames: ReadonlySet<string>,
  directArguments: string,
): TypedValues {
  const { inventory, hosts } = completeForAnsible(resolved);
  const mergeTags = tagMerger(inventory);
  const typedHosts = hosts.map((host) => readHost(host, inventory, mergeTags, ownNames));
  const defaults = new Set(
    hosts.flatMap(({ host }) => host.definition.inherited ?? []).filter(isDefault),
  );
  const all = new Map([
    ...[...defaults].flatMap((layer) => transportSettings(layer, directArguments)),
    ...varsSettings(inventory.vars, mergeTags([]), inventory),
    ...[...ownNames].map(ownSetting),
  ]);
  const groups = new Map<string, TypedGroup>([['all', { tag: undefined, settings: all }]]);
  for (const tag of [...inventory.tags.values()].sort(byOrder)) {
    const merged = mergeTags(withIncluded(tag, inventory));
    const settings = new Map([
      ...tagTransportSettings(tag, directArguments),
      ...varsSettings(tag.vars ? [tag.vars] : [], merged, inventory),
      ...[...ownNames].filter((name) => changesOwnVariable(tag, name)).map(ownSetting),
    ]);
    const [main = tag.name, second] = listGroupsWithValues(tag, resolved);
    groups.set(main, { tag, settings });
    if (second !== undefined) groups.set(second, { tag: undefined, sameAs: main, settings });
  }
  return { groups, defaults: readDefaults(resolved), hosts: typedHosts, directArguments };
}

function readDefaults({ inventory, hasRenamedGroups }: ResolvedInventory): TypedValues['defaults'] {
  return new Map(
    listAllDefaults(inventory).flatMap((defaults) => {
      const entries = splitDefaults(inventory, defaults).flatMap((map) => map.entries);
      const byName = new Map(entries.map((entry) => [entry.key, entry]));
      return listNamesOfGroup(defaults.group.name, inventory).map(
        (name) => [hasRenamedGroups === true ? constructedGroup(name) : name, byName] as const,
      );
    }),
  );
}

/**
 * The names of a tag's group in a play, after `force_valid_group_names`. The main name gives the values to all listed
 * hosts, so the second one needs them only for hosts that a play adds.
 */
function listGroupsWithValues(
  { name }: Tag,
  { inventory, hasRenamedGroups }: ResolvedInventory,
): readonly string[] {
  const groups = listTagGroups(name, inventory).slice(0, inventory.ansible.groupVariables ? 2 : 1);
  return hasRenamedGroups === true ? [...new Set(groups.map(constructedGroup))] : groups;
}

function isDefault({ owner }: TransportLayer): boolean {
  return owner === 'host_defaults';
}

function byOrder(left: Tag, right: Tag): number {
  return left.order - right.order || byCodePoint(left.name, right.name);
}

function withIncluded(tag: Tag, { tags }: Inventory): readonly Tag[] {
  const listIncluded = ({ includes }: Tag): Tag[] =>
    includes.flatMap(({ name }) => tags.get(name) ?? []);
  return [...reachableFrom([tag], listIncluded)].sort(byOrder);
}

/** Returns a function that merges the inventory's `vars` with those of some tags, which are sorted by order. */
function tagMerger(inventory: Inventory): MergeTags {
  const ignore = (): undefined => undefined;
  const merger = createMerger(inventory, true, {
    marked: ignore,
    duplicate: ignore,
    badAppend: ignore,
  });
  return oncePerObject(
    (tags: readonly Tag[]) =>
      new Map(
        merger
          .settled(merger.ofTags(tags))
          .map(({ name, value }) => [variableName(name, inventory.ansible), value]),
      ),
  );
}

type NamedSetting = readonly [name: string, setting: GroupSetting];

/** A variable that is `!unset` has no setting. */
function varsSettings(
  layers: readonly MapNode[],
  merged: ReadonlyMap<string, Node>,
  { ansible }: Inventory,
): NamedSetting[] {
  return layers
    .flatMap(({ entries }) => entries)
    .flatMap((entry): NamedSetting[] => {
      const name = variableName(entry.key, ansible);
      const value = merged.get(name);
      return value ? [[name, { value, written: { span: entry, value: entry.value } }]] : [];
    });
}

/** The settings of a tag's transport, without those that an amendment removes with a null. */
function tagTransportSettings(tag: Tag, directArguments: string): NamedSetting[] {
  const settings = new Map<string, GroupSetting>();
  for (const layer of listKeptTransports(tag)) {
    const written = writtenVariables(layer.transport, { address: undefined, jump: undefined });
    for (const { name, value } of written) if (value.kind === 'null') settings.delete(name);
    for (const [name, setting] of transportSettings(layer, directArguments))
      settings.set(name, setting);
  }
  return [...settings];
}

function transportSettings(layer: TransportLayer, directArguments: string): NamedSetting[] {
  const { transport } = layer;
  const settings = writtenVariables(transport, { address: undefined, jump: undefined })
    .filter(({ value }) => value.kind !== 'null')
    .map(({ name, value }): NamedSetting => [name, { value, written: { span: value, value } }]);
  const jump = ownJump(layer);
  if (jump !== undefined && jump.value.kind !== 'null') {
    const value = new Map(settings).get(jumpVariable)?.value;
    return [...settings, [jumpVariable, { value, written: { span: jump, value }, jump: 'sets' }]];
  }
  const dropsJump = hasFields(transport) ? jump !== undefined : transport?.dropsJump;
  if (dropsJump !== true || new Map(settings).has(jumpVariable)) return settings;
  const value = noJump(layer.span, directArguments);
  const written = jump && { span: jump, value };
  return [...settings, [jumpVariable, { value, written, jump: 'drops' }]];
}

/** Ansible cannot unset the jump of a group, but the arguments that apply without one have the same effect. */
export function noJump(span: Span, directArguments: string): Node {
  return { kind: 'string', value: directArguments, ...spanOf(span) };
}

function ownSetting(name: string): NamedSetting {
  return [name, { value: undefined, written: undefined }];
}

function changesOwnVariable({ services }: Tag, name: string): boolean {
  return name === 'inventory_tags' || (name === 'inventory_services' && services.length > 0);
}

function readHost(
  resolved: ResolvedHost,
  inventory: Inventory,
  mergeTags: MergeTags,
  ownNames: ReadonlySet<string>,
): TypedHost {
  const { host, composed, tags } = resolved;
  const received = new Map(valuesByAnsibleName(resolved, inventory.ansible));
  // They are written beside the templates that read them, wherever those end up.
  for (const { name } of secretVariablesOf(resolved)) received.delete(name);
  const values = new Map<string, HostValue>();
  const add = (name: string, parts: Omit<HostValue, 'value'>): void => {
    const value = received.get(name);
    if (value !== undefined) memo(values, name, () => ({ value, ...parts }));
  };
  const isComposed = (name: string): boolean => composed.some((each) => each.name === name);
  const transport = transportVariables(host).filter(({ name }) => !isComposed(name));
  for (const { name, value } of transport)
    if (value !== derivedSocketValue(host, name)) {
      received.set(name, shareWithinEntry(host, value));
      add(name, { origin: isWrittenBy(host.definition, value) ? 'transport' : 'inherited' });
    }
  for (const { name } of [...composed, ...transport]) add(name, { origin: 'derived' });
  for (const key of host.definition.vars?.entries ?? []) {
    const name = variableName(key.key, inventory.ansible);
    add(name, { origin: 'vars', key, inherited: mergeTags(tags).get(name) });
  }
  for (const name of received.keys()) add(name, { origin: 'inherited' });
  for (const { key, value } of ownNames.size === 0 ? [] : listOwnVariables(resolved, inventory))
    if (ownNames.has(key)) values.set(key, { value, origin: 'inherited' });
  return { host, values };
}

const valuesOfEntry = oncePerObject((_name: Name) => new Map<string, Node>());

/** Gives the hosts of a range one node for the same field of their transport, as they have for their `vars`. */
function shareWithinEntry({ definition }: Host, value: Node): Node {
  return memo(valuesOfEntry(definition.name), `${value.start} ${valueKey(value)}`, () => value);
}

function listOwnVariables(host: ResolvedHost, inventory: Inventory): readonly Entry[] {
  return layersOf(host, inventory).find(({ kind }) => kind === 'tool')?.vars.entries ?? [];
}
