/**
 * The first step of `diff`: decides from the command line which inventories are compared, and finds the old and the new
 * side of each.
 *
 *     diff main...HEAD            all environments of the project, or its only one
 *     diff -i prod main...HEAD    the inventory that is named
 *     diff old/ new/              the inventories of two copies of a project
 *
 * An inventory may be on one side only, be kept out of Git, or be missing. In the last case, made-up hosts later stand
 * in for its hosts.
 *
 * The functions below return a `Choice`: the inventories, a refusal, or another project in which to start again. If a
 * step such as `findPairs` returns one in place of its own result (`isChoice`), that settles the matter.
 */
import { dirname, isAbsolute, resolve } from 'node:path';
import { openAnalysis } from '../../analysis/analysis.js';
import type { System } from '../../base/platform/system.js';
import { runFolder } from '../../base/source/display-name.js';
import type { PairOptions, SortedOperands } from './pair-inventories.js';
import { sideKeys } from '../model/both.js';
import { withPrivateSources } from './private-sources.js';
import { followFolders, isAbsent } from './side-environments.js';
import type { Machine } from './snapshots.js';
import {
  findEnvironment,
  findOrdinarySources,
  listNamed,
} from '../../ansible/environments/find-environment.js';
import { hasPlaybooks } from './no-inventory.js';
import {
  isMain,
  chooseSole,
  type Choice,
  type SideChoiceRequest,
  type ChosenInventories,
  type FailedChoice,
  isChoice,
} from './choice.js';
import { dropEmptyFolders, withMissingSources } from './complete-pair.js';
import { findProjectSides, enterProject } from './project-sides.js';
import { markUnasked } from '../../analysis/discover/member.js';
import { isProjectFolder } from '../../analysis/discover/project-folder.js';
import { findUsualSides, refuseAbsent, type UsualSides } from './usual-sides.js';
import { searchInstead, findPairs, forbidsSearch } from './search-sides.js';

/** The choice, with the machine, the operands and the values of `-i` as they are in the project where it was made. */
interface ChosenSides extends Pick<PairOptions, 'operands' | 'files'> {
  readonly machine: Machine;
  readonly choice: ChosenInventories | FailedChoice;
}

/**
 * If nothing leads to an inventory here, a search may find the project that is meant. The choice then starts again
 * there.
 */
export async function chooseSides(here: System, asked: SideChoiceRequest): Promise<ChosenSides> {
  const { system, request, sorted } = await enterProject(here, asked);
  const machine = { system, analysis: openAnalysis(system) };
  const choice = await chooseInProject(machine, request, sorted);
  if (choice.kind === 'project') return await chooseSides(choice.system, choice.request);
  const { operands, files } = request.options;
  return { machine, choice, operands, files };
}

/**
 * `sorted` has the operands, split into paths and revisions. `areSides` says that its two paths are the old and the new
 * side.
 */
async function chooseInProject(
  machine: Machine,
  request: SideChoiceRequest,
  sorted: SortedOperands,
): Promise<Choice> {
  const { options } = request;
  if (!sorted.areSeveral) {
    const areProjects =
      sorted.areSides && sorted.paths.some((path) => isProjectFolder(machine.system, path));
    if (areProjects) return await chooseProjects(machine, request, sorted);
    return (await chooseAll(machine, request, sorted)) ?? (await chooseOne(machine, request));
  }
  // The command line has several paths, or `--recursive`.
  const files = [...options.files, ...sorted.paths];
  const { hasPassword, recursive: isRecursive } = options;
  const named = { scriptPath: request.scriptPath, files, hasPassword, isRecursive };
  // The sources in Ansible's own formats that the paths or the settings name. They form the main inventory.
  const main = findOrdinarySources(machine.analysis.files.system, named)?.sources;
  if (main !== undefined && isOneEnvironment(machine.system, sorted, options))
    return await chooseOne(machine, request, { operands: sorted.revisions, files });
  const pairs = await findPairs(machine, request, sorted);
  if (isChoice(pairs)) return pairs;
  const mainSources = main?.filter(isAbsolute).map((path) => followFolders(machine.system, path));
  return { kind: 'inventories', pairs, mainSources, areRequired: false };
}

/**
 * Chooses all environments of the project. Undefined if the user names an inventory, or if the project has no default
 * inventory, or no other one beside it.
 */
async function chooseAll(
  machine: Machine,
  request: SideChoiceRequest,
  sorted: SortedOperands,
): Promise<Choice | undefined> {
  const { system } = machine;
  const { scriptPath, options } = request;
  const namesInventory =
    listNamed(system, [...options.files, ...sorted.paths]).length > 0 ||
    sorted.revisions.some((revision) => revision.includes(':'));
  if (namesInventory) return undefined;
  const usual = findEnvironment(system, { ...options, scriptPath });
  if (!usual.ok) return undefined;
  const pairs = await findPairs(machine, request, sorted, { recursive: true });
  if (isChoice(pairs) || pairs.length < 2) return undefined;
  const mainSources = [...usual.value.sources, ...usual.value.typed]
    .filter(isAbsolute)
    .map((path) => followFolders(system, path));
  const main = pairs.find((pair) => isMain(pair, { mainSources }));
  // If the change moves the only inventory, it is compared as one, and each side follows its own `ansible.cfg`.
  const hasOneOnEachSide = sideKeys.every(
    (side) => pairs.filter((pair) => pair[side].environment).length === 1,
  );
  if (main === undefined || (hasOneOnEachSide && main.old.environment === undefined))
    return undefined;
  // `--run-sources` is meant only for the default inventory, so the others are marked as not asked for.
  const marked = pairs.map((pair) => ({ ...pair, member: markUnasked(pair.member, mainSources) }));
  return { kind: 'inventories', pairs: marked, mainSources, areRequired: false };
}

/**
 * For two folders of projects: chooses the default inventory of each. If one has no default, both folders are searched.
 */
async function chooseProjects(
  machine: Machine,
  request: SideChoiceRequest,
  sorted: SortedOperands,
): Promise<Choice> {
  const [old = '', current = ''] = sorted.paths;
  const words = { old, new: current };
  const origins = findProjectSides(machine, words, request);
  if (origins !== undefined) return await chooseSole(machine.system, origins);
  if (forbidsSearch(request)) return await chooseOne(machine, request);
  const listed = await findPairs(machine, request, sorted, { recursive: true, areProjects: true });
  if (isChoice(listed)) return listed;
  const pairs = listed.map(dropEmptyFolders);
  const [only, second] = pairs;
  return only !== undefined && second === undefined
    ? await chooseSole(machine.system, withMissingSources(only))
    : { kind: 'inventories', pairs, areRequired: true };
}

/**
 * Whether several ordinary sources on the command line are merged into one inventory, as `-i a -i b` are. They are not
 * if `--recursive` is to search a folder among them, or if an operand lies in another folder than the rest.
 */
function isOneEnvironment(
  system: System,
  { paths, revisions }: SortedOperands,
  { files, recursive }: PairOptions,
): boolean {
  const isFolder = (word: string): boolean => system.kindOf(resolve(system.cwd, word)) === 'folder';
  const folderOf = (word: string): string =>
    system.realPath(resolve(system.cwd, isFolder(word) ? word : dirname(word)));
  const named = [...files, ...paths];
  if (revisions.length > 2 || named.length === 0) return false;
  if (recursive && named.some(isFolder)) return false;
  const folders = new Set((files.length > 0 ? files : paths.slice(0, 1)).map(folderOf));
  return paths.every((path) => folders.has(folderOf(path)));
}

/**
 * Chooses the one inventory that `words` name, or else the default one. If neither side has it, a search may find
 * another.
 */
async function chooseOne(
  machine: Machine,
  request: SideChoiceRequest,
  words: Pick<PairOptions, 'operands' | 'files'> = request.options,
): Promise<Choice> {
  const usual = await findUsualSides(machine, request, words);
  if (isChoice(usual)) return usual;
  const { origins, located } = usual;
  const environment = located.ok ? located.value : undefined;
  // True if `-i` or a setting names the inventory, and no search has found it.
  const isNamed = environment?.origin !== 'found' && request.isGuessed !== true;
  // The *private* sources are those that are kept out of Git. They are read from this machine, but never for a published
  // review. If neither side has any part of the inventory, they are read only if it is named.
  const readsPrivate = !request.options.play.isPublished && (isNamed || !isAbsent(origins));
  const completed = mayComplete(request, usual, isNamed)
    ? withPrivateSources(machine, origins, environment, readsPrivate)
    : undefined;
  if (completed !== undefined || !isAbsent(origins))
    return await chooseSole(machine.system, completed ?? origins);
  return (
    (await searchInstead(machine, request, usual)) ?? refuseAbsent(machine.system, request, usual)
  );
}

/**
 * Whether the sides may get the private sources of the inventory, which are kept out of Git. If neither side has any
 * part of the inventory, that is only worth it if something else can differ, such as the tasks of playbooks.
 */
function mayComplete(
  { options }: SideChoiceRequest,
  { origins, hasPaths, areSidesNamed }: UsualSides,
  isNamed: boolean,
): boolean {
  if (areSidesNamed) return false;
  if (!isAbsent(origins)) return true;
  if (hasPaths) return options.play.asksForTasks;
  const { files } = origins.new.analysis;
  return isNamed || hasPlaybooks(files, files.system.realPath(runFolder(files.system)));
}
