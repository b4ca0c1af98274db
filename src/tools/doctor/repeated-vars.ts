/**
 * Finds variable files that only repeat the inventory, as is usual right after an import, and
 * reports them as one finding. A group's variable counts as repeated in any of these cases:
 * - The group's tag sets the same value.
 * - The inventory gives that value to every host in the group.
 * - Another file overrides the variable, and the inventory has the overriding value.
 */
import { basename, dirname } from 'node:path';
import { displayName } from '../../base/source/display-name.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { shellWord } from '../../base/text/shell-word.js';
import type { Node } from '../../formats/yaml/node.js';
import { identical } from '../../inventory/resolve/unify.js';
import type { System } from '../../base/platform/system.js';
import type { AnsibleView } from './ansible-view.js';
import type { CheckResult } from './finding.js';
import type { VarsEntry, VarsEntries } from './vars-entries.js';

export interface VarsFolders {
  readonly groups: VarsEntries;
  readonly hosts: VarsEntries;
}

/** Finds the variables in these folders that the inventory also sets. */
export function findRepeated(
  { groups, hosts }: VarsFolders,
  view: AnsibleView,
): ReadonlySet<VarsEntry> {
  const owners = [...groups.owners].filter(([group]) => view.groups.has(group));
  const hostsOf = new Map(owners.map(([group]) => [group, new Set(view.groups.get(group))]));
  const inTags = new Set(
    owners.flatMap(([group, entries]) =>
      entries.filter(({ name, value }) => isWithin(value, view.tagValue(group, name))),
    ),
  );
  const hostEntries = [...hosts.owners].flatMap(([host, entries]) =>
    entries.filter(({ name, value }) => isWithin(value, view.valueOf(host, name))),
  );
  const hostEntrySet = new Set(hostEntries);
  /**
   * Whether the inventory already has this value for the host, or has the value from a file that
   * overrides it.
   */
  const isCovered = (host: string, group: string, { name, value }: VarsEntry): boolean => {
    if (isWithin(value, view.valueOf(host, name))) return true;
    const isSame = (entry: VarsEntry): boolean => entry.name === name;
    if (hosts.owners.get(host)?.some((entry) => isSame(entry) && hostEntrySet.has(entry)) === true)
      return true;
    return owners.some(
      ([otherGroup, entries]) =>
        overrides(view, otherGroup, group) &&
        hostsOf.get(otherGroup)?.has(host) === true &&
        entries.some((entry) => isSame(entry) && inTags.has(entry)),
    );
  };
  const groupEntries = owners.flatMap(([group, entries]) => {
    const members = [...(hostsOf.get(group) ?? [])];
    return entries.filter(
      (entry) =>
        inTags.has(entry) ||
        (members.length > 0 && members.every((host) => isCovered(host, group, entry))),
    );
  });
  return new Set([...groupEntries, ...hostEntries]);
}

/**
 * Whether the tag of `group` takes precedence over that of `otherGroup`. Every tag overrides `all`.
 */
function overrides({ orderOf }: AnsibleView, group: string, otherGroup: string): boolean {
  const [order, otherOrder] = [orderOf(group), orderOf(otherGroup)];
  return order !== undefined && otherOrder !== undefined && order > otherOrder;
}

/** Whether `value` equals `container` or, for maps, is a subset of it. */
function isWithin(value: Node, container: Node | undefined): boolean {
  if (container === undefined) return false;
  if (value.kind !== 'map' || container.kind !== 'map') return identical(value, container);
  const byKey = new Map(container.entries.map((entry) => [entry.key, entry.value]));
  return value.entries.every(({ key, value: part }) => isWithin(part, byKey.get(key)));
}

const maxNames = 3;

/**
 * Reports one finding for all files that contain only repeated variables, and one for each file
 * that contains some.
 */
export function inspectRepeated(
  system: System,
  { groups, hosts }: VarsFolders,
  repeated: ReadonlySet<VarsEntry>,
): readonly CheckResult[] {
  const entries = [...groups.owners.values(), ...hosts.owners.values()].flat();
  const redundantFiles: string[] = [];
  const findings: CheckResult[] = [];
  for (const [file, variables] of groupedBy(entries, (entry) => entry.file)) {
    const repeatedEntries = variables.filter((entry) => repeated.has(entry));
    if (repeatedEntries.length === variables.length) redundantFiles.push(file);
    else if (repeatedEntries.length > 0)
      findings.push(partlyRepeatedFinding(system, file, repeatedEntries));
  }
  const [first] = redundantFiles;
  if (first === undefined) return findings;
  const names = redundantFiles.map((file) => displayName(system.cwd, file));
  const verb = names.length === 1 ? 'repeats' : 'repeat';
  return [
    {
      subject: subjectOf(first),
      level: 'warning',
      message: `${nameList(names)} ${verb} values that the inventory already sets`,
      remedy: `remove ${names.length === 1 ? 'it' : 'them'}, so that each value has a single source: rm ${names.map(shellWord).join(' ')}`,
    },
    ...findings,
  ];
}

function partlyRepeatedFinding(
  system: System,
  file: string,
  repeatedEntries: readonly VarsEntry[],
): CheckResult {
  const verb = repeatedEntries.length === 1 ? 'repeats' : 'repeat';
  return {
    subject: subjectOf(file),
    level: 'warning',
    message: `${nameList(repeatedEntries.map(({ name }) => name))} in \`${displayName(system.cwd, file)}\` ${verb} values that the inventory already sets`,
    remedy: `remove ${repeatedEntries.length === 1 ? 'it' : 'them'} there, so that each value has a single source`,
  };
}

function nameList(names: readonly string[]): string {
  const quotedNames = names.slice(0, maxNames).map((name) => `\`${name}\``);
  const remaining = names.length - quotedNames.length;
  if (remaining > 0) return `${quotedNames.join(', ')} and ${remaining} more`;
  const last = quotedNames.pop() ?? '';
  return quotedNames.length === 0 ? last : `${quotedNames.join(', ')} and ${last}`;
}

/** Searches upwards, because a file in `host_vars` may be inside a folder for its host. */
function subjectOf(file: string): CheckResult['subject'] {
  for (let folder = dirname(file); folder !== dirname(folder); folder = dirname(folder)) {
    if (basename(folder) === 'host_vars') return 'host-vars';
    if (basename(folder) === 'group_vars') break;
  }
  return 'group-vars';
}
