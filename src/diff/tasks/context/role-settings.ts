/**
 * Finds the settings that a change gives an installed role whose tasks start to run: the parameters and `vars` of its
 * entry or task, and the changed variables of its play. The tasks of such a role are folded, so they show no value.
 */
import { madeUpCall } from '../../../analysis/questions/catalog/make-call.js';
import type { Call } from '../../../analysis/questions/catalog/model.js';
import { listChain, type Step } from '../../../analysis/questions/plays/steps.js';
import { keyOfValue } from '../../../analysis/playbooks/nodes.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../../base/data/memo.js';
import { entriesOf } from '../../../formats/yaml/look-up.js';
import type { Node } from '../../../formats/yaml/node.js';
import type { Change } from '../../model/model.js';
import type { CatalogDiff, Difference } from '../differences.js';
import type { Edits } from '../reach/edits.js';
import { findOldStarts, findPlayVariables, type PlayVariables } from './play-variables.js';

/** The roles whose tasks start to run. Their values may be secrets. */
export interface AddedRoles {
  /** Maps the start of each role to the differences of its new calls, with those of the roles inside it. */
  readonly differences: ReadonlyMap<Step, readonly Difference[]>;
  /** For the roles that their play had before, and of which only more tasks run: maps the new start to the old one. */
  readonly oldStarts: ReadonlyMap<Step, Step | undefined>;
  readonly playVariables: PlayVariables;
  /** The names of all parameters and `vars`. */
  readonly names: readonly string[];
}

/** The variables in `listed` are left out, because the review shows them already. */
export function findAddedRoles(
  compared: CatalogDiff,
  edits: Edits,
  listed: readonly Change[],
): AddedRoles {
  const editedPaths = new Set(edits.files.map(({ paths }) => paths.new));
  const isInEditedFile = oncePerObject(({ run, node }: Step) =>
    editedPaths.has(run.interpreter.project.files.system.realPath(node.source.path)),
  );
  const differences = new Map<Step, Difference[]>();
  for (const difference of compared.differences)
    for (const start of listStarts(difference).filter(isInEditedFile))
      memo(differences, start, () => []).push(difference);
  const ofRoles = [...differences].flatMap(([start, ofRole]) => standForRole(start, ofRole));
  const isGiven = ({ step }: Call, name: string): boolean => readGiven(step).has(name);
  return {
    differences,
    oldStarts: new Map(
      [...differences.keys()].map((start) => [start, findOldStart(compared, start)]),
    ),
    playVariables: findPlayVariables(compared, edits, listed, { differences: ofRoles, isGiven }),
    names: [...differences.keys()].flatMap((start) => [...readGiven(start).keys()]),
  };
}

/** Undefined unless the old side of the play starts the role at least as often as the new side. */
function findOldStart(compared: CatalogDiff, start: Step): Step | undefined {
  const { run, use } = start;
  const listStartsIn = (steps: readonly Step[] = []): readonly Step[] =>
    steps.filter((step) => step.kind === 'role' && step.use?.role.name === use?.role.name);
  const old = listStartsIn(findOldStarts(compared).get(run)?.run.steps);
  const current = listStartsIn(run.steps);
  if (old.length < current.length) return undefined;
  const text = keyOfValue(start.node);
  return (
    old.find(({ node }) => keyOfValue(node) === text) ?? old[Math.max(0, current.indexOf(start))]
  );
}

/** The starts of the roles around a call that only the new side makes, outermost first. */
export function listStarts({ calls }: Difference): readonly Step[] {
  return calls.old || !calls.new
    ? []
    : listChain(calls.new.step).filter(({ kind }) => kind === 'role');
}

export const readGiven = oncePerObject(({ use }: Step): ReadonlyMap<string, Node> => {
  const entries = [...(use?.vars ?? []), use?.params].flatMap((map) => entriesOf(map));
  return new Map(entries.map(({ key, value }) => [key, value]));
});

/** One difference for each host that did not run the role before. Its made-up call stands for the whole role. */
function standForRole(step: Step, differences: readonly Difference[]): readonly Difference[] {
  const named = {
    step,
    span: step.node,
    role: undefined,
    name: undefined,
    module: 'role',
    tags: [],
  };
  const calls = { old: undefined, new: madeUpCall(named, {}) };
  const byHost = groupedBy(
    differences.filter(({ isOfRole }) => isOfRole),
    ({ host }) => host,
  );
  return Array.from(byHost.values(), ([first]) => ({ ...first, calls }));
}
