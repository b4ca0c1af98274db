/**
 * Finds the files that a play or task names, in the folders where Ansible looks for them. A template in a name matches
 * any text within one segment of the path, so `{{ os }}.yml` may lead to several *candidates*, such as
 * `vars/Debian.yml` and `vars/RedHat.yml`.
 */
import { basename, dirname, isAbsolute, join, resolve } from 'node:path';
import { looksLikePlaybook } from '../../ansible/files/file-kind.js';
import { stringsIn } from './fields.js';
import { explainKeptOut } from './ignore-files.js';
import type { PlaybookFolder, Project, Role, RoleUse, Play } from './model.js';
import { isTemplated, replaceTemplates, wildcard } from '../jinja/name-pattern.js';
import { inputsOf, type Task } from './tasks.js';
import { type Gap, type ProjectFiles, noteUnfound } from './project-files.js';
import type { ResolvedName } from './resolve-name.js';
import type { Span } from '../../base/source/source.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { liesIn } from '../../ansible/files/path-kind.js';
import { listFitting, maxCandidates } from './fitting-paths.js';

/** Where a name is written. */
export interface SearchStart {
  readonly project: Project;
  readonly folder: PlaybookFolder;
  readonly role?: Role | undefined;
  /**
   * The roles through which the play reaches `role`, outermost first. Ansible searches their folders after that of
   * `role`, except for files of tasks.
   */
  readonly parents?: readonly RoleUse[];
  /** The path of the file that has the name. */
  readonly file: string;
}

export interface Located {
  /** The existing files or folders, also outside the project. At most one, unless `isTemplated`. */
  readonly paths: readonly string[];
  readonly isTemplated: boolean;
  /** True if more paths fit the name than are listed. */
  readonly isCut?: boolean | undefined;
}

/** For the names that are written in a play itself. */
export function startOfPlay(project: Project, { folder, node }: Play): SearchStart {
  return { project, folder, file: node.source.path };
}

/** Finds what a name leads to. `subfolder` is the folder that Ansible tries first, such as `vars` or `templates`. */
export function locate(place: SearchStart, subfolder: string, name: string): Located {
  const { project, folder, role } = place;
  const folderVariables = new Map([
    ['playbook_dir', folder.path],
    ['role_path', role?.path],
    ['inventory_dir', project.inventoryFolders[0]],
  ]);
  // `{{ role_path }}` and the like become their folders, and any other template becomes a wildcard.
  const path = replaceTemplates(name, (code) => folderVariables.get(code) ?? wildcard);
  // Ansible also searches the roles that call this role, except for files of tasks.
  const callers = isForTasks(subfolder) ? [] : listCallers(place);
  const bases = listBases(place, subfolder, path, callers);
  if (!path.includes(wildcard)) {
    const base = bases.find((parent) => project.files.exists(resolve(parent, path)));
    return { paths: base === undefined ? [] : [resolve(base, path)], isTemplated: false };
  }

  // A name without fixed text, such as `{{ os }}.yml`, would fit every file. It is tried only in the subfolders.
  const searchedBases = bases.filter(
    (base) => !lacksFixedName(path) || basename(base) === subfolder,
  );
  const fitting = (isAbsolute(path) ? ['/'] : searchedBases).map((base) =>
    expandPattern(project.files, base, path),
  );
  // The variable in `{{ folder }}/a.yml` may also name one of the known folders itself, so `a.yml` is tried in each.
  // `slice(2)` drops the wildcard and the slash.
  if (path.startsWith(`${wildcard}/`))
    for (const base of [...bases, project.root, ...project.inventoryFolders])
      fitting.push(expandPattern(project.files, base, path.slice(2)));
  const { paths, isCut } = joinLocated(fitting);
  // If the role `app` calls this role `db`, then `db/vars/a.yml` hides `app/vars/a.yml`.
  const isShadowed = (candidate: string): boolean =>
    role !== undefined &&
    callers.some(
      (caller) =>
        candidate.startsWith(caller) && paths.includes(role.path + candidate.slice(caller.length)),
    );
  const isCandidate = (candidate: string): boolean =>
    !isShadowed(candidate) && !(subfolder === 'vars' && holdsTasks(project, candidate));
  return { paths: paths.filter(isCandidate), isTemplated: true, isCut };
}

function isForTasks(subfolder: string): boolean {
  return subfolder === 'tasks' || subfolder === 'handlers';
}

/**
 * Whether a candidate is a list of tasks. Ansible also looks for variables files in the folder of the task, so a name
 * such as `{{ system }}_{{ version }}.yml` would fit files of tasks too.
 */
function holdsTasks(project: Project, path: string): boolean {
  const isBesideTasks = /\.ya?ml$/.test(path) && liesIn(project, path, 'tasks', 'handlers');
  return isBesideTasks && project.files.parseIf(path).root?.kind === 'list';
}

/** The folders in which Ansible looks for a relative path, in order. */
export function listBases(
  place: SearchStart,
  subfolder: string,
  path = '',
  callers = listCallers(place),
): readonly string[] {
  const { folder, role, file } = place;
  // Each folder is tried first with the subfolder and then without, unless the path already starts with the subfolder.
  const listIn = (parent: string): readonly string[] =>
    path.startsWith(`${subfolder}/`) ? [parent] : [join(parent, subfolder), parent];
  const nearby = [role?.path ?? [], callers, dirname(file)].flat().flatMap(listIn);
  const bases = [
    ...new Set([...nearby, ...listInWorkingFolder(place, subfolder), ...listIn(folder.path)]),
  ];
  // In a role, `tasks/a.yml` first means `tasks/tasks/a.yml`.
  if (role !== undefined && subfolder === 'tasks') bases.unshift(join(role.path, subfolder));
  if (role !== undefined && subfolder === 'handlers') bases.push(join(role.path, 'tasks'));
  return bases;
}

/**
 * Whether a name may lead outside the checkout, through a broken link, or into a submodule that is not checked out. The
 * file may then exist where Ansible runs.
 */
export function leavesCheckout(place: SearchStart, subfolder: string, name: string): boolean {
  if (!isAbsolute(name) && !name.includes('../')) return false;
  // `explainKeptOut` says why the checkout may lack a path. A path that Git only ignores does not leave it.
  return listBases(place, subfolder, name)
    .map((base) => explainKeptOut(place.project, resolve(base, name)))
    .some((reason) => reason !== undefined && reason !== 'ignored');
}

/** For the includes and imports of a role, Ansible also tries `tasks/` or `handlers/` in its working directory. */
function listInWorkingFolder(
  { project, folder, role }: SearchStart,
  subfolder: string,
): readonly string[] {
  if (role === undefined || !isForTasks(subfolder)) return [];
  return [join(project.files.realPath(folder.config.start), subfolder)];
}

/** The folders of the roles that call the role of a place, innermost first. */
function listCallers({ role, parents = [] }: SearchStart): readonly string[] {
  return parents.flatMap((use) => (use.role.path === role?.path ? [] : use.role.path)).reverse();
}

/** Like `locate`, but a name such as `{{ item }}` stands for the names in the task's loop and `vars`. */
export function locateForTask(
  place: SearchStart,
  subfolder: string,
  name: string,
  task: Task,
): Located {
  const names = listSpellings(name, task);
  const located = joinLocated(names.map((text) => locate(place, subfolder, text)));
  // A name that stands for the strings of a loop counts as templated, even if these are plain.
  return { ...located, isTemplated: located.isTemplated || names[0] !== name };
}

export function joinLocated(all: readonly Located[]): Located {
  return {
    paths: [...new Set(all.flatMap(({ paths }) => paths))],
    isTemplated: all.some((located) => located.isTemplated),
    isCut: all.some((located) => located.isCut),
  };
}

/** What a name leads to for one host. */
export interface Found extends Pick<Located, 'isCut'> {
  /** The paths that this program may read: those in the project or in installed content. */
  readonly paths: readonly string[];
  /** False if the paths are only candidates. */
  readonly isKnown: boolean;
  /** True if it also leads to a path that may not be read. */
  readonly isOutside?: boolean;
  /** Says what could not be found or read. */
  readonly gap?: Gap | undefined;
}

/**
 * Like `locate`, for a name whose templates have been evaluated for one host as far as possible. Its `reach` is `known`
 * if no template is left, `fitting` if each that is left gives one word, and `open` if one may give any path.
 */
export function locateResolved(
  place: SearchStart,
  subfolder: string,
  { text, reach }: ResolvedName,
  task?: Task,
): Found {
  const located = task
    ? locateForTask(place, subfolder, text, task)
    : locate(place, subfolder, text);
  const nestedPaths = reach === 'known' ? listNestedPaths(place, subfolder, text) : [];
  const beside = reach === 'fitting' ? listBeside(place, subfolder, text) : [];
  const existingPaths = [...new Set([...located.paths, ...nestedPaths, ...beside])];
  const paths = existingPaths.filter(place.project.files.admits);
  // A name without templates has two paths if `listNestedPaths` adds one. The version of Ansible then decides.
  const isKnown = reach === 'known' && paths.length < 2;
  return {
    paths,
    isKnown,
    isOutside: paths.length < existingPaths.length,
    ...(located.isCut && { isCut: true }),
  };
}

/** Up to ansible-core 2.18, the name `vars/a.yml` first means `vars/vars/a.yml`. */
function listNestedPaths(place: SearchStart, subfolder: string, name: string): readonly string[] {
  if (subfolder !== 'vars' || !name.startsWith('vars/')) return [];
  return locate(place, subfolder, `vars/${name}`).paths;
}

/**
 * The candidates that `locate` skips for a name without fixed text, such as `{{ ansible_system }}.yml`: files beside
 * the playbook or task that are named like a fact, and have content of the right kind.
 */
function listBeside(place: SearchStart, subfolder: string, name: string): readonly string[] {
  const { project, folder, role, file } = place;
  const path = replaceTemplates(name);
  if (!lacksFixedName(path)) return [];
  // A line that starts with `- ` shows a list: a variables file has none, and a file of tasks has one.
  const hasRightContent = (text: string): boolean =>
    subfolder === 'vars' ? !/^- /m.test(text) : /^- /m.test(text) && !looksLikePlaybook(text);
  return [...new Set([role?.path ?? [], dirname(file), folder.path].flat())]
    .flatMap((base) => expandPattern(project.files, base, path).paths)
    .filter((candidate) => candidate !== file && mayBeFact(basename(candidate)))
    .filter((candidate) => project.files.readIf(candidate, hasRightContent));
}

/**
 * Whether a name could be the value of a fact: it is capitalized, or names a system, a distribution, a processor or a
 * package manager.
 */
export function mayBeFact(name: string): boolean {
  return /^[A-Z]|linux|bsd|debian|ubuntu|redhat|rhel|centos|fedora|rocky|suse|darwin|windows|amazon|alpine|gentoo|x86|amd64|aarch|arm|ppc|s390|^(?:apt|dnf|yum|zypper|pacman|apk|systemd)\b/.test(
    name,
  );
}

/** Whether a path is only wildcards, perhaps with `.yml`. It would fit every playbook and task file beside it. */
function lacksFixedName(path: string): boolean {
  return /^(?:\.ya?ml)?$/.test(path.replaceAll(wildcard, ''));
}

/**
 * Records a gap (a note that something could not be read) if a name leads to nothing readable, or may lead to more than
 * was found. `written` is the name before it was evaluated.
 */
export function noteUnlocated(
  { files }: Project,
  { paths, isOutside, isCut }: Pick<Found, 'paths' | 'isOutside' | 'isCut'>,
  { text, written, reach }: ResolvedName & { readonly written: string },
  span: Span,
): Gap | undefined {
  if (isCut === true) return noteCut(files, written, span);
  if (reach === 'open' || (reach === 'fitting' && paths.length === 0))
    return noteUnfound(files, 'templated', { name: written, span });
  if (isOutside === true) return noteUnfound(files, 'outside', { name: text, span });
  return paths.length === 0 ? noteUnfound(files, 'missing-file', { name: text, span }) : undefined;
}

/** Records the gap for a name that has more candidates than the limit. */
export function noteCut(files: ProjectFiles, name: string, span: Span): Gap {
  const message = `more than ${maxCandidates} files fit \`${name}\`, and only the first ${maxCandidates} are read`;
  return files.note('limit', name, span, message);
}

/**
 * What a name may stand for. For a name that is nothing but a template, such as `{{ item }}`, these are the strings in
 * the task's loop and `vars`. Any other name stands for itself.
 */
export function listSpellings(name: string, task: Task): readonly string[] {
  const hasText = (text: string): boolean => replaceTemplates(text, () => '').trim() !== '';
  if (!isTemplated(name) || hasText(name)) return [name];
  const inputs = stringsIn(inputsOf(task)).filter(hasText);
  return inputs.length === 0 ? [name] : inputs;
}

/** The cache of `expandPattern`. Many plays name the same `vars/{{ stage }}.yml`, and its folder may be large. */
const expansions = oncePerObject((_files: ProjectFiles) => new Map<string, Located>());

/** The existing paths below `base` that fit a path with wildcards. */
export function expandPattern(files: ProjectFiles, base: string, path: string): Located {
  return memo(expansions(files), `${base}\n${path}`, () => listFitting(files, base, path));
}
