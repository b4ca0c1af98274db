/** Pairs the tasks of a play on both sides, and keeps one pair for each way in which they can see some variables. */
import { itemAt } from '../../base/data/arrays.js';
import { describeView } from '../../analysis/questions/plays/alike-steps.js';
import { endOf, isWork, type Step, type Way } from '../../analysis/questions/plays/steps.js';
import { readsIn } from '../../analysis/playbooks/file-reads.js';
import { oncePerObject } from '../../base/data/memo.js';
import { textAt } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { collectFromNodes } from '../../formats/yaml/walk.js';
import { mapBoth, type Both } from '../both.js';
import { pairBy } from './pair-plays.js';
import type { PlaySide } from './play-side.js';

interface Interest {
  readonly names: readonly string[];
  /**
   * Whether a task that only sets or includes something can read one of the variables. A default that `set_fact`
   * replaces before any task reads it is not compared.
   */
  readonly mayRead: (step: Step, words: readonly string[]) => boolean;
  /** The steps that stand for the tasks outside roles. */
  readonly starts: () => Both<Step>;
}

/** `ways` have all steps, the start of the play first. A file that is not parsed stands for its tasks. */
export function pairSteps(
  sides: Both<PlaySide>,
  ways: Both<Way>,
  { names, mayRead, starts }: Interest,
): readonly Both<Step>[] {
  const walks = mapBoth(ways, ({ steps }) => listSeeing(steps));
  const pairs = pairBy(walks, [
    (step, key) => `${wayDescriber(sides[key])(step)}\n${describeNode(step.node)}`,
    (step, key) => `${wayDescriber(sides[key])(step)}\n${outline(step)}`,
    (step) => `${step.kind} ${describeNode(step.node)}`,
    ({ kind, use, path = '' }, key) =>
      kind === 'task' ? key : `${kind} ${use?.role.name ?? ''} ${sides[key].identify(path)}`,
  ]);
  const does = (step: Step): boolean => isWork(step) || step.kind === 'file';
  const working = new Set(
    [walks.old, walks.new].flatMap((steps) => steps.filter(does).map(({ use }) => use)),
  );
  const seen = new Set<string>();
  const isNew = (pair: Both<Step>): boolean => {
    const { old, new: current } = mapBoth(
      pair,
      (step, key) => `${ways[key].isCertain(step)} ${viewDescriber(names)(step)}`,
    );
    return seen.size < seen.add(`${old}\n${current}`).size;
  };
  const chosen = pairs.flatMap(({ old, new: current }): Both<Step> | [] => {
    const step = current ?? old;
    if (step === undefined) return [];
    // A role that only one side uses is compared with the tasks around it on the other.
    if (old === undefined || current === undefined)
      return step.kind === 'role' ? { old: old ?? starts().old, new: current ?? starts().new } : [];
    const pair = { old, new: current };
    const sees =
      step.kind === 'role'
        ? !working.has(step.use)
        : does(step) || mayRead(step, listWords(step.node));
    return sees && isNew(pair) ? pair : [];
  });
  const last = walks.new.findLast(({ kind }) => kind !== 'role');
  const isOpen =
    last === undefined || !does(last) || !chosen.some((pair) => pair.new.use === undefined);
  return isOpen ? [...chosen, mapBoth(ways, ({ steps }) => endOf(itemAt(steps, 0).run))] : chosen;
}

function listSeeing(steps: readonly Step[]): readonly Step[] {
  const parsed = new Set(steps.map(({ parent }) => parent));
  return steps.filter(
    (step) => step.kind === 'role' || step.kind === 'task' || (step.postponed && !parsed.has(step)),
  );
}

/** Outside roles, every variable counts, because templates are followed there. */
const viewDescriber = oncePerObject((names: readonly string[]) =>
  oncePerObject((step: Step): string =>
    step.use === undefined
      ? `play ${step.isHandler} ${describeView(step, undefined)}`
      : `${step.isHandler} ${describeView(step, names)}`,
  ),
);

const listWords = oncePerObject((node: Node): readonly string[] => [...readsIn(node).words()]);

/** The roles and files that lead to a step. */
const wayDescriber = oncePerObject(({ identify }: PlaySide): ((step: Step) => string) => {
  const describe = oncePerObject(({ parent, kind, path, use }: Step): string => {
    const outer = parent === undefined ? '' : describe(parent);
    if (kind === 'role') return `${outer} ${use?.role.name ?? ''}`;
    return path === undefined ? outer : `${outer} ${identify(path)}`;
  });
  return describe;
});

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
