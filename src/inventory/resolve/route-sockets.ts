/**
 * Gives each host with a route a socket of its own, in the form that suits the route (`control-path.ts`).
 * A route is a `proxy_jump`, or a jump in the ssh arguments of the inventory.
 */
import { mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import { memo } from '../../base/data/memo.js';
import { shortHash } from '../../base/data/short-hash.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import type { Span } from '../../base/source/source.js';
import { mentionsRoute } from '../../base/text/ssh-options.js';
import type { SocketFolder } from '../../formats/ansible-config/socket-folder.js';
import type { Node } from '../../formats/yaml/node.js';
import { connectionPlugins } from '../model/connection.js';
import type { Host, Inventory } from '../model/inventory.js';
import { ownJump } from '../model/jumps.js';
import { textOf } from '../model/read.js';
import { findField } from '../model/transport.js';
import { fixedText, publicText } from './connection-settings.js';
import {
  argumentSettings,
  controlPathFor,
  controlPathVariable,
  fixedFolderFor,
  folderInPlayFor,
  folderVariable,
  roomForFolder,
  unsharedPath,
} from './control-path.js';
import type { Endpoint } from './control-sockets.js';
import { reachTester, secretTester } from './secret-arguments.js';
import type { TransportVariable } from './transport.js';

/** Finds the folder for sockets, given the value of a host's `ansible_control_path_dir`. */
export type FindSocketFolder = (variable: string | undefined) => SocketFolder;

/** Gives the variables for the socket of a host with one particular route. */
type SocketMaker = (host: Host, user: Node | undefined) => readonly TransportVariable[];

/** Undefined for an endpoint that has no route, or whose socket the inventory chooses. */
export type PlanSocket = (endpoint: Endpoint) => SocketMaker | undefined;

export function socketPlanner(inventory: Inventory, findFolder: FindSocketFolder): PlanSocket {
  const isSecret = secretTester(inventory);
  const findRoute = routeFinder(inventory);
  const composed = new Set(inventory.ansible.compose.map(({ name }) => name));
  const composesArguments = findComposedArguments(inventory) !== undefined;
  const findParent = (written: Node | undefined): SocketFolder | undefined => {
    const text = publicText(written);
    if (composed.has(folderVariable) || (written && text === undefined)) return undefined;
    const folder = findFolder(text);
    return mayBecomeTemplate(folder.path) ? undefined : folder;
  };
  return (endpoint) => {
    const origin = endpoint.socket === undefined ? findRoute(endpoint) : undefined;
    if (origin === undefined || composed.has(controlPathVariable)) return undefined;
    const isProxyJump = origin === ownJump(endpoint.host.definition)?.value;
    const variable = ({ definition }: Host, name: string, value: string): TransportVariable => {
      const { source, start, end } =
        (isProxyJump ? ownJump(definition)?.value : undefined) ?? origin;
      return { name, value: { kind: 'string', value, source, start, end } };
    };
    const secrets = argumentSettings.filter((setting) => {
      const args = endpoint.get(setting);
      return args !== undefined && isSecret(args);
    });
    const hash = secrets.length > 0 || composesArguments ? undefined : hashFixedRoute(endpoint);
    // The room for this path depends on the user, whom `-u` may name. A folder always needs the same.
    const takesPath = hash === undefined && isProxyJump;
    const parent = takesPath ? undefined : findParent(endpoint.get('controlPathDir'));
    if (parent === undefined)
      return (host, user) => [
        variable(host, controlPathVariable, controlPathFor(host.name, publicText(user), secrets)),
      ];
    if (parent.room < roomForFolder)
      return (host) => [variable(host, controlPathVariable, unsharedPath)];
    const folderFor = (name: string): string =>
      hash === undefined
        ? folderInPlayFor(parent.path, name, secrets)
        : fixedFolderFor(parent.path, name, hash);
    // The empty path replaces one of `ansible.cfg`, which need not lie in the folder.
    return (host) => [
      variable(host, controlPathVariable, ''),
      variable(host, folderVariable, folderFor(host.name)),
    ];
  };
}

/** Returns a function that finds the place of a host's route. It may find too many. */
function routeFinder(inventory: Inventory): (endpoint: Endpoint) => Span | undefined {
  const mayHoldRoute = reachTester(inventory, holdsRoute);
  const composed = findComposedArguments(inventory);
  return ({ host, route, get }) => {
    const jump = ownJump(host.definition)?.value;
    if (jump !== undefined && route.text !== '') return jump;
    const written = argumentSettings.map(get).find((args) => {
      if (args === undefined) return false;
      if (args.kind === 'vault') return true;
      return fixedText(args) === undefined
        ? mayHoldRoute(args)
        : route.text !== '' && holdsRoute(args);
    });
    return written ?? composed;
  };
}

function holdsRoute(value: Node): boolean {
  if (value.kind === 'map') return value.entries.some((entry) => holdsRoute(entry.value));
  if (value.kind === 'list') return value.items.some(holdsRoute);
  return mentionsRoute(textOf(value) ?? '');
}

/** The expression of `compose` that gives ssh arguments. Its result is not known yet, so it counts as a route. */
function findComposedArguments({ ansible }: Inventory): Span | undefined {
  const names: readonly string[] = argumentSettings.flatMap((each) => connectionPlugins.ssh[each]);
  return ansible.compose.find(({ name }) => names.includes(name));
}

/** Undefined if only a play can tell some of the arguments. */
function hashFixedRoute({ host: { jump }, get }: Endpoint): number | undefined {
  const texts = argumentSettings.map(get).map((args) => {
    const text = args === undefined ? '' : fixedText(args);
    return text !== undefined && args === jump ? (jump?.withoutKeys ?? text) : text;
  });
  return texts.includes(undefined) ? undefined : shortHash(texts.join('\n'));
}

/**
 * The socket of a host whose variables have no connection setting. It reads the connection only once
 * for all hosts with the same `proxy_jump` and `extra_args`.
 */
export function socketSeparator(
  read: (host: Host) => Endpoint | undefined,
  plan: PlanSocket,
): (host: Host) => readonly TransportVariable[] | undefined {
  const byJump = new Map<unknown, Map<unknown, { readonly make: SocketMaker | undefined }>>();
  const keyOf = (value: Node | undefined): unknown =>
    value?.kind === 'string' && !isSensitive(value) ? value.value : value;
  return (host) => {
    const { transport } = host.definition;
    const jump = host.jump ?? ownJump(host.definition)?.value;
    const extra = findField(transport, 'extra_args')?.value;
    if (jump === undefined && extra === undefined) return undefined;
    const { make } = memo(
      memo(byJump, keyOf(jump), () => new Map()),
      jump === undefined ? extra : keyOf(extra),
      () => {
        const endpoint = read(host);
        return { make: endpoint && plan(endpoint) };
      },
    );
    return make?.(host, findField(transport, 'user')?.value);
  };
}
