/**
 * The variables of `all` and of the groups of tags under `group_variables: true`, for hosts that a
 * play adds (`docs/ansible.md`, "Hosts that a play adds"). Listed hosts have every variable
 * themselves, which overrides those of groups. Whatever could still change their values is omitted.
 * Loads late: only inventories with this setting need it.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { byCodePoint } from '../../base/data/order.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { withDisabled } from '../model/disabled-hosts.js';
import type { Inventory, Tag } from '../model/inventory.js';
import { tagGroup, variableName } from '../model/safe-name.js';
import { listTagGroups } from '../model/tag-groups.js';
import { settle } from './overlay.js';
import type { ResolvedInventory } from './resolve.js';
import { unify } from './unify.js';
import { withWholeLists } from './whole-lists.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';

/** On a group, it would change the order in which Ansible reads `group_vars`. */
const priority = 'ansible_group_priority';

/** Group → its variables, sorted by their names in Ansible. Groups without any are omitted. */
export function findGroupVariables(
  resolved: ResolvedInventory,
): ReadonlyMap<string, ReadonlyMap<string, Node>> {
  const { inventory } = resolved;
  const { vars, tags, ansible } = inventory;
  const [undone, mixed] = [findUndone(inventory), findMixedTags(resolved)];
  const collect = (layers: readonly (MapNode | undefined)[]): ReadonlyMap<string, Node> => {
    const values = new Map<string, Node>();
    for (const { key, value } of layers.flatMap((layer) => layer?.entries ?? [])) {
      if (undone.has(key) || key === priority) continue;
      const name = variableName(key, ansible);
      const peer = values.get(name);
      values.set(name, peer === undefined ? value : unify(peer, value));
    }
    const sorted = [...values].sort(([left], [right]) => byCodePoint(left, right));
    return new Map(sorted.map(([name, value]) => [name, settle(value) ?? value]));
  };
  const groups = [
    ['all', collect(vars)] as const,
    ...[...tags.values()]
      .filter((tag) => !mixed.has(tag))
      .flatMap((tag) => {
        const values = collect([withWholeLists(inventory, tag)]);
        return listTagGroups(tag.name, inventory).map((group) => [group, values] as const);
      }),
  ];
  return new Map(groups.filter(([, values]) => values.size > 0));
}

/** Warns about each variable and each tag whose values stay off the groups. */
export function findOmittedFromGroups(resolved: ResolvedInventory): Diagnostic[] {
  const { vars, tags } = resolved.inventory;
  const layers = [...vars, ...[...tags.values()].map((tag) => tag.vars)];
  const shared = new Set(
    layers
      .flatMap((layer) => layer?.entries ?? [])
      .filter(({ value }) => value.kind !== 'unset')
      .map(({ key }) => key),
  );
  const variables = [...findUndone(resolved.inventory)]
    .filter(([name]) => shared.has(name))
    .map(([name, entry]) => {
      const [marker, cure] = isMap(entry)
        ? ['`!replace`, since Ansible merges maps', 'remove `hash_behaviour = merge`']
        : ['`!unset`', 'set another value instead of `!unset`'];
      return diagnostic(
        'ansible/not-on-group',
        entry,
        `hosts that a play adds do not get \`${name}\`: on a group, it would undo this ${marker}`,
        { help: `${cure}, or set the variable in the play` },
      );
    });
  const groups = [...findMixedTags(resolved)]
    .filter((tag) => (tag.vars?.entries.length ?? 0) > 0)
    .map((tag) =>
      diagnostic(
        'ansible/not-on-group',
        tag,
        `hosts that a play adds do not get the variables of \`${tag.name}\`: its group also has the hosts of \`keyed_groups\`, which lack the tag`,
        { help: 'choose a `parent_group` that is not a tag with variables' },
      ),
    );
  return [...variables, ...groups];
}

/**
 * Variable → the first marker, at any depth, that a value on a group would undo. That is any `!unset`. If Ansible merges
 * maps, it is also a `!replace` of a variable that is a map in another shared layer.
 */
function findUndone(inventory: Inventory): ReadonlyMap<string, Entry> {
  const { vars, tags, hosts, mergesMaps } = withDisabled(inventory);
  const shared = [...vars, ...[...tags.values()].map((tag) => tag.vars)];
  const ofHosts = [...new Set(hosts.map(({ definition }) => definition))].map((host) => host.vars);
  const maps = groupedBy(
    mergesMaps ? shared.flatMap((layer) => layer?.entries.filter(isMap) ?? []) : [],
    ({ key }) => key,
  );
  const undone = new Map<string, Entry>();
  for (const layer of [...shared, ...ofHosts])
    for (const entry of layer?.entries ?? []) {
      if (undone.has(entry.key)) continue;
      const hasRival = maps.get(entry.key)?.some((other) => other !== entry) === true;
      const marked = findMarked(entry, hasRival);
      if (marked !== undefined) undone.set(entry.key, marked);
    }
  return undone;
}

function isMap({ value }: Entry): boolean {
  return value.kind === 'map';
}

function findMarked(entry: Entry, countsReplace: boolean): Entry | undefined {
  const { value } = entry;
  if (value.kind === 'unset') return entry;
  if (value.kind !== 'map') return undefined;
  if (countsReplace && value.marker !== undefined) return entry;
  return value.entries
    .map((inner) => findMarked(inner, countsReplace))
    .find((marked) => marked !== undefined);
}

/** The tags whose groups have hosts without the tag: parents of keyed groups, and the tags that they include. */
function findMixedTags({ inventory, groups }: ResolvedInventory): ReadonlySet<Tag> {
  const { tags, ansible } = inventory;
  const mixed = new Set(
    [...tags.values()].filter(({ name }) => groups.has(tagGroup(name, ansible))),
  );
  for (const { includes } of mixed)
    for (const { name } of includes) {
      const included = tags.get(name);
      if (included !== undefined) mixed.add(included);
    }
  return mixed;
}
