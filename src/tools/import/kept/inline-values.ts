/**
 * Finds the inline group values that lose to `group_vars`. In Ansible, `web1` gets 80 here:
 *
 *     hosts.ini:           [web:vars]  port=8080
 *     group_vars/all.yml:  port: 80
 *
 * A typed inventory overrides `group_vars`, so the same value in a tag would win. It can be omitted if it wins on
 * no host. If it wins on some hosts and loses on others, no tag can stand for it.
 */
import { noVariables, type AnsibleInventory } from '../../../ansible/ask/ansible-document.js';
import type { HostPlan, Stage } from '../../../ansible/vars-files/precedence.js';
import { oncePerObject } from '../../../base/data/memo.js';
import type { Entry, Node } from '../../../formats/yaml/node.js';
import type { VarsFile } from '../../../inventory/resolve/host-files.js';
import { isLocked, type KeptFiles } from './kept-files.js';

/** A variable that the sources set on a group. */
export interface InlineValue {
  readonly group: string;
  readonly variable: string;
}

/** A file of `group_vars` that ranks above an inline value. `entry` is undefined if the file is locked. */
export interface Rival {
  readonly file: VarsFile;
  readonly entry: Entry | undefined;
}

/** What becomes of an inline value on one host. If Ansible merges maps, it can win with one key and lose with another. */
export interface Fate extends InlineValue {
  readonly host: string;
  /** True if the host gets the value. A locked file counts as empty here. */
  readonly wins: boolean;
  /** The file that overrides the value, or else a locked one that may. */
  readonly rival: Rival | undefined;
}

export type JudgeHost = (host: string, plan: HostPlan) => readonly Fate[];

/** Maps groups to those of their inline values whose names a file of `group_vars` may set too. Omits groups without any. */
export function listContested(
  { groupVars }: AnsibleInventory,
  { byPath }: KeptFiles,
): ReadonlyMap<string, readonly (readonly [variable: string, value: Node])[]> {
  const groupFiles = [...byPath.values()].filter(({ kind }) => kind === 'group_vars');
  const namesInFiles = new Set(
    groupFiles.flatMap(({ vars }) => vars.entries.map(({ key }) => key)),
  );
  const hasLocked = groupFiles.some(isLocked);
  // Ansible prints the priority of a group among its variables, but no host gets it.
  const isContested = (name: string): boolean =>
    name !== 'ansible_group_priority' && (hasLocked || namesInFiles.has(name));
  return new Map(
    [...groupVars]
      .map(([group, vars]) => [group, [...vars].filter(([name]) => isContested(name))] as const)
      .filter(([, values]) => values.length > 0),
  );
}

/** Returns a function that gives the fate of each contested value of a host's groups. */
export function createJudge(inventory: AnsibleInventory, kept: KeptFiles): JudgeHost {
  const contested = listContested(inventory, kept);
  return (host, { groups, stages }) => {
    const names = ['all', ...groups.map(({ name }) => name)];
    return names.flatMap((group, rank) => {
      const values = contested.get(group);
      const position = stages.indexOf(group === 'all' ? 'all' : 'groups');
      if (values === undefined || position < 0) return [];
      const files = stages.slice(position + 1).flatMap((stage) => listFiles(stage, kept));
      const inlineAbove = [
        ...names.slice(rank + 1).map((name) => inventory.groupVars.get(name)),
        inventory.hostVars.get(host),
      ];
      return values.map(([variable, value]): Fate => {
        const above = inlineAbove.flatMap((vars = noVariables) => vars.get(variable) ?? []);
        const parts = kept.mergesMaps ? listLeafPaths(value) : [[]];
        return { host, group, variable, ...judgeParts(variable, parts, above, files) };
      });
    });
  };
}

type KeyPath = readonly string[];

/**
 * Decides whether any part of an inline value wins, and which file is its rival. `above` are the inline values of
 * higher precedence, and `files` the files of higher precedence, lowest first.
 */
function judgeParts(
  variable: string,
  parts: readonly KeyPath[],
  above: readonly Node[],
  files: readonly VarsFile[],
): Pick<Fate, 'wins' | 'rival'> {
  const entryIn = (file: VarsFile): Entry | undefined => indexEntries(file).get(variable);
  const isSetIn = (file: VarsFile, part: KeyPath): boolean => replaces(entryIn(file)?.value, part);
  const groupFiles = files.filter(({ kind }) => kind === 'group_vars');
  const file =
    groupFiles.findLast((candidate) => parts.some((part) => isSetIn(candidate, part))) ??
    groupFiles.find(isLocked);
  return {
    wins: parts.some(
      (part) =>
        !above.some((value) => replaces(value, part)) &&
        !files.some((candidate) => isSetIn(candidate, part)),
    ),
    rival: file && { file, entry: entryIn(file) },
  };
}

const indexEntries = oncePerObject(
  ({ vars }: VarsFile) => new Map(vars.entries.map((entry) => [entry.key, entry])),
);

function listFiles(stage: Stage, { byPath }: KeptFiles): readonly VarsFile[] {
  return typeof stage === 'string'
    ? []
    : stage.flat().flatMap(({ path }) => byPath.get(path) ?? []);
}

/** The keys that lead to each part of a value that is merged on its own. */
function listLeafPaths(value: Node): readonly KeyPath[] {
  if (value.kind !== 'map' || value.entries.length === 0) return [[]];
  return value.entries.flatMap((entry) =>
    listLeafPaths(entry.value).map((path) => [entry.key, ...path]),
  );
}

/** Whether a value of higher precedence replaces what a lower one has at `path`. */
function replaces(higher: Node | undefined, [key, ...rest]: KeyPath): boolean {
  if (higher === undefined) return false;
  if (key === undefined || higher.kind !== 'map') return true;
  return replaces(higher.entries.findLast((entry) => entry.key === key)?.value, rest);
}
