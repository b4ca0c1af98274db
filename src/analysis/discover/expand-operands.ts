/**
 * Finds the inventories that the *operands* of a command stand for: the files and folders on its command line, and the
 * values of `-i`. With `--recursive`, a folder stands for all inventories below it, so `envs` may give
 * `envs/prod/inventory.yaml` and `envs/lab/hosts.ini`.
 *
 * Each inventory becomes a `Member`. A *typed* inventory has this tool's format, and its member has a `path`. An
 * *ordinary* one has Ansible's formats and no `path`. The `environment` of a member lists the sources that Ansible
 * reads.
 */
import { resolve } from 'node:path';
import type { Analysis } from '../analysis.js';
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
import { isNamed, typedMember, ordinaryMember, type Member, environmentOf } from './member.js';
import { mergeNamed, type Expansion } from './merge-named.js';
import type { Targets } from './targets.js';
import { findEnvironment, isLocked } from '../../ansible/environments/find-environment.js';

export interface Operands extends Pick<Targets, 'operands' | 'flagCount' | 'isRecursive'> {
  /** Finds the one typed inventory of an operand that is not searched. */
  readonly locate: (operand: string) => Result<string, Diagnostic>;
  /** True if the command also works on ordinary inventories. */
  readonly takesOrdinary?: boolean;
  /** Without a password, an encrypted `inventory.yaml` counts as typed. */
  readonly hasPassword?: boolean;
}

/** The result may have repeats. There is one error for each operand that leads to no inventory. */
export function expandOperands(analysis: Analysis, request: Operands): Outcome<readonly Member[]> {
  const { system } = analysis.files;
  const expansions = request.operands.map((operand, index): Expansion => {
    const path = resolve(system.cwd, operand);
    const outcome =
      request.isRecursive && system.kindOf(path) === 'folder'
        ? expandFolder(analysis, path, request)
        : expandName(system, operand, request);
    return { ...outcome, path, isFlag: index < (request.flagCount ?? 0) };
  });
  // Several operands may be the sources of one ordinary inventory.
  const merged = mergeNamed(system, expansions);
  const members = markRequired(analysis.files, merged);
  return {
    value: request.takesOrdinary === true ? leaveLockedToAnsible(system, members) : members,
    diagnostics: merged.flatMap(({ diagnostics }) => diagnostics),
  };
}

/**
 * Marks the members that a command must not skip: those that the command line or the settings in use name. A folder other
 * than the working directory names an inventory if it has only that one.
 */
function markRequired(files: Files, expansions: readonly Expansion[]): readonly Member[] {
  // `named` means on the command line, and `configured` by an `ansible.cfg`. No `config` means the settings in use.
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

/**
 * An encrypted `inventory.yaml` is assumed to be typed. If the user or an `ansible.cfg` names other inventories, it is
 * treated like any other encrypted source instead, which a command may skip.
 */
function leaveLockedToAnsible(system: System, members: readonly Member[]): readonly Member[] {
  // `isNamed` holds for a member that the command line or any `ansible.cfg` names.
  if (!members.some(isNamed)) return members;
  const locked = new Set(
    members.filter((member) => member.path && !isNamed(member) && isLocked(system, [member.path])),
  );
  // A command may skip an ordinary member that `isBesideTyped`. That holds only if a typed member remains.
  const hasTyped = members.some((member) => member.path && !locked.has(member));
  return members.map((member) =>
    locked.has(member)
      ? ordinaryMember(system, { ...member.environment, typed: [] }, hasTyped)
      : { ...member, isBesideTyped: member.isBesideTyped && hasTyped },
  );
}

type Contents = Pick<Expansion, 'members' | 'diagnostics'>;

/** Searches a folder for inventories, and may add a *fallback*: an inventory that the search does not find. */
function expandFolder(analysis: Analysis, folder: string, request: Operands): Contents {
  const { system } = analysis.files;
  const discovered = search(analysis, folder, request);
  const withWrittenHosts = discovered.filter(hasWrittenHosts);
  const fallback = findFallback(system, folder, discovered, request);
  const fallbacks = fallback && hasNewSource(fallback, withWrittenHosts) ? [fallback] : [];
  // A dynamic inventory is dropped if the fallback covers its sources. It is optional if there is a fallback, or an
  // inventory with written hosts.
  const isOptional = withWrittenHosts.length + fallbacks.length > 0;
  const kept = discovered.flatMap((member) => {
    if (hasWrittenHosts(member)) return member;
    return hasNewSource(member, fallbacks) ? { ...member, isOptional } : [];
  });
  const members = [...kept, ...fallbacks];
  return { members, diagnostics: members.length > 0 ? [] : [reportEmpty(system, folder)] };
}

/** False for a dynamic inventory, which has nothing but scripts and the files of plugins. */
function hasWrittenHosts({ environment }: Member): boolean {
  return environment.isOnlyDynamic !== true;
}

/** The inventory that a folder may stand for, apart from those that the search has `discovered` in it. */
function findFallback(
  system: System,
  folder: string,
  discovered: readonly Member[],
  request: Operands,
): Member | undefined {
  // The working directory stands for the inventory that a command takes without `--recursive`, unless the search
  // has found a typed one there.
  if (folder === runFolder(system)) {
    const hasTyped = discovered.some(
      (member) => hasWrittenHosts(member) && member.path !== undefined,
    );
    return hasTyped ? undefined : findOrdinary(system, [], request);
  }
  // Any other folder may be a source itself, such as one with only the file of a plugin. That is not tried if it
  // is a project with inventories and a playbook, or if the search has found written hosts in it.
  const isProject = discovered.length > 0 && holdsPlaybook(system, folder);
  return isProject || discovered.some(hasWrittenHosts)
    ? undefined
    : findOrdinary(system, [folder], request);
}

/** Whether a member has a source that overlaps with none of the sources of `others`. */
function hasNewSource({ environment }: Member, others: readonly Member[]): boolean {
  const sources = others.flatMap((other) => other.environment.sources);
  return environment.sources.some(
    (source) => !sources.some((other) => isWithin(other, source) || isWithin(source, other)),
  );
}

/** The inventories below a folder. A typed one that an `ansible.cfg` names elsewhere counts only if the folder has no typed one. */
function search(
  analysis: Analysis,
  folder: string,
  { takesOrdinary = false }: Operands,
): readonly Member[] {
  const { files } = analysis;
  const { system } = files;
  const environments = analysis.listEnvironments(folder);
  const pathsInFolder = new Set(listUnignored(files, folder));
  const typed = environments.flatMap((environment) =>
    environment.typed.map((path) => typedMember(system, path, environment)),
  );
  const typedInFolder = typed.filter(({ path = '' }) => pathsInFolder.has(path));
  const ordinary = environments
    .filter((environment) => takesOrdinary && environment.typed.length === 0)
    .map((environment) => ordinaryMember(system, environment, typed.length > 0));
  const placeOf = ({ path, environment }: Member): string => path ?? environment.sources[0] ?? '';
  return [...(typedInFolder.length > 0 ? typedInFolder : typed), ...ordinary].sort((a, b) =>
    byCodePoint(placeOf(a), placeOf(b)),
  );
}

/**
 * The ordinary inventory that a command for a single inventory would take, with `files` as the values of `-i`.
 * Undefined if it would take a typed one, or none.
 */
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

/** The one inventory of an operand that is not searched. */
function expandName(system: System, operand: string, request: Operands): Contents {
  const ordinary = findOrdinary(system, [operand], request);
  if (ordinary !== undefined) return { members: [ordinary], diagnostics: [] };
  const located = request.locate(operand);
  if (!located.ok) return { members: [], diagnostics: [located.error] };
  return {
    members: [typedMember(system, located.value, environmentOf(located.value))],
    diagnostics: [],
  };
}

function reportEmpty(system: System, folder: string): Diagnostic {
  const message = `no inventory found below \`${displayName(system, folder)}\``;
  return diagnostic('load/not-found', nowhere, message, {
    help: 'start each inventory with `plugin: inventory-script` or name it in `ansible.cfg`, and check that Git does not ignore it',
  });
}
