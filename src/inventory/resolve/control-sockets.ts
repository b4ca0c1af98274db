/**
 * Finds machines that have the same address behind different jump hosts, but one socket for their shared
 * ssh connection. A route brings a socket of its own (`route-sockets.ts`), so this concerns sockets that
 * the inventory chooses.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { identifyPlugin, type Connection } from '../model/connection.js';
import { findField } from '../model/transport.js';
import type { Host } from '../model/inventory.js';
import { textOf } from '../model/read.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { findOption, isRoute, mentionsRoute } from '../../base/text/ssh-options.js';
import { publicText, writtenOptions, type WrittenConnection } from './connection-settings.js';
import { argumentSettings } from './control-path.js';
import type { Warn } from './host-warnings.js';

/** The way to a machine, as far as the inventory tells it. */
interface Route {
  /** The jump hosts, or the arguments that have them. Empty for a direct connection. */
  readonly text: string;
  /** True if the same text may lead elsewhere in another inventory, as `-J {{ gate }}` does. */
  readonly isRelative: boolean;
}

/** What decides which machine a host is, and which socket it gets. */
export interface Endpoint {
  readonly host: Host;
  /** Undefined if only a play can tell it. */
  readonly address: string | undefined;
  readonly port: string;
  readonly route: Route;
  readonly get: Connection<Node>['get'];
  /** The path that the inventory chooses, if any. */
  readonly socket: string | undefined;
}

/** The endpoint of a host by its layers. `composed` names the computed variables. */
export function findWrittenEndpoint(
  host: Host,
  connection: WrittenConnection,
  composed: ReadonlySet<string>,
): Endpoint | undefined {
  const endpoint = findEndpoint(host, {
    plugin: connection.plugin,
    get: (setting) => connection.get(setting)?.value,
  });
  const isComposed =
    connection.variables.address?.some((name) => composed.has(name)) === true &&
    connection.get('address')?.layer !== 'transport';
  return endpoint && isComposed ? { ...endpoint, address: undefined } : endpoint;
}

/** Undefined for a host that Ansible does not reach by ssh. */
export function findEndpoint(
  host: Host,
  { plugin, get }: Pick<Connection<Node>, 'plugin' | 'get'>,
): Endpoint | undefined {
  if (plugin !== 'ssh') return undefined;
  const args = argumentSettings.map(get).filter((value) => value !== undefined);
  const options = args.map(readSharing);
  const route = options.find(({ route }) => route)?.route ?? direct;
  const controlPath = get('controlPath');
  return {
    host,
    address: readAddress(host, get('address')),
    port: publicText(get('port')) ?? '22',
    // An encrypted argument may have a route too.
    route: args.some(isSensitive) ? { ...route, isRelative: true } : route,
    get,
    socket: options.find(({ path }) => path)?.path ?? (controlPath && readPath(controlPath)),
  };
}

/** A value that only a play can read counts as a template. */
function readPath(value: Node): string {
  return textOf(value) ?? '{{ }}';
}

function readAddress({ name }: Host, written: Node | undefined): string | undefined {
  return (written === undefined ? name : publicText(written))?.toLowerCase();
}

const direct: Route = { text: '', isRelative: false };

/** The options in a list of arguments that concern routes and shared connections. */
const readSharing = oncePerObject((args: Node) => {
  const text = textOf(args) ?? '';
  const options = writtenOptions(args);
  const isTemplate = args.kind === 'string' && holdsTemplate(text);
  // The spaces and quotes in a template would cut an option short, so the whole text counts.
  const inTemplate = isTemplate && mentionsRoute(text);
  const written = options.find(isRoute)?.value;
  const jumps = inTemplate && written !== 'none' ? text : (written ?? 'none');
  const route: Route = { text: jumps, isRelative: isTemplate };
  return {
    route: jumps === 'none' ? undefined : route,
    path: findOption(options, 'ControlPath'),
    master: findOption(options, 'ControlMaster'),
  };
});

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

/** Equal for endpoints that get the same socket. Undefined if no other is known to get it. */
export function socketKey({ host, address, port, socket = '', get }: Endpoint): string | undefined {
  // In other arguments, this option would come after Ansible's own `ControlMaster=auto`, and lose.
  const sshArgs = get('sshArgs');
  if (sshArgs && readSharing(sshArgs).master === 'no') return undefined;
  const folder = get('controlPathDir');
  const path = (socket === '' ? '%(directory)s' : socket)
    .replace('%(directory)s', (byDefault) => (folder ? readPath(folder) : byDefault))
    .replace(/\{\{ *inventory_hostname *\}\}/g, () => host.name);
  // Such a path turns sharing off, or differs by jump host or by a template.
  if (address === undefined || /^none$|%j|\{\{/.test(path)) return undefined;
  return `${address} ${port} ${path}`;
}

/** Warns about the hosts of one inventory that share a socket, but not their route. */
export function reportSharedSockets(endpoints: readonly Endpoint[], warn: Warn): void {
  for (const sharing of groupedBy(endpoints, socketKey).values())
    if (haveSeveralRoutes(sharing)) reportSharing(sharing, warn);
}

/** A route with a template may differ from host to host. */
function haveSeveralRoutes(endpoints: readonly Endpoint[]): boolean {
  const [first] = endpoints;
  return endpoints.some(
    ({ route: { text }, host }) =>
      text !== first?.route.text ||
      (host !== first.host && host.jump === undefined && text.includes('{{')),
  );
}

function reportSharing(sharing: readonly Endpoint[], warn: Warn): void {
  const [first, second] = sharing;
  const other = sharing.find(({ route }) => route.text !== first?.route.text) ?? second;
  if (first === undefined || other === undefined) return;
  // A path with `%r` or `%C` has the user in it, so hosts with different users may be apart.
  const users = new Set(sharing.map(({ get }) => publicText(get('user'))));
  const mayBeApart = users.size === sharing.length && /%[rC]/.test(first.socket ?? '');
  for (const { host } of sharing)
    warn(host, {
      code: 'resolve/shared-socket',
      span: other.host.definition.name,
      message: (hosts) =>
        `${hosts} have the same address behind different jump hosts, but share an ssh control socket, so tasks can run on the wrong machine`,
      related: [
        { span: first.host.definition.name, message: `\`${first.host.name}\` is defined here` },
      ],
      help: 'remove `ansible_control_path` and any `ControlPath` in their ssh arguments, so that each route gets its own socket',
      isLikelyMistake: !mayBeApart,
    });
}
