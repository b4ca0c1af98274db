/**
 * Data about hosts for host lists: connection, tags, groups and services. Connection values are those that Ansible would use,
 * regardless of where they are set. Secret and unknown values are withheld, with a reason.
 */
import type { ReadInventory } from '../../ansible/output/read-back.js';
import type { PluginName, Setting } from '../../inventory/model/connection.js';
import type { HostValue } from '../../inventory/resolve/host-values.js';
import { evaluatedConnections } from './evaluate-connection.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { groupsByHost } from '../../analysis/templates/magic-variables.js';
import { indexSecondNames } from '../../inventory/model/tag-groups.js';

export interface HostFacts {
  readonly resolved: ResolvedHost;
  readonly name: string;
  /** Set in a list of several environments. */
  readonly environment: string | undefined;
  readonly tags: readonly string[];
  /** Services in order. Text output marks absent ones with `!`. */
  readonly services: readonly { readonly name: string; readonly state: string }[];
  /** Returns its groups except `all`, sorted by code point. A tag with two names counts once. */
  groups(): readonly string[];
  plugin(): PluginName;
  /** A setting of the connection, or `connection` for the value of `ansible_connection`. */
  connection(part: Setting | 'connection'): HostValue;
}

/** Returns a function that gives the facts of a host. `read` is called only if groups are needed. */
export function factsReader(
  resolved: ResolvedInventory,
  read: () => ReadInventory,
  environment: string | undefined,
): (host: ResolvedHost) => HostFacts {
  const connect = evaluatedConnections(resolved);
  const secondNames = indexSecondNames(resolved.inventory);
  return (host) => ({
    resolved: host,
    name: host.host.name,
    environment,
    tags: host.tags.map((tag) => tag.name),
    services: host.services.map(({ service, tagService }) => ({
      name: service.name,
      state: tagService.state,
    })),
    groups: () =>
      (groupsByHost(read()).get(host.host.name) ?? []).filter(
        (group, _, all) => !all.includes(secondNames.get(group) ?? ''),
      ),
    plugin: () => connect(host).plugin,
    connection: (part) =>
      (part === 'connection' ? connect(host).chosenBy : connect(host).get(part)) ?? {
        kind: 'absent',
      },
  });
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
