/**
 * Lists the steps of a play that a question is about. It enters only the roles and files that can have any.
 * A task only may have its effect in a handler, in a block with `rescue`, after `meta: end_play`, and with
 * `failed_when`, `delegate_facts` or the tag `never`. If `tasks_from` or a relative differs between the hosts of
 * an `include_role`, every file that fits is possible, because older versions of Ansible give all hosts the file
 * of one.
 */
import { pushAll } from '../../base/data/arrays.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import type { Play, Project } from '../playbooks/model.js';
import type { Gap } from '../playbooks/project-files.js';
import { isBefore, type Run, type Step } from './run.js';
import { holdTest, type StepFilter } from './step-filter.js';
import {
  dependsOnRun,
  exposesRole,
  hasTemplatedName,
  listResolved,
  listWritten,
  startOfPlay,
  type Branches,
} from './steps.js';
import { openLimits } from './walk-limits.js';

export type { StepFilter };

export interface Walk {
  /** In the order of the run. */
  readonly steps: readonly Step[];
  /** The steps in a role that the play has run before, which Ansible therefore may skip. */
  readonly repeats: ReadonlySet<Step>;
  /** What could not be read on the way. */
  readonly gaps: readonly Gap[];
  /** The includes whose templates were evaluated, and that have no effect beyond their steps. */
  readonly resolved: ReadonlySet<Span>;
  /** False if a file or role includes itself, or if there are too many steps. Tasks may then run more often. */
  readonly isComplete: boolean;
}

const shared = oncePerObject((_filter: StepFilter) => new WeakMap<Play, Walk | undefined>());

/** The steps if they are the same for all hosts, and otherwise undefined. */
export function walkForAll(project: Project, play: Play, filter: StepFilter): Walk | undefined {
  return memo(shared(filter), play, () => {
    if (filter.within === undefined) return openWalk(project, play, filter)(undefined);
    const wider = walkForAll(project, play, filter.within);
    return wider && narrow(project, wider, filter);
  });
}

/**
 * With `until`, only the steps before that position. Names after it are not evaluated, so a name can
 * ask for what was set before it.
 */
export function walkSteps(
  run: Run,
  play: Play,
  filter: StepFilter,
  until?: readonly number[],
): Walk {
  const { project } = run;
  const all = walkForAll(project, play, filter);
  const { within } = filter;
  const whole = all ?? (within && narrow(project, walkSteps(run, play, within, until), filter));
  if (whole !== undefined)
    return until
      ? { ...whole, steps: whole.steps.filter((step) => isBefore(step.position, until)) }
      : whole;
  const advance = run.keep(filter, play, () => openWalk(project, play, filter, run), undefined);
  return advance?.(until) ?? unfinished;
}

const narrowed = oncePerObject((_filter: StepFilter) => new WeakMap<Step, Branches>());

function narrow(project: Project, wider: Walk, filter: StepFilter): Walk {
  const [steps, repeats, gaps] = [[] as Step[], new Set<Step>(), [...wider.gaps]];
  const enter = (step: Step): Branches => {
    if (step.kind !== 'file') return { steps: filter.accepts(step) ? [step] : [], gaps: [] };
    if (!project.files.readIf(step.path ?? '', filter.test)) return { steps: [], gaps: [] };
    const below = listWritten(project, step);
    return { ...below, steps: below.steps.filter(filter.accepts) };
  };
  for (const outer of wider.steps) {
    const own = memo(narrowed(filter), outer, enter);
    pushAll(steps, own.steps);
    pushAll(gaps, own.gaps);
    for (const step of wider.repeats.has(outer) ? own.steps : []) repeats.add(step);
  }
  return { ...wider, steps, repeats, gaps };
}

const unfinished: Walk = {
  steps: [],
  repeats: new Set(),
  gaps: [],
  resolved: new Set(),
  isComplete: false,
};

/**
 * Returns a function that goes on up to a position, and gives what lies before it. Without a run, it gives
 * nothing if the host matters.
 */
function openWalk(
  project: Project,
  play: Play,
  filter: StepFilter,
  run?: Run,
): (until: readonly number[] | undefined) => Walk | undefined {
  const [repeats, resolved] = [new Set<Step>(), new Set<Span>()];
  const [steps, gaps, skipped]: [Step[], (readonly [Step, Gap])[], Step[]] = [[], [], []];
  const [mayHold, limits] = [holdTest(project, filter), openLimits(project, skipped)];
  let waiting: (readonly [step: Step, isInRepeat: boolean])[] = [
    [startOfPlay(project, play), false],
  ];
  const visit = (step: Step, isInRepeat: boolean): boolean => {
    const entry = limits.enter(step);
    if (entry === undefined) return true;
    const [isRepeat, isSkipped] = [isInRepeat || entry === 'repeat', entry === 'skipped'];
    const isAccepted = !isSkipped && filter.accepts(step);
    if (isAccepted) steps.push(step);
    if (isAccepted && isRepeat) repeats.add(step);
    if (isAccepted && filter.isFirstEnough === true) waiting = [];
    if (isAccepted && (step.kind === 'file' || filter.isFirstEnough === true)) return true;
    return descend(step, isRepeat, isSkipped);
  };
  // The dependencies of a role that is skipped are judged on their own.
  const descend = (step: Step, isRepeat: boolean, isSkipped: boolean): boolean => {
    const below = listBelow(project, step, mayHold, run);
    if (hasTemplatedName(step) && !exposesRole(step)) resolved.add(step.node);
    for (const gap of below?.gaps ?? []) gaps.push([step, gap]);
    for (const next of below?.steps.toReversed() ?? [])
      if (mayHold(next) && (!isSkipped || next.kind === 'role')) waiting.push([next, isRepeat]);
    return below !== undefined;
  };
  const collect = (isWanted: (step: Step) => boolean): Walk => ({
    steps: steps.filter(isWanted),
    repeats,
    gaps: [
      ...new Set([
        ...gaps.flatMap(([step, gap]) => (isWanted(step) ? gap : [])),
        ...limits.listGaps(play),
      ]),
    ],
    resolved,
    isComplete: !skipped.some(isWanted),
  });
  const collectAll = once(() => collect(() => true));
  let depth = 0;
  return (until) => {
    const isWanted = ({ position }: Step): boolean =>
      until === undefined || isBefore(position, until);
    // While a name is evaluated, the walk stands at its task.
    if (depth > 0) return until && collect(isWanted);
    depth++;
    for (let next = waiting.at(-1); next && isWanted(next[0]); next = waiting.at(-1)) {
      waiting.pop();
      if (!visit(...next)) return undefined;
    }
    depth--;
    return until === undefined ? collectAll() : collect(isWanted);
  };
}

/** Undefined if that depends on the host, and there is none. */
function listBelow(
  project: Project,
  step: Step,
  mayHold: (step: Step) => boolean,
  run: Run | undefined,
): Branches | undefined {
  const needsRun =
    dependsOnRun(step) &&
    (hasTemplatedName(step) || listWritten(project, step).steps.some(mayHold));
  return needsRun ? run && listResolved(run, step) : listWritten(project, step);
}
