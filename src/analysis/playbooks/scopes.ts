/**
 * Follows a play to the roles and task files that it uses. Conditions are not evaluated, and a task
 * file is parsed only if its text can lead to another role or to a file outside its own.
 */
import { basename, dirname, join, sep } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { displayName } from '../../base/source/display-name.js';
import { itemsOf, stringsIn, textOf } from './fields.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { locate, locateForTask, noteCut, type SearchStart } from './locate-files.js';
import type { Play, PlaybookFolder, Project, Role, RoleUse, TaskScope } from './model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import type { Gap } from './project-files.js';
import { maxDepth } from './read-playbooks.js';
import {
  findRoleFiles,
  listPart,
  readMeta,
  readRoleEntries,
  readRoleTask,
  searchBelow,
} from './roles.js';
import { resolveInPlay } from './loading-names.js';
import type { RoleSearch } from './locations.js';
import type { Span } from '../../base/source/source.js';
import {
  includesTasks,
  isInclude,
  nameOfFile,
  readTasks,
  tasksOfPlay,
  type Task,
} from './tasks.js';
import { liesIn } from '../../ansible/files/path-kind.js';

/** A role that a task imports or includes. */
interface RoleCall {
  readonly use: RoleUse;
  /** True if Ansible loads it with the tasks around it, whatever their conditions. */
  readonly isStatic: boolean;
}

/** What a play or a role names directly, or through its task files. */
export interface Links {
  /** The `roles` of a play, or the dependencies of a role. */
  readonly entries: readonly RoleUse[];
  /** In the order in which Ansible loads them. */
  readonly calls: readonly RoleCall[];
  readonly taskFiles: readonly string[];
  readonly gaps: readonly Gap[];
  /** Where its tasks look for roles. */
  readonly search: RoleSearch;
}

interface PlayContents {
  /** The tasks outside roles come first. */
  readonly scopes: readonly TaskScope[];
  readonly gaps: readonly Gap[];
  /** The roles that are reached in more ways than `scopes` lists. Unlike a gap, that hides no file of tasks. */
  readonly untried: readonly Gap[];
}

const contents = new WeakMap<Play, PlayContents>();

export function contentsOf(project: Project, play: Play): PlayContents {
  return memo(contents, play, () => {
    const scopes: TaskScope[] = [];
    const [gaps, untried] = [new Set<Gap>(), new Set<Gap>()];
    const [addValues, addFiles] = [wayCounter(), wayCounter()];
    const enter = (use: RoleUse | undefined, parents: readonly RoleUse[]): void => {
      const links = linksOf(project, play, use);
      scopes.push({ play, use, parents, taskFiles: links.taskFiles });
      for (const gap of links.gaps) gaps.add(gap);
      const chain = use === undefined ? [] : [...parents, use];
      const values = describeGiven(chain);
      const files = [values, ...new Set(chain.map(describeVarsFiles))].join('\n');
      for (const next of [...links.entries, ...links.calls.map((call) => call.use)]) {
        const gap = checkChain(project, chain, next);
        const ways = gap === undefined ? [addValues(next, values), addFiles(next, files)] : [];
        if (gap !== undefined) gaps.add(gap);
        if (ways.includes('new')) enter(next, chain);
        else if (ways.includes('left out')) untried.add(noteWays(project, next));
      }
    };
    enter(undefined, []);
    return { scopes, gaps: [...gaps], untried: [...untried] };
  });
}

/**
 * A use is entered once for each set of parameters that it inherits, and once for each set of
 * `defaults/` and `vars/`. Each has this limit, so that many files do not hide a parameter.
 */
const maxWays = 8;

/** Returns a function that records a way to a use, and says whether it is new, known, or beyond the limit. */
function wayCounter(): (use: RoleUse, way: string) => 'new' | 'known' | 'left out' {
  const waysOf = oncePerObject((_use: RoleUse) => new Set<string>());
  return (use, way) => {
    const ways = waysOf(use);
    if (ways.has(way)) return 'known';
    if (ways.size >= maxWays) return 'left out';
    ways.add(way);
    return 'new';
  };
}

function noteWays({ files }: Project, { role, node }: RoleUse): Gap {
  const message = `a play reaches the role \`${role.name}\` here in more than ${maxWays} ways, and only the first ${maxWays} are tried`;
  return files.note('limit', 'ways', node, message);
}

function describeVarsFiles({ role, args }: RoleUse): string {
  const names = ['defaults_from', 'vars_from'].map((key) => textOf(nodeAt(args, key)));
  return [role.path, ...names].join('\n');
}

function describeGiven(chain: readonly RoleUse[]): string {
  const givers = chain.filter(({ params, vars }) => params !== undefined || vars.length > 0);
  return [...new Set(givers.map(({ node }) => `${node.source.path}:${node.start}`))].join('\n');
}

/** A role may include itself, since a condition can end that, but it cannot depend on itself. */
export function checkChain(
  { files }: Project,
  chain: readonly RoleUse[],
  next: RoleUse,
): Gap | undefined {
  const { name, path } = next.role;
  if (chain.length >= maxDepth)
    return files.note(
      'limit',
      'roles',
      next.node,
      `roles are nested too deeply to follow \`${name}\``,
    );
  const start = chain.findLastIndex(({ role }) => role.path === path);
  return start >= 0 && [...chain.slice(start + 1), next].every(({ how }) => how === 'dependency')
    ? files.note('cycle', name, next.node, `the role \`${name}\` depends on itself`)
    : undefined;
}

const linksOfPlays = new WeakMap<Play, Links>();
const linksOfRoles = oncePerObject((_folder: PlaybookFolder) => new Map<string, Links>());

/** The links of a use of a role, or without one those of the play itself. */
export function linksOf(project: Project, play: Play, use: RoleUse | undefined): Links {
  const { folder, node } = play;
  if (use !== undefined) {
    const from = ['tasks_from', 'handlers_from'].map((key) => textOf(nodeAt(use.args, key)));
    const key = [use.role.path, ...from].join('\n');
    return memo(linksOfRoles(folder), key, () => readRoleLinks(project, folder, use));
  }
  return memo(linksOfPlays, play, () => {
    const collections = stringsIn(itemsOf(nodeAt(node, 'collections')));
    const place = { project, folder, file: node.source.path };
    const resolve = (name: string, span: Span): string => resolveInPlay(project, play, name, span);
    const search = { folder, collections, resolve };
    const walk = startWalk(place, search);
    const entries = walk.keep(readRoleEntries(project.files, nodeAt(node, 'roles'), search));
    walk.followTasks(tasksOfPlay(play), place.file);
    return { entries, ...walk.finish() };
  });
}

/** What Ansible loads with a file of tasks that is included while a play runs. */
export function linksOfFile(place: SearchStart, search: RoleSearch, path: string): Links {
  const walk = startWalk(place, search, true);
  walk.followFile(path, true);
  return { entries: [], ...walk.finish() };
}

function readRoleLinks(project: Project, folder: PlaybookFolder, { role, args }: RoleUse): Links {
  const { files } = project;
  const { dependencies, collections, gap } = readMeta(files, role);
  const place = { project, folder, role, file: [role.path, 'tasks', 'main.yml'].join(sep) };
  const walk = startWalk(place, { folder, collections });
  const entries = walk.keep([
    ...(gap === undefined ? [] : [gap]),
    ...listUnopened(project, role),
    ...readRoleEntries(files, dependencies, { folder, collections, parent: role }),
  ]);
  if (mayLeaveRole(place, role))
    for (const part of ['tasks', 'handlers'] as const) {
      const from = textOf(nodeAt(args, `${part}_from`)) ?? '';
      const paths = isTemplated(from)
        ? locate(place, part, from).paths
        : findRoleFiles(files, role, part, args);
      for (const path of paths) walk.followFile(path, !isTemplated(from));
    }
  return { entries, ...walk.finish() };
}

/** The task files of a role whose text cannot be searched, such as encrypted ones. Parses none. */
function listUnopened({ files }: Project, role: Role): readonly Gap[] {
  return listPart(files, role, 'tasks', 'handlers')
    .filter(isTaskFile)
    .flatMap((path) => files.parseIf(path, () => false).gap ?? []);
}

/** Other files lie among those of tasks too, such as scripts and backups. */
export function isTaskFile(path: string): boolean {
  return /\.(?:ya?ml|json)$/.test(path) || basename(path) === 'main';
}

const namesRole = /(?:import|include)_role\b/;
const namesTasks = /(?:import|include)_tasks\b|\binclude["']? *:/;
const namesOtherFolder = /\.\.\/|_(?:dir|path) *\}\}\/|roles\/|tasks\//;

export function includesSomething(text: string): boolean {
  return namesRole.test(text) || namesTasks.test(text);
}

const fileName = /(?<![\w./-])(?:[\w./-]|\{\{[^{}\n]{0,200}\}\}){1,200}\.ya?ml\b/g;

/** Ansible looks beside the playbook for a file of tasks that the role does not have. */
function mayLeaveRole(place: SearchStart, role: Role): boolean {
  const { files } = place.project;
  const isElsewhere = (name: string): boolean =>
    locate(place, 'tasks', name).paths.some((path) => !path.startsWith(role.path + sep));
  const leaves = (text: string): boolean =>
    namesRole.test(text) ||
    (namesTasks.test(text) &&
      (namesOtherFolder.test(text) || (text.match(fileName) ?? []).some(isElsewhere)));
  return listPart(files, role, 'tasks', 'handlers').some((path) => files.readIf(path, leaves));
}

interface Walk {
  /** Records the gaps among the items, and returns the others. */
  keep(items: readonly (RoleUse | Gap)[]): readonly RoleUse[];
  followTasks(tasks: readonly Task[], file: string): void;
  followFile(path: string, isStatic: boolean): void;
  finish(): Omit<Links, 'entries'>;
}

function startWalk(place: SearchStart, search: RoleSearch, onlyImports = false): Walk {
  const { project, role } = place;
  const { files } = project;
  const gaps = new Set<Gap>();
  const callsByFile = new Map<string, readonly RoleCall[]>();
  const taskFiles = new Set<string>();
  const firstPaths = new Map<string, string>();
  const open = new Map<string, boolean>();
  let calls: readonly RoleCall[] = [];
  const keep: Walk['keep'] = (items) => {
    for (const item of items) if ('message' in item) gaps.add(item);
    return items.filter((item) => 'role' in item);
  };
  const callsIn = (tasks: readonly Task[], file: string, own = search): readonly RoleCall[] =>
    keepLast(
      tasks.flatMap((task) => {
        const isStatic = task.action.startsWith('import_');
        if (onlyImports ? !isStatic : !isInclude(task)) return [];
        if (!includesTasks(task))
          return keep(readRoleTask(files, task, own)).map((use) => ({ use, isStatic }));
        const resolve = isStatic ? search.resolve : undefined;
        const { paths, isGuess, gap } = locateTasks({ ...place, file }, task, resolve);
        if (gap !== undefined) gaps.add(gap);
        return paths.flatMap((path) =>
          callsOfFile(path, isStatic && !isGuess, searchBelow(own, task)),
        );
      }),
    );
  const callsOfFile = (written: string, isStatic: boolean, inner = search): readonly RoleCall[] => {
    // Links to folders give a file endlessly many paths. The first stands for all.
    const key = join(files.system.realPath(dirname(written)), basename(written));
    const path = memo(firstPaths, key, () => written);
    const gap = checkNesting(project, open, path, isStatic);
    if (gap !== undefined) gaps.add(gap);
    if (gap !== undefined || open.has(path)) return [];
    taskFiles.add(path);
    const own = memo(callsByFile, [path, ...inner.collections].join('\n'), () => {
      const parsed = files.parseIf(path, includesSomething);
      if (parsed.gap !== undefined) gaps.add(parsed.gap);
      open.set(path, isStatic);
      const below = parsed.root === undefined ? [] : callsIn(readTasks(parsed.root), path, inner);
      open.delete(path);
      return below;
    });
    return isStatic ? own : own.map(asDynamic);
  };
  return {
    keep,
    followTasks: (tasks, file) => void (calls = keepLast([...calls, ...callsIn(tasks, file)])),
    followFile: (path, isStatic) =>
      void (calls = keepLast([...calls, ...callsOfFile(path, isStatic)])),
    finish: () => ({
      calls,
      taskFiles: [...taskFiles].filter(
        (path) => role === undefined || !path.startsWith(role.path + sep),
      ),
      gaps: [...gaps],
      search,
    }),
  };
}

/** `open` has the files that lead to `path`, each with whether it is imported. */
export function checkNesting(
  { files }: Project,
  open: ReadonlyMap<string, boolean>,
  path: string,
  isImport: boolean,
): Gap | undefined {
  const chain = [...open];
  const start = chain.findIndex(([other]) => other === path);
  const isCycle =
    start >= 0 && isImport && chain.slice(start + 1).every(([, isStatic]) => isStatic);
  if (!isCycle && open.size < maxDepth) return undefined;
  const name = displayName(files.system, path);
  const span = { source: { path, name, text: '' }, start: 0, end: 0 };
  return isCycle
    ? files.note('cycle', name, span, `\`${name}\` imports itself`)
    : files.note('limit', 'tasks', span, `task files are nested too deeply to follow \`${name}\``);
}

export function locateTasks(
  place: SearchStart,
  task: Task,
  resolve?: RoleSearch['resolve'],
): { paths: readonly string[]; isGuess: boolean; gap?: Gap } {
  const { files } = place.project;
  const name = resolve?.(nameOfFile(task), task.node) ?? nameOfFile(task);
  const part = liesIn(place.project, place.file, 'handlers') ? 'handlers' : 'tasks';
  const located = locateForTask(place, part, name, task);
  const existing = located.paths.filter((path) => files.system.kindOf(path) === 'file');
  const paths = existing.filter(
    (path) => files.admits(path) && (!located.isTemplated || /\.ya?ml$/.test(basename(path))),
  );
  if (located.isCut === true) return { isGuess: true, paths, gap: noteCut(files, name, task.node) };
  if (paths.length > 0) return { isGuess: located.isTemplated, paths };
  const note = (kind: Gap['kind'], reason: string): Gap =>
    files.note(kind, name, task.node, `the task file \`${name}\` ${reason}`);
  if (located.isTemplated)
    return {
      isGuess: located.isTemplated,
      paths,
      gap: note('templated', 'has a name that only a run decides'),
    };
  const gap =
    existing.length > 0
      ? note('outside', 'is outside the project')
      : note('missing-file', 'does not exist');
  return { isGuess: located.isTemplated, paths, gap };
}

const dynamicCall = oncePerObject((use: RoleUse): RoleCall => ({ use, isStatic: false }));

function asDynamic(call: RoleCall): RoleCall {
  return call.isStatic ? dynamicCall(call.use) : call;
}

/** Of equal items, only the last has an effect. */
export function keepLast<T>(items: readonly T[]): readonly T[] {
  return [...new Set(items.toReversed())].reverse();
}
