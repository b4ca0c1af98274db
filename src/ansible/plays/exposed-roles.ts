/** Whether a role that is added while a play runs is there for a step. Whichever host adds it exposes it to all. */
import { once } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Project, RoleUse } from '../playbooks/model.js';
import { linksOf } from '../playbooks/scopes.js';
import { listOwn, type EarlierStep } from './earlier-steps.js';
import { isIncluded, listTurns } from './rounds.js';
import { listLeading, type Reach, type Run, type Step } from './run.js';
import { hasTemplatedName } from './steps.js';
import { walkForAll, type StepFilter } from './walk-steps.js';

const roleCalls: StepFilter = {
  test: (text) => /(?:include|import)_role/.test(text),
  accepts: ({ task }) => task?.action.endsWith('_role') === true,
};

/** The function takes an `include_role` with `public`, or an `import_role` below an include. */
export function exposureTest(run: Run, anyHost: Run, step: Step): (call: RoleUse) => Reach {
  const { project } = run;
  const [ofHost, ofAnyHost] = [
    once(() => listOwn(run, step, roleCalls)),
    once(() => listOwn(anyHost, step, roleCalls)),
  ];
  const hasCertainly = ({ step: call, isCertain }: EarlierStep): boolean =>
    isCertain && !hasTemplatedName(call) && listTurns(run, call).some((turn) => turn.isCertain);
  const isLaterForAll = (task: Node): boolean => {
    // No host reaches a task of the playbook itself earlier than another.
    const isSameForAll =
      task.source === step.play.node.source ||
      walkForAll(project, step.play, roleCalls) !== undefined;
    const { steps, unordered, gaps } = isSameForAll ? { ...ofHost(), gaps: [] } : ofAnyHost();
    return unordered.length + gaps.length === 0 && steps.every((own) => own.step.node !== task);
  };
  return ({ node: task, how }) => {
    // Ansible loads an import with the included file or role, before the first task of that.
    const around = how === 'import_role' ? listLeading(step).filter(isIncluded) : [];
    if (around.some(({ path }) => path === task.source.path)) return 'yes';
    const own = ofHost().steps.filter((each) => each.step.node === task);
    if (own.length > 0) return own.some(hasCertainly) ? 'yes' : 'may';
    return !around.some((included) => mayImport(project, included)) && isLaterForAll(task)
      ? 'no'
      : 'may';
  };
}

function mayImport(project: Project, { path, play, use }: Step): boolean {
  if (path !== undefined)
    return project.files.readIf(path, (text) => text.includes('import_')) !== undefined;
  const { calls, entries } = linksOf(project, play, use);
  return calls.length + entries.length > 0;
}
