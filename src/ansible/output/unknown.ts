/**
 * Replaces values that are not known yet in the output for Ansible (`docs/format.md`, "Values of
 * other inventories"). A variable becomes a template that fails where a play uses it, with a message
 * that names the missing value. An unknown map entry is omitted, so the other entries stay usable. A
 * list with an unknown item is treated like an unknown value. Connection variables are never
 * omitted, since Ansible would then connect to another host. `inventory_unknown` lists all unknown
 * values.
 * Loads late: only inventories with upstreams have unknown values.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { componentData, isSpecial, type Data } from '../../inventory/model/component-data.js';
import type { Host, HostDefinition, Inventory } from '../../inventory/model/inventory.js';
import type { Transport } from '../../inventory/model/transport.js';
import { settingOf } from '../../inventory/model/read.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ComposedVariable } from '../../inventory/resolve/resolved-host.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { transportVariables } from '../../inventory/resolve/transport.js';
import type { Variable } from '../../inventory/resolve/variables.js';
import type {
  Entry,
  MapNode,
  Node,
  UnknownNode,
  UnknownReference,
} from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';
import { commandFor } from '../../base/text/own-command.js';
import { pathFrom } from '../../base/source/path-from.js';
import { pathText } from '../../base/text/path-text.js';
import { spanOf, type Span } from '../../base/source/source.js';
import { mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import { variablesIn, withSecretVariables } from './secret-variables.js';

/** An unknown value at the path where a host would have it. */
interface Gap {
  readonly keys: readonly (string | number)[];
  readonly nodes: readonly UnknownNode[];
}

/** A value without its unknown parts. `waiting` lists those that make the whole value unusable. */
interface SplitValue {
  readonly value: Node;
  readonly waiting: readonly UnknownNode[];
  readonly gaps: readonly Gap[];
}

/**
 * Replaces the unknown values of an inventory, and adds variables for secrets embedded in strings.
 */
export function knownForAnsible(resolved: ResolvedInventory): ResolvedInventory {
  const knownPartOf = valueSplitter();
  const gapsOf = serviceGaps();
  return {
    ...resolved,
    hosts: resolved.hosts.map((host) =>
      withSecretVariables(knownHost(host, knownPartOf, gapsOf, resolved.inventory)),
    ),
  };
}

/** Like `knownForAnsible`, for the variables of a group. */
export function knownValues(values: ReadonlyMap<string, Node>): ReadonlyMap<string, Node> {
  const secrets = [...values.values()].flatMap(variablesIn);
  return new Map([
    ...[...values].map(([name, value]) => [name, forAnsible(splitValue(value))] as const),
    ...secrets.map(({ name, value }) => [name, value] as const),
  ]);
}

/** One error for each unknown value, as `unknown: error` requires. */
export function findUnknown(resolved: ResolvedInventory): Diagnostic[] {
  const knownPartOf = valueSplitter();
  const gapsOf = serviceGaps();
  const diagnosticsByPosition = new Map<string, Diagnostic>();
  for (const host of resolved.hosts) {
    for (const { nodes } of allGaps(host, knownPartOf, gapsOf, resolved.inventory)) {
      for (const node of nodes) {
        const { source, start, end } = node;
        diagnosticsByPosition.set(
          `${source.path} ${start}`,
          diagnostic(
            'upstream/not-known',
            { source, start, end },
            `\`${namesOf([node])}\` is not known yet: ${node.references[0]?.reason ?? ''}`,
            { help: helpFor(node, resolved.inventory.upstreams) },
          ),
        );
      }
    }
  }
  return [...diagnosticsByPosition.values()];
}

function helpFor(
  { references }: UnknownNode,
  upstreams: ResolvedInventory['inventory']['upstreams'],
): string {
  const names = new Set(references.map((reference) => reference.name.split('.', 1)[0] ?? ''));
  const commands = upstreams.flatMap(({ name, directory }) =>
    names.has(name) && directory !== undefined
      ? [`\`${commandFor(pathFrom(directory.span.source, directory.value))('apply')}\``]
      : [],
  );
  return `run ${commands.join(' and ')} first, or remove \`unknown: error\``;
}

type ValueSplitter = (value: Node) => SplitValue;

/** Memoizes `splitValue`, so that a shared value is traversed only once. */
function valueSplitter(): ValueSplitter {
  const cache = new Map<Node, SplitValue>();
  return (value) => memo(cache, value, () => splitValue(value));
}

function splitValue(value: Node): SplitValue {
  if (value.kind === 'unknown') return { value, waiting: [value], gaps: [] };
  if (value.kind === 'list') return splitList(value);
  return value.kind === 'map' ? splitMap(value) : { value, waiting: [], gaps: [] };
}

function splitList(list: Extract<Node, { kind: 'list' }>): SplitValue {
  const items = list.items.map(splitValue);
  const waiting = items.flatMap((item) => item.waiting);
  if (waiting.length > 0) return { value: list, waiting, gaps: [] };
  if (items.every((item) => item.gaps.length === 0)) return { value: list, waiting, gaps: [] };
  const { source, start, end } = list;
  const gaps = items.flatMap((item, index) => item.gaps.map((gap) => prependKey(index, gap)));
  return {
    value: { kind: 'list', items: items.map((item) => item.value), source, start, end },
    waiting,
    gaps,
  };
}

function splitMap(map: MapNode): SplitValue {
  const gaps: Gap[] = [];
  const entries: Entry[] = [];
  for (const entry of map.entries) {
    const { value, waiting, gaps: inner } = splitValue(entry.value);
    if (waiting.length > 0) gaps.push({ keys: [entry.key], nodes: waiting });
    else
      entries.push(
        value === entry.value
          ? entry
          : { key: entry.key, value, source: entry.source, start: entry.start, end: entry.end },
      );
    for (const gap of inner) gaps.push(prependKey(entry.key, gap));
  }
  const { source, start, end } = map;
  return {
    value: gaps.length === 0 ? map : { kind: 'map', entries, source, start, end },
    waiting: [],
    gaps,
  };
}

function prependKey(key: string | number, { keys, nodes }: Gap): Gap {
  return { keys: [key, ...keys], nodes };
}

function knownHost(
  host: ResolvedHost,
  knownPartOf: ValueSplitter,
  gapsOf: GapsOf,
  inventory: Pick<Inventory, 'ansible'>,
): ResolvedHost {
  const gaps = allGaps(host, knownPartOf, gapsOf, inventory);
  if (gaps.length === 0) return host;
  const transport = transportVariables(host.host);
  const isKnown = transport.every(({ value }) => isWhole(knownPartOf(value)));
  const composed = host.composed.map(({ name, value }): ComposedVariable => ({
    name,
    value: forAnsible(knownPartOf(value)),
  }));
  const span = host.host.definition.name;
  return {
    ...host,
    host: isKnown
      ? host.host
      : withTransport(
          host.host,
          transport.map(({ name, value }) => ({ name, value: forAnsible(knownPartOf(value)) })),
        ),
    variables: () =>
      host.variables().map((variable): Variable => ({
        ...variable,
        value: forAnsible(knownPartOf(variable.value)),
      })),
    composed: [...composed, { name: 'inventory_unknown', value: describeGaps(gaps, span) }].sort(
      (a, b) => byCodePoint(a.name, b.name),
    ),
  };
}

function isWhole({ waiting, gaps }: SplitValue): boolean {
  return waiting.length + gaps.length === 0;
}

/** Returns the host with a transport that sets exactly these variables. */
function withTransport(host: Host, variables: readonly ComposedVariable[]): Host {
  const span = host.definition.transport ?? host.definition.name;
  const connection = variables.find(({ name }) => name === 'ansible_connection')?.value;
  const options = variables
    .filter(({ name }) => name !== 'ansible_connection')
    .map(({ name: key, value }): Entry => ({ key, value, ...spanOf(span) }));
  const transport: Transport = {
    type: 'plugin',
    connection: settingOf(connection),
    options: { kind: 'map', entries: options, ...spanOf(span) },
    ...spanOf(span),
  };
  const definition: HostDefinition = { ...host.definition, transport };
  return { ...host, definition };
}

/** Returns the value or, if it is unusable, a template that fails when a play uses it. */
function forAnsible({ value, waiting }: SplitValue): Node {
  if (waiting.length === 0) return value;
  const hint = `known after upstream apply: ${namesOf(waiting)}`.replace(/['\\]|\p{Cc}/gu, '_');
  return { kind: 'string', value: `{{ undef(hint='${hint}') }}`, ...spanOf(value) };
}

/** All unknown values of a host: variables by name, then the fields of its services. */
function allGaps(
  host: ResolvedHost,
  knownPartOf: ValueSplitter,
  gapsOf: GapsOf,
  { ansible }: Pick<Inventory, 'ansible'>,
): readonly Gap[] {
  const variableGaps: Gap[] = [];
  for (const [name, value] of valuesByAnsibleName(host, ansible)) {
    const { waiting, gaps } = knownPartOf(value);
    if (waiting.length > 0) variableGaps.push({ keys: [name], nodes: waiting });
    for (const gap of gaps) variableGaps.push(prependKey(name, gap));
  }
  return [...variableGaps, ...host.services.flatMap(({ service }) => gapsOf(service))];
}

type GapsOf = (service: ResolvedHost['services'][number]['service']) => readonly Gap[];

/** The unknown fields of services; each service is checked only once. */
function serviceGaps(): GapsOf {
  const cache = new Map<object, readonly Gap[]>();
  return (service) =>
    memo(cache, service, () =>
      gapsInData(componentData(service.components)).map((gap) =>
        prependKey('services', prependKey(service.name, gap)),
      ),
    );
}

function gapsInData(data: Data): Gap[] {
  if (typeof data !== 'object') return [];
  if (isSpecial(data))
    return data.special.kind === 'unknown' ? [{ keys: [], nodes: [data.special] }] : [];
  if (Array.isArray(data)) return [];
  const pairs =
    data instanceof Map
      ? [...(data as ReadonlyMap<string, Data>)]
      : Object.entries(data as Readonly<Record<string, Data | undefined>>);
  return pairs.flatMap(([key, value]) =>
    value === undefined ? [] : gapsInData(value).map((gap) => prependKey(key, gap)),
  );
}

/** Path → the references that it waits for, in path order. */
function describeGaps(gaps: readonly Gap[], span: Span): MapNode {
  const texts = new Map(gaps.map(({ keys, nodes }) => [pathText(keys), namesOf(nodes)]));
  const paths = [...texts.keys()].sort(byCodePoint);
  const entries = paths.map((key): Entry => {
    const value = texts.get(key) ?? '';
    return {
      key,
      value: { kind: mayBecomeTemplate(value) ? 'unsafe' : 'string', value, ...spanOf(span) },
      ...spanOf(span),
    };
  });
  return { kind: 'map', entries, ...spanOf(span) };
}

function namesOf(nodes: readonly UnknownNode[]): string {
  const names = new Set(
    nodes.flatMap((node) => node.references.map((reference: UnknownReference) => reference.name)),
  );
  return [...names].join(', ');
}
