/**
 * Decides which of the sources on a command line are one environment. Those in Ansible's formats are
 * merged, as `ansible-playbook -i a -i b` merges them, except FILE operands in different folders.
 */
import { dirname, isAbsolute, join } from 'node:path';
import { varsKinds } from '../../inventory/vars-files/vars-folder.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { ordinaryMember, type Member } from './member.js';

/** What one operand stands for on its own. */
export interface Expansion {
  /** Absolute. */
  readonly path: string;
  /** True for a value of `-i`. */
  readonly isFlag: boolean;
  readonly members: readonly Member[];
  readonly diagnostics: readonly Diagnostic[];
}

/** Each merged environment takes the place of its first operand. */
export function mergeNamed(system: System, expansions: readonly Expansion[]): readonly Expansion[] {
  const isOrdinary = ({ members }: Expansion): boolean =>
    members.some(({ path }) => path === undefined);
  if (!expansions.some(isOrdinary)) return expansions;
  const withHosts = expansions.filter((each) => isOrdinary(each) && !isHostList(each));
  const shared = new Set(
    expansions.filter(
      (each) => (isHostList(each) && withHosts.length > 0) || holdsOnlyVariables(system, each),
    ),
  );
  const named = expansions.filter((each) => isNamedSource(each) && !shared.has(each));
  const groups = new Map(groupByFolder(system, named).map((group) => [group[0], new Set(group)]));
  const complete = (member: Member, own: ReadonlySet<Expansion>): Member => {
    const sources = expansions.flatMap((each) => {
      if (own.has(each) && !isNamedSource(each)) return member.environment.sources;
      return own.has(each) || shared.has(each) ? sourceOf(each) : [];
    });
    const environment = { ...member.environment, sources };
    return { ...member, ...ordinaryMember(system, environment, member.isBesideTyped) };
  };
  return expansions.flatMap((each) => {
    const own = groups.get(each) ?? (isNamedSource(each) ? undefined : new Set([each]));
    if (own === undefined || shared.has(each)) return [];
    const members = each.members.map((member) => (member.path ? member : complete(member, own)));
    return { ...each, members };
  });
}

function isNamedSource({ members: [member, ...others] }: Expansion): boolean {
  return others.length === 0 && !member?.path && member?.environment.origin === 'named';
}

function sourceOf({ path, members: [member] }: Expansion): string {
  return member?.environment.sources[0] ?? path;
}

function isHostList(expansion: Expansion): boolean {
  return !isAbsolute(sourceOf(expansion));
}

/** Such a folder, like a list of hosts, adds to each of the other environments. */
function holdsOnlyVariables(system: System, { path, members }: Expansion): boolean {
  return (
    members.length === 0 && varsKinds.some((kind) => system.kindOf(join(path, kind)) === 'folder')
  );
}

/** The values of `-i` are one group, together with the FILE operands in their folders. */
function groupByFolder(
  system: System,
  named: readonly Expansion[],
): readonly (readonly [Expansion, ...Expansion[]])[] {
  const folderOf = (each: Expansion): string =>
    system.realPath(system.kindOf(each.path) === 'folder' ? each.path : dirname(each.path));
  const ofFlags = new Set(named.filter(({ isFlag }) => isFlag).map(folderOf));
  return [
    ...groupedBy(named, (each) => (ofFlags.has(folderOf(each)) ? '' : folderOf(each))).values(),
  ];
}
