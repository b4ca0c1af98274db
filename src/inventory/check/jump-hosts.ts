/** Checks that `proxy_jump: {host: NAME}` names an ssh host of the inventory and forms no cycle. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { jumpHostOf, ownJump } from '../model/jumps.js';
import { identifyPlugin, usesSsh } from '../model/connection.js';
import { describeTransportOwner } from '../model/host-owner.js';
import type { Host, Inventory, Name } from '../model/inventory.js';
import { unknownNameHelp } from '../../formats/yaml/advice.js';
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { once } from '../../base/data/memo.js';
import type { TransportField } from '../model/transport.js';
import { findCycles } from './cycles.js';

/** Reports each invalid jump once. `complete` is false if a missing file may define more hosts. */
export function checkJumpHosts(
  { hosts }: Pick<Inventory, 'hosts'>,
  complete: boolean,
): Diagnostic[] {
  // Thousands of hosts may share the jump of a tag or of `host_defaults`.
  const fields = new Set<TransportField>();
  for (const { definition } of hosts) {
    const field = ownJump(definition);
    if (field?.value.kind === 'map') fields.add(field);
  }
  if (fields.size === 0) return [];
  const jumps = [...fields].flatMap((field) => jumpHostOf(field) ?? []);
  const jumpNames = new Set(jumps.map(({ name }) => name));
  const jumpHosts = hosts.filter(({ name }) => jumpNames.has(name));
  const byName = new Map(jumpHosts.map((host) => [host.name, host]));
  const allNames = once(() => new Map(hosts.map((host) => [host.name, host])));
  const diagnostics: Diagnostic[] = [];
  for (const [jump] of groupedBy(
    jumps,
    ({ start, source }) => `${start} ${source.path}`,
  ).values()) {
    const host = byName.get(jump.name);
    if (host !== undefined) pushAll(diagnostics, checkConnection(jump, host));
    else if (complete)
      diagnostics.push(
        diagnostic('check/jump-host', jump, `unknown jump host \`${jump.name}\``, {
          help:
            unknownNameHelp(jump.name, allNames()) ??
            'use a host from this inventory, or write the address as a string: `proxy_jump: admin@192.0.2.1`',
        }),
      );
  }
  const next = (name: string): readonly Name[] => {
    const definition = byName.get(name)?.definition;
    const jump = definition && jumpOf(definition);
    return jump === undefined ? [] : [jump];
  };
  return [
    ...diagnostics,
    ...findCycles(byName.keys(), next).map((cycle) =>
      diagnostic('check/jump-cycle', cycle.span, `jump hosts form a cycle: ${cycle.text}`, {
        help: 'connect to one of them directly: remove its `proxy_jump`, or set it to `null` if it comes from `host_defaults` or a tag',
      }),
    ),
  ];
}

function jumpOf(definition: Host['definition']): Name | undefined {
  const jump = ownJump(definition);
  return jump && jumpHostOf(jump);
}

function checkConnection(jump: Name, { name, definition }: Host): Diagnostic[] {
  const { transport } = definition;
  const connection =
    transport?.type === 'plugin' && transport.connection?.kind === 'string'
      ? transport.connection.value
      : transport?.type;
  if (transport === undefined || connection === undefined || transport.type === 'untyped')
    return [];
  if (usesSsh(identifyPlugin(connection))) return [];
  return [
    diagnostic(
      'check/jump-host',
      jump,
      `\`${name}\` cannot be a jump host: its connection is \`${connection}\`, not ssh`,
      {
        related: [
          {
            span: transport,
            message: `${describeTransportOwner(definition, transport)} sets it here`,
          },
        ],
        help: 'use a host that has an ssh transport',
      },
    ),
  ];
}
