/**
 * Says whether a file that a task names, such as the `src` of `copy`, is really missing. One that does not exist in
 * this checkout may still exist when the play runs: Git may ignore it, an earlier task may create it, or a role that is
 * not installed may have it. The rules on missing and misspelled files share these questions.
 */
import { basename, dirname, join, normalize, resolve } from 'node:path';
import { listProjectFiles, listRoles } from '../../analysis/playbooks/all-files.js';
import { flagOf, stringsOf } from '../../analysis/playbooks/fields.js';
import type { Project } from '../../analysis/playbooks/model.js';
import { walkProject } from '../../analysis/playbooks/project-walk.js';
import { listDistinctScopes } from '../../analysis/playbooks/scope-files.js';
import { listOuterRoles } from '../../analysis/file-users/outer-roles.js';
import { listRoleCallers } from '../../analysis/file-users/role-callers.js';
import { keywordOf, type Task } from '../../analysis/playbooks/tasks.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { oncePerObject, memo } from '../../base/data/memo.js';
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Explainable } from '../../base/diagnostics/folding.js';
import { textAt, type Span } from '../../base/source/source.js';
import { reachableFrom } from '../../base/data/reachable.js';
import { explainKeptOut } from '../../analysis/playbooks/ignore-files.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { isThirdParty } from './third-party.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { listPlaybookFolders } from './ask-project.js';
import { isSamePath } from './places.js';
import { openProjectText } from '../../analysis/vars-use/project-text.js';

/** A file that a task, a lookup or an import names. */
export interface NamedFile {
  readonly name: string;
  /** The folder that Ansible tries first. It is empty for an imported playbook. */
  readonly subfolder: 'tasks' | 'vars' | 'templates' | 'files' | '';
  /** The value that has the name. */
  readonly span: Span;
  /** The task around that value. */
  readonly owner: Span;
}

/** Whether the file is on the host, or the task is prepared for its absence. */
export function mayBeAbsent(task: Task): boolean {
  const flags = [nodeAt(task.args, 'remote_src'), keywordOf(task, 'ignore_errors')];
  return (
    flags.some((flag) => flagOf(flag) === true) ||
    flagOf(keywordOf(task, 'failed_when')) === false ||
    stringsOf(keywordOf(task, 'when')).some(testsExistence)
  );
}

/** Whether a condition has a test such as `path is exists`. */
export function testsExistence(jinja: string): boolean {
  return /\bis (?:exists|file)\b/.test(jinja);
}

/** The place of the name of a file or role within a value or task, or the whole span if it is not written that way. */
export function spanOfName(span: Span, name: string): Span {
  const text = textAt(span);
  // Whether the name at this index is no part of a longer one, as `app.conf` is of `myapp.conf`.
  const isWhole = (index: number): boolean =>
    !/[\w./-]/.test(text.charAt(index - 1) + text.charAt(index + name.length));
  // In an `include_role` or `import_role` task, skips a first line `name: …`. This title may have the name too.
  const title = /^name:.*\n(?=[^]*_role:)/.exec(text)?.[0] ?? '';
  let index = name === '' ? -1 : text.indexOf(name, title.length);
  while (index >= 0 && !isWhole(index)) index = text.indexOf(name, index + 1);
  const start = span.start + index;
  return index < 0 ? span : { source: span.source, start, end: start + name.length };
}

/**
 * Makes the hint on a missing file or role needless if `lint/misspelled-path` is printed for it. Findings are matched by
 * code and place, so the message is empty.
 */
export function yieldToSlip(span: Span, name: string): Pick<Explainable, 'yieldsTo'> {
  return { yieldsTo: [diagnostic('lint/misspelled-path', spanOfName(span, name), '')] };
}

/** The endings under which a file counts as present. Users are meant to copy `vault.yml.sample` to `vault.yml`. */
const endings = ['', '.sample', '.example', '.dist'];

/**
 * The paths at which a file may lie, in this order: in the role of the naming file, beside that file, and in
 * `otherFolders`.
 */
export function listCandidates(
  project: Project,
  { name, subfolder, span }: NamedFile,
  otherFolders: readonly string[] = [],
): readonly string[] {
  const folder = dirname(span.source.path);
  // `home` is the folder above `tasks/`, `vars/` and the like: a role, or the folder of a playbook.
  const { kind, home = folder } = classifyPath(project, span.source.path);
  const first = kind === 'tasks' || kind === 'handlers' ? home : folder;
  return [first, folder, ...otherFolders].flatMap((base) => [
    resolve(base, subfolder, name),
    resolve(base, name),
  ]);
}

/** The folders in which Ansible looks for a name: those of the role and the file that have it, and those of the playbooks. */
export function listSearchedFolders(project: Project, named: NamedFile): readonly string[] {
  const { home = [] } = classifyPath(project, named.span.source.path);
  // For an empty name, the candidates are the searched folders themselves.
  return listCandidates(project, { ...named, name: '' }, [home, listFolders(project)].flat());
}

/** Matches a name that cannot be checked: it is empty or absolute, or has a variable, a wildcard or a template. */
const uncheckableName = /^$|^[/~]|[$*]|\{[{%#]/;

/**
 * Whether a file is missing wherever the play runs. Where Ansible searches depends on who includes the naming file, so
 * any file whose path ends in the name counts as present. The exceptions are a template in `files/`, and a file in an
 * unrelated role.
 */
export function isMissing(project: Project, named: NamedFile): boolean {
  const {
    name,
    owner: { source, start, end },
  } = named;
  const { exists } = project.files;
  if (uncheckableName.test(name) || listCandidates(project, named).some(exists)) return false;
  if (classifyPath(project, source.path).isTest || isThirdParty(project, source.path)) return false;
  // The task's own `dest` often has the same name as its `src`, but does not create that file.
  const isOfOtherTask = (line: Span): boolean =>
    line.source.path !== source.path || line.end < start || line.start > end;
  const candidates = listCandidates(project, named, listFolders(project));
  const misplaced = listMisplaced(project, named);
  const mayBePresent =
    // The file, or a sample of it, is in a searched folder.
    candidates.some((path) => endings.some((ending) => exists(path + ending))) ||
    // A path elsewhere ends in its name.
    listNamesakes(project, name).some(
      (path) => !misplaced.includes(path) && !isOfUnrelatedRole(project, path, source.path),
    ) ||
    // The name leads into a role that is not installed.
    listRoles(project).missing.some((role) => tailOf(name).includes(`/${role}/`)) ||
    // This checkout may lack it on purpose, as when Git ignores it.
    candidates.some((path) => explainKeptOut(project, path) !== undefined) ||
    // Another task may write it.
    listWriters(project, name).some(isOfOtherTask);
  return !mayBePresent;
}

/** Whether `path` lies in a role that Ansible does not search for the names in `file`. */
function isOfUnrelatedRole(project: Project, path: string, file: string): boolean {
  const { role } = classifyPath(project, path);
  if (role === undefined) return false;
  const roleOfFile = classifyPath(project, file).role;
  const isNamingFile = (other: string): boolean => isSamePath(project, other, file);
  // A role may also include a file of tasks that lies outside it. A scope is one use of a role (`use`), or the tasks of
  // a play outside roles.
  const includingScopes = listDistinctScopes(project).filter(({ taskFiles }) =>
    taskFiles.some(isNamingFile),
  );
  const isPlaybook = project.plays.some(({ node }) => isNamingFile(node.source.path));
  // Nothing is known to load the file, so any role may.
  if (roleOfFile === undefined && includingScopes.length === 0 && !isPlaybook) return false;
  // Ansible searches the roles that have or include the file, and all roles that lead to those. `listOuterRoles` finds
  // the callers by following the plays, and `listNamingRoles` by their text.
  const searchedRoles = [
    roleOfFile ?? [],
    includingScopes.flatMap(({ use }) => use?.role.path ?? []),
  ]
    .flat()
    .flatMap((inner) => [...listOuterRoles(project, inner), ...listNamingRoles(project, inner)]);
  return !searchedRoles.some((other) => isSamePath(project, other, role));
}

/** A role, and the roles that name it, also through others, whether or not a play uses them. */
function listNamingRoles(project: Project, role: string): readonly string[] {
  const listCallers = (inner: string): readonly string[] =>
    listRoleCallers(project.files.all, project.root, join(inner, 'tasks', 'main.yml')).flatMap(
      (caller) => classifyPath(project, caller).role ?? [],
    );
  return [...reachableFrom([role], listCallers)];
}

/** For a template, the files of that name in the folders `files/`. */
export function listMisplaced(project: Project, { name, subfolder }: NamedFile): readonly string[] {
  if (subfolder !== 'templates') return [];
  return listNamesakes(project, name).filter((path) => {
    const { kind, inner } = classifyPath(project, path);
    return kind === 'files' && inner === normalize(name);
  });
}

/** The files and folders anywhere in the project whose path ends in `name`. */
function listNamesakes(project: Project, name: string): readonly string[] {
  const tail = tailOf(name);
  return (indexPaths(project).get(basename(tail)) ?? []).filter((path) => path.endsWith(tail));
}

/** What the path of a file with this name ends in: `/conf/app.ini` for `../conf/app.ini`. */
function tailOf(name: string): string {
  return `/${normalize(name).replaceAll(/^(?:\.\.\/)+|\/$/g, '')}`;
}

const listFolders = oncePerObject((project: Project) => [
  project.root,
  ...listPlaybookFolders(project),
]);

/** The files of the project and all folders above them, by the last part of their paths. */
const indexPaths = oncePerObject((project: Project) => {
  const paths = new Set([
    ...walkProject(project.files.all, project.root).files,
    ...listProjectFiles(project),
  ]);
  // The loop also visits the folders that it adds.
  for (const path of paths) paths.add(dirname(path));
  return groupedBy(paths, (path) => basename(path));
});

/** The lines with a `dest` or a command that have the name of the file. An earlier task may create it. */
export function listWriters(project: Project, path: string): readonly Span[] {
  return indexWriters(project).get(basename(path)) ?? [];
}

const indexWriters = oncePerObject((project: Project) =>
  indexFileNames(project, /(?<![\w-])(?:dest|creates|cmd|command|shell|script)(?::\s|=)/),
);

/** Maps each word that may be the name of a file to the lines of YAML that have it and match `pattern`. */
export function indexFileNames(
  project: Project,
  pattern: RegExp,
): ReadonlyMap<string, readonly Span[]> {
  const byName = new Map<string, Span[]>();
  for (const line of openProjectText(project).findLines(pattern, /\.ya?ml$/))
    for (const name of textAt(line).match(/[\w.-]+/g) ?? [])
      memo(byName, name, () => []).push(line);
  return byName;
}
