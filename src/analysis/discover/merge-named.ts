/**
 * Decides which of the sources on a command line form one environment. Sources in Ansible's formats are merged, as
 * `ansible-playbook -i a -i b` merges them. Files that are given without `-i` are merged only within one folder:
 *
 *     lint -i staging/hosts -i common/hosts     one environment
 *     lint staging/hosts staging/cloud.yml      one environment
 *     lint staging/hosts production/hosts       two environments
 *
 * A list of hosts such as `web1,`, or a folder with only `group_vars` and `host_vars`, is added to each environment.
 */
import { dirname, isAbsolute } from 'node:path';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { ordinaryMember, type Member } from './member.js';
import { varsFoldersIn } from '../vars-use/vars-paths.js';

/**
 * What one operand of the command line stands for on its own. Its `members` are the inventories: one for a file, and
 * any number for a folder that was searched.
 */
export interface Expansion {
  /** Absolute. */
  readonly path: string;
  /** True for a value of `-i`. */
  readonly isFlag: boolean;
  readonly members: readonly Member[];
  readonly diagnostics: readonly Diagnostic[];
}

/**
 * Each merged environment takes the place of its first operand. A member with a `path` is an inventory in this tool's
 * own format (a *typed* one), and is never merged. A member without it is *ordinary*: its sources have Ansible's
 * formats.
 */
export function mergeNamed(system: System, expansions: readonly Expansion[]): readonly Expansion[] {
  const isOrdinary = ({ members }: Expansion): boolean =>
    members.some(({ path }) => path === undefined);
  if (!expansions.some(isOrdinary)) return expansions;
  const hasFiles = expansions.some((operand) => isOrdinary(operand) && !isHostList(operand));
  // The operands that are added to each environment, and form none of their own. A list of hosts is one of them only
  // if there are files to add it to.
  const addedToAll = new Set(
    expansions.filter(
      (operand) => (hasFiles && isHostList(operand)) || holdsOnlyVariables(system, operand),
    ),
  );
  const mergeable = expansions.filter(
    (operand) => isNamedSource(operand) && !addedToAll.has(operand),
  );
  // Maps the first operand of each merged environment to all its operands.
  const groupByFirst = new Map(
    groupByFolder(system, mergeable).map((group) => [group[0], new Set(group)]),
  );
  // Gives a member the sources of its group and those that are added to all, in the order of the command line.
  const withAllSources = (member: Member, group: ReadonlySet<Expansion>): Member => {
    const sources = expansions.flatMap((operand) => {
      // For a folder that was searched, the member keeps the sources that the search has found.
      if (group.has(operand) && !isNamedSource(operand)) return member.environment.sources;
      return group.has(operand) || addedToAll.has(operand) ? sourceOf(operand) : [];
    });
    const environment = { ...member.environment, sources };
    return { ...member, ...ordinaryMember(system, environment, member.isBesideTyped) };
  };
  return expansions.flatMap((operand) => {
    const isMergedIntoEarlier = isNamedSource(operand) && !groupByFirst.has(operand);
    if (isMergedIntoEarlier || addedToAll.has(operand)) return [];
    // A typed inventory or a folder that was searched is a group by itself.
    const group = groupByFirst.get(operand) ?? new Set([operand]);
    const members = operand.members.map((member) =>
      member.path ? member : withAllSources(member, group),
    );
    return { ...operand, members };
  });
}

/**
 * Whether the operand is itself a source in Ansible's formats, and not a typed inventory or a folder that was searched.
 */
function isNamedSource({ members: [member, ...others] }: Expansion): boolean {
  return others.length === 0 && !member?.path && member?.environment.origin === 'named';
}

function sourceOf({ path, members: [member] }: Expansion): string {
  return member?.environment.sources[0] ?? path;
}

/** A list of hosts such as `web1,` is the only source that is no absolute path. */
function isHostList(expansion: Expansion): boolean {
  return !isAbsolute(sourceOf(expansion));
}

function holdsOnlyVariables(system: System, { path, members }: Expansion): boolean {
  return (
    members.length === 0 && varsFoldersIn(path).some((folder) => system.kindOf(folder) === 'folder')
  );
}

/**
 * Groups operands by their folders. All values of `-i` are one group, together with the other operands in their
 * folders.
 */
function groupByFolder(
  system: System,
  mergeable: readonly Expansion[],
): readonly (readonly [Expansion, ...Expansion[]])[] {
  const folderOf = (operand: Expansion): string =>
    system.realPath(
      system.kindOf(operand.path) === 'folder' ? operand.path : dirname(operand.path),
    );
  const foldersOfFlags = new Set(mergeable.filter(({ isFlag }) => isFlag).map(folderOf));
  return [
    ...groupedBy(mergeable, (operand) =>
      foldersOfFlags.has(folderOf(operand)) ? '' : folderOf(operand),
    ).values(),
  ];
}
