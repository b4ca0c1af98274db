/** Lists the steps of a play that a question is about. It enters only the roles and files that can have any. */
import { pushAll } from '../../base/data/arrays.js';
import { memo, once, oncePerObject } from '../../base/data/memo.js';
import { textAt, type Source, type Span } from '../../base/source/source.js';
import type { Play, Project, RoleUse, TaskScope } from '../playbooks/model.js';
import type { Gap, TextTest } from '../playbooks/project-files.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { listPart } from '../playbooks/roles.js';
import { listTaskFiles } from '../playbooks/scope-files.js';
import { includesSomething, linksOf, type Links } from '../playbooks/scopes.js';
import { maxDepth } from '../playbooks/read-playbooks.js';
import { isBefore, listLeading, type Run, type Step } from './run.js';
import {
  dependsOnRun,
  exposesRole,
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
  /**
   * A filter that accepts all tasks of this one, or the files that have them. Many filters then share its
   * walk. A file that it accepts is not entered.
   */
  readonly within?: StepFilter;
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
  if (all !== undefined)
    return until
      ? { ...all, steps: all.steps.filter((step) => isBefore(step.position, until)) }
      : all;
  if (filter.within !== undefined)
    return narrow(project, walkSteps(run, play, filter.within, until), filter);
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

const maxVisits = 50_000;
/** A file that is included more often counts as run in any order. */
const maxEntries = 100;
/** Roles that depend on each other in many ways are entered this often. */
const maxRepeats = 8;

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
  const needsRun = (step: Step): boolean =>
    dependsOnRun(step) &&
    (hasTemplatedName(step) || listWritten(project, step).steps.some(mayHold));
  const visit = (step: Step, isRepeat: boolean): boolean => {
    const isAccepted = filter.accepts(step);
    if (isAccepted) steps.push(step);
    if (isAccepted && isRepeat) repeats.add(step);
    if (isAccepted && filter.isFirstEnough === true) waiting = [];
    if (isAccepted && (step.kind === 'file' || filter.isFirstEnough === true)) return true;
    const below = needsRun(step) ? run && listResolved(run, step) : listWritten(project, step);
    if (hasTemplatedName(step) && !exposesRole(step)) resolved.add(step.node);
    for (const gap of below?.gaps ?? []) gaps.push([step, gap]);
    for (const next of below?.steps.toReversed() ?? [])
      if (mayHold(next)) waiting.push([next, isRepeat]);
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
      const entry = limits.enter(next[0]);
      if (entry === 'skipped')
        for (const own of listWritten(project, next[0]).steps.toReversed())
          if (own.kind === 'role' && mayHold(own)) waiting.push([own, false]);
      if (
        entry !== undefined &&
        entry !== 'skipped' &&
        !visit(next[0], next[1] || entry === 'repeat')
      )
        return undefined;
    }
    depth--;
    return until === undefined ? collectAll() : collect(isWanted);
  };
}

interface Limits {
  /** Undefined if the step is not to be entered. `repeat` is a role that Ansible may skip, as it has run before, and `skipped` one that it does skip. */
  enter(step: Step): 'first' | 'repeat' | 'skipped' | undefined;
  listGaps(play: Play): readonly Gap[];
}

/** Keeps the work of one walk linear. It adds the steps that it cannot follow to `skipped`. */
function openLimits(project: Project, skipped: Step[]): Limits {
  const [counts, firsts] = [new Map<unknown, number>(), new Map<string, Step>()];
  const count = (key: unknown): number => counts.set(key, (counts.get(key) ?? 0) + 1).get(key) ?? 0;
  let [visits, isExhausted] = [0, false];
  const isTooOften = ({ path }: Step): boolean =>
    path !== undefined && count(`file ${path}`) > maxEntries;
  // Each file of a role may be a candidate for a name in each of the others.
  const isGuessedAgain = (step: Step): boolean =>
    step.isGuess === true &&
    listLeading(step).filter((own) => own.isGuess).length > 1 &&
    count(step.path ?? step.use?.role.path) > 1;
  return {
    listGaps: ({ node }) =>
      isExhausted
        ? [project.files.note('limit', 'steps', node, 'a play has too many tasks to follow')]
        : [],
    enter(step) {
      const { use, kind, position } = step;
      isExhausted ||= ++visits > maxVisits;
      if (
        isExhausted ||
        position.length > 2 * maxDepth ||
        isTooOften(step) ||
        isGuessedAgain(step) ||
        isRecursive(project)(step)
      ) {
        skipped.push(step);
        return undefined;
      }
      if (kind !== 'role' || use === undefined || use.args !== undefined) return 'first';
      if (count(use) > maxRepeats) return undefined;
      const key = describeEntry(use);
      if (count(key) === 1) firsts.set(key, step);
      const first = firsts.get(key) ?? step;
      if (first === step) return 'first';
      return runsOnce(project, first, step) ? 'skipped' : 'repeat';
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

/** Whether a role certainly runs at its first entry, and so not at the next. Includes have rules of their own. */
function runsOnce(project: Project, first: Step, next: Step): boolean {
  const { files } = project;
  const isPlain = ({ kind, node }: Step): boolean =>
    kind === 'play' ||
    (kind === 'role' && (nodeAt(node, 'when') ?? nodeAt(node, 'tags')) === undefined);
  const paths = first.use === undefined ? [] : listPart(files, first.use.role, 'tasks', 'meta');
  return (
    [first, next].flatMap(listLeading).every(isPlain) &&
    paths.every((path) =>
      files.readIf(path, (text) => !/allow_duplicates|when|tags|include/.test(text)),
    )
  );
}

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
        return source === undefined || test(source.text) || namesByTemplate(source);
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
      return leadsOn(project, step.path);
    };
  });
}

const leading = oncePerObject((_files: Project['files']) => new Map<string, boolean>());

/** Whether a task file may include a role or another file. */
export function leadsOn({ files }: Project, path: string): boolean {
  return memo(
    leading(files),
    path,
    () => files.readIf(path, (text) => !includesSomething(text)) === undefined,
  );
}

/** May be true for a text without such a task. */
const namesByTemplate = oncePerObject(
  ({ text }: Source): boolean =>
    includesSomething(text) &&
    /(?:(?:include|import)(?:_tasks|_role)?["']? *:|\bfile["']? *[:=]|_from["']? *[:=])[^\n]*\{[{%]|(?:_tasks|_role)["']? *:[^\n]*(?:\n[^\n]*){0,4}?\b(?:name|role)["']? *:[^\n]*\{[{%]|(?:_tasks|file) *: *[>|]|\baction *:/.test(
      text,
    ),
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
