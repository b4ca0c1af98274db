/**
 * Completes the transports of all hosts before their variables are merged: aliases, the arguments
 * for jump hosts, and control sockets.
 * Loads late: only inventories with jump hosts, or with connection variables beside transports, need it.
 */
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import { isConnectionVariable } from '../model/connection.js';
import type { Host, Inventory } from '../model/inventory.js';
import { memo } from '../../base/data/memo.js';
import type { SocketFolder } from '../../formats/ansible-config/socket-folder.js';
import {
  connectionReader,
  type ReadConnection,
  type WrittenConnection,
} from './connection-settings.js';
import { controlPathVariable } from './control-path.js';
import {
  findWrittenEndpoint,
  reportSharedSockets,
  sharedAddressTester,
  type Endpoint,
} from './control-sockets.js';
import { hostDescriber } from './host-list.js';
import { warningCollector, type Warn } from './host-warnings.js';
import { jumpHostReader, type ViewFiles } from './jump-files.js';
import { addJumpArguments } from './jump-hosts.js';
import type { ResolvedHost } from './resolved-host.js';
import { socketPlanner, socketSeparator, type FindSocketFolder } from './route-sockets.js';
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

interface ConnectOptions {
  readonly selection: Selection;
  /** The names of all variables in the inventory. */
  readonly names: readonly string[];
  /** True if Ansible does not get the disabled hosts. */
  readonly omitsDisabled: boolean;
  readonly findSocketFolder: FindSocketFolder;
}

/** Returns the inventory with complete transports. Only the selected hosts get messages. */
export function connectHosts(
  inventory: Inventory,
  { selection, names, omitsDisabled, findSocketFolder }: ConnectOptions,
  viewFiles: ViewFiles = () => new Map(),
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
  const { read: readGate, taken } = jumpHostReader(withAliases, read, viewFiles);
  const withJumps = addJumpArguments(
    withAliases,
    read,
    { composed, omitsDisabled, readGate },
    warn,
  );
  const readEndpoint = (host: Host): Endpoint | undefined =>
    findWrittenEndpoint(host, read(host), composed);
  const folders = new Map<string | undefined, SocketFolder>();
  const plan = socketPlanner({ ...inventory, hosts: withJumps }, (variable) =>
    memo(folders, variable, findSocketFolder),
  );
  const separateUnread = socketSeparator(readEndpoint, plan);
  const sharing: Endpoint[] = [];
  const unread: Host[] = [];
  const hosts = withJumps.map((host) => {
    if (!needsReading(host)) {
      const socket = separateUnread(host);
      if (socket === undefined) unread.push(host);
      return withSocket(host, socket);
    }
    const endpoint = findWrittenEndpoint(host, readAndCheck(host, read, warn), composed);
    const socket = endpoint && plan(endpoint)?.(host, endpoint.get('user'));
    if (endpoint !== undefined && socket === undefined) sharing.push(endpoint);
    return withSocket(host, socket);
  });
  const withoutSocket = unread.length === 0 ? [] : [...unread, ...sharing.map(({ host }) => host)];
  const mayShareSocket = sharedAddressTester(withoutSocket);
  const others = unread.filter(mayShareSocket).flatMap((host) => readEndpoint(host) ?? []);
  if (!composed.has(controlPathVariable)) reportSharedSockets([...sharing, ...others], warn);
  const socketFolders = [...folders].map(([variable, folder]) => ({ variable, ...folder }));
  return {
    value: { ...inventory, hosts, socketFolders, jumpValues: taken },
    diagnostics: diagnostics(),
  };
}

/** Reads a connection whose transport has the arguments of its jump, and warns of what is lost. */
function readAndCheck(host: Host, read: ReadConnection, warn: Warn): WrittenConnection {
  const connection = read(host);
  if (host.definition.transport !== undefined)
    reportLostValues(host, host.implied ? read({ ...host, implied: undefined }) : connection, warn);
  reportEarlierOptions(host, connection, warn);
  return connection;
}

/** Names each field, because a copy with `...` makes large inventories noticeably slower. */
function withSocket(host: Host, socket: readonly TransportVariable[] | undefined): Host {
  if (socket === undefined) return host;
  const { name, definition, address, jump, implied } = host;
  return { name, definition, address, jump, implied: implied ? [...implied, ...socket] : socket };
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
