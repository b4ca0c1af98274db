/**
 * Follows a play to all roles and task files that it may use, without evaluating conditions:
 *
 *     - hosts: web
 *       roles: [nginx]                        # whose meta/main.yml depends on `common`
 *       tasks: [{import_tasks: setup.yml}]
 *
 * `contentsOf` gives three *scopes* for this play, which are sets of tasks: its own with setup.yml, those of `nginx`,
 * and those of `common`. It is built on `linksOf`, which gives what one play or role names directly. A `Gap` is the
 * note on a role or file that could not be read. A task file is parsed only if its text can lead to another role, or to
 * a file outside its own role.
 */
import { basename, dirname, join, sep } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { displayName } from '../../base/source/display-name.js';
import { stringsAt } from './fields.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { locate, locateForTask, noteCut, type SearchStart, startOfPlay } from './locate-files.js';
import {
  keyOfSpan,
  type Play,
  type PlaybookFolder,
  type Project,
  type Role,
  type RoleUse,
  type TaskScope,
} from './model.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { hasYamlName, isGap, noteUnfound, type Gap } from './project-files.js';
import { maxDepth } from './read-playbooks.js';
import {
  findRoleFiles,
  listPart,
  readMeta,
  readRoleEntries,
  readRoleTask,
  searchBelow,
  fileArgument,
  keyOfLoadedFiles,
} from './roles.js';
import { resolveInPlay } from './loading-names.js';
import type { RoleSearch } from './locations.js';
import { type Span, startOf } from '../../base/source/source.js';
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
  /** The files of tasks that it includes or imports, except those in its own role. */
  readonly taskFiles: readonly string[];
  readonly gaps: readonly Gap[];
  /** Where its tasks look for roles. */
  readonly search: RoleSearch;
}

interface PlayContents {
  /** The tasks outside roles come first. */
  readonly scopes: readonly TaskScope[];
  readonly gaps: readonly Gap[];
  /**
   * Notes on the roles that the play reaches through more chains of roles than `maxChains` allows. Each such role still
   * has scopes, so, unlike with `gaps`, no file of tasks is missed.
   */
  readonly untried: readonly Gap[];
}

const contents = new WeakMap<Play, PlayContents>();

export function contentsOf(project: Project, play: Play): PlayContents {
  return memo(contents, play, () => {
    const scopes: TaskScope[] = [];
    const gaps = new Set<Gap>();
    const untried = new Set<Gap>();
    const countByValues = createChainCounter();
    const countByFiles = createChainCounter();
    // Adds the scope of a use, or without one that of the play itself, and then enters the roles that it names.
    const enter = (use: RoleUse | undefined, parents: readonly RoleUse[]): void => {
      const links = linksOf(project, play, use);
      scopes.push({ play, use, parents, taskFiles: links.taskFiles });
      for (const gap of links.gaps) gaps.add(gap);
      const chain = use === undefined ? [] : [...parents, use];
      // A role that was entered before is entered again only if this chain hands down other values or other files.
      const valuesKey = keyOfHandedValues(chain);
      const varsFiles = chain.map((user) => keyOfLoadedFiles(user, 'defaults', 'vars'));
      const filesKey = [valuesKey, ...new Set(varsFiles)].join('\n');
      for (const next of listLinkedRoles(links)) {
        const gap = checkChain(project, chain, next);
        if (gap !== undefined) {
          gaps.add(gap);
          continue;
        }
        // Both counters must record the chain, even if the first already finds it new. `maxChains` has an example.
        const verdicts = [countByValues(next, valuesKey), countByFiles(next, filesKey)];
        if (verdicts.includes('new')) enter(next, chain);
        else if (verdicts.includes('left out')) untried.add(noteTooManyChains(project, next));
      }
    };
    enter(undefined, []);
    return { scopes, gaps: [...gaps], untried: [...untried] };
  });
}

/**
 * A play can reach one use of a role through several chains of roles. The use gets a scope for each chain that hands
 * down other parameters, and for each that hands down other `defaults/` and `vars/`. These two differences are counted
 * separately, each up to this limit. If `app` depends on `common`, that one use is reached three times here:
 *
 *     roles:
 *       - app                      # `new`: the first chain
 *       - app                      # `known`: it hands down the same, and adds no scope for `common`
 *       - {role: app, port: 81}    # `new`: it hands down a parameter
 */
const maxChains = 8;

/** Returns a function that records a chain to a use, and says whether it is new, known, or beyond the limit. */
function createChainCounter(): (use: RoleUse, chainKey: string) => 'new' | 'known' | 'left out' {
  const chainsOf = oncePerObject((_use: RoleUse) => new Set<string>());
  return (use, chainKey) => {
    const chainKeys = chainsOf(use);
    if (chainKeys.has(chainKey)) return 'known';
    if (chainKeys.size >= maxChains) return 'left out';
    chainKeys.add(chainKey);
    return 'new';
  };
}

function noteTooManyChains({ files }: Project, { role, node }: RoleUse): Gap {
  const message = `a play reaches the role \`${role.name}\` here in more than ${maxChains} ways, and only the first ${maxChains} are tried`;
  return files.note('limit', 'ways', node, message);
}

/** The roles that a play or role names, in entries and in tasks. */
export function listLinkedRoles({ entries, calls }: Links): readonly RoleUse[] {
  return [...entries, ...calls.map(({ use }) => use)];
}

/** A key for the parameters and `vars` that a chain of roles hands down. */
function keyOfHandedValues(chain: readonly RoleUse[]): string {
  const givers = chain.filter(({ params, vars }) => params !== undefined || vars.length > 0);
  return [...new Set(givers.map(({ node }) => keyOfSpan(node)))].join('\n');
}

/**
 * The gap that stops a chain of roles from entering `next`, if any. A role may include itself, since a condition can
 * end that, but it cannot depend on itself.
 */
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
export function linksOf(project: Project, play: Play, use?: RoleUse): Links {
  const { folder, node } = play;
  if (use !== undefined)
    return memo(linksOfRoles(folder), keyOfLoadedFiles(use, 'tasks', 'handlers'), () =>
      readRoleLinks(project, folder, use),
    );
  return memo(linksOfPlays, play, () => {
    const resolve = (name: string, span: Span): string => resolveInPlay(project, play, name, span);
    const search = { folder, collections: stringsAt(node, 'collections'), resolve };
    const entries = readRoleEntries(project.files, nodeAt(node, 'roles'), search);
    return followLinks(startOfPlay(project, play), search, { entries, tasks: tasksOfPlay(play) });
  });
}

/** What Ansible loads with a file of tasks that is included while a play runs. */
export function linksOfFile(place: SearchStart, search: RoleSearch, path: string): Links {
  return followLinks(place, search, { startFiles: [{ path, isStatic: true }], onlyImports: true });
}

function readRoleLinks(project: Project, folder: PlaybookFolder, { role, args }: RoleUse): Links {
  const { files } = project;
  const { dependencies, collections, gap } = readMeta(files, role);
  const place = { project, folder, role, file: [role.path, 'tasks', 'main.yml'].join(sep) };
  const entries = [
    ...(gap ? [gap] : []),
    ...listUnopened(project, role),
    ...readRoleEntries(files, dependencies, { folder, collections, parent: role }),
  ];
  // The tasks of a role that cannot lead out of it add no links, and are not parsed.
  const parts = mayLeaveRole(place, role) ? (['tasks', 'handlers'] as const) : [];
  const startFiles = parts.flatMap((part) => {
    const from = fileArgument(args, part) ?? '';
    const isStatic = !isTemplated(from);
    const paths = isStatic
      ? findRoleFiles(files, role, part, args)
      : locate(place, part, from).paths;
    return paths.map((path) => ({ path, isStatic }));
  });
  return followLinks(place, { folder, collections }, { entries, startFiles });
}

/** The gaps for the task files of a role whose text cannot be searched, such as encrypted ones. */
function listUnopened({ files }: Project, role: Role): readonly Gap[] {
  // No text passes the test, so `parseIf` parses nothing. It still gives the gap of a file that it cannot read.
  return listPart(files, role, 'tasks', 'handlers')
    .filter(isTaskFile)
    .flatMap((path) => files.parseIf(path, () => false).gap ?? []);
}

/** Whether a file in `tasks/` or `handlers/` is YAML, and not a script or a backup. */
export function isTaskFile(path: string): boolean {
  return hasYamlName(path) || basename(path) === 'main';
}

const namesRole = /(?:import|include)_role\b/;
const namesTasks = /(?:import|include)_tasks\b|\binclude["']? *:/;
/** Matches a path that may lead out of the folder of its file, such as `../a.yml` or `{{ playbook_dir }}/a.yml`. */
const namesOtherFolder = /\.\.\/|_(?:dir|path) *\}\}\/|roles\/|tasks\//;

export function includesSomething(text: string): boolean {
  return namesRole.test(text) || namesTasks.test(text);
}

/** Matches the name of a YAML file, which may have templates, such as `setup-{{ os }}.yml`. */
const fileName = /(?<![\w./-])(?:[\w./-]|\{\{[^{}\n]{0,200}\}\}){1,200}\.ya?ml\b/g;

/**
 * Whether the tasks of a role may call a role, or include a file outside the role. Ansible looks beside the playbook
 * for a file that the role lacks.
 */
function mayLeaveRole(place: SearchStart, role: Role): boolean {
  const { files } = place.project;
  const isFoundOutside = (name: string): boolean =>
    locate(place, 'tasks', name).paths.some((path) => !path.startsWith(role.path + sep));
  const mayLeadOut = (text: string): boolean =>
    namesRole.test(text) ||
    (namesTasks.test(text) &&
      (namesOtherFolder.test(text) || (text.match(fileName) ?? []).some(isFoundOutside)));
  return listPart(files, role, 'tasks', 'handlers').some((path) => files.readIf(path, mayLeadOut));
}

/** What a play, a role or an included file starts with. */
interface Starts {
  /** The items of `roles` or `dependencies`, and what could not be read so far. */
  readonly entries?: readonly (RoleUse | Gap)[];
  readonly tasks?: readonly Task[];
  /** Files of tasks. `isStatic` is false for one that only may be loaded. */
  readonly startFiles?: readonly { readonly path: string; readonly isStatic: boolean }[];
  /** True to skip `include_tasks` and `include_role`. */
  readonly onlyImports?: boolean;
}

/**
 * Follows includes and imports of tasks, and collects the roles and files that they lead to. `place` says where files
 * are looked for, and `search` where roles are. The keyword `collections` changes that search on the way down.
 *
 *     - include_tasks: setup.yml      # setup.yml has `import_role: {name: db}`
 *
 * Here `followTask` leads to `followFile`, which calls `followTask` for the tasks of setup.yml. That returns a call of
 * `db`, which is not static since its file is included. `gaps` and `taskFiles` are filled on the way. A file that is
 * included twice gives the same cached calls twice, and `keepLast` keeps each of these calls only at its last place.
 */
function followLinks(place: SearchStart, search: RoleSearch, starts: Starts): Links {
  const { entries = [], tasks = [], startFiles = [], onlyImports } = starts;
  const { project, role } = place;
  const { files } = project;
  const gaps = new Set<Gap>();
  // A file is read once for each list of `collections`, since that list decides which roles its names mean.
  const callsByFile = new Map<string, readonly RoleCall[]>();
  const taskFiles = new Set<string>();
  const firstPaths = new Map<string, string>();
  // The files that are being read, outermost first, each with whether it is imported.
  const enclosing = new Map<string, boolean>();
  const addGap = (gap: Gap | undefined): unknown => gap && gaps.add(gap);
  // Moves the gaps among the items into `gaps`, and returns the rest.
  const withoutGaps = (items: readonly (RoleUse | Gap)[]): readonly RoleUse[] => {
    items.filter(isGap).forEach(addGap);
    return items.filter((item) => 'role' in item);
  };
  // In both functions, `here` is `search` with the `collections` that hold at the task or in the file.
  const followTask = (task: Task, file: string, here: RoleSearch): readonly RoleCall[] => {
    const isStatic = task.action.startsWith('import_');
    if (onlyImports ? !isStatic : !isInclude(task)) return [];
    // The task names a role, and not a file of tasks.
    if (!includesTasks(task))
      return withoutGaps(readRoleTask(files, task, here)).map((use) => ({ use, isStatic }));
    // Ansible evaluates the name of an import when it loads the play, which `search.resolve` imitates.
    const resolve = isStatic ? search.resolve : undefined;
    const { paths, isGuess, gap } = locateTasks({ ...place, file }, task, resolve);
    addGap(gap);
    return paths.flatMap((path) => followFile(path, isStatic && !isGuess, searchBelow(here, task)));
  };
  const followFile = (written: string, isStatic: boolean, here = search): readonly RoleCall[] => {
    // Links to folders can give one file endlessly many paths, so the path under which it was first met is used.
    const realPath = join(files.realPath(dirname(written)), basename(written));
    const path = memo(firstPaths, realPath, () => written);
    const nestingGap = checkNesting(project, enclosing, path, isStatic);
    addGap(nestingGap);
    // A file may include itself, which is no mistake but adds nothing.
    if (nestingGap !== undefined || enclosing.has(path)) return [];
    taskFiles.add(path);
    const calls = memo(callsByFile, [path, ...here.collections].join('\n'), () => {
      const { root, gap } = files.parseIf(path, includesSomething);
      addGap(gap);
      enclosing.set(path, isStatic);
      const nested = root ? readTasks(root).flatMap((task) => followTask(task, path, here)) : [];
      enclosing.delete(path);
      return keepLast(nested);
    });
    // If Ansible loads this file only during the run, the imports in it are not static either.
    return isStatic ? calls : calls.map((call) => (call.isStatic ? dynamicCall(call.use) : call));
  };
  return {
    entries: withoutGaps(entries),
    calls: keepLast([
      ...tasks.flatMap((task) => followTask(task, place.file, search)),
      ...startFiles.flatMap(({ path, isStatic }) => followFile(path, isStatic)),
    ]),
    taskFiles: [...taskFiles].filter(
      (path) => role === undefined || !path.startsWith(role.path + sep),
    ),
    gaps: [...gaps],
    search,
  };
}

/**
 * The gap that stops a file of tasks from being entered: a cycle of imports, or too deep a nesting. `enclosing` has the
 * files that lead to `path`, each with whether it is imported.
 */
export function checkNesting(
  { files }: Project,
  enclosing: ReadonlyMap<string, boolean>,
  path: string,
  isImport: boolean,
): Gap | undefined {
  const chain = [...enclosing];
  const start = chain.findIndex(([other]) => other === path);
  const isCycle =
    start >= 0 && isImport && chain.slice(start + 1).every(([, isStatic]) => isStatic);
  if (!isCycle && enclosing.size < maxDepth) return undefined;
  const name = displayName(files.system, path);
  const span = startOf({ path, name, text: '' });
  return isCycle
    ? files.note('cycle', name, span, `\`${name}\` imports itself`)
    : files.note('limit', 'tasks', span, `task files are nested too deeply to follow \`${name}\``);
}

/**
 * The files that a task includes or imports. `isGuess` is true if the name is a template, so that they are only
 * candidates.
 */
export function locateTasks(
  place: SearchStart,
  task: Task,
  resolve?: RoleSearch['resolve'],
): { paths: readonly string[]; isGuess: boolean; gap?: Gap } {
  const { files } = place.project;
  const name = resolve?.(nameOfFile(task), task.node) ?? nameOfFile(task);
  const part = liesIn(place.project, place.file, 'handlers') ? 'handlers' : 'tasks';
  const located = locateForTask(place, part, name, task);
  const isGuess = located.isTemplated;
  const existing = located.paths.filter(files.isFile);
  const paths = existing.filter(
    (path) => files.admits(path) && (!isGuess || /\.ya?ml$/.test(path)),
  );
  // `isCut` says that the search for candidates has stopped at a limit.
  if (located.isCut === true) return { isGuess, paths, gap: noteCut(files, name, task.node) };
  if (paths.length > 0) return { isGuess, paths };
  const kindIfNoGuess = existing.length > 0 ? 'outside' : 'missing-file';
  const subject = { name, span: task.node, noun: 'task file' } as const;
  return {
    isGuess,
    paths,
    gap: noteUnfound(files, isGuess ? 'templated' : kindIfNoGuess, subject),
  };
}

/** Gives the same object for the same use, so that `keepLast` sees its repeats. */
const dynamicCall = oncePerObject((use: RoleUse): RoleCall => ({ use, isStatic: false }));

/** Keeps the last occurrence of each item. */
export function keepLast<T>(items: readonly T[]): readonly T[] {
  return [...new Set(items.toReversed())].reverse();
}
