/** When a role is added while a play runs, as a step sees it. Whichever host adds it exposes it to all. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { once } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Play, Project, RoleUse } from '../playbooks/model.js';
import { linksOf } from '../playbooks/scopes.js';
import { listOwn, type EarlierStep, type EarlierSteps } from './earlier-steps.js';
import { isIncluded, listTurns } from './rounds.js';
import { listLeading, type Run, type Step } from './run.js';
import { hasTemplatedName } from './steps.js';
import { walkForAll, type StepFilter } from './walk-steps.js';

export interface Exposure {
  /** Begins with that of the task which adds the role. The role that is added last wins. */
  readonly position: Step['position'];
  readonly isCertain: boolean;
}

/** Takes an `include_role` with `public`, or an `import_role` below an include. */
export type ExposureLister = (call: RoleUse) => readonly Exposure[];

const atAnyTime: Exposure = { position: [Infinity], isCertain: false };

export const listUnknownExposure: ExposureLister = () => [atAnyTime];

const roleCalls: StepFilter = {
  test: (text) => /(?:include|import)_role/.test(text),
  accepts: ({ task }) => task?.action.endsWith('_role') === true,
};

export function exposureLister(run: Run, anyHost: Run, step: Step): ExposureLister {
  const { project } = run;
  const [ofHost, ofAnyHost, ofPlay] = [
    once(() => indexCalls(run, step)),
    once(() => indexCalls(anyHost, step)),
    once(() => indexCalls(run, step.play)),
  ];
  const hasCertainly = ({ step: call, isCertain }: EarlierStep): boolean =>
    isCertain && !hasTemplatedName(call) && listTurns(run, call).some((turn) => turn.isCertain);
  const listByOthers = (task: Node): readonly Exposure[] => {
    // No host reaches a task of the playbook itself earlier than another.
    const isSameForAll =
      task.source === step.play.node.source ||
      walkForAll(project, step.play, roleCalls) !== undefined;
    const { byTask, unordered, gaps } = isSameForAll ? { ...ofHost(), gaps: [] } : ofAnyHost();
    return unordered.length + gaps.length > 0
      ? [atAnyTime]
      : (byTask.get(task) ?? []).map((own) => exposureOf(own.step, false));
  };
  // An include around the step has also loaded the imports that come later.
  const listLoaded = (task: Node, included: Step, isCertain: boolean): readonly Exposure[] => {
    const start = included.parent?.position.join();
    const imports = (ofPlay().byTask.get(task) ?? [])
      .map((own) => own.step)
      .filter((own) => findAdding(own)?.position.join() === start);
    return (imports.length > 0 ? imports : [included]).map((own) => exposureOf(own, isCertain));
  };
  return ({ node: task, how }) => {
    const around = how === 'import_role' ? listLeading(step).filter(isIncluded) : [];
    const loaded = around.filter(({ path }) => path === task.source.path);
    const own = [
      ...(ofHost().byTask.get(task) ?? []).map((each) => exposureOf(each.step, hasCertainly(each))),
      ...loaded.flatMap((included) => listLoaded(task, included, true)),
    ];
    if (own.length > 0) return own;
    const importing = around.filter((included) => mayImport(project, included));
    return [
      ...importing.flatMap((included) => listLoaded(task, included, false)),
      ...listByOthers(task),
    ];
  };
}

function indexCalls(
  run: Run,
  part: Step | Play,
): EarlierSteps & { readonly byTask: ReadonlyMap<Node, readonly EarlierStep[]> } {
  const calls = listOwn(run, part, roleCalls);
  return { ...calls, byTask: groupedBy(calls.steps, (own) => own.step.node) };
}

/** Ansible loads an import with the included file or role, before the first task of that. */
function findAdding(step: Step): Step | undefined {
  return step.task?.action === 'include_role'
    ? step
    : listLeading(step).findLast(isIncluded)?.parent;
}

/**
 * The roles that one task adds come before the steps below that task, hence `-1`. Each of them follows the roles
 * that it imports, hence `Infinity`.
 */
function exposureOf(step: Step, isCertain: boolean): Exposure {
  const start = findAdding(step)?.position ?? [];
  return { position: [...start, -1, ...step.position, Infinity], isCertain };
}

function mayImport(project: Project, { path, play, use }: Step): boolean {
  if (path !== undefined)
    return project.files.readIf(path, (text) => text.includes('import_')) !== undefined;
  const { calls, entries } = linksOf(project, play, use);
  return calls.length + entries.length > 0;
}
