/**
 * Which route does a host take, and through which socket? Ansible names the socket of a shared ssh connection after address,
 * port and user, so a task for one of two hosts with the same address behind different jumps can run on the other.
 * `route-sockets.ts` asks this to keep routes apart, and `lint` and `validate` for the hosts that it cannot see.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { isNowhere, nowhere, textAt } from '../../base/source/source.js';
import { findOption, isRoute, mentionsRoute } from '../../base/text/ssh-options.js';
import type { SshSettings } from '../../formats/ansible-config/ssh-settings.js';
import type { Node } from '../../formats/yaml/node.js';
import { findConnection, type Connection, type Setting } from '../model/connection.js';
import type { Host } from '../model/inventory.js';
import { textOf } from '../model/read.js';
import { fixedText, publicText, writtenOptions } from './connection-settings.js';
import { argumentSettings } from './control-path.js';
import { listWords } from './secret-arguments.js';

/** The way to a machine. */
interface Route {
  /** The jump hosts, or the arguments that have them. Empty for a direct connection. */
  readonly text: string;
  /** True if the same text may lead elsewhere in another inventory, as `-J {{ gate }}` does. */
  readonly isRelative: boolean;
}

/** Gives the value of a host's variable, without evaluating it. */
export type FindVariable = (name: string) => Node | undefined;

export interface Endpoint {
  readonly host: Host;
  readonly route: Route;
  /** The value of a setting in the host's variables, or else in Ansible's configuration. */
  readonly get: Connection<Node>['get'];
  readonly findVariable: FindVariable;
  /** The path that a user has chosen for the socket, if any. */
  readonly socket: string | undefined;
}

/** Undefined for a host that Ansible does not reach by ssh. */
export function findEndpoint(
  host: Host,
  findVariable: FindVariable,
  settings: SshSettings,
): Endpoint | undefined {
  const connection = findConnection((name) => {
    const value = findVariable(name);
    return value?.kind === 'null' || value?.kind === 'unset' ? undefined : value;
  }, fixedText);
  if (connection.plugin !== 'ssh') return undefined;
  const get: Endpoint['get'] = (setting) => connection.get(setting) ?? asNodes(settings)[setting];
  const args = listArguments(get);
  const options = args.map(readSharing);
  const route = options.find(({ route }) => route)?.route ?? direct;
  const controlPath = get('controlPath');
  return {
    host,
    // An encrypted argument may have a route too.
    route: args.some(isSensitive) ? { ...route, isRelative: true } : route,
    get,
    findVariable,
    socket: options.find(({ path }) => path)?.path ?? (controlPath && readPath(controlPath)),
  };
}

/** The lists of ssh arguments that are set. */
function listArguments(get: Endpoint['get']): readonly Node[] {
  return argumentSettings.flatMap((setting) => get(setting) ?? []);
}

/** Ansible evaluates no template in its configuration. */
const asNodes = oncePerObject((settings: SshSettings): Partial<Record<Setting, Node>> => {
  const nodes: Partial<Record<Setting, Node>> = {};
  for (const setting of [...argumentSettings, 'controlPath'] as const) {
    const value = settings[setting];
    if (value !== undefined) nodes[setting] = { kind: 'unsafe', value, ...nowhere };
  }
  return nodes;
});

/** A value that only a play can read counts as a template. */
function readPath(value: Node): string {
  return textOf(value) ?? '{{ }}';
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

/** ssh takes the first `ControlMaster`. Any `ssh_args` replace Ansible's own, which turn sharing on. */
function sharesConnections({ get }: Endpoint): boolean {
  if (get('sshArgs') === undefined) return true;
  const options = listArguments(get).map(readSharing);
  return /^(?:auto|yes)/i.test(options.find(({ master }) => master)?.master ?? '');
}

/** Equal for endpoints that get the same socket. Undefined if no other is known to get it. */
export function socketKey(endpoint: Endpoint): string | undefined {
  const { host, socket = '', get } = endpoint;
  const written = get('address');
  const address = written === undefined ? host.name : publicText(written);
  if (address === undefined || !sharesConnections(endpoint)) return undefined;
  const folder = get('controlPathDir');
  const path = (socket === '' ? '%(directory)s/%C' : socket)
    .replace('%(directory)s', (byDefault) => (folder ? readPath(folder) : byDefault))
    .replace(/\{\{ *inventory_hostname *\}\}/g, () => host.name);
  // Such a path turns sharing off, or differs by jump host or by a template.
  if (/^none$|%j|\{\{/.test(path)) return undefined;
  const user = /%[rC]/.test(path) ? textOf(get('user')) : undefined;
  return [address.toLowerCase(), publicText(get('port')) ?? '22', path, user].join(' ');
}

/** Hosts that get one socket, but not by one route. `first` and `second` have different routes. */
export interface SharedSocket<Sharer extends Endpoint> {
  readonly sharers: readonly Sharer[];
  readonly first: Sharer;
  readonly second: Sharer;
}

export function listSharedSockets<Sharer extends Endpoint>(
  endpoints: readonly Sharer[],
): readonly SharedSocket<Sharer>[] {
  return [...groupedBy(endpoints, socketKey).values()].flatMap((sharers) => {
    if (sharers.length < 2) return [];
    const [first, second] = Array.from(
      groupedBy(sharers, identifyRoute).values(),
      ([host]) => host,
    );
    return first && second ? { sharers, first, second } : [];
  });
}

/** A route such as `-J {{ gate }}` differs between hosts whose values of `gate` differ. */
function identifyRoute({ host, route, get, findVariable }: Endpoint): string {
  const words = listArguments(get)
    .filter((args) => textOf(args) === route.text)
    .flatMap(listWords);
  const values = words.map((word) => {
    const value = findVariable(word);
    return word === 'inventory_hostname' ? host.name : value && (textOf(value) ?? textAt(value));
  });
  return [route.text, ...values].join('\n');
}

/** `hosts` is a phrase such as "hosts `a` and `b`". */
export function describeSharing(hosts: string): string {
  return `${hosts} have the same address behind different jump hosts, but share an ssh control socket, so tasks can run on the wrong machine`;
}

/** How the hosts get a socket each. `otherwise` is for those whose path is not set in their ssh arguments. */
export function adviseOnSocket({ get }: Endpoint, otherwise: string): string {
  const args = listArguments(get);
  const withPath = args.find((value) => readSharing(value).path !== undefined);
  if (withPath === undefined) return otherwise;
  const place = isNowhere(withPath) ? '`ssh_args` in `ansible.cfg`' : 'their ssh arguments';
  return `remove the \`ControlPath\` from ${place}, which wins over any \`ansible_control_path\``;
}
