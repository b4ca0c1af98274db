/**
 * The variables that tasks leave behind for a host: those of `include_vars`, and above them those of
 * `set_fact` and `register`. Each is a layer, which has a condition unless the task has certainly set it.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { textOf } from '../playbooks/fields.js';
import { computesDefinitions } from '../playbooks/file-definitions.js';
import type { Play, Project, TaskScope } from '../playbooks/model.js';
import { mayBe } from '../playbooks/name-pattern.js';
import { mapAt, undecidedAt } from '../playbooks/resolve-name.js';
import { distinctGaps } from '../playbooks/project-files.js';
import { keepLast } from '../playbooks/scopes.js';
import type { VarsSource } from '../playbooks/role-order.js';
import { findSetters, type Setter } from '../playbooks/run-time.js';
import { listAssigned, type Task } from '../playbooks/tasks.js';
import { hasWord } from '../playbooks/word-search.js';
import { listEarlier } from './earlier-steps.js';
import { isHandler, listHandlerFiles } from './handler-files.js';
import { findReach, hasFlag, listRounds, type Turn } from './rounds.js';
import { isStep, isTaskStep, type Run, type Step, type TaskStep } from './run.js';
import { ifItRuns, readAssigned, readLoaded } from './task-results.js';
import { leadsOn } from './step-filter.js';
import { walkSteps, type StepFilter } from './walk-steps.js';

/** Lowest first. With a name, tasks that cannot set it are left out. */
export function listLasting(run: Run, scope: TaskScope, name?: string): readonly VarsSource[] {
  const list = (filter: StepFilter, how: RegExp): readonly VarsSource[] => {
    const { steps, unordered, gaps } = listEarlier(run, scope, filter);
    const sources = [
      ...keepLast(
        steps.flatMap(({ step, isCertain }) => {
          const own = readStep(run, step, name);
          return isCertain ? own : own.map(asPossible);
        }),
      ),
      ...distinctGaps(gaps).map((gap): VarsSource => ({
        kind: 'set_fact',
        from: scope.play.node,
        condition: ifItRuns,
        gap,
      })),
    ];
    if (name === undefined)
      return dropEarlierResults([...sources, ...listUnordered(run, scope, unordered, filter)]);
    const own = maySetInHandler(run.project, scope.play, name) ? [scope.play] : [];
    const others = [...new Set([...unordered, ...own])].flatMap((play) =>
      findSetters(run.project, play, name).filter(
        ({ how: kind, task }) =>
          how.test(kind) &&
          (unordered.includes(play) || (task !== undefined && isHandler(run.project, play, task))),
      ),
    );
    return [...sources, ...others.map((setter) => sourceOfSetter(setter, name))];
  };
  return [
    ...list(loads, /^include_vars$/),
    ...list(settersOf(run.project, name), /^(?:set_fact|register)$/),
  ];
}

/** Thousands of tasks may register a few names. The last of each says all that a list of all variables needs. */
function dropEarlierResults(sources: readonly VarsSource[]): readonly VarsSource[] {
  const keyOf = (source: VarsSource): unknown =>
    source.kind === 'register' && typeof source.from === 'object'
      ? source.from.entries[0]?.key
      : source;
  const last = new Map(sources.map((source) => [keyOf(source), source]));
  return sources.filter((source) => last.get(keyOf(source)) === source);
}

/** No name is being evaluated while all variables are listed, so any task may be. */
function listUnordered(
  run: Run,
  scope: TaskScope,
  plays: readonly Play[],
  filter: StepFilter,
): readonly VarsSource[] {
  const handlers = isStep(scope) && scope.kind !== 'play' ? [scope.play] : [];
  return [...new Set([...plays, ...handlers])]
    .filter((play) => play === scope.play || run.appliesTo(play) !== 'no')
    .flatMap((play) =>
      walkSteps(run, play, filter).steps.filter(
        (step) => step.isOutOfOrder || plays.includes(play),
      ),
    )
    .flatMap((step) => readStep(run, step, undefined).map(asPossible));
}

/** Spares the search of all tasks of the play for each name. */
function maySetInHandler(project: Project, play: Play, name: string): boolean {
  const test = (text: string): boolean => loads.test(text) || settersOf(project, name).test(text);
  const own = nodeAt(play.node, 'handlers') === undefined ? [] : [play.node.source.path];
  return [...own, ...listHandlerFiles(project)(play)].some(
    (path) => project.files.readIf(path, (text) => !test(text)) === undefined,
  );
}

const loads: StepFilter = {
  test: (text) => text.includes('include_vars'),
  isRare: true,
  accepts: ({ task }) => task?.action === 'include_vars',
};

const filters = oncePerObject((_project: Project) => new Map<string | undefined, StepFilter>());

const setsFacts = (text: string): boolean => text.includes('set_fact') || text.includes('register');

/** The tasks that set any variable, or the files that have them if these lead nowhere else. */
const anySetters = oncePerObject((project: Project): StepFilter => ({
  test: setsFacts,
  accepts: ({ task, path }) =>
    task ? listNames(task).length > 0 : path !== undefined && !leadsOn(project, path),
}));

function settersOf(project: Project, name: string | undefined): StepFilter {
  return memo(filters(project), name, () => ({
    within: anySetters(project),
    test: (text) =>
      setsFacts(text) && (name === undefined || hasWord(text, name) || computesDefinitions(text)),
    accepts: ({ task }) =>
      task !== undefined && listNames(task).some((key) => name === undefined || mayBe(key, name)),
  }));
}

const listNames = oncePerObject((task: Task): readonly string[] => {
  const registered = textOf(nodeAt(task.node, 'register'));
  return [
    ...(task.action === 'set_fact' ? listAssigned(task).map(({ key }) => key) : []),
    ...(registered === undefined ? [] : [registered]),
  ];
});

const asPossible = oncePerObject((source: VarsSource): VarsSource =>
  source.condition === undefined ? { ...source, condition: ifItRuns } : source,
);

const ofSetters = oncePerObject((_setter: Setter) => new Map<string, VarsSource>());

export function sourceOfSetter(setter: Setter, name: string): VarsSource {
  const { how: kind, span, value = undecidedAt(span), gap } = setter;
  return memo(ofSetters(setter), name, () => ({
    kind,
    from: mapAt(span, [[name, value]]),
    condition: ifItRuns,
    gap,
  }));
}

export function readStep(run: Run, step: Step, name: string | undefined): readonly VarsSource[] {
  if (!isTaskStep(step)) return [];
  const { task } = step;
  const isLoad = task.action === 'include_vars';
  const read = (): readonly VarsSource[] =>
    listSettingTurns(run, step).flatMap((turn) =>
      isLoad ? readLoaded(turn) : readAssigned(turn, name),
    );
  const sources =
    isLoad || task.action === 'set_fact'
      ? run.keep(step, `sets ${isLoad ? '' : (name ?? '')}`, read, [])
      : [];
  return [...sources, ...readRegister(task)];
}

function listSettingTurns(run: Run, step: TaskStep): readonly Turn[] {
  // With `run_once`, the first host decides for all, and may not be this one.
  const isShared = hasFlag(step, 'run_once');
  const rounds = listRounds(run, step, isShared ? 'any host' : 'host');
  // In a loop, `set_fact` reads what its earlier rounds have set.
  const readsItself = rounds.length > 1 && step.task.action === 'set_fact' && readsOwn(step.task);
  const isDoubtful = readsItself || hasFlag(step, 'delegate_facts');
  return rounds.flatMap((round) => {
    const reach = findReach(run, step, round);
    if (reach === 'no' && !isShared && !readsItself) return [];
    return { ...round, run, step, isCertain: reach === 'yes' && !isDoubtful };
  });
}

function readsOwn(task: Task): boolean {
  const text = task.node.source.text.slice(task.node.start, task.node.end);
  const words = text.split(/\W+/);
  return listAssigned(task).some(({ key }) => words.indexOf(key) !== words.lastIndexOf(key));
}

/** Even a task that is skipped has a result. */
const readRegister = oncePerObject(({ node }: Task): readonly VarsSource[] => {
  const span = nodeAt(node, 'register');
  const name = textOf(span);
  return span === undefined || name === undefined
    ? []
    : [{ kind: 'register', from: mapAt(span, [[name, undecidedAt(span)]]), condition: ifItRuns }];
});
