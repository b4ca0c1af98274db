/**
 * Gives both sides of `diff` their environments. `find-project.ts` says which there are; this adds what only two
 * revisions need: an inventory may be on one side alone, be kept out of Git, or be missing, so that stand-ins take its place.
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
  type ChooseRepository,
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
} from './choice.js';
import { dropEmptyFolders, withMissingSources, settlePrivateSources } from './complete-pair.js';
import { findLostInventory } from './lost-inventory.js';
import { findProjectSides, nameSide, enterProject } from './project-sides.js';
import { markUnasked } from '../../analysis/discover/member.js';
import { isProjectFolder } from '../../analysis/discover/project-folder.js';
import { findUsualSides, refuseAbsent, type UsualSides } from './usual-sides.js';
import { chooseRepository, purposeOf } from './choose-repository.js';

/** The sides, with the machine and the words that have led to them. */
interface ChosenSides extends Pick<PairOptions, 'operands' | 'files'> {
  readonly machine: Machine;
  readonly choice: ChosenInventories | FailedChoice;
}

/** If nothing leads to an inventory, a search may find the project that is meant, and the choice is made there. */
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
    return (
      (await chooseAll(machine, request, sorted)) ?? (await chooseOne(machine, request, options))
    );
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

/** All environments of the project. Undefined if the user names an inventory, or the project has no default one, or only that. */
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
  const recursive = { ...request, options: { ...options, recursive: true } };
  const pairs = await findPairs(machine, recursive, sorted, request);
  if ('kind' in pairs || pairs.length < 2) return undefined;
  const mainSources = [...usual.value.sources, ...usual.value.typed]
    .filter(isAbsolute)
    .map((path) => followFolders(system, path));
  const marked = pairs.map((pair) => ({ ...pair, member: markUnasked(pair.member, mainSources) }));
  const choice = { kind: 'inventories', pairs: marked, mainSources, areRequired: false } as const;
  const main = pairs.find((pair) => isMain(pair, choice));
  // If the change moves the only inventory, each side follows its own `ansible.cfg`.
  const isMoved = sideKeys.every(
    (key) => pairs.filter((pair) => pair[key].environment).length === 1,
  );
  return main && !(isMoved && main.old.environment === undefined) ? choice : undefined;
}

/** Compares the inventory that a command reads in each folder. If there is no such one, both folders are searched. */
async function chooseProjects(
  machine: Machine,
  request: SideChoiceRequest,
  sorted: SortedOperands,
): Promise<Choice> {
  const [old = '', current = ''] = sorted.paths;
  const words = { old, new: current };
  const origins = findProjectSides(machine, words, request);
  if (origins !== undefined) return await chooseSole(machine.system, origins);
  if (forbidsSearch(request)) return await chooseOne(machine, request, request.options);
  const recursive = {
    ...request,
    options: { ...request.options, recursive: true, areProjects: true },
  };
  const listed = await findPairs(machine, recursive, sorted, request);
  if ('kind' in listed) return listed;
  const pairs = listed.map(dropEmptyFolders).map((pair) => ({
    ...pair,
    ...mapBoth(pair, (side, key) => ({
      ...side,
      name: nameSide(machine.system, words[key], side.target),
    })),
  }));
  const [only, other] = pairs;
  return only !== undefined && other === undefined
    ? await chooseSole(machine.system, withMissingSources(only))
    : { kind: 'inventories', pairs, mainSources: undefined, areRequired: true };
}

/** Ordinary sources are merged, except folders that are searched, and operands in different folders. */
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

async function chooseOne(
  machine: Machine,
  request: SideChoiceRequest,
  words: Pick<PairOptions, 'operands' | 'files'>,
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
  return (await search(machine, request, usual)) ?? refuseAbsent(machine.system, request, usual);
}

/**
 * Whether private sources may be read for both sides, or get stand-ins. If the sides lack the inventory, that needs a
 * reason: nothing could differ in `diff PATH`, or in a project without playbooks whose inventory nobody has named.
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

/** Undefined if the user has named what is absent, or the project has nothing to compare. */
async function search(
  machine: Machine,
  request: SideChoiceRequest,
  { isDefault, located, origins }: UsualSides,
): Promise<Choice | undefined> {
  if (!isDefault) return undefined;
  const { system } = machine;
  const { options } = request;
  const project = 'code' in located && !forbidsSearch(request) ? findProject(system) : undefined;
  const guessed =
    project?.system.project === undefined ? startWithMeant(request, project) : undefined;
  if (guessed !== undefined && !(await editsSettings(system, origins))) return guessed;
  const sorted = { paths: [], revisions: options.operands, areSides: false, areSeveral: true };
  const recursive = { ...request, options: { ...options, recursive: true } };
  const listed = await findPairs(machine, recursive, sorted, request);
  // This machine may show only one of several inventories, because the change has hidden another from the search.
  if (guessed !== undefined && ('kind' in listed || !listed.some(findLostInventory)))
    return guessed;
  if ('kind' in listed) return listed.kind === 'project' ? listed : undefined;
  return await chooseAmong(machine, request, listed.map(dropEmptyFolders));
}

/** Undefined if none of the inventories that a search has found is worth comparing. */
async function chooseAmong(
  machine: Machine,
  request: SideChoiceRequest,
  pairs: readonly InventoryPair[],
): Promise<Choice | undefined> {
  const { system } = machine;
  const { options } = request;
  const [only, other] = pairs;
  if (only === undefined || (forbidsSearch(request) && !pairs.every(isAbsent))) return undefined;
  if (other !== undefined)
    return { kind: 'inventories', pairs, mainSources: undefined, areRequired: true };

  if (hasOtherSettings(machine, only) || isUnrecognized(only)) return undefined;
  if (!isAbsent(only)) notify(system, `using \`${only.file}\`, the only inventory here`);
  return await chooseSole(system, withMissingSources(settlePrivateSources(machine, only, options)));
}

async function editsSettings(system: System, origins: UsualSides['origins']): Promise<boolean> {
  const changed = await askGitForChanges(system, origins);
  return changed.ok && changed.value.some((path) => basename(path) === 'ansible.cfg');
}

/** The inventories of a search, else those of the project above, else what the playbooks call for. */
async function findPairs(
  machine: Machine,
  request: SideChoiceRequest,
  sorted: SortedOperands,
  asTyped = request,
): Promise<readonly InventoryPair[] | Choice> {
  // A search starts in another repository only if the user names a path there.
  const choose: ChooseRepository = (paths, operands) =>
    chooseRepository(machine, {
      ...purposeOf(request.options),
      paths,
      operands,
      isNamed: true,
      mayLackHistory: request.options.files.length > 0,
    });
  const options = { ...request.options, chooseRepository: choose };
  const pairs = await pairInventories(machine, sorted, options, options.play.playbooks);
  if (pairs.ok) return pairs.value;
  const refusal = { kind: 'refusal', cause: pairs.error } as const;
  if (pairs.error.isEmpty !== true || !options.recursive) return refusal;
  const isHere = options.files.length + sorted.paths.length === 0;
  const above = isHere ? lookUpward(machine.system, asTyped) : undefined;
  if (above !== undefined) return above;
  const assuming = { ...options, assume: assumeInventory };
  const assumed = await pairInventories(machine, sorted, assuming, options.play.playbooks);
  if (!assumed.ok) return refusal;
  return assumed.value.map((pair) =>
    pair.file.endsWith(noInventory) ? { ...pair, file: 'no inventory' } : pair,
  );
}

function lookUpward(system: System, request: SideChoiceRequest): Choice | undefined {
  const project =
    system.project !== undefined || forbidsSearch(request) ? undefined : findProject(system);
  const above = project?.system;
  if (above?.project === undefined) return undefined;
  const guessed = request.options.recursive ? undefined : startWithMeant(request, project);
  if (guessed !== undefined) return guessed;
  notify(system, `using the project in \`${displayName(above, above.project)}\``);
  return { kind: 'project', system: above, request };
}

/** Takes the one inventory that `explain` would take. */
function startWithMeant(
  request: SideChoiceRequest,
  project: FoundProject | undefined,
): ProjectStart | undefined {
  const { options } = request;
  const guessed =
    project &&
    useMeant({ system: project.system, files: options.files, file: request.file }, project);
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

/** Whether the sides have it, but in no known format, such as an empty file. */
function isUnrecognized(pair: InventoryPair): boolean {
  const formats = [pair.old, pair.new].map(({ analysis, environment }) =>
    findFormat(analysis.files.system, environment?.sources ?? []),
  );
  return !isAbsent(pair) && formats.every((format) => format === 'unknown');
}

/** Whether it is named only by an `ansible.cfg` that Ansible would not use. */
function hasOtherSettings({ system, analysis }: Machine, { member }: InventoryPair): boolean {
  const { origin, config } = member.environment;
  if (origin !== 'configured' || config === undefined) return false;
  if (config === analysis.files.config().file?.path) return false;
  return system.env.ANSIBLE_CONFIG !== undefined || skipsConfigIn(system, dirname(config));
}
