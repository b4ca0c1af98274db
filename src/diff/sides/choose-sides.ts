/**
 * The first step of `diff`: decides from the command line which inventories are compared, and finds the old and the new
 * side of each.
 *
 *     diff main...HEAD            all inventories of the project, or its only one    chooseAll, else chooseOne
 *     diff -i prod main...HEAD    the inventory that is named                        chooseOne
 *     diff old/ new/              the inventories of two copies of a project         chooseProjects
 *
 * An inventory may be on one side only, be kept out of Git, or be missing. In the last case, made-up hosts later stand
 * in for its hosts.
 *
 * The functions below return a `Choice`: the inventories, an error, or another project in which to start again. A
 * *pair* is one inventory with its two sides. `findPairs` searches for pairs, but may return a `Choice` instead
 * (`isChoice`), which then settles the matter.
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
 * `sorted` has the operands, split into paths and revisions. Its `areSides` says that the two paths are the old and the
 * new side, and `areSeveral` that the command line names more than one inventory and its sides.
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
 * Chooses all inventories of the project. Undefined if the user names an inventory, with `-i`, a path or `REV:PATH`, or
 * if the project has no default inventory, or no other one beside it.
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
  const defaultInventory = findEnvironment(system, { ...options, scriptPath });
  if (!defaultInventory.ok) return undefined;
  const pairs = await findPairs(machine, request, sorted, { recursive: true });
  if (isChoice(pairs) || pairs.length < 2) return undefined;
  const mainSources = [...defaultInventory.value.sources, ...defaultInventory.value.typed]
    .filter(isAbsolute)
    .map((path) => followFolders(system, path));
  const main = pairs.find((pair) => isMain(pair, { mainSources }));
  // Moving the only inventory from `hosts` to `inventory/` gives two pairs, each with an `environment` on one side.
  // `chooseOne` then compares them as one, and each side follows its own `ansible.cfg`.
  const hasOneOnEachSide = sideKeys.every(
    (side) => pairs.filter((pair) => pair[side].environment).length === 1,
  );
  if (main === undefined || (hasOneOnEachSide && main.old.environment === undefined))
    return undefined;
  // `--run-sources` is meant only for the default inventory, so the others are marked as not asked for.
  const markedPairs = pairs.map((pair) => ({
    ...pair,
    member: markUnasked(pair.member, mainSources),
  }));
  return { kind: 'inventories', pairs: markedPairs, mainSources, areRequired: false };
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
  const origins = findProjectSides(machine, { old, new: current }, request);
  if (origins !== undefined) return await chooseSole(machine.system, origins);
  if (forbidsSearch(request)) return await chooseOne(machine, request);
  const searchedPairs = await findPairs(machine, request, sorted, {
    recursive: true,
    areProjects: true,
  });
  if (isChoice(searchedPairs)) return searchedPairs;
  const pairs = searchedPairs.map(dropEmptyFolders);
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
  // The folders of the values of `-i`, or else that of the first path.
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
  const withPrivate = addPrivateSources(machine, request, usual);
  // `origins` says where each side comes from, such as a revision. `isAbsent` means that neither has the inventory.
  if (withPrivate !== undefined || !isAbsent(usual.origins))
    return await chooseSole(machine.system, withPrivate ?? usual.origins);
  return (
    (await searchInstead(machine, request, usual)) ?? refuseAbsent(machine.system, request, usual)
  );
}

/**
 * The sides together with the *private* sources of the inventory, which are kept out of Git and lie only on this
 * machine. Undefined if there are none, or if the sides are to do without them.
 */
function addPrivateSources(
  machine: Machine,
  { options: { play }, isGuessed }: SideChoiceRequest,
  { origins, located, hasPaths, areSidesNamed }: UsualSides,
): UsualSides['origins'] | undefined {
  // With `REV:PATH` or two paths, the sides have just what the operands name.
  if (areSidesNamed) return undefined;
  const onThisMachine = located.ok ? located.value : undefined;
  // True if `-i` or a setting names the inventory, and it does not come from a search.
  const isNamed = onThisMachine?.origin !== 'found' && isGuessed !== true;
  const isOnSomeSide = !isAbsent(origins);
  // An inventory that neither side has is only worth adding if something else can differ, such as the tasks.
  if (!isOnSomeSide) {
    const { files } = origins.new.analysis;
    const mayDiffer = hasPaths
      ? play.asksForTasks
      : isNamed || hasPlaybooks(files, files.system.realPath(runFolder(files.system)));
    if (!mayDiffer) return undefined;
  }
  // The sides hide the private sources from a published review, and also if only a search has led to an inventory
  // of which neither side has any part.
  const areRead = !play.isPublished && (isNamed || isOnSomeSide);
  return withPrivateSources(machine, origins, onThisMachine, areRead);
}
