/**
 * Says who uses a file of the project, and whether its Jinja is evaluated. A read or a definition of a name counts only
 * in such a file.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { Source, Span } from '../../base/source/source.js';
import { liesIn } from '../../ansible/files/path-kind.js';
import type { Project } from '../playbooks/model.js';
import { openFileUses, type FileUse, type FileUser } from '../file-users/file-users.js';
import { findLoadedUse } from '../file-users/loaded-places.js';

/** A project with one of its environments. */
export interface NameScope {
  readonly project: Project;
  /** The files of the inventory. They count also if they are outside the project. */
  readonly sources: readonly Source[];
}

const usesOf = oncePerObject((project: Project) =>
  oncePerObject((sources: readonly Source[]) =>
    openFileUses(
      project,
      sources.map(({ path }) => path),
    ),
  ),
);

export function findFileUse({ project, sources }: NameScope, path: string): FileUse | undefined {
  return usesOf(project)(sources)(project.files.realPath(path));
}

/** Whether Ansible loads a file as a playbook, as tasks or as variables. */
export function isLoadedAsYaml(project: Project, path: string): boolean {
  const kind = findLoadedUse(project, path)?.kind;
  return kind === 'playbook' || kind === 'tasks' || kind === 'variables';
}

/** Whether anything uses a file. It is quicker than `findFileUse` for a file that Ansible loads. */
export function isInUse(scope: NameScope, path: string): boolean {
  return (findLoadedUse(scope.project, path) ?? findFileUse(scope, path)) !== undefined;
}

/** The plays, and the hosts or groups of the inventory, that use the file of a span. */
export function listUsers(scope: NameScope, { source }: Span): readonly FileUser[] {
  return findFileUse(scope, source.path)?.users ?? [];
}

/** Whether a play reaches a file and evaluates the Jinja in it. The braces in a copied file are for another program. */
export function isEvaluated(scope: NameScope, path: string): boolean {
  const { project, sources } = scope;
  if (isTemplate(project, path)) return findFileUse(scope, path) !== undefined;
  return sources.some((source) => source.path === path) || isLoadedAsYaml(project, path);
}

/** Whether a file is a template by its path. Any other file that a task names is taken to be copied. */
export function isTemplate(project: Project, path: string): boolean {
  return path.endsWith('.j2') || liesIn(project, path, 'templates');
}
