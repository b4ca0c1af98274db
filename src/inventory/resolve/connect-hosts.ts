/**
 * Completes the transports of all hosts before their variables are merged: aliases, and the arguments
 * for jump hosts.
 * Loads late: only inventories with jump hosts, or with connection variables beside transports, need it.
 */
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import { isConnectionVariable } from '../model/connection.js';
import type { Host, Inventory } from '../model/inventory.js';
import { connectionReader, type ReadConnection } from './connection-settings.js';
import { hostDescriber } from './host-list.js';
import { warningCollector, type Warn } from './host-warnings.js';
import { jumpHostReader, type ViewFiles } from './jump-files.js';
import { addJumpArguments } from './jump-hosts.js';
import { mergeQuietly } from './merge-hosts.js';
import type { ResolvedHost } from './resolved-host.js';
import { hostSelector, type Selection } from './select.js';
import { tagSetsOf } from './tag-sets.js';
import {
  aliasWarning,
  overrideAliases,
  passPortToHttpapi,
  reportEarlierOptions,
  reportLostValues,
  strongerAliases,
} from './transport-overrides.js';
import type { TransportVariable } from './transport.js';
import type { ValuesBeside } from './values-beside.js';

interface ConnectOptions {
  readonly selection: Selection;
  /** The names of all variables in the inventory. */
  readonly names: readonly string[];
  /** True if Ansible does not get the disabled hosts. */
  readonly omitsDisabled: boolean;
  readonly usesMarkers: boolean;
  readonly openBeside?: () => ValuesBeside | undefined;
}

/** Returns the inventory with complete transports. Only the selected hosts get messages. */
export function connectHosts(
  inventory: Inventory,
  { selection, names, omitsDisabled, usesMarkers, openBeside }: ConnectOptions,
): Outcome<Inventory> {
  const { read, warn, diagnostics } = prepare(inventory, selection);
  const composed = new Set(inventory.ansible.compose.map(({ name }) => name));
  const hasVariables = [...names, ...composed].some(isConnectionVariable);
  // Reading a connection is costly, and tells nothing new if only the fields of the transport decide it.
  const needsReading = ({ definition }: Host): boolean =>
    hasVariables || definition.transport?.type === 'plugin';
  const withAliases = inventory.hosts.map((host) => {
    if (host.definition.transport === undefined || !needsReading(host)) return host;
    const connection = read(host);
    return imply(host, [
      ...overrideAliases(host, connection, warn),
      ...passPortToHttpapi(host, connection),
    ]);
  });
  // No expression has been evaluated yet, so the jump hosts are only in the groups of their tags.
  const viewFiles: ViewFiles = (hosts) => {
    const gates = mergeQuietly({ ...inventory, hosts }, usesMarkers);
    const viewOf = hosts.length === 0 ? undefined : openBeside?.()?.view(gates);
    return new Map(viewOf && gates.hosts.map((gate) => [gate.host.name, viewOf(gate)]));
  };
  const { read: readGate, taken } = jumpHostReader(withAliases, read, viewFiles);
  const withJumps = addJumpArguments(
    withAliases,
    read,
    { composed, omitsDisabled, readGate },
    warn,
  );
  for (const host of withJumps) if (needsReading(host)) reportLosses(host, read, warn);
  return {
    value: { ...inventory, hosts: withJumps, jumpValues: taken },
    diagnostics: diagnostics(),
  };
}

/** Warns of what is lost, once the transport has the arguments of its jump. */
function reportLosses(host: Host, read: ReadConnection, warn: Warn): void {
  const connection = read(host);
  if (host.definition.transport !== undefined)
    reportLostValues(host, host.implied ? read({ ...host, implied: undefined }) : connection, warn);
  reportEarlierOptions(host, connection, warn);
}

/** Gives the value of the transport to aliases that `compose` has set. */
export function overrideComposedAliases(
  inventory: Inventory,
  hosts: readonly ResolvedHost[],
  selection: Selection,
): Outcome<readonly ResolvedHost[]> {
  const { read, warn, diagnostics } = prepare(inventory, selection);
  const value = hosts.map((resolved) => {
    const { host, composed } = resolved;
    // An alias that a layer sets too has the value of the transport already.
    const aliases = strongerAliases(read({ ...host, implied: undefined })).filter((alias) =>
      composed.some(({ name }) => name === alias.name),
    );
    for (const alias of aliases)
      for (const expression of inventory.ansible.compose)
        if (expression.name === alias.name)
          warn(host, aliasWarning(host, alias, expression, '`compose`'));
    return {
      ...resolved,
      host: imply(
        host,
        aliases.map(({ name, of }) => ({ name, value: of.value })),
      ),
      composed: composed.filter(({ name }) => !aliases.some((alias) => alias.name === name)),
    };
  });
  return { value, diagnostics: diagnostics() };
}

function prepare(
  inventory: Inventory,
  selection: Selection,
): {
  readonly read: ReadConnection;
  readonly warn: Warn;
  readonly diagnostics: () => Diagnostic[];
} {
  const setOf = tagSetsOf(inventory);
  const isSelected = hostSelector(selection, inventory);
  const { warn, diagnostics } = warningCollector((host) =>
    isSelected(host, setOf(host.definition)),
  );
  return {
    read: connectionReader(inventory, (host) => setOf(host.definition).tags),
    warn,
    diagnostics: () => diagnostics(hostDescriber(inventory.hosts)),
  };
}

function imply(host: Host, variables: readonly TransportVariable[]): Host {
  return variables.length === 0
    ? host
    : { ...host, implied: [...(host.implied ?? []), ...variables] };
}
