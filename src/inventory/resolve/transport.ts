/** The variables that a host's transport sets. Each value has the span of its transport field. */
import type { Host } from '../model/inventory.js';
import { sshVariables } from '../model/transport-names.js';
import { findField, type PluginTransport, type Transport } from '../model/transport.js';
import type { MapNode, Node, StringNode, UnsafeNode } from '../../formats/yaml/node.js';
import type { Span } from '../../base/source/source.js';
import { countBefore } from '../../base/data/arrays.js';
import { byCodePoint } from '../../base/data/order.js';
import {
  holdsTemplate,
  mayBecomeTemplate,
  templateMarkers,
} from '@inventory-script/jinja/template-markers';
import { pathFrom } from '../../base/source/path-from.js';

/** A variable that a transport sets. */
export interface TransportVariable {
  readonly name: string;
  readonly value: Node;
}

/**
 * Returns a host's transport variables, sorted by name; empty if it has no transport
 * (`docs/format.md`, "Hosts").
 */
export function transportVariables(host: Host): readonly TransportVariable[] {
  const variables = writtenVariables(host.definition.transport, host);
  if (host.implied === undefined) return variables;
  const all = variables.slice();
  for (const entry of host.implied) {
    const index = countBefore(all, ({ name }) => byCodePoint(name, entry.name) < 0);
    if (all[index]?.name !== entry.name) all.splice(index, 0, entry);
    // The folder of a route lies in the one that the transport names.
    else if (entry.name === 'ansible_control_path_dir' || !variables.includes(all[index]))
      all[index] = entry;
  }
  return all;
}

/** The fields of ssh in the order of their variables, all of which sort after `ansible_connection`. */
const sortedFields = [...sshVariables]
  .map(([key, name]) => ({ key, name }))
  .sort((a, b) => byCodePoint(a.name, b.name));

/** The variables that a transport sets on a host with this address from a range, and this jump. */
export function writtenVariables(
  transport: Transport | undefined,
  { address, jump }: Pick<Host, 'address' | 'jump'>,
): readonly TransportVariable[] {
  if (transport === undefined) return [];
  const connection = (name: string, span: Span): TransportVariable => ({
    name: 'ansible_connection',
    value: text(name, span),
  });
  switch (transport.type) {
    case 'local':
      return [connection('local', transport)];
    case 'plugin':
      return sorted([
        ...(transport.connection === undefined
          ? []
          : [{ name: 'ansible_connection', value: transport.connection }]),
        ...(optionsOf(transport, address)?.entries ?? []).map((entry) => ({
          name: entry.key,
          value: entry.value,
        })),
      ]);
    case 'ssh':
    case 'untyped': {
      const variables = transport.type === 'ssh' ? [connection('ssh', transport)] : [];
      for (const { key, name } of sortedFields) {
        const value = findField(transport, key)?.value;
        const emittedValue = value?.kind === 'map' ? jump : value && emitted(key, value, address);
        if (emittedValue !== undefined) variables.push({ name, value: emittedValue });
      }
      return variables;
    }
  }
}

/**
 * Returns a host's transport fields as `show` prints them, with `type` first and absolute paths.
 * Returns undefined if the host has no transport.
 */
export function transportFields({
  definition,
  address,
}: Host): readonly TransportVariable[] | undefined {
  const { transport } = definition;
  if (transport === undefined) return undefined;
  const type = { name: 'type', value: text(transport.type, transport) };
  switch (transport.type) {
    case 'local':
      return [type];
    case 'ssh':
    case 'untyped':
      return [
        ...(transport.type === 'ssh' ? [type] : []),
        ...transport.fields.map(({ key, value }) => ({
          name: key,
          value: key === 'proxy_jump' ? value : emitted(key, value, address),
        })),
      ];
    case 'plugin': {
      const options = optionsOf(transport, address);
      return [
        type,
        ...(transport.connection === undefined
          ? []
          : [{ name: 'connection', value: transport.connection }]),
        ...(options === undefined ? [] : [{ name: 'options', value: options }]),
      ];
    }
  }
}

/** A range in the `host` of a transport without a type has become the option `ansible_host`. */
function optionsOf({ options }: PluginTransport, address: string | undefined): MapNode | undefined {
  if (options === undefined || address === undefined) return options;
  const entries = options.entries.map((entry) =>
    entry.key === 'ansible_host'
      ? { ...entry, value: emitted('host', entry.value, address) }
      : entry,
  );
  return { ...options, entries };
}

function emitted(key: string, value: Node, address: string | undefined): Node {
  if (value.kind !== 'string' && value.kind !== 'unsafe') return value;
  switch (key) {
    case 'host':
      return address === undefined ? value : withText(value, address);
    case 'identity_file':
      return value.value.startsWith('~')
        ? value
        : withText(value, pathFrom(value.source, value.value));
    case 'proxy_jump':
      return withText(value, `-J ${value.value}`);
    default:
      return value;
  }
}

/** Replaces a string with one derived from it, marked as unsafe if it could form a new template. */
function withText(value: StringNode | UnsafeNode, newText: string): Node {
  const isSameTemplate =
    holdsTemplate(value.value) && markersOf(newText) === markersOf(value.value);
  const isUnsafe = value.kind === 'unsafe' || (!isSameTemplate && mayBecomeTemplate(newText));
  return { ...value, kind: isUnsafe ? 'unsafe' : 'string', value: newText };
}

function markersOf(text: string): string {
  return templateMarkers(text)
    .map((marker) => marker.text)
    .join();
}

function text(value: string, { source, start, end }: Span): Node {
  return { kind: 'string', value, source, start, end };
}

/** Sorts by name. The fields are usually in that order already. */
function sorted(variables: TransportVariable[]): readonly TransportVariable[] {
  const isSorted = variables.every(
    ({ name }, index) => byCodePoint(variables[index - 1]?.name ?? '', name) <= 0,
  );
  return isSorted ? variables : variables.sort((a, b) => byCodePoint(a.name, b.name));
}
