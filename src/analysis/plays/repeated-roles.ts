/** Ansible runs a role once in a play, unless its entries differ or it allows duplicates. */
import { oncePerObject } from '../../base/data/memo.js';
import { listSteps } from './list-steps.js';
import type { ByHost } from './by-host.js';
import { findEntryDoubts, hasFlag, toVerdict, withCondition, noDoubts } from './conditions.js';
import { listIterations, findDoubtsIn } from './loops.js';
import { variablesAt } from './read.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { flagOf } from '../playbooks/fields.js';
import type { RoleUse } from '../playbooks/model.js';
import { describeEntry } from '../playbooks/role-entries.js';
import { findRoleFiles } from '../playbooks/roles.js';
import { linksOf } from '../playbooks/scopes.js';
import { isInclude, readTasks, type Task } from '../playbooks/tasks.js';
import { negate, lowest, type Verdict } from '../playbooks/value.js';
import type { Step, PlayRun, TaskStep, Scope, Doubts } from './trace.js';

/** Roles that depend on each other in many ways are entered this often, unless they allow duplicates. */
const maxRepeats = 8;

/** Whether the tasks of a role run at this entry, or undefined if not even its dependencies need to be entered again. */
export type RepeatTest = (parent: Step, use: RoleUse, isPlain: boolean) => Verdict | undefined;

/** `isPlain` says that every host of the play gets to the entry. */
export function createRepeatTest(): RepeatTest {
  const counts = new Map<RoleUse, number>();
  const firsts = new Map<string, boolean>();
  return (parent, use, isPlain) => {
    if (use.args !== undefined && flagOf(nodeAt(use.args, 'allow_duplicates')) !== false)
      return 'yes';
    const count = (counts.get(use) ?? 0) + 1;
    counts.set(use, count);
    const key = describeEntry(use);
    const wasPlain = firsts.get(key);
    firsts.set(key, isPlain || wasPlain === true);
    if (wasPlain === undefined || allowsDuplicates(parent, use)) return 'yes';
    if (count > maxRepeats) return undefined;
    return wasPlain && isPlain && countsAsRun(parent, use) ? 'no' : 'may';
  };
}

export function allowsDuplicates({ run }: Step, { role }: RoleUse): boolean {
  const { files } = run.interpreter.project;
  const [path] = findRoleFiles(files, role, 'meta');
  const meta = path && files.parseIf(path, (text) => text.includes('allow_duplicates')).root;
  return meta !== '' && flagOf(nodeAt(meta, 'allow_duplicates')) === true;
}

/** A role counts as run once one of its tasks has. The roles that it imports run again in any case. */
function countsAsRun({ run, play }: Step, use: RoleUse): boolean {
  const { project } = run.interpreter;
  const [path] = findRoleFiles(project.files, use.role, 'tasks');
  const root = path === undefined ? undefined : project.files.parseIf(path).root;
  const tasks = root ? readTasks(root) : [];
  const alwaysRuns = (task: Task): boolean =>
    !isInclude(task) &&
    task.action !== 'meta' &&
    [...task.blocks, task.node].every(({ entries }) =>
      entries.every(({ key }) => !/^(?:when|tags|loop|with_.*|run_once)$/.test(key)),
    );

  return !importsRoles({ run, play }, use) && (tasks.length === 0 || tasks.some(alwaysRuns));
}

function importsRoles({ run, play }: Pick<Step, 'run' | 'play'>, use: RoleUse): boolean {
  return linksOf(run.interpreter.project, play, use).calls.some(({ isStatic }) => isStatic);
}

/** The entries of roles that a play has had before, each with the scope of its tasks if a host may run them again. */
const repeats = oncePerObject((_run: PlayRun) => new Map<Step, Scope | undefined>());

export function noteRepeat(role: Step, scope: Scope | undefined): void {
  repeats(role.run).set(role, scope);
}

/** The starts of the roles with tasks that a host gets to, and skips because it has run them. */
export function listSkippedRoles(run: PlayRun, host: string): readonly Step[] {
  const { files } = run.interpreter.project;
  return [...repeats(run)].flatMap(([role, scope]) =>
    role.use !== undefined &&
    findRoleFiles(files, role.use.role, 'tasks', role.use.args).length > 0 &&
    findEntryDoubts(role, host) !== undefined &&
    (scope === undefined || findEntryDoubts({ scope }, host) === undefined)
      ? role
      : [],
  );
}

/** For each entry of a role, whether a host has certainly got to it so far in a play. */
const earlierEntries = oncePerObject((_run: PlayRun) => new Map<string, ByHost<boolean>>());

/** Takes the start of a role that only includes guard. Unlike `noteRun`, it evaluates none of its tasks. */
export function noteEntry(step: Step, use: RoleUse): void {
  const [entries, key] = [earlierEntries(step.run), describeEntry(use)];
  const before = entries.get(key);
  // Every later entry shares the doubt whether the host is in the play.
  const hasEntered = (host: string): boolean =>
    before?.(host) === true ||
    findEntryDoubts(step, host)?.every(({ depth }) => depth === 0) === true;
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

/** Takes the start of a role whose steps are complete. */
export function noteRun({ run, time, until }: Step, use: RoleUse): void {
  const before = earlierRuns(run).get(describeEntry(use));
  const first = run.steps[0]?.time ?? 0;
  const hasRun = (host: string): Verdict => {
    let verdict = before?.(host) ?? 'no';
    const steps =
      verdict === 'yes' ? [] : listSteps(run.steps.slice(time - first, until - first), () => true);
    for (const step of steps) {
      if (
        step.task === undefined ||
        step.use !== use ||
        /^(?:import_|meta$)/.test(step.task.action)
      )
        continue;
      const own = runsAnyItem(step as TaskStep, host);
      if (own === 'yes' && !hasFlag(step, 'run_once')) return own;
      if (own !== 'no') verdict = 'may';
    }
    return verdict;
  };
  earlierRuns(run).set(describeEntry(use), run.interpreter.sharing.share(hasRun));
}

function runsAnyItem(step: TaskStep, host: string): Verdict {
  const iterations = listIterations(step, variablesAt({ step, host }));
  return negate(
    iterations.map((one) => negate(toVerdict(findDoubtsIn(step, host, one)))).reduce(lowest, 'yes'),
  );
}

/** The scope of a role that a host skips if it has run one of its tasks before. */
export function unlessRun(parent: Step, outer: Scope, use: RoleUse): Scope {
  const hasRun = earlierRuns(parent.run).get(describeEntry(use));
  if (hasRun === undefined) return withCondition(outer, { reason: 'repeated role' });
  // In the newest versions, `--skip-tags` can also skip the step that marks a role as run.
  const skipTags = parent.run.interpreter.flags?.skipTags ?? [];
  const isMarked =
    !importsRoles(parent, use) && !skipTags.some((tag) => tag === 'always' || tag === 'tagged');
  const enters = (host: string): Doubts => {
    if (hasRun(host) === 'no') return noDoubts;
    return hasRun(host) === 'yes' && isMarked ? undefined : scope.conditions.slice(-1);
  };
  const scope = withCondition(outer, { enters, reason: 'repeated role' });
  return scope;
}
