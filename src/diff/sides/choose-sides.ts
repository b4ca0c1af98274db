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
 */
import { basename, dirname, isAbsolute, resolve } from 'node:path';
import { openAnalysis } from '../../analysis/analysis.js';
import { findFormat } from '../../ansible/environments/source-format.js';
import { skipsConfigIn } from '../../formats/ansible-config/read-config.js';
import type { System } from '../../base/platform/system.js';
import { notify } from '../../base/platform/notices.js';
import { displayName, runFolder } from '../../base/source/display-name.js';
import {
  pairInventories,
  type InventoryPair,
  type PairOptions,
  type SortedOperands,
} from './pair-inventories.js';
import { mapBoth, sideKeys } from '../model/both.js';
import { withPrivateSources } from './private-sources.js';
import { followFolders, isAbsent, askGitForChanges } from './side-environments.js';
import type { Machine } from './snapshots.js';
import { noInventory } from '../../base/text/stand-in-names.js';
import {
  findEnvironment,
  findOrdinarySources,
  listNamed,
} from '../../ansible/environments/find-environment.js';
import { findProject, type FoundProject } from '../../ansible/environments/find-project.js';
import { useMeant } from '../../analysis/discover/use-environment.js';
import { assumeInventory, hasPlaybooks } from './no-inventory.js';
import {
  isMain,
  chooseSole,
  type Choice,
  type SideChoiceRequest,
  type ChosenInventories,
  type FailedChoice,
  type ProjectStart,
  refusal,
} from './choice.js';
import { dropEmptyFolders, withMissingSources, settlePrivateSources } from './complete-pair.js';
import { findLostInventory } from './lost-inventory.js';
import { findProjectSides, nameSide, enterProject } from './project-sides.js';
import { markUnasked } from '../../analysis/discover/member.js';
import { isProjectFolder } from '../../analysis/discover/project-folder.js';
import { findUsualSides, refuseAbsent, type UsualSides } from './usual-sides.js';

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

async function chooseInProject(
  machine: Machine,
  request: SideChoiceRequest,
  sorted: SortedOperands,
): Promise<Choice> {
  const { options } = request;
  const areProjects =
    sorted.areSides &&
    !sorted.areSeveral &&
    sorted.paths.some((path) => isProjectFolder(machine.system, path));
  if (areProjects) return await chooseProjects(machine, request, sorted);
  if (!sorted.areSeveral)
    return (await chooseAll(machine, request, sorted)) ?? (await chooseOne(machine, request));
  const files = [...options.files, ...sorted.paths];
  const { hasPassword, recursive: isRecursive } = options;
  const named = { scriptPath: request.scriptPath, files, hasPassword, isRecursive };
  const main = findOrdinarySources(machine.analysis.files.system, named)?.sources;
  if (main !== undefined && isOneEnvironment(machine.system, sorted, options))
    return await chooseOne(machine, request, { operands: sorted.revisions, files });
  const pairs = await findPairs(machine, request, sorted);
  if ('kind' in pairs) return pairs;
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
  if ('kind' in pairs || pairs.length < 2) return undefined;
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
  if ('kind' in listed) return listed;
  const pairs = listed.map(dropEmptyFolders).map((pair) => ({
    ...pair,
    ...mapBoth(pair, (side, key) => ({
      ...side,
      name: nameSide(machine.system, words[key], side.target),
    })),
  }));
  const [only, second] = pairs;
  return only !== undefined && second === undefined
    ? await chooseSole(machine.system, withMissingSources(only))
    : { kind: 'inventories', pairs, mainSources: undefined, areRequired: true };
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
  if (revisions.length > 2 || named.length === 0 || (recursive && named.some(isFolder)))
    return false;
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
  if ('kind' in usual) return usual;
  const { origins, located } = usual;
  const environment = 'code' in located ? undefined : located;
  const isNamed = environment?.origin !== 'found' && request.isGuessed !== true;
  // What the sides lack is fetched from this machine only if somebody has named it.
  const areRead = !request.options.play.isPublished && (isNamed || !isAbsent(origins));
  const completed = mayComplete(request, usual, isNamed)
    ? withPrivateSources(machine, origins, environment, areRead)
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

/**
 * Searches for inventories, because neither side has the default one. Undefined if the user has named the absent
 * inventory, or if the project has nothing to compare.
 */
async function searchInstead(
  machine: Machine,
  request: SideChoiceRequest,
  { isDefault, located, origins }: UsualSides,
): Promise<Choice | undefined> {
  if (!isDefault) return undefined;
  const { system } = machine;
  const isOnDisk = !('code' in located);
  const project = isOnDisk || forbidsSearch(request) ? undefined : findProject(system);
  // The inventory that this machine suggests is taken, unless the change edits an `ansible.cfg`.
  const guessed =
    project && project.system.project === undefined ? startWithMeant(request, project) : undefined;
  if (guessed !== undefined && !(await editsSettings(system, origins))) return guessed;
  const sorted = {
    paths: [],
    revisions: request.options.operands,
    areSides: false,
    areSeveral: true,
  };
  const listed = await findPairs(machine, request, sorted, { recursive: true });
  // The guess is wrong if there is another inventory, which the edited `ansible.cfg` has ceased to name.
  if (guessed !== undefined && ('kind' in listed || !listed.some(findLostInventory)))
    return guessed;
  if ('kind' in listed) return listed.kind === 'project' ? listed : undefined;
  return await chooseAmong(machine, request, listed.map(dropEmptyFolders));
}

/** Chooses the inventories that a search has found. Undefined if none of them is worth comparing. */
async function chooseAmong(
  machine: Machine,
  request: SideChoiceRequest,
  pairs: readonly InventoryPair[],
): Promise<Choice | undefined> {
  const { system } = machine;
  const [only, second] = pairs;
  if (only === undefined || (forbidsSearch(request) && !pairs.every(isAbsent))) return undefined;
  if (second !== undefined)
    return { kind: 'inventories', pairs, mainSources: undefined, areRequired: true };

  if (hasOtherSettings(machine, only) || isUnrecognized(only)) return undefined;
  if (!isAbsent(only)) notify(system, `using \`${only.file}\`, the only inventory here`);
  return await chooseSole(
    system,
    withMissingSources(settlePrivateSources(machine, only, request.options)),
  );
}

async function editsSettings(system: System, origins: UsualSides['origins']): Promise<boolean> {
  const changed = await askGitForChanges(system, origins);
  return changed.ok && changed.value.some((path) => basename(path) === 'ansible.cfg');
}

/**
 * Finds the inventories below the operands, with `overrides` of the options. If a recursive search finds none, it tries
 * the project above the working directory, and then assumes an inventory for the playbooks.
 */
async function findPairs(
  machine: Machine,
  request: SideChoiceRequest,
  sorted: SortedOperands,
  overrides: Partial<PairOptions> = {},
): Promise<readonly InventoryPair[] | Choice> {
  const options = { ...request.options, ...overrides };
  const pairs = await pairInventories(machine, sorted, options);
  if (pairs.ok) return pairs.value;
  if (pairs.error.isEmpty !== true || !options.recursive) return refusal(pairs.error);
  const namesNoPath = options.files.length + sorted.paths.length === 0;
  const above = namesNoPath ? lookUpward(machine.system, request) : undefined;
  if (above !== undefined) return above;
  const assumed = await pairInventories(machine, sorted, { ...options, assume: assumeInventory });
  if (!assumed.ok) return refusal(pairs.error);
  return assumed.value.map((pair) =>
    pair.file.endsWith(noInventory) ? { ...pair, file: 'no inventory' } : pair,
  );
}

/** Starts again in the project above the working directory, if there is one. */
function lookUpward(system: System, request: SideChoiceRequest): Choice | undefined {
  if (system.project !== undefined || forbidsSearch(request)) return undefined;
  const project = findProject(system);
  const above = project.system;
  if (above.project === undefined) return undefined;
  const guessed = request.options.recursive ? undefined : startWithMeant(request, project);
  if (guessed !== undefined) return guessed;
  notify(system, `using the project in \`${displayName(above, above.project)}\``);
  return { kind: 'project', system: above, request };
}

/**
 * Starts again with the one inventory of the project that the user must mean, as `explain` does. Undefined if there is
 * no such inventory.
 */
function startWithMeant(
  request: SideChoiceRequest,
  project: FoundProject,
): ProjectStart | undefined {
  const { options } = request;
  const guessed = useMeant(
    { system: project.system, files: options.files, file: request.file },
    project,
  );
  if (guessed === undefined) return undefined;
  const { system, files, file } = guessed;
  return {
    kind: 'project',
    system,
    request: { ...request, file, options: { ...options, files }, isGuessed: files.length > 0 },
  };
}

/** `--run-sources` is meant for the sources that the user knows of, so a search must not choose any to run. */
function forbidsSearch({ options }: SideChoiceRequest): boolean {
  return options.open.runsSources;
}

/** Whether the sides have the inventory, but in no known format, as with an empty file. */
function isUnrecognized(pair: InventoryPair): boolean {
  const formats = [pair.old, pair.new].map(({ analysis, environment }) =>
    findFormat(analysis.files.system, environment?.sources ?? []),
  );
  return !isAbsent(pair) && formats.every((format) => format === 'unknown');
}

/** Whether the inventory is named only by an `ansible.cfg` that Ansible would not use. */
function hasOtherSettings({ system, analysis }: Machine, { member }: InventoryPair): boolean {
  const { origin, config } = member.environment;
  if (origin !== 'configured' || config === undefined) return false;
  if (config === analysis.files.config().file?.path) return false;
  return system.env.ANSIBLE_CONFIG !== undefined || skipsConfigIn(system, dirname(config));
}
