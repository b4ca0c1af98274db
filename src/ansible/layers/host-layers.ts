/** The layers of a host's variables, lowest first, with the location of every value. `explain` uses them. */
import { secretVariablesOf } from '../output/secret-variables.js';
import type { Inventory, Tag } from '../../inventory/model/inventory.js';
import { serviceData } from '../../inventory/resolve/service-data.js';
import { tagGroup } from '../../inventory/model/safe-name.js';
import { listTagEntries } from '../../inventory/model/tag-entries.js';
import type { Membership } from '../../inventory/resolve/constructed-groups.js';
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import type { Assignment } from '../../inventory/resolve/services.js';
import type { Entry, MapNode, Node } from '../../formats/yaml/node.js';
import { byCodePoint } from '../../base/data/order.js';
import { pathFrom } from '../../base/source/path-from.js';
import { spanOf, type Span } from '../../base/source/source.js';
import type { Layer } from '../../inventory/resolve/layer.js';
import { transportLayersOf } from './transport-layers.js';

export type { Layer } from '../../inventory/resolve/layer.js';

/**
 * Returns a host's layers: the inventory's `vars`, the tags by order, the host's own `vars`, its
 * transport, the results of expressions, and the variables that the program adds. Groups created by
 * expressions appear under `group_names`, as a map from name to expression. If the host has
 * been through `play-view.ts`, its files and the layers of its play are among them.
 */
export function layersOf(resolved: ResolvedHost, inventory: Inventory): readonly Layer[] {
  const { host, tags, composed, files } = resolved;
  if (files !== undefined) return files.listLayers();
  const { definition } = host;
  const span = definition.name;
  const tagGroups = new Set(tags.map((tag) => tagGroup(tag.name, inventory.ansible)));
  const layers: (Layer | undefined)[] = [
    ...listSharedLayers(inventory, tags),
    layer('host', (definition.amended?.original ?? definition).vars),
    ...(definition.amended?.by ?? []).map(
      ({ vars, entry }) =>
        vars && { kind: 'host' as const, name: entry?.amends?.value, order: 1, vars },
    ),
    ...transportLayersOf(host),
    composed.length === 0
      ? undefined
      : layer(
          'compose',
          mapNode(
            span,
            composed.map(({ name, value }) => entry(name, replacing(value))),
          ),
        ),
    ...groupLayers(
      span,
      resolved.constructedGroups().filter(({ group }) => !tagGroups.has(group)),
    ),
    layer('tool', toolVariables(resolved, inventory)),
  ];
  return layers.filter((layer) => layer !== undefined);
}

/** The inventory's `vars`, and those of these tags and of their amendments. */
export function listSharedLayers({ vars }: Inventory, tags: readonly Tag[]): readonly Layer[] {
  return [
    ...vars.flatMap((map) => layer('inventory', map) ?? []),
    ...tags.flatMap(listTagEntries).flatMap((entry) => tagLayer(entry) ?? []),
  ];
}

function tagLayer({ name, order, vars, amendment }: Tag): Layer | undefined {
  return vars && { kind: 'tag', name, order, vars, ...(amendment && { amendsTag: true }) };
}

function toolVariables(resolved: ResolvedHost, inventory: Inventory): MapNode {
  const { host, tags, services } = resolved;
  const span = host.definition.name;
  const secrets = inventory.upstreams.length === 0 ? [] : secretVariablesOf(resolved);
  return mapNode(span, [
    ...secrets.map(({ name, value }) => entry(name, value)),
    ...secretSourcesEntries(span, inventory),
    entry(
      'inventory_services',
      listNode(
        span,
        services.map((assignment) => serviceNode(assignment, inventory)),
      ),
    ),
    entry(
      'inventory_tags',
      listNode(
        span,
        tags.map((tag) => textNode(tag.name, span)),
      ),
    ),
  ]);
}

type LayerOwner = Pick<Layer, 'kind' | 'name' | 'order' | 'amendsTag' | 'isDefaults'>;

/** The description of a layer: "tag `home` (order 20)". */
export function describeLayer(layer: LayerOwner): string {
  const { kind, name = '', order } = layer;
  const amendment = name === '' ? 'an amendment' : `an amendment of ${name}`;
  switch (kind) {
    case 'inventory':
      return "the inventory's vars";
    case 'tag':
    case 'tag_transport':
      return describeTagLayer(layer);
    case 'host':
      return order === undefined ? "the host's vars" : amendment;
    case 'transport':
      return order === undefined ? "the host's transport" : `transport in ${amendment}`;
    case 'group':
      return layer.isDefaults ? `defaults of ${name}` : `group ${name}`.trimEnd();
    case 'group_vars':
      return `group_vars of ${name}`;
    case 'compose':
    case 'groups':
    case 'keyed_groups':
      return `ansible.${kind}`;
    case 'host_defaults':
    case 'host_vars':
    case 'vars_files':
      return kind;
    case 'unattributed':
      return 'an origin that cannot be determined';
    default:
      return `${otherLayers[kind]} ${name}`.trimEnd();
  }
}

function describeTagLayer({ kind, name = '', order = 0, amendsTag }: LayerOwner): string {
  const owner = `${amendsTag ? 'an amendment of ' : ''}tag ${name} (order ${order})`;
  return kind === 'tag' ? owner : `transport ${amendsTag ? 'in' : 'of'} ${owner}`;
}

const otherLayers = {
  tool: 'inventory-script',
  ansible: "Ansible's own variable",
  play_vars: "the play's vars",
  import_vars: 'vars of import_playbook',
  role_defaults: 'default of role',
  role_vars: 'vars of role',
  role_entry_vars: 'vars given to role',
  role_params: 'parameter of role',
  extra_vars: 'given with -e',
  'task vars': 'vars of a task or block',
  loop_var: 'item of a loop',
  vars_prompt: 'vars_prompt',
  include_vars: 'include_vars',
  set_fact: 'set_fact',
  register: 'register',
  add_host: 'add_host',
};

/** One layer for `groups`, one for `keyed_groups`. */
function groupLayers(span: Span, memberships: readonly Membership[]): (Layer | undefined)[] {
  const sorted = [...memberships].sort((a, b) => byCodePoint(a.group, b.group));
  return (['groups', 'keyed_groups'] as const).map((section) => {
    const names = sorted
      .filter(({ by }) => by.section === section)
      .map(({ group, by }) => entry(group, textNode(by.text, by.span)));
    return names.length === 0
      ? undefined
      : layer(section, mapNode(span, [entry('group_names', mapNode(span, names))]));
  });
}

/** A map from `compose` replaces lower values completely. */
function replacing(value: Node): Node {
  return value.kind === 'map' ? { ...value, marker: 'replace' } : value;
}

function layer(kind: Exclude<Layer['kind'], 'tag'>, vars: MapNode | undefined): Layer | undefined {
  return vars && { kind, name: undefined, order: undefined, vars };
}

function serviceNode(assignment: Assignment, inventory: Inventory): Node {
  const span = assignment.tagService;
  const toNode = (value: string | number): Node =>
    typeof value === 'string' ? textNode(value, span) : { kind: 'int', value, ...spanOf(span) };
  return mapNode(
    span,
    Object.entries(serviceData(assignment, inventory)).flatMap(([key, value]) =>
      value === undefined ? [] : entry(key, toNode(value)),
    ),
  );
}

function secretSourcesEntries(span: Span, { secretSources }: Inventory): readonly Entry[] {
  if (secretSources.size === 0) return [];
  const sources = [...secretSources.values()].sort((a, b) => byCodePoint(a.name, b.name));
  const node = mapNode(
    span,
    sources.map((source) =>
      entry(
        source.name,
        mapNode(source, [
          ...(source.file === undefined
            ? []
            : [
                entry(
                  'file',
                  textNode(pathFrom(source.file.span.source, source.file.value), source.file.span),
                ),
              ]),
          entry('type', textNode('yaml', source)),
        ]),
      ),
    ),
  );
  return [entry('inventory_secret_sources', node)];
}

function mapNode(span: Span, entries: readonly Entry[]): MapNode {
  return { kind: 'map', entries, ...spanOf(span) };
}

function listNode(span: Span, items: readonly Node[]): Node {
  return { kind: 'list', items, ...spanOf(span) };
}

function textNode(value: string, span: Span): Node {
  return { kind: 'string', value, ...spanOf(span) };
}

function entry(key: string, value: Node): Entry {
  return { key, value, ...spanOf(value) };
}
