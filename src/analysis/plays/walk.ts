/**
 * The loop of the interpreter. It goes once through the sections, roles, files and tasks of a play, for all its hosts
 * together, and appends a step for each to `run.steps`. For a task that affects later ones, such as `set_fact` or
 * `include_tasks`, it calls the function in `actions/`. What cannot be read or followed is recorded as a *gap*.
 *
 * A *step* is a task, or the start of a play, role or file. Its *scope* has the conditions and variables that it
 * inherits, and its *time* counts the steps. A file that changes nothing for later tasks is *postponed*: it gets one step
 * here, and a second walk goes through its tasks only if a question needs them.
 */
import { once } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { RoleUse } from '../playbooks/model.js';
import { isEncrypted, type Gap, gapOfFile } from '../playbooks/project-files.js';
import { maxDepth } from '../playbooks/read-playbooks.js';
import { findRoleFiles } from '../playbooks/roles.js';
import { checkChain, checkNesting, linksOf } from '../playbooks/scopes.js';
import { readTasks, type Task } from '../playbooks/tasks.js';
import { actions } from './actions/index.js';
import { register } from './actions/set-fact.js';
import { withCondition, withKeywords, isReachedByAll, noteGap } from './conditions.js';
import { runStretch } from './decide-now.js';
import { openHandlers, type Handlers } from './handlers.js';
import { maxSteps } from './list-steps.js';
import { listQuietFiles } from './quiet-files.js';
import {
  createRepeatTest,
  noteEntry,
  noteRepeat,
  noteRun,
  unlessEntered,
  unlessRun,
  type RepeatTest,
} from './repeated-roles.js';
import { roleScope, listUses } from './role-scope.js';
import type { Scope, Step, TaskStep, Walker, GapWrite, PlayRun } from './trace.js';
import { isOutOfStep } from './writes.js';
import { itemAt } from '../../base/data/arrays.js';
import { listChain } from './open-conditions.js';

interface Walk extends Walker {
  /** Appends a step below `parent`. It is the start of a file, unless `fields` say otherwise. */
  readonly addStep: (parent: Step, scope: Scope, fields: Partial<Step>) => Step;
  /** True once the limit of steps is reached. */
  readonly isFull: () => boolean;
  readonly handlers: () => Handlers;
  readonly runsAgain: RepeatTest;
}

/** `loading` is the step that `openPlay` has made: the start of the play as Ansible sees it while it loads the play. */
export function runPlay(loading: Step): void {
  const { run, play } = loading;
  const { project } = run;
  const walk = createWalk(run.steps, () => loading.time + run.steps.length);
  const start = walk.addStep(loading, loading.scope, { kind: 'play', parent: undefined });
  const { entries, gaps } = linksOf(project, play);
  const missing = noteLoadingGaps(start, gaps);
  const runSection = (key: string): boolean => {
    const list = nodeAt(play.node, key);
    if (list !== undefined) walk.runTasks(start, start.scope, readTasks(list));
    return list !== undefined;
  };
  const isUnordered = isOutOfStep(start) && run.listHosts().size > 1;
  // The play is one stretch. If it is unordered, as with `serial`, a step may see what later tasks set on other hosts.
  runStretch(run, walk.now, isUnordered ? 'unordered' : 'linear', (stretch) => {
    // The first condition says that a host is in the play.
    Object.assign(itemAt(start.scope.conditions, 0), { stretch });
    if (runSection('pre_tasks')) walk.flushHandlers();
    enterRoles(walk, start, entries, missing);
    runSection('tasks');
    if (nodeAt(play.node, 'post_tasks') !== undefined) walk.flushHandlers();
    runSection('post_tasks');
    walk.handlers().flush({ isLast: true });
  });
  if (walk.isFull())
    noteGap(
      start,
      project.files.note('limit', 'steps', play.node, 'a play has too many tasks to follow'),
    );
  start.until = walk.addStep(start, start.scope, { kind: 'end' }).time;
}

/**
 * `file` is set for the walk through a postponed file, and is its step. The run has gone on by then, so the new steps
 * take from that step what `meta` tasks have ended.
 */
function createWalk(steps: Step[], now: () => number, file?: Step): Walk {
  const walk: Walk = {
    now,
    isFull: () => steps.length >= maxSteps,
    handlers: once(() => openHandlers(file ?? itemAt(steps, 0), walk)),
    runsAgain: createRepeatTest(),
    addStep(parent, scope, fields) {
      const { hasEnded, mayHaveLeftRole } = file ?? parent.run;
      const time = now();
      const step: Step = {
        ...parent,
        kind: 'file',
        task: undefined,
        path: undefined,
        parent,
        scope,
        time,
        until: time,
        postponed: undefined,
        hasEnded,
        mayHaveLeftRole,
      };
      steps.push(Object.assign(step, fields));
      return step;
    },
    enterFile(parent, scope, path) {
      enterFile(walk, parent, scope, path);
    },
    enterRole(parent, scope, use) {
      enterRole(walk, parent, scope, use);
    },
    runTasks(parent, scope, tasks) {
      runTasks(walk, parent, scope, tasks);
    },
    flushHandlers(meta) {
      walk.handlers().flush({ isLast: false, meta });
    },
  };
  return walk;
}

function runTasks(walk: Walk, parent: Step, outer: Scope, tasks: readonly Task[]): void {
  const scopes = new Map<Node, Scope>();
  for (const task of tasks) {
    if (walk.isFull()) return;
    const scope = enterBlocks(outer, task, scopes);
    const step = walk.addStep(parent, scope, { kind: 'task', node: task.node, task }) as TaskStep;
    actions.get(task.action)?.(step, walk);
    register(step);
  }
}

/**
 * The scope of a task inside its blocks. The tasks of a block share its conditions through `scopes`. With a `rescue`, a
 * host may skip any task but those of `always`.
 */
function enterBlocks(outer: Scope, { blocks, parts }: Task, scopes: Map<Node, Scope>): Scope {
  let scope = outer;
  for (const [depth, block] of blocks.entries()) {
    const part = parts[depth] ?? block;
    const inBlock = scopes.get(block) ?? withKeywords(scope, block);
    const maySkip = nodeAt(block, 'rescue') !== undefined && part !== nodeAt(block, 'always');
    scope = scopes.get(part) ?? (maySkip ? withCondition(inBlock, {}) : inBlock);
    scopes.set(block, inBlock).set(part, scope);
  }
  return scope;
}

/** Walks through a file at once, or leaves that to `listSteps` if the file can be postponed. */
function enterFile(walk: Walk, parent: Step, scope: Scope, path: string): void {
  if (walk.isFull() || !mayEnter({ ...parent, scope }, path)) return;
  // The file and those that it includes, if none of them changes anything. Undefined if it cannot be postponed.
  const quietPaths = listQuietFiles(parent.run.interpreter, path, parent.use?.role.path);
  const runFile = (inner: Walk): void => {
    const { root, gap } = parseTasks(step, path);
    if (quietPaths === undefined) noteGap(step, gap);
    if (root !== undefined) runTasks(inner, step, scope, readTasks(root));
  };
  // A postponed file changes nothing, so all its steps have one time.
  const listSteps = once(() => {
    const steps: Step[] = [];
    runFile(createWalk(steps, () => step.time, step));
    return steps;
  });
  const step = walk.addStep(parent, scope, {
    path,
    postponed: quietPaths && { paths: quietPaths, listSteps },
  });
  if (quietPaths === undefined) runFile(walk);
}

/** The tasks of an encrypted file are not followed even with the password, since any name in them may be a secret. */
function parseTasks(
  { run }: Step,
  path: string,
): { root?: Node | undefined; gap?: Gap | undefined } {
  const { files } = run.project;
  if (!isEncrypted(files, path) || !files.admits(path)) return files.parseIf(path);
  return { gap: files.keepGap(gapOfFile(files.system, 'encrypted', path, 'is encrypted')) };
}

/**
 * False for a cycle of imports, and for files that are nested too deeply. A file that includes itself is entered twice,
 * and the second time stands for all further ones.
 */
function mayEnter(parent: Step, path: string): boolean {
  const { project } = parent.run;
  const { realPath } = project.files;
  const openFiles = listChain(parent)
    .filter((step) => step.path !== undefined)
    .reverse();
  const [lastVisit, earlierVisit] = openFiles.filter(
    (step) => realPath(step.path ?? '') === realPath(path),
  );
  // Each include adds a condition with a `stretch`. If none was added since the last visit, imports alone have led back
  // here.
  const isImportCycle =
    lastVisit !== undefined &&
    !parent.scope.conditions
      .slice(lastVisit.scope.conditions.length)
      .some(({ stretch }) => stretch);
  // The second visit stands for the further ones, so its steps may see what its own later tasks set.
  const stretch = lastVisit?.scope.conditions.findLast((condition) => condition.stretch)?.stretch;
  if (earlierVisit !== undefined && stretch !== undefined) stretch.order = 'repeats';
  if (earlierVisit !== undefined && !isImportCycle) {
    noteCut(parent, 'a file includes itself, and is followed only twice');
    return false;
  }
  if (!isImportCycle && openFiles.length < maxDepth) return true;
  // `checkNesting` words the gap. It reports a cycle if the map has the path, and otherwise the depth.
  const nesting = new Map(
    openFiles.map((_step, depth) => [isImportCycle ? path : String(depth), true]),
  );
  noteGap(parent, checkNesting(project, nesting, path, true));
  return false;
}

/**
 * Enters the roles of `roles` or `dependencies`. The gap of a missing role among them gets the time at which that would
 * have started.
 */
function enterRoles(
  walk: Walk,
  parent: Step,
  uses: readonly RoleUse[],
  gaps: readonly GapWrite[],
): void {
  // The missing roles, with the first one at the end. The last round has no role, and takes those after all others.
  const waiting = gaps.filter(({ gap }) => gap.isRole).reverse();
  for (const use of [...uses, undefined]) {
    while ((waiting.at(-1)?.gap.span.start ?? Infinity) < (use?.node.start ?? Infinity))
      Object.assign(waiting.pop() ?? {}, { time: walk.now() });
    if (use !== undefined) enterRole(walk, parent, parent.scope, use);
  }
}

function enterRole(walk: Walk, parent: Step, outer: Scope, use: RoleUse): void {
  const { run, play } = parent;
  const { project } = run;
  const parents = listUses(parent);
  const gap = checkChain(project, parents, use);
  if (gap !== undefined) {
    noteGap(parent, gap);
    return;
  }
  // Only an entry of `roles` or `dependencies` lacks `args`. The caller has dealt with the keywords of an include or
  // import.
  const inherited = use.args === undefined ? withKeywords(outer, use.node) : outer;
  const isUnconditional = hasOnlyIncludes(run, inherited);
  const isForAllHosts = isUnconditional && isReachedByAll(inherited);
  // Ansible skips a role that has run before. `may` means that this depends on the host, and undefined that a limit is
  // hit.
  const runs = walk.isFull() ? undefined : walk.runsAgain(parent, use, isForAllHosts);
  if (runs === undefined) {
    noteCut(
      { ...parent, node: use.node, scope: unlessRun(parent, inherited, use), time: walk.now() },
      `the role \`${use.role.name}\` is named too often to follow`,
    );
    return;
  }
  const { entries, gaps, taskFiles } = linksOf(project, play, use);
  const fields = { kind: 'role', node: use.node, use, parents, taskFiles } as const;
  const scope = roleScope({ ...parent, ...fields }, inherited);
  const entry: Step = { ...parent, ...fields, scope, parent, task: undefined, path: undefined };

  // The dependencies come first, and those of a role that is skipped are judged on their own.
  enterRoles(walk, entry, entries, noteLoadingGaps(entry, gaps));
  if (runs === 'no') {
    const skipped = { ...entry, time: walk.now() };
    walk.handlers().add(skipped);
    noteRepeat(skipped, undefined);
    return;
  }
  const step = walk.addStep(parent, scope, fields);
  walk.handlers().add(step);
  const { mayHaveLeftRole } = run;
  let inner = scope;
  if (runs === 'may') {
    inner = unlessRun(parent, isUnconditional ? unlessEntered(parent, scope, use) : scope, use);
    noteRepeat(step, inner);
  }
  for (const path of findRoleFiles(project.files, use.role, 'tasks', use.args))
    enterFile(walk, step, inner, path);
  run.mayHaveLeftRole = mayHaveLeftRole;
  step.until = walk.now();
  // Later entries of the role need to know who has run it. For lists of tasks (`takesVisible`) its tasks are evaluated.
  if (run.interpreter.takesVisible) noteRun(step, use);
  else if (isUnconditional) noteEntry(step, use);
}

/** Whether nothing but the includes around a role can keep a host of the play from its tasks. */
function hasOnlyIncludes(run: PlayRun, { conditions, keywords }: Scope): boolean {
  return (
    // The first condition is the play, and only that of an include has `isOnlyWay`.
    conditions.slice(1).every(({ isOnlyWay }) => isOnlyWay !== undefined) &&
    !run.mayHaveLeftRole &&
    selectsAll(run) &&
    !keywords.slice(1).some((node) => nodeAt(node, 'tags') ?? nodeAt(node, 'run_once'))
  );
}

/**
 * Records that a repetition is not followed further. That matters only for a list of tasks (`takesVisible`), since the
 * earlier rounds have all values that the rest could set.
 */
function noteCut(step: Step, message: string): void {
  const { project, takesVisible } = step.run.interpreter;
  if (takesVisible) noteGap(step, project.files.note('limit', 'repeats', step.node, message));
}

function selectsAll({ interpreter: { flags } }: PlayRun): boolean {
  return flags === undefined || (flags.tags.includes('all') && flags.skipTags.length === 0);
}

/**
 * Records and returns what Ansible misses when it loads a play or role. The gaps of includes and imports are left to their
 * own steps.
 */
function noteLoadingGaps(step: Step, gaps: readonly Gap[]): readonly GapWrite[] {
  const isOfTask = (span: Span | Node): boolean =>
    'entries' in span &&
    span.entries.some(({ key }) =>
      /(?:include|import)_(?:tasks|role)$|^(?:include|action|local_action)$/.test(key),
    );
  const countBefore = step.run.gaps.length;
  for (const gap of gaps) if (!isOfTask(gap.span)) noteGap(step, gap);
  return step.run.gaps.slice(countBefore);
}
