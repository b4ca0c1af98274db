/**
 * Lists the files and tasks of a *scope*: one use of a role, or a play without its roles. All files of a role count,
 * whichever of them run.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { stringAt, stringsAt } from './fields.js';
import { locate, locateForTask, type SearchStart, startOfPlay } from './locate-files.js';
import type { Play, Project, TaskScope } from './model.js';
import { passes, type TextTest } from './project-files.js';
import { listPart } from './roles.js';
import { contentsOf } from './scopes.js';
import { readTasks, tasksOfPlay, type Task } from './tasks.js';
import { firstOfEach } from '../../base/data/distinct.js';
import { groupedBy } from '../../base/data/grouped-by.js';

/** A task, with what is needed to find the files that it names. */
export interface PlacedTask extends Task {
  readonly place: SearchStart;
}

export function listTaskFiles(
  { files }: Project,
  { use, taskFiles }: TaskScope,
): readonly string[] {
  return use === undefined
    ? taskFiles
    : [...listPart(files, use.role, 'tasks', 'handlers'), ...taskFiles];
}

/** The tasks of a scope, from the files whose text passes the test. */
export function listTasks(
  project: Project,
  scope: TaskScope,
  test?: TextTest,
): readonly PlacedTask[] {
  const { play, use } = scope;
  const includesTasksOfPlay = use === undefined && passes(play.node.source, test);
  const paths = listTaskFiles(project, scope).filter((path) => project.files.readIf(path, test));
  const inFiles = paths.flatMap((path) => {
    // The folders of a role may also hold templates, notes and scripts, which are not parsed.
    const { root } = /\.(?:j2|md|py|sh|txt)$/.test(path) ? {} : project.files.parseIf(path);
    return root === undefined ? [] : readTasks(root);
  });
  return [...(includesTasksOfPlay ? tasksOfPlay(play) : []), ...inFiles].map((task) => ({
    ...task,
    place: { project, folder: play.folder, role: use?.role, file: task.node.source.path },
  }));
}

/** Returns `listTasks` for one test. Scopes with the same files share the answer. */
export function taskLister(
  project: Project,
  test: TextTest,
): (scope: TaskScope) => readonly PlacedTask[] {
  const lists = new Map<unknown, readonly PlacedTask[]>();
  return (scope) => memo(lists, keyOfFiles(scope), () => listTasks(project, scope, test));
}

/** Returns a function that computes its result once for all scopes of a project that have the same files. */
export function oncePerFiles<T>(
  compute: (project: Project, scope: TaskScope) => T,
): (project: Project, scope: TaskScope) => T {
  const resultsOf = oncePerObject((_project: Project) => new Map<unknown, T>());
  return (project, scope) =>
    memo(resultsOf(project), keyOfFiles(scope), () => compute(project, scope));
}

/** The scopes of the plays, without those that have the same files as an earlier one. */
export function listDistinctScopes(project: Project, plays = project.plays): readonly TaskScope[] {
  return firstOfEach(listScopes(project, plays), keyOfFiles);
}

export function listScopes(project: Project, plays = project.plays): readonly TaskScope[] {
  return plays.flatMap((play) => contentsOf(project, play).scopes);
}

/** A key that is equal for scopes with the same files. */
export const keyOfFiles = oncePerObject(({ play, use, taskFiles }: TaskScope): unknown =>
  use === undefined ? play.node : [play.folder.path, use.role.path, ...taskFiles].join('\n'),
);

/** The templates that the tasks outside roles render, and the files of the play's `vars_files`. */
export function listPlayFiles(project: Project, scope: TaskScope): readonly string[] {
  const templates = listTasks(project, scope, (text) => text.includes('template'))
    .filter(({ action }) => action === 'template')
    .flatMap(
      (task) =>
        locateForTask(task.place, 'templates', stringAt(task.args, 'src') ?? '', task).paths,
    );
  const varsFiles = listVarsFiles(project, scope.play);
  return [...new Set([...templates, ...varsFiles])].filter(project.files.admits);
}

export function listVarsFiles(project: Project, play: Play): readonly string[] {
  return stringsAt(play.node, 'vars_files').flatMap(
    (name) => locate(startOfPlay(project, play), 'vars', name).paths,
  );
}

/**
 * Maps the real path of each role to its scopes, which are its uses in plays. The scopes of tasks outside roles have
 * the empty path.
 */
export const indexScopes = oncePerObject((project: Project) =>
  groupedBy(listScopes(project), ({ use }) => (use ? project.files.realPath(use.role.path) : '')),
);

/** Whether the playbook of a play, or any file of its tasks and roles, has a text that passes the test. */
export function mayHaveTask(project: Project, play: Play, test: TextTest): boolean {
  return (
    passes(play.node.source, test) ||
    listDistinctScopes(project, [play]).some((scope) =>
      listTaskFiles(project, scope).some((path) => project.files.readIf(path, test)),
    )
  );
}
