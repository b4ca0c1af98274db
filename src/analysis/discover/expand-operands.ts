/** Finds the inventories that the files and folders of a command line stand for. */
import { resolve } from 'node:path';
import type { Analysis } from '../analysis.js';
import type { Environment } from '../../ansible/environments/environment.js';
import { listUnignored } from '../../ansible/environments/search-folders.js';
import type { Files } from '../../ansible/files/files.js';
import { byCodePoint } from '../../base/data/order.js';
import type { Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import { isWithin } from '../../base/source/relative-path.js';
import { nowhere } from '../../base/source/source.js';
import { holdsPlaybook } from '../../ansible/environments/find-environments.js';
import { isNamed, typedMember, ordinaryMember, type Member } from './member.js';
import { mergeNamed, type Expansion } from './merge-named.js';
import type { Targets } from './targets.js';
import { findEnvironment, isLocked } from '../../ansible/environments/find-environment.js';

export interface Operands extends Pick<Targets, 'operands' | 'flagCount' | 'isRecursive'> {
  /** Finds the one typed inventory of an operand that is not searched. */
  readonly locate: (operand: string) => Result<string, Diagnostic>;
  /** True if the command also works on ordinary inventories. */
  readonly takesOrdinary?: boolean;
  /** Without a password, an encrypted `inventory.yaml` counts as ours. */
  readonly hasPassword?: boolean;
}

/** The result may have repeats. There is one error for each operand that leads to no inventory. */
export function expandOperands(analysis: Analysis, request: Operands): Outcome<readonly Member[]> {
  const { system } = analysis.files;
  const expansions: Expansion[] = [];
  for (const [index, operand] of request.operands.entries()) {
    const path = resolve(system.cwd, operand);
    const outcome =
      request.isRecursive && system.kindOf(path) === 'folder'
        ? expandFolder(analysis, path, request)
        : expandName(system, operand, request);
    expansions.push({ ...outcome, path, isFlag: index < (request.flagCount ?? 0) });
  }
  const merged = mergeNamed(system, expansions);
  const members = markRequired(analysis.files, merged);
  return {
    value: request.takesOrdinary === true ? leaveLockedToAnsible(system, members) : members,
    diagnostics: merged.flatMap(({ diagnostics }) => diagnostics),
  };
}

/** A folder on the command line names an environment if it has only one. */
function markRequired(files: Files, expansions: readonly Expansion[]): readonly Member[] {
  const isInUse = ({ environment: { origin, config } }: Member): boolean =>
    origin === 'named' ||
    (origin === 'configured' && (config === undefined || config === files.config().file?.path));
  const required = expansions.flatMap(({ path, members }) =>
    members.length === 1 && path !== runFolder(files.system) ? members : members.filter(isInUse),
  );
  const names = new Set(required.map(({ name }) => name));
  return expansions
    .flatMap(({ members }) => members)
    .map((member) => (names.has(member.name) ? { ...member, isRequired: true } : member));
}

/** Beside a named environment, an encrypted `inventory.yaml` is like any other encrypted source. */
function leaveLockedToAnsible(system: System, members: readonly Member[]): readonly Member[] {
  if (!members.some(isNamed)) return members;
  const locked = new Set(
    members.filter((each) => each.path && !isNamed(each) && isLocked(system, [each.path])),
  );
  const hasTyped = members.some((member) => member.path && !locked.has(member));
  return members.map((member) =>
    locked.has(member)
      ? ordinaryMember(system, { ...member.environment, typed: [] }, hasTyped)
      : { ...member, isBesideTyped: member.isBesideTyped && hasTyped },
  );
}

type Contents = Pick<Expansion, 'members' | 'diagnostics'>;

/**
 * A folder in which the search finds nothing may be a source itself, such as one with only a plugin's
 * file and no playbook. In the working directory, the inventory of a command without `--recursive` always counts.
 */
function expandFolder(analysis: Analysis, folder: string, request: Operands): Contents {
  const { system } = analysis.files;
  const all = search(analysis, folder, request);
  const members = all.filter(({ environment }) => environment.isOnlyDynamic !== true);
  const isHere = folder === runFolder(system);
  const isProject = !isHere && all.length > 0 && holdsPlaybook(system, folder);
  const single =
    !isProject && members.every(({ path }) => isHere && path === undefined)
      ? findOrdinary(system, isHere ? [] : [folder], request)
      : undefined;
  const main = single && isNew(single, members) ? [single] : [];
  const isOptional = members.length + main.length > 0;
  const searched = all.flatMap((member) => {
    if (member.environment.isOnlyDynamic !== true) return member;
    return isNew(member, main) ? { ...member, isOptional } : [];
  });
  const chosen = [...searched, ...main];
  return { members: chosen, diagnostics: chosen.length > 0 ? [] : [reportEmpty(system, folder)] };
}

function isNew({ environment }: Member, others: readonly Member[]): boolean {
  const sources = others.flatMap((other) => other.environment.sources);
  return environment.sources.some(
    (source) => !sources.some((other) => isWithin(other, source) || isWithin(source, other)),
  );
}

/** A typed inventory that `ansible.cfg` names outside the search counts only if the search has none. */
function search(
  analysis: Analysis,
  folder: string,
  { takesOrdinary = false }: Operands,
): readonly Member[] {
  const { files } = analysis;
  const { system } = files;
  const environments = analysis.listEnvironments(folder);
  const searched = new Set(listUnignored(files, folder));
  const typed = environments.flatMap((environment) =>
    environment.typed.map((path) => typedMember(system, path, environment)),
  );
  const inside = typed.filter(({ path = '' }) => searched.has(path));
  const ordinary = environments
    .filter((environment) => takesOrdinary && environment.typed.length === 0)
    .map((environment) => ordinaryMember(system, environment, typed.length > 0));
  const placeOf = ({ path, environment }: Member): string => path ?? environment.sources[0] ?? '';
  return [...(inside.length > 0 ? inside : typed), ...ordinary].sort((a, b) =>
    byCodePoint(placeOf(a), placeOf(b)),
  );
}

/** What a command for a single inventory would give to Ansible. */
function findOrdinary(
  system: System,
  files: readonly string[],
  { takesOrdinary = false, hasPassword = false }: Operands,
): Member | undefined {
  if (!takesOrdinary) return undefined;
  const located = findEnvironment(system, { files, scriptPath: 'inventory-script', hasPassword });
  return located.ok && located.value.typed.length === 0
    ? ordinaryMember(system, located.value)
    : undefined;
}

function expandName(system: System, operand: string, request: Operands): Contents {
  const ordinary = findOrdinary(system, [operand], request);
  if (ordinary !== undefined) return { members: [ordinary], diagnostics: [] };
  const located = request.locate(operand);
  if (!located.ok) return { members: [], diagnostics: [located.error] };
  const typed = [located.value];
  const environment: Environment = { sources: typed, typed, origin: 'named', config: undefined };
  return { members: [typedMember(system, located.value, environment)], diagnostics: [] };
}

function reportEmpty(system: System, folder: string): Diagnostic {
  const message = `no inventory found below \`${displayName(system, folder)}\``;
  return diagnostic('load/not-found', nowhere, message, {
    help: 'start each inventory with `plugin: inventory-script` or name it in `ansible.cfg`, and check that Git does not ignore it',
  });
}
