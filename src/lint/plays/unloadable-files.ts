/**
 * Lists the project's own files of tasks, handlers and variables that are not valid YAML. A file counts if a play loads
 * it, or if it lies where Ansible looks for such files. In the second case, tests, samples, skeletons for new roles and
 * the files that a task copies or renders are spared. Broken playbooks are left to `unread-parts.ts`.
 *
 * So a broken `roles/web/tasks/old.yml` counts even if no play loads it, while `roles/skeleton/tasks/main.yml` counts
 * only if a play does.
 */
import { basename, dirname, extname, join, normalize, resolve } from 'node:path';
import { isNotForAnsible, openProjectText } from '../../analysis/vars-use/project-text.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { listProjectFiles } from '../../analysis/playbooks/all-files.js';
import { listNamedFiles } from '../../analysis/playbooks/loaded-files.js';
import type { Project, TaskScope } from '../../analysis/playbooks/model.js';
import { findRoleFiles } from '../../analysis/playbooks/roles.js';
import { listDistinctScopes } from '../../analysis/playbooks/scope-files.js';
import { importsTasks, type Task } from '../../analysis/playbooks/tasks.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import { textAt } from '../../base/source/source.js';
import { startsWithItem } from '../conditions/written-conditions.js';
import { failsPlay, hasStep, isGuessed, isLoaded } from './reached-tasks.js';
import { isThirdParty } from './third-party.js';
import { findYamlFault, type YamlFault } from '../../analysis/playbooks/refusals/yaml-faults.js';
import { listPlaybookFolders } from './ask-project.js';
import { listInvalidPlaybooks } from './play-gaps.js';
import { indexIncludes } from '../../analysis/names/read-surroundings.js';
import { roleParts } from '../../analysis/playbooks/locations.js';
import { hasYamlName } from '../../analysis/playbooks/project-files.js';

/** Maps the real path of each file to its first fault. */
export const listUnloadableFiles = oncePerObject(
  (project: Project): ReadonlyMap<string, YamlFault> => {
    const { files } = project;
    const { realPath } = files;
    const loaded = new Set(listPossiblyLoaded(project));
    const playbooks = new Set([...listInvalidPlaybooks(project)].map(realPath));
    const faults = new Map<string, YamlFault>();
    const inKnownFolders = listProjectFiles(project).filter((path) =>
      liesWhereLoaded(project, path),
    );
    for (const path of new Set([...loaded, ...inKnownFolders])) {
      // `admits` is false for a file that may not be read, such as one outside the project.
      const fault = files.admits(path) ? findYamlFault(files.all, path) : undefined;
      if (fault === undefined || isThirdParty(project, path) || playbooks.has(realPath(path)))
        continue;
      if (loaded.has(path) || !mayBeNeverLoaded(project, path))
        memo(faults, realPath(path), () => fault);
    }
    return faults;
  },
);

/**
 * Whether a play loads the file at a real path: as a variables file, as a part of a role, or as a file of tasks. If the
 * play names it with a template, such as `{{ os }}.yml`, the file counts only if it lies where Ansible looks, and is
 * not like a test, a sample or a skeleton.
 */
export function isLoadedByPlay(project: Project, path: string): boolean {
  const isThisFile = (other: string): boolean => project.files.realPath(other) === path;
  const countsForName = (isTemplated: boolean): boolean =>
    !isTemplated || (liesWhereLoaded(project, path) && !mayBeNeverLoaded(project, path));
  // Ansible loads an import with its playbook, so it is enough that a play certainly has the task (`isLoaded`). It
  // loads an include only when the task runs, so an include counts only if a play comes to it and stops on its failure.
  const loads = (task: Task): boolean =>
    importsTasks(task) ? hasStep(project, task.node, isLoaded) : failsPlay(project, task.node);
  // The three cases are variables files, the parts of roles, and included tasks. A scope is one use of a role, or the
  // tasks of a play outside its roles.
  return (
    listNamedFiles(project).some(
      ({ paths, isTemplated }) => paths.some(isThisFile) && countsForName(isTemplated),
    ) ||
    listDistinctScopes(project).some(
      // A guessed role was found outside Ansible's search path, so a run may not load it.
      (scope) => !isGuessed(scope) && listRoleFiles(project, scope).some(isThisFile),
    ) ||
    (indexIncludes(project).get(path) ?? []).some(
      ({ task, isTemplated }) => countsForName(isTemplated) && loads(task),
    )
  );
}

/** The files that Ansible loads as soon as it enters the role of a scope. */
function listRoleFiles({ files }: Project, { use }: TaskScope): readonly string[] {
  return use ? roleParts.flatMap((part) => findRoleFiles(files, use.role, part, use.args)) : [];
}

/**
 * The files that plays may load. Unlike `isLoadedByPlay`, this does not ask whether a run gets to them. Where a
 * template or a folder stands for several files, only those for Ansible count.
 */
function listPossiblyLoaded(project: Project): readonly string[] {
  const named = listNamedFiles(project).flatMap(({ paths, isTemplated }) =>
    isTemplated || paths.length > 1 ? paths.filter((path) => mayBeMeant(project, path)) : paths,
  );
  const ofScopes = listDistinctScopes(project).flatMap((scope) => [
    ...scope.taskFiles.filter((path) => mayBeMeant(project, path)),
    ...listRoleFiles(project, scope),
  ]);
  return [...named, ...ofScopes];
}

/** Whether a file that only fits a name with a template, or lies in a loaded folder, looks like YAML for Ansible. */
function mayBeMeant(project: Project, path: string): boolean {
  const { kind } = classifyPath(project, path);
  return hasYamlName(path) && !isNotForAnsible(path) && kind !== 'templates' && kind !== 'files';
}

/**
 * Whether Ansible would load a file because of its folder and name. Other tools have folders named `tasks` and `vars`
 * too, so outside roles only those beside a playbook count.
 */
function liesWhereLoaded(project: Project, path: string): boolean {
  // In `site/vars/db.yml`, the `kind` is `vars`, its `home` is `site`, and `inner` is `db.yml`.
  const { kind, role, home = '', inner } = classifyPath(project, path);
  const isBesidePlaybook = listPlaybookFolders(project).has(home);
  const isVarsName = hasYamlName(path) || extname(path) === '';
  switch (kind) {
    case 'group_vars':
      return isVarsName;
    case 'host_vars':
      // The name of a host may have dots, as `db1.example.org` has.
      return isVarsName || /^[\w-]+(?:\.[\w-]+){2,}$/.test(inner);
    case 'meta':
      return role !== undefined && /^(?:main|argument_specs)\.ya?ml$/.test(inner);
    case 'defaults':
    case 'vars':
      return hasYamlName(path) && (role !== undefined || isBesidePlaybook);
    case 'tasks':
    case 'handlers':
      return (
        /\.ya?ml$/.test(path) &&
        (role !== undefined ||
          (isBesidePlaybook && project.files.readIf(path, startsWithItem) !== undefined))
      );
    default:
      return false;
  }
}

/** Whether a file looks like a test, a sample or a skeleton, or a task copies it. */
export function mayBeNeverLoaded(project: Project, path: string): boolean {
  return (
    classifyPath(project, path).isTest ||
    isNotForAnsible(path) ||
    isInSkeleton(project, path) ||
    isCopied(project, path)
  );
}

/** Such as `skeleton`, `role_template`, `_example` and `{{ cookiecutter.name }}`. */
const skeletonName =
  /\{[{%]|(?:^|[._-])(?:skel|skeletons?|cookiecutter|scaffold(?:ing)?|boilerplate|templates?|tmpl|tpl|examples?|samples?)(?:$|[_-])/i;

const generatorFiles = ['cookiecutter.json', 'copier.yml', 'copier.yaml'];

/** Whether the file is a pattern from which a tool or a person makes real ones. */
function isInSkeleton({ root, files }: Project, path: string): boolean {
  const { system, all } = files;
  const config = all.config().file;
  const setting = config?.lookUp('galaxy', 'role_skeleton');
  const configured = config && setting && resolve(dirname(config.path), setting);
  return pathAndParents(dirname(path))
    .filter((folder) => folder.length > root.length)
    .some(
      (folder) =>
        folder === configured ||
        skeletonName.test(basename(folder)) ||
        generatorFiles.some((name) => system.kindOf(join(folder, name)) === 'file'),
    );
}

/**
 * Whether a `src` or a lookup names the file, by an end of its path that has at least one folder. For
 * `roles/web/vars/db.yml`, that is `vars/db.yml`, `web/vars/db.yml` and so on.
 */
function isCopied(project: Project, path: string): boolean {
  const names = listCopiedNames(project);
  return pathAndParents(dirname(dirname(path))).some((folder) =>
    names.has(path.slice(folder.length).replace(/^\//, '')),
  );
}

/**
 * The paths of YAML files in the lines that copy, render or look up a file, without a leading `/` or `../`. A name
 * without a folder gets the folder of the file that has the line.
 */
const listCopiedNames = oncePerObject((project: Project): ReadonlySet<string> => {
  const lines = openProjectText(project).findLines(
    /\bsrc["']? *[:=]|\b(?:lookup|query|q) *\(/,
    /\.(?:ya?ml|j2)$/,
  );
  return new Set(
    lines.flatMap((line) =>
      (textAt(line).match(/[\w./-]+/g) ?? [])
        .filter(hasYamlName)
        .map((name) => (name.includes('/') ? name : join(dirname(line.source.path), name)))
        .map((name) => normalize(name).replace(/^(?:\.{0,2}\/)+/, '')),
    ),
  );
});
