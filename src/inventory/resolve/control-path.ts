/**
 * The variables that give a host with a route a socket of its own. Ansible names the socket of a shared
 * ssh connection after address, port and user. A machine with the same address behind another jump host,
 * also one of another inventory, would get the open connection to the first.
 *
 * - A fixed route gets a folder, in which Ansible names the socket as usual. It is plain text, because
 *   older cores evaluate no template for `meta: reset_connection`.
 * - Any other route is hashed in the play, after `host_vars` and `-e` have had their say: into the path
 *   for a `proxy_jump`, and into the folder for a jump in the ssh arguments.
 *
 * The path of a socket has only about 100 bytes, which leaves no room for an address or for ssh's own
 * hash, `%C`. If a folder does not fit either, the host shares no connection.
 */
import { shortHash } from '../../base/data/short-hash.js';
import type { Node, StringNode } from '../../formats/yaml/node.js';
import { connectionPlugins } from '../model/connection.js';
import type { Host } from '../model/inventory.js';

export const controlPathVariable = 'ansible_control_path';

export const folderVariable = 'ansible_control_path_dir';

/** The path with which ssh shares no connection. */
export const unsharedPath = 'none';

/** The settings that hold arguments for ssh, and so may hold a route. ssh gets them in this order. */
export const argumentSettings = ['sshArgs', 'commonArgs', 'extraArgs'] as const;

type ArgumentSetting = (typeof argumentSettings)[number];

const { ssh } = connectionPlugins;

export const argumentVariables: readonly string[] = argumentSettings.flatMap((name) => ssh[name]);

const hashLength = 12;

const folderLength = 8;

/** The bytes of the name that Ansible gives a socket. */
const ansibleNameLength = 10;

/** The bytes that the folder of a route and the socket in it need. */
export const roomForFolder = folderLength + '/'.length + ansibleNameLength;

/** The name of the host is hashed too, so that a jump in `host_vars` separates two hosts. */
export function fixedFolderFor(parent: string, name: string, routeHash: number): string {
  return `${parent}/${shortHash(name, routeHash).toString(16).padStart(folderLength, '0')}`;
}

export function folderInPlayFor(
  parent: string,
  name: string,
  secretArguments: readonly ArgumentSetting[],
): string {
  return `${parent}/${hashInPlay([`'${name}'`, ...readRoute(secretArguments)], folderLength)}`;
}

/** A secret stays out of the hash, which could otherwise confirm a guess; the location of the inventory stands in for it. */
function readRoute(secretArguments: readonly ArgumentSetting[]): string[] {
  return argumentSettings.map((setting) =>
    secretArguments.includes(setting) ? 'inventory_file' : readInPlay(ssh[setting], "''"),
  );
}

/** A longer user would take more room in the path than `%C`, so it is hashed too. */
const maxPlainUser = 28;

/** `user` is the one that the inventory names. ssh adds the port and the user, which `-u` or `ansible.cfg` may name. */
export function controlPathFor(
  name: string,
  user: string | undefined,
  secretArguments: readonly ArgumentSetting[],
): string {
  // In a delegated task, `inventory_hostname` is not the host that ssh connects to.
  const host = `'${name}'`;
  const parts = [host, readInPlay(ssh.address, host), ...readRoute(secretArguments)];
  if (user === undefined || user.length <= maxPlainUser)
    return `%(directory)s/${hashInPlay(parts)}-%%p-%%r`;
  const userInPlay = readInPlay(ssh.user, "''");
  return `%(directory)s/${hashInPlay([...parts, userInPlay])}-%%p{{ '' if ${userInPlay} else '-%%r' }}`;
}

/**
 * An expression for the value that ssh gets from the variables of a setting. The aliases are not
 * hashed one by one, because `meta: reset_connection` fills in those that a host lacks.
 */
function readInPlay(variables: readonly string[], fallback: string): string {
  return [...variables.toReversed(), fallback].reduce(
    (stronger, weaker) => `${stronger} | d(${weaker}, true)`,
  );
}

function hashInPlay(expressions: readonly string[], length = hashLength): string {
  return `{{ ([${expressions.join(', ')}] | join(',') | hash)[:${length}] }}`;
}

export function isSocketVariable(name: string): boolean {
  return name === controlPathVariable || name === folderVariable;
}

/** The value that a host has in one of these variables for its route; undefined if it has none, or one that a user wrote. */
export function derivedSocketValue({ implied }: Host, variable: string): Node | undefined {
  return isSocketVariable(variable)
    ? implied?.find(({ name }) => name === variable)?.value
    : undefined;
}

const templateForm = /\/\{\{ \(\['[^{}]+ \| hash\)\[:(?:12\] \}\}-%%p|8\] \}\}$)/;

/** Whether a text that Ansible has read is a path or folder that hashes a route in the play. */
export function looksLikeDerivedPath(text: string): boolean {
  return templateForm.test(text);
}

/** Like `looksLikeDerivedPath`, for the value of a variable. */
export function isDerivedPath(value: Node | undefined): value is StringNode {
  return value?.kind === 'string' && looksLikeDerivedPath(value.value);
}

/** Whether a variable has any of the forms that a route gives it. */
export function looksLikeRouteSocket(name: string, value: Node | undefined): boolean {
  if (!isSocketVariable(name) || value?.kind !== 'string') return false;
  const plainForm = name === folderVariable ? /\/[\da-f]{8}$/ : /^(?:none)?$/;
  return plainForm.test(value.value) || looksLikeDerivedPath(value.value);
}

/** The number of bytes in the file name that a path gives the socket of a login. */
export function measureSocketName(
  path: string,
  { address, port, user }: Readonly<Record<'address' | 'port' | 'user', string>>,
): number {
  const tokens: Readonly<Record<string, string>> = {
    '%%C': '0'.repeat(40),
    '%%h': address,
    '%%p': port,
    '%%r': user,
  };
  const name = path
    .replace('%(directory)s/', '')
    .replace(/^\{\{[^{}]+\[:(\d\d?)\] \}\}/, (_, length: string) => '0'.repeat(Number(length)))
    .replace(/\{\{[^{}]+\}\}$/, '')
    .replace(/%%[Chpr]/g, (token) => tokens[token] ?? '');
  return Buffer.byteLength(name);
}
