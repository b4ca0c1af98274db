/** Chooses the variables that give a route its socket, in the form that suits the route (`control-path.ts`). */
import { mayBecomeTemplate } from '@inventory-script/jinja/template-markers';
import { shortHash } from '../../base/data/short-hash.js';
import { isNowhere, type Span } from '../../base/source/source.js';
import { mentionsRoute } from '../../base/text/ssh-options.js';
import type { SocketFolder } from '../../formats/ansible-config/ssh-settings.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Host, Inventory } from '../model/inventory.js';
import { ownJump } from '../model/jumps.js';
import { textOf } from '../model/read.js';
import { fixedText, publicText } from './connection-settings.js';
import {
  argumentSettings,
  argumentVariables,
  controlPathFor,
  controlPathVariable,
  fixedFolderFor,
  folderInPlayFor,
  folderVariable,
  roomForFolder,
  unsharedPath,
} from './control-path.js';
import type { Endpoint } from './endpoints.js';
import { reachTester, secretTester } from './secret-arguments.js';
import type { TransportVariable } from './transport.js';
import type { SshFiles } from './values-beside.js';

/** Finds the folder for sockets, given the value of a host's `ansible_control_path_dir`. */
export type FindSocketFolder = (variable: string | undefined) => SocketFolder;

/** Gives the variables for the socket of a host with one particular route. */
export type SocketMaker = (
  host: Host,
  findUser: () => Node | undefined,
) => readonly TransportVariable[];

/** Undefined for an endpoint that has no route, or whose socket a user has chosen. */
type PlanSocket = (endpoint: Endpoint) => SocketMaker | undefined;

export function socketPlanner(
  inventory: Inventory,
  files: SshFiles | undefined,
  findFolder: FindSocketFolder,
): PlanSocket {
  const isSecret = secretTester(inventory);
  const findRoute = routeFinder(inventory, files?.mentionsRoute === true);
  const composed = new Set(inventory.ansible.compose.map(({ name }) => name));
  const composesArguments = findComposedArguments(inventory) !== undefined;
  const findParent = (written: Node | undefined): SocketFolder | undefined => {
    const text = publicText(written);
    if (composed.has(folderVariable) || (written && text === undefined)) return undefined;
    // A folder in `host_vars` would replace the one that we give the host.
    if (written && files?.kindOf(written.source) === 'host_vars') return undefined;
    const folder = findFolder(text);
    return mayBecomeTemplate(folder.path) ? undefined : folder;
  };
  return (endpoint) => {
    const usesFolder = liesInFolder(endpoint, files);
    const origin = endpoint.socket === undefined || usesFolder ? findRoute(endpoint) : undefined;
    if (origin === undefined || composed.has(controlPathVariable)) return undefined;
    const isProxyJump = origin === ownJump(endpoint.host.definition)?.value;
    const variable = ({ definition }: Host, name: string, value: string): TransportVariable => {
      const jump = isProxyJump ? ownJump(definition)?.value : undefined;
      const { source, start, end } =
        jump ?? (isNowhere(origin) || files?.kindOf(origin.source) ? definition.name : origin);
      return { name, value: { kind: 'string', value, source, start, end } };
    };
    const secrets = argumentSettings.filter((setting) => {
      const args = endpoint.get(setting);
      return args !== undefined && isSecret(args);
    });
    const hash = secrets.length > 0 || composesArguments ? undefined : hashFixedRoute(endpoint);
    // The room for this path depends on the user, whom `-u` may name. A folder always needs the same.
    const takesPath = hash === undefined && isProxyJump && !usesFolder;
    const parent = takesPath ? undefined : findParent(endpoint.get('controlPathDir'));
    if (usesFolder && (parent?.room ?? 0) < roomForFolder) return undefined;
    if (parent === undefined)
      return (host, findUser) => [
        variable(
          host,
          controlPathVariable,
          controlPathFor(host.name, publicText(findUser()), secrets),
        ),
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

/** A path of `host_vars` wins over ours, but may still lie in the folder that we give the host. */
function liesInFolder({ socket = '', get }: Endpoint, files: SshFiles | undefined): boolean {
  const path = socket.startsWith('%(directory)s/') ? get('controlPath') : undefined;
  return path !== undefined && files?.kindOf(path.source) === 'host_vars';
}

/** Returns a function that finds the place of a host's route. It may find too many. */
function routeFinder(
  inventory: Inventory,
  isRouteInFiles: boolean,
): (endpoint: Endpoint) => Span | undefined {
  const mayHoldRoute = reachTester(inventory, holdsRoute);
  const composed = findComposedArguments(inventory);
  return ({ host, route, get }) => {
    const jump = ownJump(host.definition)?.value;
    if (jump !== undefined && route.text !== '') return jump;
    const written = argumentSettings.map(get).find((args) => {
      if (args === undefined) return false;
      if (args.kind === 'vault') return true;
      return fixedText(args) === undefined
        ? isRouteInFiles || mayHoldRoute(args)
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
  return ansible.compose.find(({ name }) => argumentVariables.includes(name));
}

/** Undefined if only a play can tell some of the arguments. */
function hashFixedRoute({ host: { jump }, get }: Endpoint): number | undefined {
  const texts = argumentSettings.map(get).map((args) => {
    const text = args === undefined ? '' : fixedText(args);
    return text !== undefined && args === jump ? (jump?.withoutKeys ?? text) : text;
  });
  return texts.includes(undefined) ? undefined : shortHash(texts.join('\n'));
}
