/** The files and roles that one iteration of an include leads to. */
import { join, relative, sep } from 'node:path';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { Entry } from '../../../formats/yaml/node.js';
import { textOf } from '../../playbooks/fields.js';
import { locate } from '../../playbooks/locate-files.js';
import type { RoleUse } from '../../playbooks/model.js';
import { hasFixedText, isTemplated, toPattern } from '../../jinja/name-pattern.js';
import { textAt } from '../../playbooks/nodes.js';
import type { Gap } from '../../playbooks/project-files.js';
import { resolveName, resolveOne } from '../../playbooks/resolve-name.js';
import { readRoleTask } from '../../playbooks/roles.js';
import { includesTasks, nameOfFile } from '../../playbooks/tasks.js';
import type { Variables } from '../../playbooks/variables.js';
import { findNamed, noteOpenName, placeOf } from '../find-files.js';
import type { Iteration } from '../loops.js';
import type { TaskStep } from '../trace.js';

/** A file of tasks, or a role with the arguments that this host gives it. */
export interface Target {
  readonly key: string;
  readonly path?: string;
  readonly use?: RoleUse;
}

export interface Choice {
  readonly iteration: Iteration;
  readonly targets: readonly Target[];
  /** False if the targets are candidates. */
  readonly isKnown: boolean;
  readonly gaps: readonly Gap[];
}

export function findTargets(step: TaskStep, variables: Variables, iteration: Iteration): Choice {
  if (iteration.gap) return { iteration, targets: [], isKnown: false, gaps: [iteration.gap] };
  if (!includesTasks(step.task)) return { iteration, ...findRoles(step, variables) };
  const { files } = step.run.interpreter.project;
  const name = nameOfFile(step.task);
  const { paths, isKnown, gap } = findNamed(step, variables, name);
  const isWild = !isKnown && gap !== undefined && !hasFixedText(toPattern(name));
  const targets = paths
    .filter((path) => (isKnown || /\.ya?ml$/.test(path)) && files.system.kindOf(path) === 'file')
    .filter((path) => !isWild || !leadsBack(step, path, name))
    .map((path) => ({ key: path, path }));
  const missing =
    isKnown && targets.length < paths.length
      ? files.note('missing-file', name, step.node, `the task file \`${name}\` does not exist`)
      : gap;
  return { iteration, targets, isKnown, gaps: missing ? [missing] : [] };
}

/**
 * Whether a candidate would come to the same open name again, as in a role that offers a hook in each of its files.
 * Such candidates would multiply each other, so the gap of the name stands for them.
 */
function leadsBack({ use, run }: TaskStep, path: string, name: string): boolean {
  const isMain = use !== undefined && path === join(use.role.path, 'tasks', 'main.yml');
  return (
    isMain ||
    run.interpreter.project.files.readIf(path, (text) => text.includes(name)) !== undefined
  );
}

function findRoles(step: TaskStep, variables: Variables): Omit<Choice, 'iteration'> {
  const { task, node, run } = step;
  const gaps: Gap[] = [];
  const others = task.args.entries.map((entry) => {
    const written = entry.key.endsWith('_from') ? (textOf(entry.value) ?? '') : '';
    if (!isTemplated(written)) return entry;
    const { text, reach } = resolveOne(variables, written, entry.value);
    const gap = reach === 'open' ? noteOpenName(step, written) : undefined;
    if (gap !== undefined) gaps.push(gap);
    return withText(entry, text);
  });
  const given = nodeAt(task.args, 'name') ?? nodeAt(task.args, 'role');
  const written = textOf(given) ?? '';
  const names = resolveName(variables, written, given ?? node);
  const targets = names.flatMap(({ text, reach }) => {
    const entries = others.map((entry) => (entry.value === given ? withText(entry, text) : entry));
    const results = readTargets(step, entries);
    const message = `the role \`${written}\` has a name that only a run decides`;
    const isOpen =
      reach === 'open' || (reach === 'fitting' && !results.some((one) => 'key' in one));
    if (isOpen)
      gaps.push(run.interpreter.project.files.noteRole('templated', written, node, message));
    else for (const result of results) if ('message' in result) gaps.push(result);
    return results.filter((result) => 'key' in result);
  });
  const from = textOf(others.find(({ key }) => key === 'tasks_from')?.value) ?? '';
  return {
    targets,
    gaps,
    isKnown: names.length === 1 && names[0].reach === 'known' && !isTemplated(from),
  };
}

function withText(entry: Entry, text: string): Entry {
  return text === textOf(entry.value) ? entry : { ...entry, value: textAt(entry.value, text) };
}

/** A task that runs again with the same arguments gets the same targets. */
function readTargets(step: TaskStep, entries: readonly Entry[]): readonly (Target | Gap)[] {
  const { task, run, scope } = step;
  const { project, keep, sharing } = run.interpreter;
  const { folder, collections, resolve } = scope.search;
  const texts = entries.map(({ value }) => textOf(value));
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
  const from = use.args?.entries.flatMap(({ key, value }) =>
    key.endsWith('_from') ? (textOf(value) ?? '') : [],
  );
  return { key: [use.role.path, ...(from ?? [])].join('\n'), use };
}

/** One use for each file that a `tasks_from` with a template fits. */
function listEntryPoints(step: TaskStep, use: RoleUse): readonly RoleUse[] {
  const { role, args } = use;
  const from = textOf(nodeAt(args, 'tasks_from')) ?? '';
  if (args === undefined || !isTemplated(from)) return [use];
  const home = role.path + sep + 'tasks';
  const place = { ...placeOf(step), role, parents: [], file: home + sep + 'main' };
  const paths = [from, `${from}.yml`, `${from}.yaml`].flatMap(
    (name) => locate(place, 'tasks', name).paths,
  );
  return [...new Set(paths)]
    .filter((path) => path.startsWith(home + sep))
    .map((path) => {
      const entries = args.entries.map((entry) =>
        entry.key === 'tasks_from' ? withText(entry, relative(home, path)) : entry,
      );
      return { ...use, args: { ...args, entries } };
    });
}
