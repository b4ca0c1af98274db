/** The connection settings that `group_vars` and `host_vars` change on the hosts of a typed inventory. */
import type { Node } from '../../formats/yaml/node.js';
import {
  findConnection,
  isConnectionVariable,
  type Connection,
  type Setting,
} from '../../inventory/model/connection.js';
import { jumpHostOf, ownJump } from '../../inventory/model/jumps.js';
import { fixedText } from '../../inventory/resolve/connection-settings.js';
import { listFiles, type FileLayer } from '../../inventory/resolve/host-files.js';
import { valuesByAnsibleName } from '../../inventory/resolve/received-values.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { identical } from '../../inventory/resolve/unify.js';

export interface ConnectionVariable {
  readonly name: string;
  readonly value: Node;
}

/** A setting whose value a file changes. */
export interface ConnectionChange {
  readonly host: string;
  readonly setting: Setting;
  readonly file: FileLayer;
  readonly inFile: ConnectionVariable;
  readonly inInventory: ConnectionVariable | undefined;
}

/** `inPlay` has some or all hosts of `resolved`, with their files. */
export function findConnectionChanges(
  resolved: ResolvedInventory,
  inPlay: readonly ResolvedHost[],
): readonly ConnectionChange[] {
  const byName = new Map(resolved.hosts.map((host) => [host.host.name, host]));
  const connect = (host: ResolvedHost): Connection<ConnectionVariable> => {
    const values = valuesByAnsibleName(host, resolved.inventory.ansible);
    const read = (name: string): ConnectionVariable | undefined => {
      const value = values.get(name);
      return value === undefined || value.kind === 'null' ? undefined : { name, value };
    };
    return findConnection(read, ({ value }) => fixedText(value));
  };
  return inPlay.flatMap((host) => {
    const own = byName.get(host.host.name);
    if (own === undefined || ![...(host.files?.names.values() ?? [])].some(isConnectionVariable))
      return [];
    const [before, after] = [connect(own), connect(host)];
    return (Object.keys(after.variables) as Setting[]).flatMap((setting): ConnectionChange[] => {
      const [inInventory, inFile] = [before.get(setting), after.get(setting)];
      const file = listFiles(host.files).find(({ vars }) => vars.source === inFile?.value.source);
      if (inFile === undefined || file === undefined) return [];
      if (inInventory !== undefined && identical(inInventory.value, inFile.value)) return [];
      return [{ host: host.host.name, setting, file, inFile, inInventory }];
    });
  });
}

/** The names of the hosts that others jump through. */
export function listJumpHosts({ hosts }: ResolvedInventory): ReadonlySet<string> {
  return new Set(
    hosts.flatMap(({ host }) => {
      const jump = ownJump(host.definition);
      return (jump && jumpHostOf(jump)?.name) ?? [];
    }),
  );
}

/** A jump uses none of these, wherever they are set. */
const notForJumps: ReadonlySet<Setting> = new Set([
  'password',
  'key',
  'controlPath',
  'controlPathDir',
]);

/**
 * The changes on jump hosts that a jump through them does not follow. `listInPlay` gives the hosts with
 * their files, and is called only if there is a jump host.
 */
export function findIgnoredByJumps(
  resolved: ResolvedInventory,
  listInPlay: () => readonly ResolvedHost[],
): readonly ConnectionChange[] {
  const jumpHosts = listJumpHosts(resolved);
  if (jumpHosts.size === 0) return [];
  const gates = listInPlay().filter(({ host }) => jumpHosts.has(host.name));
  const taken = [...(resolved.inventory.jumpValues ?? [])];
  const isTaken = ({ source, start }: Node): boolean =>
    taken.some((value) => value.start === start && value.source.path === source.path);
  return findConnectionChanges(resolved, gates).filter(({ setting, inFile, inInventory }) => {
    // A jump reads a template of the inventory from `hostvars`, where the file has replaced it.
    const isReadInPlay =
      inInventory?.name === inFile.name && fixedText(inInventory.value) === undefined;
    return !notForJumps.has(setting) && !isReadInPlay && !isTaken(inFile.value);
  });
}

/** What `doctor` and `lint` say about such a change, after naming the variable. */
export function describeIgnoredByJump({ host }: ConnectionChange): {
  readonly effect: string;
  readonly remedy: string;
} {
  return {
    effect: `applies to connections to \`${host}\`, but not to jumps through it`,
    remedy: `move it to the transport or the \`vars\` of \`${host}\` in the inventory`,
  };
}
