/** Lists the steps of a play that a question is about. It enters only the roles and files that can have any. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { textAt, type Span } from '../../base/source/source.js';
import type { Play, Project, RoleUse, TaskScope } from '../playbooks/model.js';
import type { Gap, TextTest } from '../playbooks/project-files.js';
import { listTaskFiles } from '../playbooks/scope-files.js';
import { includesSomething, linksOf, type Links } from '../playbooks/scopes.js';
import { isBefore, listLeading, type Run, type Step } from './run.js';
import {
  dependsOnRun,
  hasTemplatedName,
  listResolved,
  listWritten,
  startOfPlay,
  type Branches,
} from './steps.js';

/** The answers to a filter are kept as long as the object lives. */
export interface StepFilter {
  /** Whether the text of a task file can have such a step. */
  readonly test: TextTest;
  readonly accepts: (step: Step) => boolean;
  /** Whether any task of a role, or of the play outside its roles, may be one, whatever its text. */
  readonly isWhole?: (scope: TaskScope) => boolean;
  readonly skipsRoles?: boolean;
  readonly isFirstEnough?: boolean;
}

export interface Walk {
  /** In the order of the run. */
  readonly steps: readonly Step[];
  /** The steps in a role that the play has run before, which Ansible therefore may skip. */
  readonly repeats: ReadonlySet<Step>;
  /** What could not be read on the way. */
  readonly gaps: readonly Gap[];
  /** The includes whose templates were evaluated. */
  readonly resolved: ReadonlySet<Span>;
  /** False if a file or role includes itself, or if there are too many steps. Tasks may then run more often. */
  readonly isComplete: boolean;
}

const shared = oncePerObject((_filter: StepFilter) => new WeakMap<Play, Walk | undefined>());

/** The steps if they are the same for all hosts, and otherwise undefined. */
export function walkForAll(project: Project, play: Play, filter: StepFilter): Walk | undefined {
  return memo(shared(filter), play, () => walk(project, play, filter));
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
  const all = walkForAll(run.project, play, filter);
  const own = (): Walk => walk(run.project, play, filter, { run, until }) ?? unfinished;
  if (until === undefined) return all ?? run.keep(filter, play, own, unfinished);
  return all
    ? { ...all, steps: all.steps.filter((step) => isBefore(step.position, until)) }
    : own();
}

const unfinished: Walk = {
  steps: [],
  repeats: new Set(),
  gaps: [],
  resolved: new Set(),
  isComplete: false,
};

const maxVisits = 200_000;
const maxDepth = 200;
/** Roles that depend on each other in many ways are entered this often. */
const maxRepeats = 8;

function walk(
  project: Project,
  play: Play,
  filter: StepFilter,
  { run, until }: { readonly run?: Run; readonly until?: readonly number[] | undefined } = {},
): Walk | undefined {
  const steps: Step[] = [];
  const [repeats, gaps, resolved] = [new Set<Step>(), new Set<Gap>(), new Set<Span>()];
  const [mayHold, limits] = [holdTest(project, filter), openLimits(project)];
  const state = { needsHost: false, isDone: false };
  const listBelow = (step: Step): Branches | undefined => {
    if (!dependsOnRun(step)) return listWritten(project, step);
    if (!hasTemplatedName(step) && !listWritten(project, step).steps.some(mayHold))
      return undefined;
    resolved.add(step.node);
    state.needsHost ||= run === undefined;
    return run && listResolved(run, step);
  };
  const visit = (step: Step, isInRepeat: boolean): void => {
    state.isDone ||= until !== undefined && !isBefore(step.position, until);
    const entry =
      state.isDone || state.needsHost || !mayHold(step) ? undefined : limits.enter(step);
    if (entry === undefined) return;
    const isRepeat = isInRepeat || entry === 'repeat';
    if (filter.accepts(step)) {
      steps.push(step);
      if (isRepeat) repeats.add(step);
      state.isDone ||= filter.isFirstEnough === true;
    }
    const below = state.isDone ? undefined : listBelow(step);
    for (const gap of below?.gaps ?? []) gaps.add(gap);
    for (const next of below?.steps ?? []) visit(next, isRepeat);
  };
  visit(startOfPlay(project, play), false);
  const { isComplete, isExhausted } = limits.state;
  if (isExhausted)
    gaps.add(
      project.files.note('limit', 'tasks', play.node, 'a play has too many tasks to follow'),
    );
  return state.needsHost ? undefined : { steps, repeats, gaps: [...gaps], resolved, isComplete };
}

interface Limits {
  /** Undefined if the step is not to be entered. `repeat` is a role that Ansible may skip, as it has run before. */
  enter(step: Step): 'first' | 'repeat' | undefined;
  readonly state: { isComplete: boolean; isExhausted: boolean };
}

/** Keeps the work of one walk linear. */
function openLimits(project: Project): Limits {
  const counts = new Map<unknown, number>();
  const count = (key: unknown): number => counts.set(key, (counts.get(key) ?? 0) + 1).get(key) ?? 0;
  const state = { isComplete: true, isExhausted: false };
  let visits = 0;
  // Each file of a role may be a candidate for a name in each of the others.
  const isGuessedAgain = (step: Step): boolean =>
    step.isGuess === true &&
    listLeading(step).filter((own) => own.isGuess).length > 1 &&
    count(step.path ?? step.use?.role.path) > 1;
  return {
    state,
    enter(step) {
      const { use, kind, position } = step;
      state.isExhausted ||= ++visits > maxVisits || position.length > maxDepth;
      if (state.isExhausted || isGuessedAgain(step) || isRecursive(project)(step)) {
        state.isComplete = false;
        return undefined;
      }
      if (kind !== 'role' || use === undefined || use.args !== undefined) return 'first';
      if (count(use) > maxRepeats) return undefined;
      return count(describeEntry(use)) > 1 ? 'repeat' : 'first';
    },
  };
}

/** A file that leads to itself is entered once. */
const isRecursive = oncePerObject(({ files: { system } }: Project) =>
  oncePerObject((step: Step): boolean => {
    const { kind, path, use } = step;
    const others = kind === 'task' ? [] : listLeading(step).slice(0, -1);
    if (kind === 'file')
      return others.some(
        (other) =>
          other.path !== undefined && system.realPath(other.path) === system.realPath(path ?? ''),
      );
    const start = others.findLastIndex((other) => other.kind !== 'role');
    return others.slice(start + 1).some((other) => other.use?.role.path === use?.role.path);
  }),
);

/** Ansible runs a role once in a play, unless its entries differ. */
const describeEntry = oncePerObject(({ role, node }: RoleUse): string => {
  const entries = node.kind === 'map' ? node.entries : [];
  const given = entries
    .filter(({ key }) => key !== 'role' && key !== 'name')
    .map(({ key, value }) => `${key} ${textAt(value).replaceAll(/[\s"']/g, '')}`);
  return ['entry', role.path, ...given.sort()].join('\n');
});

const holdTests = new WeakMap<StepFilter, WeakMap<Project['files'], (step: Step) => boolean>>();

/** Returns a function that is false for a role or file in which the filter can accept nothing. */
function holdTest(project: Project, filter: StepFilter): (step: Step) => boolean {
  const byFiles = memo(holdTests, filter, () => new WeakMap());
  return memo(byFiles, project.files, () => {
    const { test, isWhole, skipsRoles } = filter;
    const answers = new Map<string, boolean>();
    const passes = (path: string): boolean =>
      memo(answers, path, () => {
        const source = project.files.readIf(path, () => true);
        return source === undefined || test(source.text) || namesByTemplate(source.text);
      });
    const byLinks = new Map<Links, boolean>();
    const roleHolds = ({ play, use }: TaskScope): boolean =>
      memo(byLinks, linksOf(project, play, use), () =>
        listReached(project, play, use).some(
          (scope) => isWhole?.(scope) === true || listTaskFiles(project, scope).some(passes),
        ),
      );
    return (step) => {
      if (step.kind === 'task')
        return skipsRoles !== true || step.task?.action.endsWith('_role') !== true;
      if (step.kind === 'role') return skipsRoles !== true && roleHolds(step);
      if (step.path === undefined || passes(step.path) || isWhole?.(step) === true) return true;
      return project.files.readIf(step.path, includesSomething) !== undefined;
    };
  });
}

/** May be true for a text without such a task. */
const namesByTemplate = (text: string): boolean =>
  includesSomething(text) &&
  /(?:(?:include|import)(?:_tasks|_role)?["']? *:|\bfile["']? *[:=]|_from["']? *[:=])[^\n]*\{[{%]|(?:_tasks|_role)["']? *:[^\n]*(?:\n[^\n]*){0,4}?\b(?:name|role)["']? *:[^\n]*\{[{%]|(?:_tasks|file) *: *[>|]|\baction *:/.test(
    text,
  );

const reached = new WeakMap<Links, readonly TaskScope[]>();

/** A role and all that it names, directly or through each other. */
function listReached(
  project: Project,
  play: Play,
  start: RoleUse | undefined,
): readonly TaskScope[] {
  return memo(reached, linksOf(project, play, start), (first) => {
    const uses = new Map([[first, start]]);
    for (const { entries, calls } of uses.keys())
      for (const use of [...entries, ...calls.map((call) => call.use)])
        memo(uses, linksOf(project, play, use), () => use);
    return [...uses].map(([{ taskFiles }, use]) => ({ play, use, parents: [], taskFiles }));
  });
}
