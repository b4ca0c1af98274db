/** Pairs the tasks of a play on both sides, and keeps one pair for each way in which they can see some variables. */
import { readsIn } from '../../../ansible/playbooks/file-reads.js';
import type { Project, RoleUse } from '../../../ansible/playbooks/model.js';
import { listInside, type VarsSource } from '../../../ansible/playbooks/role-order.js';
import { listAssigned } from '../../../ansible/playbooks/tasks.js';
import { isWork } from '../../../ansible/plays/earlier-steps.js';
import type { Step } from '../../../ansible/plays/run.js';
import { endOfPlay } from '../../../ansible/plays/steps.js';
import { listInherited } from '../../../ansible/plays/task-vars.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { textAt } from '../../../base/source/source.js';
import type { Node } from '../../../formats/yaml/node.js';
import { collectFromNodes } from '../../../formats/yaml/walk.js';
import { mapBoth, type Both } from '../both.js';
import { pairBy } from './pair-scopes.js';
import type { PlaySide } from './play-side.js';
import { readMaps } from './task-effects.js';

/** Whether a task that only sets or includes something can read one of the variables. */
type ReadTest = (step: Step, words: readonly string[]) => boolean;

/** `walks` have all steps, the start of the play first. */
export function pairSteps(
  sides: Both<PlaySide>,
  walks: Both<readonly Step[]>,
  names: ReadonlySet<string>,
  mayRead: ReadTest,
): readonly Both<Step>[] {
  const states = mapBoth(walks, (steps, key) =>
    listStates(sides[key].plays().project, steps, names),
  );
  const wayOf = mapBoth(sides, wayDescriber);
  const pairs = pairBy(
    mapBoth(states, (own) => [...own.keys()]),
    [
      (step, key) => `${wayOf[key](step)}\n${describeNode(step.node)}`,
      (step, key) => `${wayOf[key](step)}\n${outline(step)}`,
      (step) => `${step.kind} ${describeNode(step.node)}`,
    ],
  );
  const working = new Set(
    [walks.old, walks.new].flatMap((steps) => steps.filter(isWork).map(({ use }) => use)),
  );
  const seen = new Set<string>();
  const isNew = (pair: Both<Step>): boolean => {
    const key = `${states.old.get(pair.old) ?? ''} ${states.new.get(pair.new) ?? ''}`;
    return seen.size < seen.add(key).size;
  };
  const chosen = pairs.flatMap(({ old, new: current }): Both<Step> | [] => {
    const step = current ?? old;
    if (step === undefined) return [];
    // A role that only one side uses is compared with the tasks around it on the other.
    if (old === undefined || current === undefined) {
      const around = mapBoth(walks, ([start = step]) => start);
      return step.kind === 'role' ? { old: old ?? around.old, new: current ?? around.new } : [];
    }
    const sees = step.task
      ? isWork(step) || mayRead(step, listWords(step.node))
      : step.kind === 'role' && !working.has(step.use);
    const pair = { old, new: current };
    return sees && isNew(pair) ? pair : [];
  });
  const [oldStart, newStart] = [walks.old[0], walks.new[0]];
  if (oldStart === undefined || newStart === undefined) return chosen;
  const last = walks.new.findLast(({ task }) => task !== undefined);
  const isOpen =
    last === undefined || !isWork(last) || !chosen.some((pair) => pair.new.use === undefined);
  const ends = mapBoth({ old: oldStart, new: newStart }, ({ play }, key) =>
    endOfPlay(sides[key].plays().project, play),
  );
  return isOpen ? [...chosen, ends] : chosen;
}

const listWords = oncePerObject((node: Node): readonly string[] => [...readsIn(node).words()]);

/** Steps with the same text see the same. Outside roles, every variable counts, because templates are followed there. */
function listStates(
  project: Project,
  steps: readonly Step[],
  names: ReadonlySet<string>,
): ReadonlyMap<Step, string> {
  const numbers = new Map<unknown, number>();
  const numberOf = (item: unknown): number => memo(numbers, item, () => numbers.size);
  const hasName = (source: VarsSource): boolean =>
    readMaps(project, source).some(({ entries }) => entries.some(({ key }) => names.has(key)));
  const roles = new Map<RoleUse, string>();
  const describeRole = (step: Step): string =>
    (Object.values(listInside(project, step)).flat() as readonly VarsSource[])
      .filter(hasName)
      .map(({ from, kind }) => `${kind} ${numberOf(from)}`)
      .join();
  const states = new Map<Step, string>();
  let [setters, allSetters] = [0, 0];
  for (const step of steps) {
    const { task, use, kind, isOutOfOrder } = step;
    if (kind === 'role' && use !== undefined) roles.set(use, describeRole(step));
    if (task === undefined && kind !== 'role') continue;
    const { vars, params } = listInherited(step);
    const given = [...vars, ...params].filter((source) => use === undefined || hasName(source));
    const place = use === undefined ? `play ${allSetters}` : roles.get(use);
    states.set(
      step,
      [setters, isOutOfOrder, place, ...given.map(({ from }) => numberOf(from))].join(),
    );
    if (task === undefined || isWork(step) || task.action.endsWith('_tasks')) continue;
    allSetters++;
    const setsOthers =
      task.action === 'set_fact' &&
      !listAssigned(task).some(({ key }) => names.has(key) || key.includes('{'));
    if (!setsOthers) setters++;
  }
  return states;
}

/** The roles and files that lead to a step. */
function wayDescriber({ identify }: PlaySide): (step: Step) => string {
  const describe = oncePerObject(({ parent, kind, path, use }: Step): string => {
    const outer = parent === undefined ? '' : describe(parent);
    if (kind === 'role') return `${outer} ${use?.role.name ?? ''}`;
    return path === undefined ? outer : `${outer} ${identify(path)}`;
  });
  return describe;
}

/** What a task does, without its `vars`. */
const describeNode = oncePerObject((node: Node): string =>
  collectFromNodes(
    node.kind === 'map'
      ? [{ ...node, entries: node.entries.filter(({ key }) => key !== 'vars') }]
      : [node],
    (own, entry) =>
      `${entry?.key ?? ''}:${own.kind === 'map' || own.kind === 'list' ? '' : textAt(own)}`,
  ).join('\n'),
);

function outline({ node, task }: Step): string {
  const keys = task?.node.entries.map(({ key, value }) => (key === 'name' ? textAt(value) : key));
  return keys?.filter((key) => key !== 'vars').join() ?? node.kind;
}
