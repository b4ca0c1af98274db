/**
 * Builds a file's definitions from its syntax tree. Never fails: invalid fields are skipped,
 * because `inventory/schema/validate.ts` checks the same tree and reports them.
 */
import { findEntry, type Entry, type MapNode, type Node } from '../../formats/yaml/node.js';
import type { Span, Spanned } from '../../base/source/source.js';
import { buildAnsible } from './build-ansible.js';
import { buildComponents } from './build-components.js';
import { buildExports, buildUpstreams } from './build-shared.js';
import { buildState } from './build-state.js';
import { isAmendment } from './host-owner.js';
import type {
  FileDefinitions,
  HostDefaults,
  HostDefinition,
  Name,
  OptOut,
  SecretSource,
  Service,
  Tag,
  TagPattern,
  TagService,
} from './inventory.js';
import {
  boolOf,
  childMap,
  entriesOf,
  itemsOf,
  nameListOf,
  nameOf,
  namesOf,
  noNames,
  settingOf,
  textAt,
  textOf,
} from './read.js';
import type { Transport, TransportLayer } from './transport.js';
import { sshVariables } from './transport-names.js';

/** Builds the definitions in one entry file or included file. `root` is the file's tree. */
export function buildDefinitions(path: string, root: MapNode): FileDefinitions {
  return {
    path,
    hostsKey: findEntry(root, 'hosts'),
    ...buildHosts(itemsOf(root, 'hosts')),
    hostSources: entriesOf(root, 'host_sources'),
    hostDefaults: buildHostDefaults(findEntry(root, 'host_defaults')?.value),
    includes: itemsOf(root, 'include').flatMap((item) => pathOf(item) ?? []),
    vars: childMap(root, 'vars'),
    defaults: childMap(root, 'defaults'),
    tags: entriesOf(root, 'tags').map(buildTag),
    services: entriesOf(root, 'services').map((entry) => buildService(path, entry)),
    secretSources: entriesOf(root, 'secret_sources').map(buildSecretSource),
    types: entriesOf(root, 'types'),
    variables: entriesOf(root, 'variables'),
    upstreams: buildUpstreams(root),
    exports: buildExports(root),
    stateKey: findEntry(root, 'state'),
    state: buildState(childMap(root, 'state')),
    ansible: buildAnsible(childMap(root, 'ansible')),
  };
}

function buildHosts(items: readonly Node[]): Pick<FileDefinitions, 'hosts' | 'amendments'> {
  const hosts: HostDefinition[] = [];
  const amendments: HostDefinition[] = [];
  for (const item of items) {
    const host = buildHost(item);
    if (host !== undefined) (isAmendment(host) ? amendments : hosts).push(host);
  }
  return { hosts, amendments };
}

function buildHost(node: Node): HostDefinition | undefined {
  if (node.kind !== 'map') return undefined;
  let name: Name = { name: '', source: node.source, start: node.start, end: node.start };
  let tags = noNames;
  let transport: Transport | undefined;
  let vars: MapNode | undefined;
  let optOut: OptOut | undefined;
  let disabled: HostDefinition['disabled'];
  let hasEntry = false;
  for (const entry of node.entries) {
    const { key, value } = entry;
    if (key === 'name') name = nameOf(value) ?? fallbackName(value);
    else if (key === 'tags') tags = value.kind === 'list' ? nameListOf(value) : noNames;
    else if (key === 'vars') vars = value.kind === 'map' ? value : undefined;
    else if (key === 'transport') {
      transport = value.kind === 'map' ? buildTransport(value) : undefined;
      if (value.kind === 'null') optOut = { tags: false, ...optOut, transport: entry };
    } else if (key === 'default_tags' && boolOf(value) === false)
      optOut = { tags: true, transport: optOut?.transport };
    else if (key === 'disabled') disabled = disabledOf(value);
    else hasEntry ||= makesEntry(entry);
  }
  const host = { name, tags, transport, vars, optOut, disabled, written: undefined };
  return hasEntry ? withSourceEntry(host, node) : host;
}

/** `amends: false` is the same as no `amends`. */
function makesEntry({ key, value }: Entry): boolean {
  return key === 'each' || (key === 'amends' && boolOf(value) !== false);
}

function disabledOf(node: Node): HostDefinition['disabled'] {
  const value = boolOf(node) ?? textOf(node);
  return value === undefined ? undefined : { value, span: node };
}

function withSourceEntry(host: HostDefinition, node: MapNode): HostDefinition {
  const amends = findEntry(node, 'amends')?.value;
  const entry = {
    node,
    each: textAt(node, 'each'),
    amends: textAt(node, 'amends'),
    amendsWritten: boolOf(amends) === true ? amends : undefined,
  };
  const hasEach = findEntry(node, 'each') !== undefined;
  return { ...host, name: hasEach ? { ...host.name, name: '' } : host.name, entry };
}

function buildHostDefaults(node: Node | undefined): HostDefaults | undefined {
  if (node?.kind !== 'map') return undefined;
  const tags = findEntry(node, 'tags')?.value;
  const transport = childMap(node, 'transport');
  const { source, start, end } = node;
  return {
    tags: tags?.kind === 'list' ? nameListOf(tags) : noNames,
    transport: transport && buildTransport(transport),
    source,
    start,
    end,
  };
}

/**
 * Uses the source text for a name that is not a string (reported elsewhere), so that the host's
 * other errors are still found.
 */
function fallbackName({ kind, source, start, end }: Node): Name {
  const isPrintable = kind === 'int' || kind === 'float' || kind === 'bool';
  return { name: isPrintable ? source.text.slice(start, end) : '', source, start, end };
}

function buildTransport(map: MapNode): Transport | undefined {
  const { source, start, end } = map;
  const type = findEntry(map, 'type');
  if (type === undefined) return buildUntyped(map);
  switch (textOf(type.value)) {
    case 'local':
      return { type: 'local', ...readDroppedJump(map), source, start, end };
    case 'ssh':
      return {
        type: 'ssh',
        fields: map.entries.filter((entry) => entry.key !== 'type'),
        source,
        start,
        end,
      };
    case 'plugin': {
      return {
        type: 'plugin',
        connection: settingOf(findEntry(map, 'connection')?.value),
        options: childMap(map, 'options'),
        ...readDroppedJump(map),
        source,
        start,
        end,
      };
    }
    default:
      return undefined;
  }
}

/** With any other field, the transport needs a `type`, which `inventory/schema/` has reported. */
function buildUntyped({ entries: fields, source, start, end }: MapNode): Transport | undefined {
  return fields.every(({ key }) => sshVariables.has(key))
    ? { type: 'untyped', fields, source, start, end }
    : undefined;
}

function readDroppedJump(map: MapNode): { readonly dropsJump?: true } {
  return findEntry(map, 'proxy_jump') === undefined ? {} : { dropsJump: true };
}

function buildTagTransport(name: string, order: number, entry: Entry): TransportLayer | undefined {
  const { value } = entry;
  const tag = { owner: 'tag', name, order } as const;
  if (value.kind === 'null') return { ...tag, transport: undefined, span: entry };
  const transport = value.kind === 'map' ? buildTransport(value) : undefined;
  return transport && { ...tag, transport, span: transport };
}

function buildTag(entry: Entry): Tag {
  const { key: name, value, source, start, end } = entry;
  const map = value.kind === 'map' ? value : undefined;
  const field = (key: string): Node | undefined => map && findEntry(map, key)?.value;
  const orderNode = field('order');
  const order = integerOf(orderNode);
  const priority = field('priority');
  const transport = map && findEntry(map, 'transport');
  const hosts = field('hosts');
  const amends = field('amends');
  const match = field('match');
  return {
    name,
    source,
    start,
    end,
    order: order ?? 0,
    orderKnown: orderNode === undefined || order !== undefined,
    hasOrder: order !== undefined,
    priority: integerOf(priority),
    prioritySpan: priority,
    includes: map ? namesOf(map, 'includes') : [],
    services: map ? entriesOf(map, 'services').map(buildTagService) : [],
    vars: map && childMap(map, 'vars'),
    defaults: map && childMap(map, 'defaults'),
    transportLayer: transport && buildTagTransport(name, order ?? 0, transport),
    hosts: hosts && (hosts.kind === 'list' ? nameListOf(hosts) : noNames),
    fields: map,
    hasOnlyHosts: hosts !== undefined && map?.entries.length === 1,
    amendment: amends === undefined || boolOf(amends) === false ? undefined : map,
    patterns: match && [buildPattern(match)],
  };
}

function buildPattern(node: Node): TagPattern {
  const { source, start, end } = node;
  const texts = (node.kind === 'list' ? node.items : [node]).flatMap((span) => {
    const value = textOf(span);
    return value === undefined ? [] : { value, span };
  });
  return { texts, source, start, end };
}

function integerOf(node: Node | undefined): number | undefined {
  return node?.kind === 'int' && typeof node.value === 'number' ? node.value : undefined;
}

function buildTagService(entry: Entry): TagService {
  const { key: name, value, source, start, end } = entry;
  const state = value.kind === 'map' ? textOf(findEntry(value, 'state')?.value) : undefined;
  return { name, source, start, end, state: state === 'absent' ? 'absent' : 'present' };
}

function buildService(path: string, entry: Entry): Service {
  const { key: name, value, source, start, end } = entry;
  const map = value.kind === 'map' ? value : undefined;
  const order = map && findEntry(map, 'order')?.value;
  const file = map && findEntry(map, 'file');
  return {
    name,
    source,
    start,
    end,
    order: integerOf(order),
    orderSpan: order,
    file: file && pathOf(file.value),
    components: buildComponents(path, map, map !== undefined && file === undefined),
  };
}

function buildSecretSource(entry: Entry): SecretSource {
  const { key: name, value, source, start, end } = entry;
  const file = value.kind === 'map' ? findEntry(value, 'file')?.value : undefined;
  return { name, source, start, end, file: file && pathOf(file) };
}

/** Reads a path. An empty one is reported elsewhere and counts as absent. */
function pathOf(node: Node): Spanned<string> | undefined {
  const value = textOf(node);
  return value === undefined || value === '' ? undefined : { value, span: node satisfies Span };
}
