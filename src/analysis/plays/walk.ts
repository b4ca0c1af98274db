/** The loop of the interpreter. It goes through a play once, appends a step for each task, and calls its action. */
import { once } from '../../base/data/memo.js';
import { displayName } from '../../base/source/display-name.js';
import { startOf, type Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { RoleUse } from '../playbooks/model.js';
import { isEncrypted, type Gap } from '../playbooks/project-files.js';
import { maxDepth } from '../playbooks/read-playbooks.js';
import { findRoleFiles } from '../playbooks/roles.js';
import { checkChain, checkNesting, linksOf } from '../playbooks/scopes.js';
import { readTasks, type Task } from '../playbooks/tasks.js';
import { actions } from './actions/index.js';
import { register } from './actions/set-fact.js';
import { findEntryDoubts, withCondition, withKeywords } from './conditions.js';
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
import { roleScope } from './role-scope.js';
import type { Scope, Step, TaskStep, Walker, GapWrite, PlayRun } from './trace.js';
import { isOutOfStep } from './writes.js';

interface Walk extends Walker {
  readonly isFull: () => boolean;
  readonly handlers: () => Handlers;
  readonly runsAgain: RepeatTest;
}

/** `loading` is the start of the play, whose scope has only the condition that a host is in the play. */
export function runPlay(loading: Step): void {
  const { run, play } = loading;
  const { project } = run.interpreter;
  const walk = createWalk(
    run.steps,
    () => loading.time + run.steps.length,
    () => start,
  );
  const start = walk.addStep(loading, loading.scope, { kind: 'play', parent: undefined });
  const { entries, gaps } = linksOf(project, play, undefined);
  const missing = noteLoadingGaps(start, gaps);
  const runSection = (key: string): boolean => {
    const list = nodeAt(play.node, key);
    if (list !== undefined) walk.runTasks(start, start.scope, readTasks(list));
    return list !== undefined;
  };
  const isUnordered = isOutOfStep(start) && run.listHosts().size > 1;
  runStretch(run, walk.now, isUnordered ? 'unordered' : 'linear', (stretch) => {
    Object.assign(start.scope.conditions[0] ?? {}, { stretch });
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

/** `file` is the step of a postponed file, whose tasks do not see the `meta` tasks after it. */
function createWalk(steps: Step[], now: () => number, findStart: () => Step, file?: Step): Walk {
  const walk: Walk = {
    now,
    isFull: () => steps.length >= maxSteps,
    handlers: once(() => openHandlers(findStart(), walk)),
    runsAgain: createRepeatTest(),
    addStep(parent, scope, fields) {
      const { run, play, use, parents, taskFiles, node, isHandler } = parent;
      const { hasEnded, mayHaveLeftRole } = file ?? run;
      const time = now();
      const step: Step = {
        kind: 'file',
        node,
        task: undefined,
        path: undefined,
        parent,
        run,
        scope,
        time,
        until: time,
        play,
        use,
        parents,
        taskFiles,
        postponed: undefined,
        isHandler,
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

/** The tasks of a block share its conditions. With a `rescue`, the host may go on without some of them. */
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

function enterFile(walk: Walk, parent: Step, scope: Scope, path: string): void {
  const { interpreter } = parent.run;
  if (walk.isFull() || !mayEnter(parent, scope, path)) return;
  const paths = listQuietFiles(interpreter, path, parent.use?.role.path);
  const runFile = (inner: Walk): void => {
    const { root, gap } = parseTasks(step, path);
    if (gap !== undefined && paths === undefined) noteGap(step, gap);
    if (root !== undefined) inner.runTasks(step, scope, readTasks(root));
  };
  // Nothing is written in a quiet file, so all its steps have one time.
  const listSteps = once(() => {
    const steps: Step[] = [];
    runFile(
      createWalk(
        steps,
        () => step.time,
        () => step,
        step,
      ),
    );
    return steps;
  });
  const step = walk.addStep(parent, scope, { path, postponed: paths && { paths, listSteps } });
  if (paths === undefined) runFile(walk);
}

/** The tasks of an encrypted file are not followed even with the password, since any name in them may be a secret. */
function parseTasks(
  { run }: Step,
  path: string,
): { root?: Node | undefined; gap?: Gap | undefined } {
  const { files } = run.interpreter.project;
  if (!isEncrypted(files, path) || !files.admits(path)) return files.parseIf(path);
  const name = displayName(files.system, path);
  return {
    gap: files.note(
      'encrypted',
      name,
      startOf({ path, name, text: '' }),
      `\`${name}\` is encrypted`,
    ),
  };
}

/** A file that includes itself is entered twice, and the second time stands for all further ones. */
function mayEnter(parent: Step, scope: Scope, path: string): boolean {
  const { project } = parent.run.interpreter;
  const { system } = project.files;
  const files: Step[] = [];
  for (let step: Step | undefined = parent; step !== undefined; step = step.parent)
    if (step.path !== undefined) files.push(step);
  const [inner, outer] = files.filter(
    (step) => system.realPath(step.path ?? '') === system.realPath(path),
  );
  const stretch = inner?.scope.conditions.findLast((condition) => condition.stretch)?.stretch;
  const isImportCycle =
    inner !== undefined &&
    !scope.conditions.slice(inner.scope.conditions.length).some((one) => one.stretch);
  if (outer !== undefined && stretch !== undefined) stretch.order = 'repeats';
  if (outer !== undefined && !isImportCycle) {
    noteCut({ ...parent, scope }, 'a file includes itself, and is followed only twice');
    return false;
  }
  if (!isImportCycle && files.length < maxDepth) return true;
  const open = new Map(
    (isImportCycle ? [path] : files.map((_step, at) => String(at))).map((one) => [one, true]),
  );
  const gap = checkNesting(project, open, path, true);
  if (gap !== undefined) noteGap({ ...parent, scope }, gap);
  return false;
}

/** A role of the list that is missing gets the time at which it would have started. */
function enterRoles(
  walk: Walk,
  parent: Step,
  uses: readonly RoleUse[],
  gaps: readonly GapWrite[],
): void {
  const waiting = gaps.filter(({ gap }) => gap.isRole).reverse();
  for (const use of [...uses, undefined]) {
    while ((waiting.at(-1)?.gap.span.start ?? Infinity) < (use?.node.start ?? Infinity))
      Object.assign(waiting.pop() ?? {}, { time: walk.now() });
    if (use !== undefined) enterRole(walk, parent, parent.scope, use);
  }
}

function enterRole(walk: Walk, parent: Step, outer: Scope, use: RoleUse): void {
  const { run, play } = parent;
  const { project } = run.interpreter;
  const parents = parent.use === undefined ? [] : [...parent.parents, parent.use];
  const gap = checkChain(project, parents, use);
  if (gap !== undefined) noteGap(parent, gap);
  const inherited = use.args === undefined ? withKeywords(outer, use.node) : outer;
  const isBare = hasOnlyIncludes(run, inherited);
  const isPlain = isBare && inherited.conditions.slice(1).every(({ isForAll }) => isForAll);
  const runs =
    gap === undefined && !walk.isFull() ? walk.runsAgain(parent, use, isPlain) : undefined;
  if (runs === undefined) {
    if (gap === undefined)
      noteCut(
        { ...parent, node: use.node, scope: unlessRun(parent, inherited, use), time: walk.now() },
        `the role \`${use.role.name}\` is named too often to follow`,
      );
    return;
  }
  const { entries, gaps, taskFiles } = linksOf(project, play, use);
  const fields = { kind: 'role', node: use.node, use, parents, taskFiles } as const;
  const scope = roleScope({ run, play, ...fields }, inherited);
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
  const inner =
    runs === 'may'
      ? unlessRun(parent, isBare ? unlessEntered(parent, scope, use) : scope, use)
      : scope;
  if (runs === 'may') noteRepeat(step, inner);
  for (const path of findRoleFiles(project.files, use.role, 'tasks', use.args))
    enterFile(walk, step, inner, path);
  run.mayHaveLeftRole = mayHaveLeftRole;
  step.until = walk.now();
  if (run.interpreter.takesVisible) noteRun(step, use);
  else if (isBare) noteEntry(step, use);
}

/** Whether nothing but the includes around a role can keep a host of the play from its tasks. */
function hasOnlyIncludes(run: PlayRun, { conditions, keywords }: Scope): boolean {
  return (
    conditions.slice(1).every(({ isOnlyWay }) => isOnlyWay !== undefined) &&
    !run.mayHaveLeftRole &&
    selectsAll(run) &&
    !keywords.slice(1).some((node) => nodeAt(node, 'tags') ?? nodeAt(node, 'run_once'))
  );
}

function noteGap(step: Step, gap: Gap): GapWrite {
  const write: GapWrite = {
    gap,
    step,
    isMetBy: (host) => findEntryDoubts(step, host) !== undefined,
  };
  step.run.gaps.push(write);
  return write;
}

/** The steps so far have all values that the rest could set, but a list of tasks lacks the rest. */
function noteCut(step: Step, message: string): void {
  const { project, takesVisible } = step.run.interpreter;
  if (takesVisible) noteGap(step, project.files.note('limit', 'repeats', step.node, message));
}

function selectsAll({ interpreter: { flags } }: PlayRun): boolean {
  return flags === undefined || (flags.tags.includes('all') && flags.skipTags.length === 0);
}

/** What Ansible misses when it loads a play or role. An include finds its own gaps when it runs. */
function noteLoadingGaps(step: Step, gaps: readonly Gap[]): readonly GapWrite[] {
  const isOfTask = (span: Span | Node): boolean =>
    'entries' in span &&
    span.entries.some(({ key }) =>
      /(?:include|import)_(?:tasks|role)$|^(?:include|action|local_action)$/.test(key),
    );
  return gaps.filter(({ span }) => !isOfTask(span)).map((gap) => noteGap(step, gap));
}
