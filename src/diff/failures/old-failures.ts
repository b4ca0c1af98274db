/**
 * Decides whether a task that fails on the new side would have failed before too, so that the change is not to blame.
 * That is so in three cases:
 *
 * - Its old version failed on this host in the same way.
 * - It only lacks variables without which the playbook could not run before. If an old task already needed
 *   `-e version=…`, a new task that reads `version` breaks nothing.
 * - The host is new to a task that failed on all its earlier hosts.
 *
 * A `Call` is one use of a module on one host, and its `fault` says why it fails.
 */
import { join } from 'node:path';
import { describeFault } from '../../analysis/catalog/faults/describe-fault.js';
import type { Fault } from '../../analysis/catalog/faults/model.js';
import type { Call } from '../../analysis/catalog/model.js';
import { asksFor } from '../../analysis/names/expectations.js';
import { listLoadedParents, type Project } from '../../analysis/playbooks/model.js';
import { isEncrypted } from '../../analysis/playbooks/project-files.js';
import { walkOutsideRoles } from '../../analysis/playbooks/project-walk.js';
import { findGivenValue } from '../../analysis/traces/given-value.js';
import { classifyPath } from '../../ansible/files/path-kind.js';
import { oncePerObject } from '../../base/data/memo.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import type { PlaySide } from '../plays/play-side.js';
import { toNameScope } from '../plays/side-users.js';
import type { MissingName } from '../model/task-changes.js';
import type { FaultyCall } from '../tasks/differences.js';
import { unite } from '../model/lists.js';
import type { Both } from '../model/both.js';

/**
 * `names` are the undefined variables of the call that its play does not *ask for*, with `mandatory` or an assertion.
 */
export function failedBefore(
  sides: Both<PlaySide>,
  faulty: FaultyCall,
  names: readonly MissingName[],
): boolean {
  const isExcused = ({ name }: MissingName): boolean =>
    oldRunLackedName(faulty, name) || servesOtherEnvironment(sides.new, faulty, name);
  return (
    isExcusedByOldCall(sides.old, faulty) ||
    (names.length > 0 && names.every(isExcused)) ||
    joinsTaskThatAlwaysFailed(faulty)
  );
}

/**
 * The fault of an old call, if it stopped at least the runs that the `current` fault stops. A fault is *caught* if the
 * host may go on, as with `ignore_errors`, and *conditional* if only a run decides whether the task is reached.
 */
function findSeriousFault({ fault }: Call, current: Fault): Fault | undefined {
  const isAsSerious =
    fault !== undefined &&
    !fault.isCaught &&
    (fault.isCertain || fault.kind === 'missing source') &&
    (current.isConditional || !fault.isConditional);
  return isAsSerious ? fault : undefined;
}

/**
 * A task with such a fault may have worked for its owners: with another version of Ansible (`wrong word` is an unknown
 * module, argument or filter), with other values, or after a build. It excuses only the very same fault.
 */
const mayHaveWorked: ReadonlySet<Fault['kind']> = new Set([
  'wrong word',
  'false assertion',
  'missing source',
]);

/** Whether the old version of the call has failed too, in a way that excuses the new fault. */
function isExcusedByOldCall(side: PlaySide, { fault, old }: FaultyCall): boolean {
  const oldFault = old && findSeriousFault(old, fault);
  if (old === undefined || oldFault === undefined) return false;
  if (mayHaveWorked.has(oldFault.kind)) return keyOfFault(oldFault) === keyOfFault(fault);
  // The old call was broken by something other than a missing variable, which excuses any fault.
  if (oldFault.missingNames.length === 0) return true;
  // The old call only lacked variables, and may have worked with `-e`. That excuses no fault of another sort.
  if (fault.missingNames.length === 0) return false;
  // If the play asked for all those variables, its users supplied them, and the call did work.
  return oldFault.missingNames.some((name) => !asksFor(toNameScope(side), old.step.run, name));
}

/**
 * Whether the playbook could not run on the host without this name before, as when one more task reads a value of `-e`.
 */
function oldRunLackedName({ host, fault, oldCalls }: FaultyCall, name: string): boolean {
  return oldCalls.listMentioning(host, name).some((old) => {
    const oldFault = findSeriousFault(old, fault);
    return oldFault?.kind === 'expression' && oldFault.missingNames.includes(name);
  });
}

/**
 * Whether another environment, such as production beside staging, may set the name, and the playbook is meant only for
 * that one. The sign is that the old playbook already lacked one of that environment's variables:
 *
 *     db_host: db1    # production/group_vars/all.yml; on staging, an old task already failed without it
 *     db_port: 5432   # in the same file; a new task that lacks it on staging is excused
 */
function servesOtherEnvironment(side: PlaySide, faulty: FaultyCall, name: string): boolean {
  const { host, call } = faulty;
  const { names, hasVault } = readOtherEnvironments(call.step.run.project);
  // Nothing sets the other name for this host, an old task failed without it, and the play does not ask for it.
  const wasLackedHere = (other: string): boolean =>
    findGivenValue(call.step, host, other) === undefined &&
    oldRunLackedName(faulty, other) &&
    !asksFor(toNameScope(side), call.step.run, other);
  return (
    (names.includes(name) || (hasVault && name.startsWith('vault_'))) && names.some(wasLackedHere)
  );
}

/**
 * The names in the `group_vars` of other inventories, and whether any of their files is encrypted. These are the
 * folders that lie beside neither this inventory nor a playbook, apart from those of tests.
 */
const readOtherEnvironments = oncePerObject((project: Project) => {
  const { files, root } = project;
  const loadedFolders = listLoadedParents(project);
  const paths = walkOutsideRoles(files.all, root)
    .varsParents.filter((parent) => !loadedFolders.includes(parent))
    .flatMap((parent) => files.listFiles(join(parent, 'group_vars')))
    .filter((path) => !classifyPath(project, path).isTest);
  const plain = paths.filter((path) => !isEncrypted(files, path));
  const entries = plain.flatMap((path) => entriesOf(files.parseIf(path).root));
  return {
    names: unite(entries, ({ key }) => key),
    hasVault: plain.length < paths.length,
  };
});

/**
 * Whether a host or an item joins a task that has failed in the same way wherever it ran. A renamed host is such a
 * host.
 */
function joinsTaskThatAlwaysFailed({ fault, old, findOldStop, oldCalls }: FaultyCall): boolean {
  // The host made no such call before, so the old version of the task is evaluated for the hosts that did run it.
  // `listByWitness` gives the calls of each of those hosts.
  const oldTask = old === undefined ? findOldStop() : undefined;
  if (oldTask === undefined) return false;
  const callWithSameFault = listCommonFaults(oldCalls.listByWitness(oldTask)).get(
    keyOfFault(fault),
  );
  return (
    callWithSameFault !== undefined && findSeriousFault(callWithSameFault, fault) !== undefined
  );
}

/** For each fault that all of these hosts have, one call with it. */
const listCommonFaults = oncePerObject(
  (byHost: readonly (readonly Call[])[]): ReadonlyMap<string, Call> => {
    const [first = [], ...others] = byHost.map(
      (calls) =>
        new Map(calls.flatMap((call) => (call.fault ? [[keyOfFault(call.fault), call]] : []))),
    );
    return new Map([...first].filter(([key]) => others.every((faults) => faults.has(key))));
  },
);

/** Equal for faults that are alike. */
function keyOfFault(fault: Fault): string {
  // A new file with a similar name changes the advice, but not the fault.
  if (fault.kind === 'missing source') return fault.message;
  return fault.missingNames.length > 0 ? fault.missingNames.join() : describeFault(fault);
}
