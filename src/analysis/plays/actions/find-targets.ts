/**
 * Finds the files of tasks or the roles that one iteration of an include or import leads to, for one host. If the name has
 * a template that cannot be evaluated, as in `"{{ ansible_os_family }}.yml"`, each file or role that fits it is a
 * candidate. What is missing, or cannot be listed, is returned as a *gap*: a note that something was not read.
 */
import { join, relative, sep } from 'node:path';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { Entry } from '../../../formats/yaml/node.js';
import { stringAt, textOf } from '../../playbooks/fields.js';
import { locate } from '../../playbooks/locate-files.js';
import type { RoleUse } from '../../playbooks/model.js';
import { hasFixedText, isTemplated, toPattern } from '../../jinja/name-pattern.js';
import { textAt } from '../../playbooks/nodes.js';
import { type Gap, noteUnfound } from '../../playbooks/project-files.js';
import { resolveName, resolveOne } from '../../playbooks/resolve-name.js';
import { readRoleTask } from '../../playbooks/roles.js';
import { includesTasks, nameOfFile } from '../../playbooks/tasks.js';
import type { Variables } from '../../playbooks/variables.js';
import { findNamed, noteOpenName, placeOf } from '../find-files.js';
import type { Iteration } from '../loops.js';
import type { TaskStep } from '../trace.js';
import { listChain } from '../open-conditions.js';

/** A file of tasks, or a role with the arguments that this host gives it. */
export interface Target {
  /** Equal for targets that run the same files. */
  readonly key: string;
  readonly path?: string;
  readonly use?: RoleUse;
}

/** Where one iteration leads. */
export interface Choice {
  readonly iteration: Iteration;
  readonly targets: readonly Target[];
  /** False if the targets are candidates. */
  readonly isKnown: boolean;
  readonly gaps: readonly Gap[];
}

/** `step` is the task that includes or imports, and `variables` are those of one host in this iteration of its loop. */
export function findTargets(step: TaskStep, variables: Variables, iteration: Iteration): Choice {
  // This iteration stands for the files that `with_first_found` may find, and that could not be listed.
  if (iteration.gap) return { iteration, targets: [], isKnown: false, gaps: [iteration.gap] };
  if (!includesTasks(step.task)) return { iteration, ...findRoles(step, variables) };
  const { files } = step.run.project;
  const name = nameOfFile(step.task);
  // Unless the name `isKnown`, `paths` are the files that fit it. `gap` is set if it may lead to a file beyond these.
  const { paths, isKnown, gap } = findNamed(step, variables, name);
  // A name without fixed text, such as `{{ hook }}`, fits every file.
  const fitsEveryFile = !isKnown && gap !== undefined && !hasFixedText(toPattern(name));
  // `{{ ansible_os_family }}.yml` fits `main.yml` too, but does not mean a file that has led to the include.
  const isCandidate = (path: string): boolean =>
    /\.ya?ml$/.test(path) &&
    listChain(step).every(({ task }) => task?.node.source.path !== path) &&
    !(fitsEveryFile && leadsBack(step, path, name));
  const targets = paths
    .filter((path) => isKnown || isCandidate(path))
    .filter(files.isFile)
    .map((path) => ({ key: path, path }));
  // For a known name, a path was dropped above only if it is not a file.
  const missing =
    isKnown && targets.length < paths.length
      ? noteUnfound(files, 'missing-file', { name, span: step.node, noun: 'task file' })
      : gap;
  return { iteration, targets, isKnown, gaps: missing ? [missing] : [] };
}

/**
 * Whether a candidate would come to the same unknown name again, as in a role that offers a hook in each of its files.
 * Such candidates would multiply each other, so they are left out, and only the unknown name is reported.
 */
function leadsBack({ use, run }: TaskStep, path: string, name: string): boolean {
  const isMain = use !== undefined && path === join(use.role.path, 'tasks', 'main.yml');
  return isMain || run.project.files.readIf(path, (text) => text.includes(name)) !== undefined;
}

/**
 * The roles of `include_role` or `import_role`. Evaluating a name gives its `text`, and a `reach` that says how much of
 * it is known:
 * - `known`: no template is left in it.
 * - `fitting`: only names with its fixed text can be meant, as with `web_{{ kind }}`.
 * - `open`: any name can be meant.
 */
function findRoles(step: TaskStep, variables: Variables): Omit<Choice, 'iteration'> {
  const { task, node, run } = step;
  const gaps: Gap[] = [];
  // First evaluate `tasks_from`, `vars_from` and the like.
  const args = task.args.entries.map((entry) => {
    const written = entry.key.endsWith('_from') ? (textOf(entry.value) ?? '') : '';
    if (!isTemplated(written)) return entry;
    const { text, reach } = resolveOne(variables, written, entry.value);
    if (reach === 'open') gaps.push(noteOpenName(step, written));
    return withText(entry, text);
  });
  const nameNode = nodeAt(task.args, 'name') ?? nodeAt(task.args, 'role');
  const writtenName = textOf(nameNode) ?? '';
  const names = resolveName(variables, writtenName, nameNode ?? node);
  const targets = names.flatMap(({ text, reach }) => {
    const entries = args.map((entry) => (entry.value === nameNode ? withText(entry, text) : entry));
    const results = readTargets(step, entries);
    // Only a `Target` has a `key`, and only a `Gap` has a `message`.
    const roles = results.filter((result) => 'key' in result);
    // An unknown name is reported as such, unless it has fixed text that some roles fit. For any other name, the gaps
    // of the search are passed on, such as that of a missing role.
    if (reach === 'open' || (reach === 'fitting' && roles.length === 0))
      gaps.push(
        noteUnfound(run.project.files, 'templated', {
          name: writtenName,
          span: node,
          noun: 'role',
        }),
      );
    else for (const result of results) if ('message' in result) gaps.push(result);
    return roles;
  });
  const tasksFrom = textOf(args.find(({ key }) => key === 'tasks_from')?.value) ?? '';
  return {
    targets,
    gaps,
    isKnown: names.length === 1 && names[0].reach === 'known' && !isTemplated(tasksFrom),
  };
}

function withText(entry: Entry, text: string): Entry {
  return text === textOf(entry.value) ? entry : { ...entry, value: textAt(entry.value, text) };
}

/**
 * The roles that the task names with these arguments, or the gap of a missing one. Equal arguments give the same objects.
 */
function readTargets(step: TaskStep, entries: readonly Entry[]): readonly (Target | Gap)[] {
  const { task, run, scope } = step;
  const { project, keep, sharing } = run.interpreter;
  const { folder, collections, resolve } = scope.search;
  const texts = entries.map(({ value }) => textOf(value));
  // `keep` caches the result for this task and key, which has all that the search depends on. `numberOf` gives a number
  // that identifies an object.
  const key = [
    sharing.numberOf(folder),
    resolve && sharing.numberOf(resolve),
    ...collections,
    ...texts,
  ];
  return keep(task, key.join('\n'), () =>
    readRoleTask(project.files, { ...task, args: { ...task.args, entries } }, scope.search).flatMap(
      (result): readonly (Target | Gap)[] =>
        'role' in result ? listEntryPoints(step, result).map(toTarget) : [result],
    ),
  );
}

function toTarget(use: RoleUse): Target {
  const fileArguments = use.args?.entries.flatMap(({ key, value }) =>
    key.endsWith('_from') ? (textOf(value) ?? '') : [],
  );
  return { key: [use.role.path, ...(fileArguments ?? [])].join('\n'), use };
}

/** One use for each file that a `tasks_from` with a template fits. */
function listEntryPoints(step: TaskStep, use: RoleUse): readonly RoleUse[] {
  const { role, args } = use;
  const tasksFrom = stringAt(args, 'tasks_from') ?? '';
  if (args === undefined || !isTemplated(tasksFrom)) return [use];
  const tasksFolder = role.path + sep + 'tasks';
  // The search starts as if the name were written in the `tasks/main` of that role.
  const place = { ...placeOf(step), role, parents: [], file: tasksFolder + sep + 'main' };
  const paths = [tasksFrom, `${tasksFrom}.yml`, `${tasksFrom}.yaml`].flatMap(
    (name) => locate(place, 'tasks', name).paths,
  );
  return [...new Set(paths)]
    .filter((path) => path.startsWith(tasksFolder + sep))
    .map((path) => {
      const entries = args.entries.map((entry) =>
        entry.key === 'tasks_from' ? withText(entry, relative(tasksFolder, path)) : entry,
      );
      return { ...use, args: { ...args, entries } };
    });
}
