/**
 * Says why Ansible would refuse to load a playbook, a role or an included file. Each reason is a *refusal*, such as a
 * misspelled keyword. `check-file.ts` checks one file, and this file visits all that Ansible loads together with it:
 *
 *     - import_tasks: setup.yml    # a mistake in setup.yml stops the whole playbook,
 *       when: false                # since conditions do not matter for loading
 *
 * An import whose name is not certain is not followed.
 */
import { pushAll, addIfNew } from '../../../base/data/arrays.js';
import { memo } from '../../../base/data/memo.js';
import { isVaultText } from '../../../base/secrecy/vault-text.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { Node } from '../../../formats/yaml/node.js';
import { type SearchStart, startOfPlay } from '../locate-files.js';
import type { RoleSearch } from '../locations.js';
import type { Play, Playbook, Project, RoleUse } from '../model.js';
import { isEvidentPlaybook } from '../play-signs.js';
import { distinctGaps, noteWrongKind, type Gap, isGap } from '../project-files.js';
import { findRoleFiles, readMeta, readRoleTask, searchBelow, keyOfLoadedFiles } from '../roles.js';
import { linksOf, locateTasks } from '../scopes.js';
import { importsTasks, readTasks, tasksOfPlay, type Task } from '../tasks.js';
import { checkFile } from './check-file.js';
import type { Form, Refusal } from './model.js';

/** A file, with what is needed to follow its imports. */
interface LoadedFile {
  /** Its path, and the role and folder in which the files that it names are looked for. */
  readonly place: SearchStart;
  /** Where the roles that it names are looked for. */
  readonly search: RoleSearch;
  /** What Ansible loads it as, such as `tasks` or `handlers`. */
  readonly form: Form;
}

interface LoadProblems {
  readonly refusals: readonly Refusal[];
  /** The files that could not be checked, because they are no valid YAML or no list of tasks. */
  readonly gaps: readonly Gap[];
  /** The roles that are not found. They may just not be installed on this machine. */
  readonly missingRoles: readonly MissingRole[];
}

export interface MissingRole {
  readonly gap: Gap;
  readonly play: Play;
}

// The caches need no project in their keys, since playbooks and plays are new objects whenever a project is read.
const ofPlaybooks = new WeakMap<Playbook, LoadProblems>();
const ofPlays = new WeakMap<Play, LoadProblems>();

/**
 * Collects the refusals of a playbook, with its imports and roles. A file that the user has not named, and that shows
 * no evident play, may be mere data. It gets no refusals.
 */
export function loadPlaybook(project: Project, playbook: Playbook): LoadProblems {
  return memo(ofPlaybooks, playbook, () => {
    const roots = playbook.paths.flatMap((path) => project.files.parseIf(path).root ?? []);
    if (!project.isNamed && !roots.some((root) => isEvidentPlaybook(project, root)))
      return { refusals: [], gaps: [], missingRoles: [] };
    const findings = roots.map((root) => checkFile(root, 'playbook'));
    // Besides the refusals, `checkFile` gives the `imports`: the tasks and handlers that import a file or role.
    const formsOfImports = new Map(
      findings.flatMap(({ imports }) => imports.map(({ node, form }) => [node, form] as const)),
    );
    const problemsOfPlays = [...new Set(playbook.plays)].map((play) =>
      memo(ofPlays, play, () =>
        checkWithImports(project, play, listInPlay(project, play, formsOfImports)),
      ),
    );
    return {
      refusals: [...new Set([...findings, ...problemsOfPlays].flatMap(({ refusals }) => refusals))],
      gaps: distinctGaps(problemsOfPlays.flatMap(({ gaps }) => gaps)),
      missingRoles: problemsOfPlays.flatMap(({ missingRoles }) => missingRoles),
    };
  });
}

export function listRoleRefusals(project: Project, play: Play, use: RoleUse): readonly Refusal[] {
  return checkWithImports(project, play, [use]).refusals;
}

export function listFileRefusals(play: Play, file: LoadedFile): readonly Refusal[] {
  return checkWithImports(file.place.project, play, [file]).refusals;
}

/** The refusals in the `defaults` and `vars` that one use of a role loads. Those of its dependencies are left out. */
export function listVariableRefusals(
  { files }: Project,
  { role, args }: RoleUse,
): readonly Refusal[] {
  return (['defaults', 'vars'] as const)
    .flatMap((part) => findRoleFiles(files, role, part, args))
    .filter((path) => files.readIf(path, mayBeNoMap))
    .flatMap((path) => files.parseIf(path).root ?? [])
    .flatMap((root) => checkFile(root, 'variables').refusals);
}

/** Whether a file of variables must be parsed to see if it is a map. Most start with a key such as `port: 80`. */
function mayBeNoMap(text: string): boolean {
  // The first line that is not empty, indented, a comment or `---`.
  const [firstLine = ''] = /^(?!---|#|\s).+/m.exec(text) ?? [];
  return !/^\w+:(?:\s|$)/.test(firstLine) && !isVaultText(text);
}

/**
 * Something that Ansible loads, and that may lead to more: a use of a role, or a file, which alone has a `form`. A `Gap`
 * (the record of something that could not be read) stands for a role that was not found.
 */
type Part = RoleUse | LoadedFile | Gap;

/** Checks these parts, and all that they import. */
function checkWithImports(project: Project, play: Play, starts: readonly Part[]): LoadProblems {
  const { files } = project;
  const refusals: Refusal[] = [];
  const gaps: Gap[] = [];
  const missingRoles: MissingRole[] = [];
  const seen = new Set<string>();
  // This function and `checkRole` each record the refusals of one part, and return the parts that it leads to.
  const checkLoadedFile = (file: LoadedFile): readonly Part[] => {
    const { place, form } = file;
    const { root, gap } = files.parseIf(place.file);
    if (gap?.kind === 'invalid') gaps.push(gap);
    if (root === undefined) return [];
    const findings = checkFile(root, form);
    pushAll(refusals, findings.refusals);
    // The dependencies in `meta/main.yml` are listed by `listInRole`.
    if (form === 'metadata') return [];
    if (root.kind === 'map' && root.entries.length > 0)
      gaps.push(noteWrongKind(files, root, 'a list of tasks'));
    const tasks = findings.imports.length === 0 ? [] : readTasks(root);
    return tasks.flatMap((task) => listImported(task, file));
  };
  const checkRole = (use: RoleUse): readonly Part[] => {
    pushAll(refusals, listVariableRefusals(project, use));
    return listInRole(project, play, use);
  };
  // The queue grows while it is read, so that a long chain of imports needs no deep stack.
  const queue = [...starts];
  for (const part of queue)
    if (isGap(part)) missingRoles.push({ gap: part, play });
    else if (addIfNew(seen, identify(project, part)))
      pushAll(queue, 'form' in part ? checkLoadedFile(part) : checkRole(part));
  return { refusals: [...new Set(refusals)], gaps, missingRoles };
}

/** A key that is equal for parts which load the same. */
function identify({ files }: Project, part: RoleUse | LoadedFile): string {
  return 'form' in part
    ? [files.realPath(part.place.file), part.form, part.place.role?.path].join('\n')
    : keyOfLoadedFiles(part, 'tasks', 'handlers', 'vars', 'defaults');
}

/**
 * The roles and files that a play loads itself. `formsOfImports` says for each of its imports whether it is a task or a
 * handler.
 */
function listInPlay(
  project: Project,
  play: Play,
  formsOfImports: ReadonlyMap<Node, Form>,
): readonly Part[] {
  // `entries` are the items of `roles` that were found, and `gaps` all that the play names and that was not read.
  const { entries, search, gaps } = linksOf(project, play);
  const place = startOfPlay(project, play);
  const imported = tasksOfPlay(play).flatMap((task) => {
    const form = formsOfImports.get(task.node);
    return form === undefined ? [] : listImported(task, { place, search, form });
  });
  return [...entries, ...selectMissing(gaps, nodeAt(play.node, 'roles')), ...imported];
}

/** The dependencies of a role, and the files with which its metadata, tasks and handlers start. */
function listInRole(project: Project, play: Play, use: RoleUse): readonly Part[] {
  const { role, args } = use;
  const { entries, search, gaps } = linksOf(project, play, use);
  const files = (['meta', 'tasks', 'handlers'] as const).flatMap((part) =>
    findRoleFiles(project.files, role, part, args).map((file): LoadedFile => ({
      place: { project, folder: play.folder, role, file },
      search,
      form: part === 'meta' ? 'metadata' : part,
    })),
  );
  const dependencies = gaps.length === 0 ? undefined : readMeta(project.files, role).dependencies;
  return [...entries, ...selectMissing(gaps, dependencies), ...files];
}

/** The missing roles that are named in this list of `roles` or `dependencies`. */
function selectMissing(gaps: readonly Gap[], list: Node | undefined): readonly Gap[] {
  return gaps.filter(
    ({ kind, span }) =>
      kind === 'missing-role' &&
      span.source.path === list?.source.path &&
      list.start <= span.start &&
      span.start < list.end,
  );
}

/** The role or files that a task imports. */
function listImported(task: Task, { place, search, form }: LoadedFile): readonly Part[] {
  if (task.action === 'import_role')
    return readRoleTask(place.project.files, task, search).filter(
      (use) => 'role' in use || use.kind === 'missing-role',
    );
  if (!importsTasks(task)) return [];
  const { paths, isGuess } = locateTasks(place, task, search.resolve);
  const below = searchBelow(search, task);
  // `isGuess` is true if the name of the file is a template.
  return isGuess ? [] : paths.map((file) => ({ place: { ...place, file }, search: below, form }));
}
