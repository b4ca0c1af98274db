/**
 * Follows one play in the order in which Ansible would run it, for all its hosts together. It appends a *step* to
 * `run.steps` for each task, and for the start of the play and of each role and file:
 *
 *     - hosts: web             # play
 *       roles: [nginx]         # role, file (its `tasks/main.yml`), and then each task of that file
 *       tasks: [{ping: }]      # task, end
 *
 * The `time` of a step is its position in the run, and its `scope` has the conditions and variables that it inherits.
 * A task that affects later ones, such as `set_fact` or `include_tasks`, is passed to its function in `actions/`. What
 * cannot be read or followed is recorded as a *gap*.
 */
import { once } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import type { RoleUse } from '../playbooks/model.js';
import { isEncrypted, type Gap, gapOfFile } from '../playbooks/project-files.js';
import { findRoleFiles } from '../playbooks/roles.js';
import { checkChain, linksOf } from '../playbooks/scopes.js';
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
import { mayEnter, noteCut } from './repeated-files.js';

interface Walk extends Walker {
  /** Appends a step below `parent`. It is the start of a file, unless `fields` say otherwise. */
  readonly addStep: (parent: Step, scope: Scope, fields: Partial<Step>) => Step;
  /** True once the limit of steps is reached. */
  readonly isFull: () => boolean;
  readonly handlers: () => Handlers;
  readonly runsAgain: RepeatTest;
}

/** Walks through a play. `loading` is its start as Ansible sees it while loading the play, before there is a host. */
export function runPlay(loading: Step): void {
  const { run, play } = loading;
  const { project } = run;
  const walk = createWalk(run.steps, () => loading.time + run.steps.length);
  const start = walk.addStep(loading, loading.scope, { kind: 'play', parent: undefined });
  const { entries: roles, gaps } = linksOf(project, play);
  const loadingGaps = noteLoadingGaps(start, gaps);
  // Walks through a section such as `pre_tasks`, and says whether the play has it.
  const runSection = (key: string): boolean => {
    const list = nodeAt(play.node, key);
    if (list !== undefined) walk.runTasks(start, start.scope, readTasks(list));
    return list !== undefined;
  };
  const isUnordered = isOutOfStep(start) && run.listHosts().size > 1;
  // A *stretch* is the range of steps of a play, or of one iteration of an include. It is `unordered` if the hosts may
  // be at different tasks, as with `serial`. A step may then see what later tasks have set on other hosts.
  runStretch(run, walk.now, isUnordered ? 'unordered' : 'linear', (stretch) => {
    // A stretch is stored in the condition that leads into it. Here that is the first: the host is in the play.
    Object.assign(itemAt(start.scope.conditions, 0), { stretch });
    if (runSection('pre_tasks')) walk.flushHandlers();
    enterRoles(walk, start, roles, loadingGaps);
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
  // `until` is the time at which a play or role ends.
  start.until = walk.addStep(start, start.scope, { kind: 'end' }).time;
}

/**
 * Creates a walk that appends to `steps`. `postponedFile` is the step of a file whose tasks are walked only later (see
 * `enterFile`). The run has gone on by then, so that step, and not the run, says what `meta` tasks had ended.
 */
function createWalk(steps: Step[], now: () => number, postponedFile?: Step): Walk {
  const walk: Walk = {
    now,
    isFull: () => steps.length >= maxSteps,
    handlers: once(() => openHandlers(postponedFile ?? itemAt(steps, 0), walk)),
    runsAgain: createRepeatTest(),
    addStep(parent, scope, fields) {
      const { hasEnded, mayHaveLeftRole } = postponedFile ?? parent.run;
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
    // Records what the task's `register` sets, if it has one.
    register(step);
  }
}

/**
 * The scope of a task inside its blocks. `parts` has, for each block, the list that leads to the task: `block`,
 * `rescue` or `always`. `scopes` caches the scope of each block and list, so that their tasks share the same
 * conditions.
 */
function enterBlocks(outer: Scope, { blocks, parts }: Task, scopes: Map<Node, Scope>): Scope {
  let scope = outer;
  for (const [depth, block] of blocks.entries()) {
    const part = parts[depth] ?? block;
    const inBlock = scopes.get(block) ?? withKeywords(scope, block);
    // With a `rescue`, a host may skip any task but those of `always`. The empty condition stands for "may hold".
    const maySkip = nodeAt(block, 'rescue') !== undefined && part !== nodeAt(block, 'always');
    scope = scopes.get(part) ?? (maySkip ? withCondition(inBlock, {}) : inBlock);
    scopes.set(block, inBlock).set(part, scope);
  }
  return scope;
}

/**
 * Walks through a file of tasks. A file that changes nothing for later tasks is *postponed*: it gets only one step
 * here, and a second walk (`listSteps`) goes through its tasks if a question needs them.
 */
function enterFile(walk: Walk, parent: Step, scope: Scope, path: string): void {
  // `mayEnter` ends a cycle of files that include each other.
  if (walk.isFull() || !mayEnter({ ...parent, scope }, path)) return;
  // The file and those that it includes, if none of them changes anything. Undefined if it cannot be postponed.
  const quietPaths = listQuietFiles(parent.run.interpreter, path, parent.use?.role.path);
  const step: Step = walk.addStep(parent, scope, {
    path,
    postponed: quietPaths && {
      paths: quietPaths,
      listSteps: once(() => walkPostponed(step, path)),
    },
  });
  if (quietPaths === undefined) runFile(walk, step, path);
}

/** The steps of a postponed file, from a walk of their own. The file changes nothing, so they all have one time. */
function walkPostponed(start: Step, path: string): readonly Step[] {
  const steps: Step[] = [];
  runFile(
    createWalk(steps, () => start.time, start),
    start,
    path,
  );
  return steps;
}

/** Parses a file, and walks through its tasks. `start` is the step of the file itself. */
function runFile(walk: Walk, start: Step, path: string): void {
  const { root, gap } = parseTasks(start, path);
  // A postponed file is parsed apart from the run, and adds no gap to it.
  if (!start.postponed) noteGap(start, gap);
  if (root !== undefined) runTasks(walk, start, start.scope, readTasks(root));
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
 * Enters the roles of `roles` or `dependencies`. The gap of a missing role among them gets the time at which that would
 * have started.
 */
function enterRoles(
  walk: Walk,
  parent: Step,
  uses: readonly RoleUse[],
  gaps: readonly GapWrite[],
): void {
  // A stack, with the first missing role on top.
  const missingRoles = gaps.filter(({ gap }) => gap.isRole).reverse();
  // Gives the current time to the missing roles that are written before this offset in the list.
  const passMissingBefore = (offset: number): void => {
    while ((missingRoles.at(-1)?.gap.span.start ?? Infinity) < offset)
      Object.assign(missingRoles.pop() ?? {}, { time: walk.now() });
  };
  for (const use of uses) {
    passMissingBefore(use.node.start);
    enterRole(walk, parent, parent.scope, use);
  }
  passMissingBefore(Infinity);
}

/**
 * Walks through the dependencies and the tasks of a role. `use` is the entry, include or import that names it. Ansible
 * skips the tasks of a role that has run before, so if both roles here depend on `base`, its second use gets:
 *
 *     roles: [web, db]                        # `no`: only its handlers are added
 *     roles: [{role: web, when: is_web}, db]  # `may`: its tasks get the condition that the host has not run them yet
 */
function enterRole(walk: Walk, parent: Step, outer: Scope, use: RoleUse): void {
  const { run, play } = parent;
  const { project } = run;
  const parents = listUses(parent);
  // There is a gap if the roles that lead here form a cycle, or are nested too deeply.
  const gap = checkChain(project, parents, use);
  if (gap !== undefined) {
    noteGap(parent, gap);
    return;
  }
  // Only an entry of `roles` or `dependencies` lacks `args`. The caller has dealt with the keywords of an include or
  // import.
  const inherited = use.args === undefined ? withKeywords(outer, use.node) : outer;
  // Whether each host that enters the includes around the role runs it, and whether all hosts of the play enter those.
  const onlyIncludesDecide = hasOnlyIncludes(run, inherited);
  const isForAllHosts = onlyIncludesDecide && isReachedByAll(inherited);
  // `yes`, `no` or `may`, as in the example above. Undefined if a limit is hit, for which `noteCut` may add a gap.
  const runsTasksHere = walk.isFull() ? undefined : walk.runsAgain(parent, use, isForAllHosts);
  if (runsTasksHere === undefined) {
    noteCut(
      { ...parent, node: use.node, scope: unlessRun(parent, inherited, use), time: walk.now() },
      `the role \`${use.role.name}\` is named too often to follow`,
    );
    return;
  }
  const { entries: dependencies, gaps, taskFiles } = linksOf(project, play, use);
  const fields = { kind: 'role', node: use.node, use, parents, taskFiles } as const;
  const scope = roleScope({ ...parent, ...fields }, inherited);
  // The dependencies come before the role, but need its start as their parent. So `entry` is a copy of that start which
  // is never appended. The real one is `step` below.
  const entry: Step = { ...parent, ...fields, scope, parent, task: undefined, path: undefined };

  // Each dependency is judged on its own, even if this role is skipped.
  enterRoles(walk, entry, dependencies, noteLoadingGaps(entry, gaps));
  if (runsTasksHere === 'no') {
    // `noteRepeat` records the role for the list of skipped ones. Without a scope, it says that every host skips it.
    const skipped = { ...entry, time: walk.now() };
    walk.handlers().add(skipped);
    noteRepeat(skipped, undefined);
    return;
  }
  const step = walk.addStep(parent, scope, fields);
  walk.handlers().add(step);
  // A `meta: end_role` ends only this role, so the flag that it sets is restored after the tasks.
  const { mayHaveLeftRole } = run;
  let taskScope = scope;
  if (runsTasksHere === 'may') {
    // `unlessRun` adds the condition that the host has not run the role yet, and `unlessEntered` that it has not come
    // to it yet. They go by what `noteRun` and `noteEntry` below have recorded at the earlier uses.
    taskScope = unlessRun(
      parent,
      onlyIncludesDecide ? unlessEntered(parent, scope, use) : scope,
      use,
    );
    noteRepeat(step, taskScope);
  }
  for (const path of findRoleFiles(project.files, use.role, 'tasks', use.args))
    enterFile(walk, step, taskScope, path);
  run.mayHaveLeftRole = mayHaveLeftRole;
  step.until = walk.now();
  // Later entries of the role need to know which hosts have run it. If the run serves to list the tasks of hosts
  // (`takesVisible`), `noteRun` evaluates the tasks for that. The cheaper `noteEntry` only records who gets here.
  if (run.interpreter.takesVisible) noteRun(step, use);
  else if (onlyIncludesDecide) noteEntry(step, use);
}

/** Whether nothing but the includes around a role can keep a host of the play from its tasks. */
function hasOnlyIncludes(run: PlayRun, { conditions, keywords }: Scope): boolean {
  return (
    // The first condition and keywords are those of the play. Only the condition of an include has `isOnlyWay`.
    conditions.slice(1).every(({ isOnlyWay }) => isOnlyWay !== undefined) &&
    !run.mayHaveLeftRole &&
    selectsAllTags(run) &&
    !keywords.slice(1).some((node) => nodeAt(node, 'tags') ?? nodeAt(node, 'run_once'))
  );
}

function selectsAllTags({ interpreter: { flags } }: PlayRun): boolean {
  return flags === undefined || (flags.tags.includes('all') && flags.skipTags.length === 0);
}

/**
 * Records and returns what Ansible misses when it loads a play or role. The gaps of includes and imports are left to
 * their own steps.
 */
function noteLoadingGaps(step: Step, gaps: readonly Gap[]): readonly GapWrite[] {
  const isIncludeOrImport = (span: Span | Node): boolean =>
    'entries' in span &&
    span.entries.some(({ key }) =>
      /(?:include|import)_(?:tasks|role)$|^(?:include|action|local_action)$/.test(key),
    );
  const countBefore = step.run.gaps.length;
  for (const gap of gaps) if (!isIncludeOrImport(gap.span)) noteGap(step, gap);
  return step.run.gaps.slice(countBefore);
}
