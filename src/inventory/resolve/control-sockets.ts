/**
 * Keeps apart machines that have the same address behind different jump hosts. Ansible names the
 * socket of a shared ssh connection after address, port and user, so the second machine would get
 * the connection to the first. A host with `proxy_jump` gets a socket of its own; for others, and
 * where the inventory chooses the socket, there is a warning.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { shortHash } from '../../base/data/short-hash.js';
import { identifyPlugin } from '../model/connection.js';
import { findField } from '../model/transport.js';
import { ownJump } from '../model/jumps.js';
import type { Host } from '../model/inventory.js';
import { textOf } from '../model/read.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { findOption, isRoute } from '../../base/text/ssh-options.js';
import { publicText, writtenOptions, type WrittenConnection } from './connection-settings.js';
import type { Warn } from './host-warnings.js';

/** What decides which machine a host is, and which socket it gets. */
export interface Endpoint {
  readonly host: Host;
  /** Undefined if only a play can tell it. */
  readonly address: string | undefined;
  readonly port: string;
  /** Empty for a direct connection. */
  readonly route: string;
  readonly isRouteSecret: boolean;
  /** The path that the inventory chooses, if any. */
  readonly socket: string | undefined;
}

/** Returns `ansible_control_path` for the hosts that need it. */
export function separateSockets(
  endpoints: readonly Endpoint[],
  warn: Warn,
): ReadonlyMap<Host, Node> {
  const paths = new Map<Host, Node>();
  const taken = new Set<number>();
  /** Gives the host a socket if it can have one. */
  const separate = (endpoint: Endpoint): boolean => {
    const jump = ownJump(endpoint.host.definition);
    if (jump === undefined || endpoint.route === '' || endpoint.socket !== undefined) return false;
    const { source, start, end } = jump.value;
    const value = socketPath(endpoint, taken);
    paths.set(endpoint.host, { kind: 'string', value, source, start, end });
    return true;
  };
  if (haveSeveralRoutes(endpoints.filter(({ route }) => route !== '')))
    for (const endpoint of endpoints) if (endpoint.address === undefined) separate(endpoint);
  const byAddress = groupedBy(endpoints, ({ address, port }) => address && `${address} ${port}`);
  for (const twins of byAddress.values()) {
    if (!haveSeveralRoutes(twins)) continue;
    const rest = twins.filter((endpoint) => !separate(endpoint));
    for (const sharing of groupedBy(rest, ({ socket = '' }) => socket).values())
      if (haveSeveralRoutes(sharing)) reportSharing(sharing, warn);
  }
  return paths;
}

/**
 * Returns a function that says whether a host may have the address of another, for hosts whose
 * variables have no connection setting. If only a play can tell some address, any host may.
 */
export function sharedAddressTester(hosts: readonly Host[]): (host: Host) => boolean {
  const firstWith = new Map<string, Host>();
  const sharing = new Set<Host>();
  for (const host of hosts) {
    const { transport } = host.definition;
    // A plugin whose name is not known counts as ssh.
    if (
      transport?.type === 'plugin' &&
      identifyPlugin(publicText(transport.connection) ?? 'ssh') === 'ssh'
    )
      return () => true;
    const written = findField(transport, 'host')?.value;
    const address = written === undefined ? host.name : publicText(written);
    if (address === undefined) return () => true;
    const first = memo(firstWith, (host.address ?? address).toLowerCase(), () => host);
    if (first !== host) sharing.add(first).add(host);
  }
  return (host) => sharing.has(host);
}

/** A route with a template may differ from host to host. */
function haveSeveralRoutes(endpoints: readonly Endpoint[]): boolean {
  const [first] = endpoints;
  return endpoints.some(
    ({ route, host }) =>
      route !== first?.route ||
      (host !== first.host && host.jump === undefined && route.includes('{{')),
  );
}

/** Undefined for a host whose socket no other host can get. `composed` names computed variables. */
export function findEndpoint(
  host: Host,
  connection: WrittenConnection,
  composed: ReadonlySet<string>,
): Endpoint | undefined {
  if (connection.plugin !== 'ssh') return undefined;
  const args = argumentSettings
    .map((setting) => connection.get(setting)?.value)
    .filter((value) => value !== undefined);
  const options = args.map(readSharing);
  const socket =
    options.find(({ path }) => path)?.path ?? textOf(connection.get('controlPath')?.value);
  if (options.find(({ master }) => master)?.master === 'no') return undefined;
  if (isOwnSocket(socket)) return undefined;
  const written = connection.get('address');
  if (isMadeFromName(written?.value)) return undefined;
  const isComposed =
    written?.layer !== 'transport' &&
    connection.variables.address?.some((name) => composed.has(name)) === true;
  const address = written === undefined ? host.name : publicText(written.value);
  return {
    host,
    address: isComposed ? undefined : address?.toLowerCase(),
    port: publicText(connection.get('port')?.value) ?? '22',
    route: options.find(({ route }) => route)?.route ?? '',
    isRouteSecret: args.some(isSensitive),
    socket,
  };
}

/** Whether a path turns sharing off, or differs by jump host or by a template. */
function isOwnSocket(path = ''): boolean {
  return /^none$|%j|\{\{/.test(path);
}

function isMadeFromName(address: Node | undefined): boolean {
  return textOf(address)?.includes('inventory_hostname') === true;
}

const argumentSettings = ['sshArgs', 'commonArgs', 'extraArgs'] as const;

/** The options in a list of arguments that concern routes and shared connections. */
const readSharing = oncePerObject((args: Node) => {
  const text = textOf(args) ?? '';
  const options = writtenOptions(args);
  const route = options.find(isRoute)?.value ?? 'none';
  // The spaces in a template would cut the option short.
  const whole = text.includes('{{') ? text : route;
  return {
    route: route === 'none' ? undefined : whole,
    path: findOption(options, 'ControlPath'),
    master: findOption(options, 'ControlMaster'),
  };
});

/** Longer addresses are hashed by ssh (`%C`), since the path of a socket has about 100 bytes. */
const maxPlainAddress = 24;

/** ssh fills in address, port and user, because a play can still change them. */
function socketPath({ host, address, route, isRouteSecret }: Endpoint, taken: Set<number>): string {
  let hash = shortHash(`${host.name} ${isRouteSecret ? '' : route}`);
  while (taken.has(hash)) hash = (hash + 1) >>> 0;
  taken.add(hash);
  const tokens = (address?.length ?? Infinity) > maxPlainAddress ? '%%C' : '-%%h-%%p-%%r';
  return `%(directory)s/${hash.toString(36)}${tokens}`;
}

function reportSharing(sharing: readonly Endpoint[], warn: Warn): void {
  const [first, second] = sharing;
  const other = sharing.find(({ route }) => route !== first?.route) ?? second;
  if (first === undefined || other === undefined) return;
  for (const { host } of sharing)
    warn(host, {
      code: 'resolve/shared-socket',
      span: other.host.definition.name,
      message: (hosts) =>
        `${hosts} have the same address behind different jump hosts, but share an ssh control socket, so tasks can run on the wrong machine`,
      related: [
        { span: first.host.definition.name, message: `\`${first.host.name}\` is defined here` },
      ],
      help: `set \`ansible_control_path: "%(directory)s/{{ inventory_hostname }}-%%r"\` for them${first.socket === undefined ? '' : ', and remove any `ControlPath` from their ssh arguments'}`,
    });
}
