/** Ansible runs a role once in a play, unless its entries differ or it allows duplicates. */
import { nodeAt } from '../../formats/yaml/look-up.js';
import { flagOf } from '../playbooks/fields.js';
import type { RoleUse } from '../playbooks/model.js';
import { describeEntry } from '../playbooks/role-entries.js';
import { findRoleFiles } from '../playbooks/roles.js';
import { linksOf } from '../playbooks/scopes.js';
import { isInclude, readTasks, type Task } from '../playbooks/tasks.js';
import type { Verdict } from '../playbooks/value.js';
import type { Step } from './trace.js';

/** Roles that depend on each other in many ways are entered this often, unless they allow duplicates. */
const maxRepeats = 8;

/** Whether the tasks of a role run at this entry, or undefined if not even its dependencies need to be entered again. */
export type RepeatTest = (parent: Step, use: RoleUse, isPlain: boolean) => Verdict | undefined;

/** `isPlain` says that every host of the play gets to the entry. */
export function createRepeatTest(): RepeatTest {
  const counts = new Map<RoleUse, number>();
  const firsts = new Map<string, boolean>();
  return (parent, use, isPlain) => {
    if (use.args !== undefined) return 'yes';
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

function allowsDuplicates({ run }: Step, { role }: RoleUse): boolean {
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
  const imports = linksOf(project, play, use).calls.some(({ isStatic }) => isStatic);
  return !imports && (tasks.length === 0 || tasks.some(alwaysRuns));
}
