/**
 * A play as a tree of steps in the order in which they run: its tasks, its roles, and the files and
 * roles that they include. A branch is read when it is first entered. Where a name or a loop decides
 * what a task includes, hosts with the same results share their steps.
 */
import { sep } from 'node:path';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { flagOf, textOf } from '../playbooks/fields.js';
import { locate, noteUnlocated, type Found } from '../playbooks/locate-files.js';
import { privateRoleVars, type RoleSearch } from '../playbooks/locations.js';
import type { Play, Project, RoleUse } from '../playbooks/model.js';
import { isTemplated } from '../playbooks/name-pattern.js';
import type { Gap } from '../playbooks/project-files.js';
import { keyOfValue, textAt, withMagic } from '../playbooks/resolve-name.js';
import { findRoleFiles, readRoleTask, searchBelow } from '../playbooks/roles.js';
import { linksOf, locateTasks } from '../playbooks/scopes.js';
import { includesTasks, nameOfFile, readTasks, type Task } from '../playbooks/tasks.js';
import { findNamed, placeOf } from './find-named.js';
import { findLoop, listRounds, type Round } from './rounds.js';
import type { Run, Step } from './run.js';

export interface Branches {
  readonly steps: readonly Step[];
  readonly gaps: readonly Gap[];
}

const starts = new WeakMap<Play, Step>();

/** As a scope, it stands for all tasks of the play outside its roles. */
export function startOfPlay(project: Project, play: Play): Step {
  return memo(starts, play, () => ({
    play,
    use: undefined,
    parents: [],
    taskFiles: linksOf(project, play, undefined).taskFiles,
    kind: 'play',
    node: play.node,
    parent: undefined,
    position: [],
    isOutOfOrder: false,
  }));
}

/** After the last task of the play, and its handlers. */
export function endOfPlay(project: Project, play: Play): Step {
  return endOf(startOfPlay(project, play));
}

const endOf = oncePerObject((start: Step): Step => ({
  ...below(start, Infinity),
  kind: 'file',
  node: start.node,
}));

/** Whether a step is a task that leads to a role or to other tasks. */
export function isInclude({ task }: Step): boolean {
  return task !== undefined && (includesTasks(task) || task.action.endsWith('_role'));
}

const roleArguments = ['name', 'role', 'tasks_from', 'handlers_from', 'vars_from', 'defaults_from'];

/** Whether a template decides what a step leads to. */
export function hasTemplatedName({ task }: Step): boolean {
  return task !== undefined && namesByTemplate(task);
}

export const namesByTemplate = oncePerObject((task: Task): boolean =>
  includesTasks(task)
    ? isTemplated(nameOfFile(task))
    : task.action.endsWith('_role') &&
      roleArguments.some((key) => isTemplated(textOf(nodeAt(task.args, key)) ?? '')),
);

/** Whether a step includes a role in public. Whichever role any host names then reaches all hosts. */
export function exposesRole({ task, play }: Step): boolean {
  const isDefault = play.folder.config.get(privateRoleVars)?.value === false;
  return task?.action === 'include_role' && (flagOf(nodeAt(task.args, 'public')) ?? isDefault);
}

export function dependsOnRun(step: Step): boolean {
  return (
    isInclude(step) && (hasTemplatedName(step) || (step.task && findLoop(step.task)) !== undefined)
  );
}

const written = new WeakMap<Step, Branches>();

/** The steps directly below one whose name is no template. A loop around it counts as one round. */
export function listWritten(project: Project, step: Step): Branches {
  return memo(written, step, () => {
    const { task, kind } = step;
    if (kind === 'play') return readPlay(project, step);
    if (kind === 'role') return readRole(project, step);
    if (kind === 'file') return readFile(project, step);
    if (task === undefined || !isInclude(step)) return { steps: [], gaps: [] };
    const place = placeOf(project, step);
    const target = includesTasks(task) ? { ...locateTasks(place, task), isKnown: true } : task.args;
    return toBranches(project, step, [{ target }]);
  });
}

const resolved = oncePerObject((_step: Step) => new Map<string, Branches>());

/** The steps directly below an include, for the host of the run. */
export function listResolved(run: Run, step: Step): Branches {
  const resolve = (): Branches => {
    const { task } = step;
    if (task === undefined) return { steps: [], gaps: [] };
    const viewpoint = task.action.startsWith('import') ? 'loading' : 'host';
    const choices = listRounds(run, step, viewpoint).map((round) => choose(run, step, task, round));
    return memo(resolved(step), JSON.stringify(choices.map(describeChoice)), () =>
      toBranches(run.project, step, choices),
    );
  };
  return run.keep(listResolved, step, resolve, { steps: [], gaps: [] });
}

/** What one round of an include leads to: files, or the arguments that name a role. */
interface Choice {
  readonly target: Found | MapNode;
  readonly round?: Round;
  readonly gap?: Gap | undefined;
}

function choose(run: Run, step: Step, task: Task, round: Round): Choice {
  if (round.gap !== undefined) return { target: { paths: [], isKnown: false }, gap: round.gap };
  if (includesTasks(task)) {
    const located = findNamed(run, step, round.scope, nameOfFile(task));
    const paths = located.paths.filter((path) => located.isKnown || /\.ya?ml$/.test(path));
    return { target: { ...located, paths }, round };
  }
  let gap: Gap | undefined;
  const entries = task.args.entries.map((entry) => {
    const text = textOf(entry.value) ?? '';
    if (!roleArguments.includes(entry.key) || !isTemplated(text)) return entry;
    const others = entry.key.endsWith('_from') ? compareHosts(run, step, entry.value) : 'same';
    // The files that fit the template are then those of all hosts.
    if (others === 'differ') return entry;
    const scope =
      others === 'open' ? withMagic(run.scopeAt(step, 'any host'), round.vars) : round.scope;
    const name = run.resolver.resolve(scope, text, entry.value);
    if (name.reach === 'open')
      gap ??= entry.key.endsWith('_from')
        ? noteUnlocated(run.project, { paths: [] }, { ...name, written: text }, task.node)
        : run.project.files.noteRole(
            'templated',
            text,
            task.node,
            `the role \`${text}\` has a name that only a run decides`,
          );
    return { ...entry, value: textAt(entry.value, name.text) };
  });
  return { target: { ...task.args, entries }, round, gap };
}

/** `open` if the names differ, and one may lead outside the files that fit the template. */
type Agreement = 'same' | 'differ' | 'open';

const agreements = oncePerObject((_runs: readonly Run[]) =>
  oncePerObject((_step: Step) => new Map<Node, Agreement>()),
);

/** In older versions, such as 2.18, all hosts that include a role get the `_from` files of one of them. */
function compareHosts(run: Run, step: Step, name: Node): Agreement {
  if (step.task?.action !== 'include_role') return 'same';
  const runs = run.listInPlay(step.play);
  return memo(agreements(runs)(step), name, () => {
    const byHost = runs.map((own) =>
      listRounds(own, step).map(({ scope }) =>
        own.resolver.resolve(scope, textOf(name) ?? '', name),
      ),
    );
    if (new Set(byHost.map((names) => names.map(({ text }) => text).join('\n'))).size < 2)
      return 'same';
    const isOpen = byHost.flat().some(({ reach, text }) => reach === 'open' || text.includes('/'));
    return isOpen ? 'open' : 'differ';
  });
}

function describeChoice({ target, round, gap }: Choice): unknown {
  return [
    'paths' in target ? [target.paths, target.isKnown, target.gap?.message] : keyOfValue(target),
    round?.vars && keyOfValue(round.vars),
    round?.isGuess,
    gap?.message,
  ];
}

function toBranches(project: Project, parent: Step, choices: readonly Choice[]): Branches {
  const [steps, gaps]: [Step[], Gap[]] = [[], []];
  for (const { target, round, gap } of choices) {
    const add = (step: Step, isKnown: boolean): void =>
      void steps.push({
        ...step,
        round: round?.vars,
        isGuess: !isKnown || round?.isGuess === true,
        isOutOfOrder: step.isOutOfOrder || round?.isAny === true,
      });
    const own = gap ?? ('paths' in target ? target.gap : undefined);
    if (own !== undefined) gaps.push(own);
    if ('paths' in target) {
      for (const path of target.paths) add(fileStep(parent, steps.length, path), target.isKnown);
      continue;
    }
    const { task } = parent;
    const search = findSearch(project, parent);
    const isKnown = !isTemplated(textOf(nodeAt(target, 'name') ?? nodeAt(target, 'role')) ?? '');
    for (const item of task ? readRoleTask(project.files, { ...task, args: target }, search) : [])
      if ('role' in item) add(roleStep(project, parent, steps.length, item), isKnown);
      else if (gap === undefined) gaps.push(item);
  }
  return { steps, gaps };
}

/** Where a step looks for roles. Within a role or play, that depends on the tasks that lead to its file. */
function findSearch(project: Project, { kind, parent, play, use }: Step): RoleSearch {
  if (kind === 'role' || parent === undefined) return linksOf(project, play, use).search;
  const outer = findSearch(project, parent);
  return parent.task ? searchBelow(outer, parent.task) : outer;
}

function below(parent: Step, index: number): Omit<Step, 'kind' | 'node'> {
  const { play, use, parents, taskFiles, position, isOutOfOrder } = parent;
  return { play, use, parents, taskFiles, parent, position: [...position, index], isOutOfOrder };
}

function fileStep(parent: Step, index: number, path: string): Step {
  return { ...below(parent, index), kind: 'file', node: parent.node, path };
}

function roleStep(project: Project, parent: Step, index: number, use: RoleUse): Step {
  return {
    ...below(parent, index),
    use,
    parents: parent.use === undefined ? [] : [...parent.parents, parent.use],
    taskFiles: linksOf(project, parent.play, use).taskFiles,
    kind: 'role',
    node: use.node,
  };
}

function taskStep(parent: Step, index: number, task: Task): Step {
  return { ...below(parent, index), kind: 'task', node: task.node, task };
}

function readPlay(project: Project, start: Step): Branches {
  const steps: Step[] = [];
  const { entries } = linksOf(project, start.play, undefined);
  for (const key of ['pre_tasks', 'roles', 'tasks', 'post_tasks', 'handlers']) {
    const list = nodeAt(start.node, key);
    if (key === 'roles')
      for (const use of entries) steps.push(roleStep(project, start, steps.length, use));
    else
      for (const task of list === undefined ? [] : readTasks(list))
        steps.push({ ...taskStep(start, steps.length, task), isOutOfOrder: key === 'handlers' });
  }
  return { steps, gaps: [] };
}

function readRole(project: Project, start: Step): Branches {
  const { play, use } = start;
  const { entries, gaps } = linksOf(project, play, use);
  const steps = entries.map((entry, index) => roleStep(project, start, index, entry));
  for (const part of ['tasks', 'handlers'] as const) {
    if (use === undefined) continue;
    const { role, args } = use;
    const from = textOf(nodeAt(args, `${part}_from`)) ?? '';
    const place = { project, folder: play.folder, role, file: [role.path, part, 'main'].join(sep) };
    const isGuess = isTemplated(from);
    for (const path of isGuess
      ? locate(place, part, from).paths
      : findRoleFiles(project.files, role, part, args))
      steps.push({
        ...fileStep(start, steps.length, path),
        isGuess,
        isOutOfOrder: start.isOutOfOrder || part === 'handlers',
      });
  }
  return { steps, gaps: gaps.filter(({ kind }) => kind !== 'templated') };
}

function readFile({ files }: Project, start: Step): Branches {
  const { root, gap } = files.parseIf(start.path ?? '');
  const tasks = root === undefined ? [] : readTasks(root);
  return {
    steps: tasks.map((task, index) => taskStep(start, index, task)),
    gaps: gap ? [gap] : [],
  };
}
