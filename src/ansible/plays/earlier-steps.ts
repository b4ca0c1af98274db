/**
 * The steps of one kind that can have run for a host before a scope: in earlier plays, and in its own.
 * Without `--playbook`, an earlier play is certain only if it comes first in every playbook that has the later
 * one.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { textOf } from '../playbooks/fields.js';
import type { Play, Playbook, Project, TaskScope } from '../playbooks/model.js';
import { distinctGaps, type Gap } from '../playbooks/project-files.js';
import { keepLast } from '../playbooks/scopes.js';
import { runsBefore } from '../playbooks/run-time.js';
import type { Task } from '../playbooks/tasks.js';
import { listTurns } from './rounds.js';
import {
  isBefore,
  isStep,
  isTaskStep,
  listLeading,
  playOf,
  type Run,
  type Step,
  type TaskStep,
} from './run.js';
import { endOfPlay, isInclude } from './steps.js';
import { walkForAll, walkSteps, type StepFilter } from './walk-steps.js';

export interface EarlierStep {
  readonly step: TaskStep;
  /** False if it may not have run yet, whatever its conditions. */
  readonly isCertain: boolean;
}

export interface EarlierSteps {
  /** In the order of the run. */
  readonly steps: readonly EarlierStep[];
  /** The plays of which any task may have run too. Their tasks must not be evaluated for this scope. */
  readonly unordered: readonly Play[];
  /** What could not be read, and may have such steps. */
  readonly gaps: readonly Gap[];
}

const none: EarlierSteps = { steps: [], unordered: [], gaps: [] };

/**
 * A scope that is no step has all steps of its play, none of them certain. So has the start of a role for
 * the steps in it. For a play, only the earlier plays count.
 */
export function listEarlier(run: Run, scope: TaskScope | Play, filter: StepFilter): EarlierSteps {
  const play = playOf(scope);
  const isFirst = findEarlierPlays(run.project, play, filter).plays.length === 0;
  const before = isFirst
    ? none
    : run.keep(earlierPlays(run.project)(filter), play, () => listBefore(run, play, filter), none);
  return 'play' in scope && mayHave(run.project, play, filter)
    ? joinParts([before, listOwn(run, scope, filter)])
    : before;
}

function listBefore(run: Run, play: Play, filter: StepFilter): EarlierSteps {
  const { plays, certain } = findEarlierPlays(run.project, play, filter);
  return joinParts(
    plays.map((other): EarlierSteps => {
      if (!certain.has(other) && runsBefore(run.project, play, other))
        return { ...none, unordered: [other] };
      const applies = run.appliesTo(other);
      if (applies === 'no') return none;
      const own = run.keep(other, filter, () => listOwn(run, other, filter), none);
      if (applies === 'yes' && certain.has(other)) return own;
      return { ...own, steps: own.steps.map(({ step }) => ({ step, isCertain: false })) };
    }),
  );
}

function joinParts(all: readonly EarlierSteps[]): EarlierSteps {
  const parts = all.filter(
    ({ steps, unordered, gaps }) => steps.length + unordered.length + gaps.length > 0,
  );
  if (parts.length < 2) return parts[0] ?? none;
  return {
    steps: parts.flatMap(({ steps }) => steps),
    unordered: parts.flatMap(({ unordered }) => unordered),
    gaps: distinctGaps(parts.flatMap(({ gaps }) => gaps)),
  };
}

/** The steps of a whole play, or those of its play before a scope, given that the play applies to the host. */
export function listOwn(run: Run, part: TaskScope | Play, filter: StepFilter): EarlierSteps {
  const play = playOf(part);
  const own = 'play' in part && isStep(part) ? part : undefined;
  const end = own?.task ? own.position : [...(own?.position ?? []), Infinity];
  const until = own?.parent === undefined ? undefined : end;
  const { steps, repeats, gaps, isComplete } = walkSteps(run, play, filter, until);
  const isWhole = !('play' in part);
  const start = own && steps.length > 0 ? findStart(run, own) : [];
  const isCertain = (step: Step): boolean =>
    (isWhole || isBefore(step.position, start)) && !repeats.has(step) && !mayHaveEnded(run, step);
  const tasks = steps.filter(isTaskStep);
  const inOrder = [...tasks.filter((step) => !isInHandler(step)), ...tasks.filter(isInHandler)];
  return {
    steps: inOrder.map((step) => ({ step, isCertain: isCertain(step) })),
    unordered: isComplete && own?.isOutOfOrder !== true ? [] : [play],
    gaps,
  };
}

/** The walk meets the handlers of a role with its tasks, but they run after those of the play. */
function isInHandler(step: Step): boolean {
  const first = step.isOutOfOrder ? listLeading(step).find((own) => own.isOutOfOrder) : undefined;
  return first !== undefined && first.parent?.task === undefined;
}

export function mayHave(project: Project, play: Play, filter: StepFilter): boolean {
  const walk = walkForAll(project, play, filter);
  return walk === undefined || walk.steps.length + walk.gaps.length > 0 || !walk.isComplete;
}

/** Tasks that only load or set variables, or lead to others, do not count as what a play does. */
export function isWork(step: Step): boolean {
  const action = step.task?.action;
  return (
    action !== undefined &&
    !isInclude(step) &&
    !/^(?:set_fact|include_vars|group_by|add_host|meta)$/.test(action)
  );
}

export const workOutsideRoles: StepFilter = { test: () => true, accepts: isWork, skipsRoles: true };
const firstWork: StepFilter = { test: () => true, accepts: isWork, isFirstEnough: true };

const anyWork: StepFilter = { test: () => true, accepts: isWork };

export function hasWorkOutside(run: Run, play: Play): boolean {
  return walkSteps(run, play, workOutsideRoles).steps.length > 0;
}

/** The steps that the start of a play stands for: its tasks outside roles, and its end. */
export function listOutside(run: Run, play: Play): readonly Step[] {
  return [...walkSteps(run, play, workOutsideRoles).steps, endOfPlay(run.project, play)];
}

/** The tasks of a role, and of what it includes. This parses all tasks of the play up to them. */
export function listInRole(run: Run, role: Step): readonly Step[] {
  const { steps } = walkSteps(run, role.play, anyWork, [...role.position, Infinity]);
  return steps.filter(({ position }) => isBefore(role.position, position));
}

/** The steps before this position have run for all that the scope stands for. */
function findStart(run: Run, step: Step): readonly number[] {
  if (step.kind !== 'play') return step.position;
  const [outside] = walkSteps(run, step.play, workOutsideRoles).steps.filter(
    ({ isOutOfOrder, parent }) => !isOutOfOrder || parent?.kind !== 'play',
  );
  return (outside ?? walkSteps(run, step.play, firstWork).steps[0])?.position ?? [Infinity];
}

const endings: StepFilter = {
  test: (text) => /\bend_(?:host|play|batch|role)\b/.test(text),
  isRare: true,
  accepts: ({ task }) => task?.action === 'meta' && /^end_|\{\{/.test(wordOf(task)),
};

function wordOf({ operand, args }: Task): string {
  return operand ?? textOf(nodeAt(args, 'free_form')) ?? '';
}

export function mayHaveEnded(run: Run, { play, position }: Step): boolean {
  // Another host can end the play for this one.
  const mayEnd = (step: TaskStep): boolean =>
    wordOf(step.task) !== 'end_host' ||
    run.keep(mayHaveEnded, step, () => listTurns(run, step).length > 0, true);
  return (
    mayHave(run.project, play, endings) &&
    walkSteps(run, play, endings, position).steps.filter(isTaskStep).some(mayEnd)
  );
}

interface EarlierPlays {
  readonly plays: readonly Play[];
  /** Those that run before the play, in this order, in each playbook that has it. */
  readonly certain: ReadonlySet<Play>;
}

/** For each play, the runs that have it. Named playbooks run one after the other. */
const listRuns = oncePerObject(({ playbooks, isNamed }: Project) => {
  const conditional = new Set(playbooks.flatMap((playbook) => [...playbook.conditional]));
  const runs = isNamed
    ? [{ plays: playbooks.flatMap(({ plays }) => plays), conditional }]
    : playbooks;
  const byPlay = new Map<Play, Omit<Playbook, 'path'>[]>();
  for (const run of runs)
    for (const play of new Set(run.plays)) memo(byPlay, play, () => []).push(run);
  return byPlay;
});

const earlierPlays = oncePerObject((_project: Project) =>
  oncePerObject((_filter: StepFilter) => new Map<Play, EarlierPlays>()),
);

/** Only those that may have steps for the filter. */
export function findEarlierPlays(project: Project, play: Play, filter: StepFilter): EarlierPlays {
  return memo(earlierPlays(project)(filter), play, () => {
    const runs = listRuns(project).get(play) ?? [];
    const lists = runs.flatMap(({ plays }) =>
      [...new Set([plays.indexOf(play), plays.lastIndexOf(play)])].map((index) =>
        plays.slice(0, index).filter((other) => mayHave(project, other, filter)),
      ),
    );
    const sets = lists.map((list) => new Set(list));
    const isCommon = oncePerObject(
      (other: Play) =>
        sets.every((set) => set.has(other)) &&
        !runs.some(({ conditional }) => conditional.has(other)),
    );
    const common = lists.map((list) => keepLast(list.filter(isCommon)));
    const [first = []] = common;
    const isOrdered = common.every(
      (list) =>
        list.length === first.length && list.every((other, index) => other === first[index]),
    );
    const certain = new Set(isOrdered ? first : []);
    // A play that only some playbooks have may come after any of the others.
    const others = [...new Set(lists.flat())].filter((other) => !certain.has(other));
    return { plays: [...(isOrdered ? first : []), ...others], certain };
  });
}
