/**
 * The `ansible_control_path` of a host with a `proxy_jump`. Ansible names the socket of a shared ssh
 * connection after address, port and user. A machine with the same address behind another jump host,
 * also one of another inventory, would get the open connection to the first.
 *
 * The path of a socket has only about 100 bytes, which leaves no room for an address or for ssh's own
 * hash, `%C`. The play therefore hashes the route and the address, after `host_vars` and `-e` have
 * had their say. ssh adds the port and the user, which `-u` or `ansible.cfg` may name.
 */
import type { Node, StringNode } from '../../formats/yaml/node.js';
import { connectionPlugins } from '../model/connection.js';
import type { Host } from '../model/inventory.js';

export const controlPathVariable = 'ansible_control_path';

/** The settings that hold arguments for ssh, and so may hold a route. ssh gets them in this order. */
export const argumentSettings = ['sshArgs', 'commonArgs', 'extraArgs'] as const;

export type ArgumentSetting = (typeof argumentSettings)[number];

const { ssh } = connectionPlugins;

const hashLength = 12;

/** A longer user would take more room in the path than `%C`, so it is hashed too. */
const maxPlainUser = 28;

/**
 * `user` is the one that the inventory names. A secret stays out of the hash, which could otherwise
 * confirm a guess; the location of the inventory stands in for it.
 */
export function controlPathFor(
  name: string,
  user: string | undefined,
  secretArguments: readonly ArgumentSetting[],
): string {
  // In a delegated task, `inventory_hostname` is not the host that ssh connects to.
  const host = `'${name}'`;
  const route = argumentSettings.map((setting) =>
    secretArguments.includes(setting) ? 'inventory_file' : readInPlay(ssh[setting], "''"),
  );
  const parts = [host, readInPlay(ssh.address, host), ...route];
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

function hashInPlay(expressions: readonly string[]): string {
  return `{{ ([${expressions.join(', ')}] | join(',') | hash)[:${hashLength}] }}`;
}

/** The path that a host has for its jump; undefined if it has none, or one that a user wrote. */
export function derivedControlPath({ implied }: Host): Node | undefined {
  return implied?.find(({ name }) => name === controlPathVariable)?.value;
}

const derivedForm = /^%\(directory\)s\/\{\{ \(\['[^{}]+ \| hash\)\[:12\] \}\}-%%p/;

/** Whether a text that Ansible has read is such a path. */
export function looksLikeDerivedPath(text: string): boolean {
  return derivedForm.test(text);
}

/** Like `looksLikeDerivedPath`, for the value of a variable. */
export function isDerivedPath(value: Node | undefined): value is StringNode {
  return value?.kind === 'string' && looksLikeDerivedPath(value.value);
}

/** The number of bytes in the file name that such a path gives the socket of a login. */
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
