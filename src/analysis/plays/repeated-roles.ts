/**
 * Decides whether a role that a play names again runs again. Ansible runs a role once in a play, unless its entries
 * differ or it allows duplicates:
 *
 *     roles:
 *       - {role: common, when: is_web}
 *       - {role: app}    # depends on `common`, which runs here for the hosts that skipped it above
 *
 * `createRepeatTest` first answers for all hosts together: `yes`, `no` or `may`. After `may`, the tasks of the role get
 * a condition that decides for each host, from what was recorded at the earlier entries. There are two such records:
 *
 *     noteRun, unlessRun            which hosts have run a task of the role; this evaluates its tasks
 *     noteEntry, unlessEntered      which hosts have got to the role; this is cheaper
 *
 * The condition is a function `enters`. It gives undefined for a host that skips the role, and otherwise the *doubts*:
 * the conditions that only a run decides. A `Step` is a task or the start of a role, in the run of a play.
 */
import { oncePerObject } from '../../base/data/memo.js';
import type { ByHost } from './by-host.js';
import {
  findEntryDoubts,
  hasFlag,
  toVerdict,
  withCondition,
  noDoubts,
  mayReach,
} from './conditions.js';
import { findDoubtsIn, mapIterations } from './loops.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { flagOf } from '../playbooks/fields.js';
import type { RoleUse } from '../playbooks/model.js';
import type { TextTest } from '../playbooks/project-files.js';
import { describeEntry } from '../playbooks/role-entries.js';
import { findRoleFiles } from '../playbooks/roles.js';
import { linksOf } from '../playbooks/scopes.js';
import { isInclude, readTasks, type Task } from '../playbooks/tasks.js';
import type { Verdict } from '../playbooks/value.js';
import type { Step, PlayRun, TaskStep, Scope, Doubts } from './trace.js';
import { listStepsWithin } from './list-steps.js';
import { holdsForAny } from './verdicts.js';

/** The most times that one entry of a role is followed, unless the role allows duplicates. */
const maxRepeats = 8;

/**
 * Whether the tasks of a role run at this entry. Undefined if it was entered so often that not even its dependencies are
 * followed. `isForAllHosts` says that every host of the play gets to the entry.
 */
export type RepeatTest = (
  parent: Step,
  use: RoleUse,
  isForAllHosts: boolean,
) => Verdict | undefined;

export function createRepeatTest(): RepeatTest {
  const counts = new Map<RoleUse, number>();
  // For each distinct entry so far, whether all hosts have got to it at least once.
  const wasForAllHostsByEntry = new Map<string, boolean>();
  return (parent, use, isForAllHosts) => {
    // Only `include_role` and `import_role` have `args`. They allow duplicates by default.
    if (use.args !== undefined && flagOf(nodeAt(use.args, 'allow_duplicates')) !== false)
      return 'yes';
    const count = (counts.get(use) ?? 0) + 1;
    counts.set(use, count);
    // Entries have equal keys if Ansible takes them for the same, and so runs only one of them.
    const key = describeEntry(use);
    const wasForAllHosts = wasForAllHostsByEntry.get(key);
    wasForAllHostsByEntry.set(key, isForAllHosts || wasForAllHosts === true);
    // The first entry of its kind always runs.
    if (wasForAllHosts === undefined || allowsDuplicates(parent, use)) return 'yes';
    if (count > maxRepeats) return undefined;
    // `no` needs both entries to be for all hosts. In the example above, the `when` of the first makes it `may`.
    return wasForAllHosts && isForAllHosts && countsAsRun(parent, use) ? 'no' : 'may';
  };
}

export function allowsDuplicates(parent: Step, use: RoleUse): boolean {
  const meta = parseMain(parent, use, 'meta', (text) => text.includes('allow_duplicates'));
  return flagOf(nodeAt(meta, 'allow_duplicates')) === true;
}

/** The content of a role's `meta/main.yml` or `tasks/main.yml`. Undefined if its text fails the test `isWanted`. */
function parseMain(
  { run }: Step,
  { role }: RoleUse,
  part: 'meta' | 'tasks',
  isWanted?: TextTest,
): Node | undefined {
  const { files } = run.project;
  const [path] = findRoleFiles(files, role, part);
  return path === undefined ? undefined : files.parseIf(path, isWanted).root;
}

/**
 * Whether a host that has entered a role certainly skips it the next time. Ansible marks a role as run only if one of
 * its tasks has run. A role that imports others never counts, since the imported roles run again in any case.
 */
function countsAsRun(parent: Step, use: RoleUse): boolean {
  const root = parseMain(parent, use, 'tasks');
  const tasks = root ? readTasks(root) : [];
  return !importsRoles(parent, use) && (tasks.length === 0 || tasks.some(alwaysRuns));
}

/** The keywords with which a host may skip a task. */
const skippingKeyword = /^(?:when|tags|loop|with_.*|run_once)$/;

function alwaysRuns(task: Task): boolean {
  return (
    !isInclude(task) &&
    task.action !== 'meta' &&
    [...task.blocks, task.node].every(({ entries }) =>
      entries.every(({ key }) => !skippingKeyword.test(key)),
    )
  );
}

function importsRoles({ run, play }: Step, use: RoleUse): boolean {
  return linksOf(run.project, play, use).calls.some(({ isStatic }) => isStatic);
}

/** For each entry of a role, whether a host has certainly got to it so far in a play. */
const earlierEntries = oncePerObject((_run: PlayRun) => new Map<string, ByHost<boolean>>());

/** Records which hosts get to `step`, the start of a role that has no condition but the includes around it. */
export function noteEntry(step: Step, use: RoleUse): void {
  const entries = earlierEntries(step.run);
  const key = describeEntry(use);
  const before = entries.get(key);
  // The doubt at depth 0 is whether the host is in the play. Every later entry has it too, so it does not count.
  const hasEntered = (host: string): boolean =>
    before?.(host) === true ||
    findEntryDoubts(step, host)?.every(({ depth }) => depth === 0) === true;
  // `share` caches the answer for all hosts that are alike.
  entries.set(key, step.run.interpreter.sharing.share(hasEntered));
}

/** The scope of a role without the hosts that have certainly run it at an entry which `noteEntry` has seen. */
export function unlessEntered(parent: Step, outer: Scope, use: RoleUse): Scope {
  const hasEntered = earlierEntries(parent.run).get(describeEntry(use));
  if (hasEntered === undefined || !countsAsRun(parent, use)) return outer;
  return withCondition(outer, { enters: (host) => (hasEntered(host) ? undefined : noDoubts) });
}

/** For each entry of a role, whether a host has run it so far in a play. */
const earlierRuns = oncePerObject((_run: PlayRun) => new Map<string, ByHost<Verdict>>());

/**
 * Records which hosts have run a task of a role, for `unlessRun`. `role` is its start, and all its steps must have been
 * appended.
 */
export function noteRun(role: Step, use: RoleUse): void {
  const { run } = role;
  const runs = earlierRuns(run);
  const key = describeEntry(use);
  const before = runs.get(key);
  // Imports and `meta` tasks do not mark a role as run.
  const isOwnTask = (step: Step): step is TaskStep =>
    step.task !== undefined && step.use === use && !/^(?:import_|meta$)/.test(step.task.action);
  const hasRun = (host: string): Verdict => {
    let verdict = before?.(host) ?? 'no';
    if (verdict === 'yes') return verdict;
    for (const step of listStepsWithin(role).filter(isOwnTask)) {
      const runsTask = runsInAnyIteration(step, host);
      // With `run_once`, another host may be the one that runs the task.
      if (runsTask === 'yes' && !hasFlag(step, 'run_once')) return runsTask;
      if (runsTask !== 'no') verdict = 'may';
    }
    return verdict;
  };
  runs.set(key, run.interpreter.sharing.share(hasRun));
}

/** Whether a host runs a task, or if that has a loop, runs it for at least one item. */
function runsInAnyIteration(step: TaskStep, host: string): Verdict {
  return holdsForAny(
    mapIterations(step, host, (_variables, iteration) =>
      toVerdict(findDoubtsIn(step, host, iteration)),
    ),
  );
}

/** The scope of a role that a host skips if it has run one of its tasks before. */
export function unlessRun(parent: Step, outer: Scope, use: RoleUse): Scope {
  const hasRun = earlierRuns(parent.run).get(describeEntry(use));
  // Without a record, the condition has no `enters`, which means that any host may skip the role.
  if (hasRun === undefined) return withCondition(outer, { reason: 'repeated role' });
  // In the newest versions, `--skip-tags` can also skip the step that marks a role as run.
  const skipTags = parent.run.interpreter.flags?.skipTags ?? [];
  const isMarkedAsRun =
    !importsRoles(parent, use) && !skipTags.some((tag) => tag === 'always' || tag === 'tagged');
  const enters = (host: string): Doubts => {
    if (hasRun(host) === 'no') return noDoubts;
    // If the host only may skip the role, the doubt is this new condition itself: the last one of the `scope` below.
    return hasRun(host) === 'yes' && isMarkedAsRun ? undefined : scope.conditions.slice(-1);
  };
  const scope = withCondition(outer, { enters, reason: 'repeated role' });
  return scope;
}

/** Maps the start of each repeated role to the scope of its tasks, or to undefined if no host runs them again. */
const repeats = oncePerObject((_run: PlayRun) => new Map<Step, Scope | undefined>());

/** Records a repeated role for `listSkippedRoles`. */
export function noteRepeat(role: Step, scope: Scope | undefined): void {
  repeats(role.run).set(role, scope);
}

/** The starts of the roles with tasks that a host gets to, and skips because it has run them. */
export function listSkippedRoles(run: PlayRun, host: string): readonly Step[] {
  const { files } = run.project;
  return [...repeats(run)].flatMap(([role, scope]) =>
    role.use !== undefined &&
    findRoleFiles(files, role.use.role, 'tasks', role.use.args).length > 0 &&
    mayReach(role, host) &&
    (scope === undefined || !mayReach({ scope }, host))
      ? role
      : [],
  );
}
