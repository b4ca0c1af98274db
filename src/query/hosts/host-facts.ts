/**
 * Data about hosts for host lists: connection, tags, groups and services. Connection values are those that Ansible would use,
 * regardless of where they are set. Secret and unknown values are withheld, with a reason.
 */
import type { ReadInventory } from '../../ansible/read-back.js';
import { valueReader, type HostValue } from '../../resolve/host-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../resolve/resolve.js';
import { memo } from '../../collections/memo.js';
import { byCodePoint } from '../../collections/order.js';

/** The Ansible variables for each part of a connection. The first one that is set counts. */
const sources = {
  connection: ['ansible_connection'],
  address: ['ansible_ssh_host', 'ansible_host'],
  port: ['ansible_ssh_port', 'ansible_port'],
  user: ['ansible_ssh_user', 'ansible_user'],
  identityFile: ['ansible_ssh_private_key_file', 'ansible_private_key_file'],
  commonArgs: ['ansible_ssh_common_args'],
  extraArgs: ['ansible_ssh_extra_args'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

export type ConnectionPart = keyof typeof sources;

export interface HostFacts {
  readonly resolved: ResolvedHost;
  readonly name: string;
  readonly tags: readonly string[];
  /** Services in order. Text output marks absent ones with `!`. */
  readonly services: readonly { readonly name: string; readonly state: string }[];
  /** Returns its groups except `all`, sorted by code point. */
  groups(): readonly string[];
  connection(part: ConnectionPart): HostValue;
}

/** Returns a function that gives the facts of a host. `read` is called only if groups are needed. */
export function factsReader(
  resolved: ResolvedInventory,
  read: () => ReadInventory,
): (host: ResolvedHost) => HostFacts {
  const valueOf = valueReader(resolved);
  let groups: ReadonlyMap<string, readonly string[]> | undefined;
  return (host) => ({
    resolved: host,
    name: host.host.name,
    tags: host.tags.map((tag) => tag.name),
    services: host.services.map(({ service, tagService }) => ({
      name: service.name,
      state: tagService.state,
    })),
    groups: () => (groups ??= groupsByHost(read())).get(host.host.name) ?? [],
    connection: (part) => {
      for (const name of sources[part]) {
        const value = valueOf(host, name);
        if (value.kind !== 'absent') return value;
      }
      return { kind: 'absent' };
    },
  });
}

function groupsByHost(read: ReadInventory): ReadonlyMap<string, readonly string[]> {
  const groupsByName = new Map<string, string[]>();
  for (const group of [...read.groups.keys()].filter((name) => name !== 'all').sort(byCodePoint)) {
    for (const host of read.membersOf(group)) {
      memo(groupsByName, host, () => []).push(group);
    }
  }
  return groupsByName;
}

/** A host that is omitted from a list, or listed with incomplete data. */
export interface HostOmission {
  readonly host: ResolvedHost;
  /** Completes the sentence "HOST is …" or "HOSTS are …". */
  readonly explanation: string;
}

/** A list of hosts, and what had to be omitted. */
export interface HostList {
  readonly text: string;
  readonly omissions: readonly HostOmission[];
}

/** The value without secrets; undefined if it is not set. */
export function displayValue(value: HostValue): string | undefined {
  if (value.kind === 'absent') return undefined;
  return value.kind === 'text' ? value.text : value.placeholder;
}
