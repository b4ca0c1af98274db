/**
 * Decides whether a role that a play names again runs again. Ansible runs a role once in a play, unless its entries
 * differ or it allows duplicates:
 *
 *     roles:
 *       - {role: common, when: is_web}
 *       - {role: app}    # depends on `common`, which runs here for the hosts that skipped it above
 *
 * `createRepeatTest` gives one `Verdict` for all hosts: `yes`, `no` or `may`. After `may`, `unlessEntered` and
 * `unlessRun` add a condition to the `Scope` of the role, which is what its tasks inherit. The function `enters` of
 * that condition decides for each host. It gives undefined for a host that skips the role, and otherwise the *doubts*:
 * the conditions that only a run decides. A role is represented by its start, a `Step` in the run of the play.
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
import { flagOf } from '../playbooks/fields.js';
import type { RoleUse } from '../playbooks/model.js';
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

export function allowsDuplicates({ run }: Step, { role }: RoleUse): boolean {
  const { files } = run.project;
  const [path] = findRoleFiles(files, role, 'meta');
  if (!path) return false;
  const meta = files.parseIf(path, (text) => text.includes('allow_duplicates')).root;
  return flagOf(nodeAt(meta, 'allow_duplicates')) === true;
}

/**
 * Whether a host that has entered a role certainly skips it the next time. Ansible marks a role as run only if one of
 * its tasks has run. A role that imports others never counts, since the imported roles run again in any case.
 */
function countsAsRun(parent: Step, use: RoleUse): boolean {
  const { files } = parent.run.project;
  const [path] = findRoleFiles(files, use.role, 'tasks');
  const root = path === undefined ? undefined : files.parseIf(path).root;
  const tasks = root ? readTasks(root) : [];
  const alwaysRuns = (task: Task): boolean =>
    !isInclude(task) &&
    task.action !== 'meta' &&
    [...task.blocks, task.node].every(({ entries }) =>
      entries.every(({ key }) => !/^(?:when|tags|loop|with_.*|run_once)$/.test(key)),
    );

  return !importsRoles(parent, use) && (tasks.length === 0 || tasks.some(alwaysRuns));
}

function importsRoles({ run, play }: Step, use: RoleUse): boolean {
  return linksOf(run.project, play, use).calls.some(({ isStatic }) => isStatic);
}

/**
 * Maps the start of each repeated role to the scope of its tasks, or to undefined if no host runs them again.
 * Like the two maps below, it exists once for each run of a play.
 */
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

/** For each entry of a role, whether a host has certainly got to it so far in a play. */
const earlierEntries = oncePerObject((_run: PlayRun) => new Map<string, ByHost<boolean>>());

/**
 * Records the start of a role that has no condition but the includes around it, for `unlessEntered`. This is the cheap
 * alternative to `noteRun`, since it evaluates none of the role's tasks.
 */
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
  const before = earlierRuns(run).get(describeEntry(use));
  const isOwnTask = (step: Step): step is TaskStep =>
    step.task !== undefined && step.use === use && !/^(?:import_|meta$)/.test(step.task.action);
  const hasRun = (host: string): Verdict => {
    let verdict = before?.(host) ?? 'no';
    if (verdict === 'yes') return verdict;
    for (const step of listStepsWithin(role).filter(isOwnTask)) {
      const runs = holdsForAny(
        mapIterations(step, host, (_variables, iteration) =>
          toVerdict(findDoubtsIn(step, host, iteration)),
        ),
      );
      // With `run_once`, another host may be the one that runs the task.
      if (runs === 'yes' && !hasFlag(step, 'run_once')) return runs;
      if (runs !== 'no') verdict = 'may';
    }
    return verdict;
  };
  earlierRuns(run).set(describeEntry(use), run.interpreter.sharing.share(hasRun));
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
    // If the host only may skip the role, the doubt is this new condition itself.
    return hasRun(host) === 'yes' && isMarkedAsRun ? undefined : scope.conditions.slice(-1);
  };
  const scope = withCondition(outer, { enters, reason: 'repeated role' });
  return scope;
}
