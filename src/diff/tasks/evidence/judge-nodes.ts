/**
 * Records what the comparison has found out about each task, block, role entry and play in the changed files. If every
 * host skips the tasks of an edited block, the block gets the *finding* `skipped`. Other findings are `equal` and
 * `differs`. `diff/ledger/` needs them to tell a harmless edit from one that was not checked.
 */
import { entryOf } from '../../../analysis/catalog/stops.js';
import type { Step } from '../../../analysis/traces/steps.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import type { Span } from '../../../base/source/source.js';
import type { Node } from '../../../formats/yaml/node.js';
import { joinFindings, type Finding } from '../../model/evidence.js';
import type { SideKey } from '../../model/model.js';
import type { CatalogDiff } from '../differences.js';
import { findingOf, judgeVisits, listVisits } from './visits.js';

/**
 * Goes through the `steps` of the side `key`. A *step* is one place at which a play gets to a task, role or file. Both
 * maps of the result are keyed by `findPlace`, which gives undefined for a YAML node outside the changed files:
 * - `findings`: a node that holds several steps gets the strongest of their findings. `differs` wins over `equal`, and
 *   `equal` over `skipped`.
 * - `surroundings`: the blocks, role entries and plays whose keywords a node inherits.
 *
 * `doubtful` has the skipped steps that the review lists because they may run.
 */
export function judgeNodes(
  { compared, doubtful }: { readonly compared: CatalogDiff; readonly doubtful: ReadonlySet<Step> },
  key: SideKey,
  steps: readonly Step[],
  findPlace: (span: Span) => string | undefined,
): { readonly findings: Map<string, Finding>; readonly surroundings: Map<string, Set<Node>> } {
  const findings = new Map<string, Finding>();
  const surroundings = new Map<string, Set<Node>>();
  const differing = new Set(compared.differences.map(({ calls }) => calls[key]?.step));
  // A task that changes its order with the tasks of other hosts differs too.
  for (const move of new Set(compared.differences.map(({ move }) => move)))
    if (move && 'tasks' in move) for (const task of move.tasks) differing.add(task[key]);
  /** The YAML nodes from which a step gets keywords, outermost first, and then its own node. */
  const listNodes = ({ scope, task, node }: Step): readonly Node[] => [
    ...new Set([...scope.keywords, ...(task?.blocks ?? []), node]),
  ];
  /** The places in changed files that hold a step, also through includes. */
  const listPlaces: (step: Step) => readonly string[] = oncePerObject((step: Step) => [
    ...new Set([
      ...(step.parent ? listPlaces(step.parent) : []),
      ...listNodes(step).flatMap((node) => findPlace(node) ?? []),
    ]),
  ]);
  for (const step of new Set(steps)) {
    if (listPlaces(step).length === 0) continue;
    // A *visit* is a step as it was evaluated for one host.
    const finding =
      differing.has(step) || doubtful.has(step)
        ? findingOf('differs')
        : judgeVisits(listVisits(compared, key, step));
    for (const place of listPlaces(step))
      findings.set(place, joinFindings(findings.get(place), finding));
    const nodes = listNodes(step);
    for (const [depth, node] of nodes.entries()) {
      const place = findPlace(node);
      if (place)
        for (const outer of nodes.slice(0, depth))
          memo(surroundings, place, () => new Set()).add(outer);
    }
  }
  // The entry of a role that is not installed has no steps. A made-up call with a `gap` stands for that role, and the
  // entry differs if this call does.
  for (const { calls } of compared.differences) {
    const call = calls[key];
    const entry = call?.gap && entryOf(call.gap, call.step);
    const place = entry && findPlace(entry);
    if (place) findings.set(place, findingOf('differs'));
  }
  return { findings, surroundings };
}
