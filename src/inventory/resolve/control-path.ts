/**
 * The `ansible_control_path` of a host with a `proxy_jump`. Ansible names the socket of a shared ssh
 * connection after address, port and user. A machine with the same address behind another jump host,
 * also one of another inventory, would get the open connection to the first.
 */
import { shortHash } from '../../base/data/short-hash.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Host } from '../model/inventory.js';

export const controlPathVariable = 'ansible_control_path';

/** The way to a machine, as far as the inventory tells it. */
export interface Route {
  /** The jump hosts, or the arguments that have them. Empty for a direct connection. */
  readonly text: string;
  /** A secret stays out of the path, which could otherwise confirm a guess. */
  readonly isSecret: boolean;
  /** True if the same text may lead elsewhere in another inventory, as `-J {{ gate }}` does. */
  readonly isRelative: boolean;
}

/** Who logs in where. Each part is undefined if only a play can tell it. */
export interface Login {
  readonly address: string | undefined;
  readonly user: string | undefined;
}

/** The path of a socket has about 100 bytes, so ssh hashes a longer login (`%C`). */
const maxPlainAddress = 24;
const maxPlainLogin = 40;

/** ssh fills in address, port and user, because a play can still change them. */
export function controlPathFor(name: string, route: Route, { address, user = '' }: Login): string {
  const hash = shortHash(route.isSecret ? '' : route.text, shortHash(`${name} `)).toString(36);
  // The play adds the location, so that the output is the same in every checkout.
  const digest = route.isRelative ? `{{ (('${hash}' ~ inventory_file) | hash)[:8] }}` : hash;
  const length = address?.length ?? Infinity;
  const isLong = length > maxPlainAddress || length + user.length > maxPlainLogin;
  return `%(directory)s/${digest}${isLong ? '%%C' : '-%%h-%%p-%%r'}`;
}

/** The path that a host has for its jump; undefined if it has none, or one that a user wrote. */
export function derivedControlPath({ implied }: Host): Node | undefined {
  return implied?.find(({ name }) => name === controlPathVariable)?.value;
}

/** Whether a value that Ansible has read is such a path. */
export function looksLikeDerivedPath(text: string): boolean {
  return /^%\(directory\)s\/(?:\w+|\{\{ \(\('\w+' ~ inventory_file\)[^{}]+\}\})-?%%/.test(text);
}
