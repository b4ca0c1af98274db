/**
 * Finds the settings that a change gives an installed role whose tasks start to run: the parameters and `vars` of its
 * entry or task, and the changed variables of its play. The tasks of such a role are folded, so they show no value.
 */
import { madeUpCall } from '../../analysis/questions/catalog/make-call.js';
import type { Call } from '../../analysis/questions/catalog/model.js';
import { listChain, type Step } from '../../analysis/questions/plays/steps.js';
import { keyOfValue } from '../../analysis/playbooks/nodes.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, oncePerObject } from '../../base/data/memo.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { mapBoth } from '../both.js';
import { line, type ChangeLine } from '../change-line.js';
import type { Change } from '../model.js';
import { listExposedSides } from '../publish/publicity.js';
import type { Publicity } from '../publish/publish-lines.js';
import { mayBePrivate, publishSettings } from '../publish/publish-written.js';
import type { RoleSettings } from '../task-changes.js';
import { toReader, withPrivateReads } from './call-inputs.js';
import { inputsOfArguments } from './describe-calls.js';
import type { CatalogDiff, Difference } from './differences.js';
import type { Edits } from './edits.js';
import {
  findOldStarts,
  describePlayVariables,
  findPlayVariables,
  type PlayVariables,
} from './play-variables.js';

/** The roles whose tasks start to run. Their values may be secrets, so only `describeSettings` may print them. */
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

/** Returns a function that gives the settings of the roles around a new call. They are the same for all hosts. */
export function describeSettings(
  compared: CatalogDiff,
  { differences, oldStarts, playVariables }: AddedRoles,
  publicity: Publicity,
): (difference: Difference) => readonly RoleSettings[] {
  const withVariables = groupedBy(playVariables, ([{ calls }]) => calls.new?.step);
  const describeRole = oncePerObject((start: Step): RoleSettings | [] => {
    const ofRole = differences.get(start);
    const host = ofRole?.[0]?.host;
    if (ofRole === undefined || host === undefined) return [];
    // A role with `no_log` hides all its settings.
    const isSecret = mayBePrivate(start)
      ? () => true
      : withPrivateReads(publicity, ofRole).isSecret;
    const ofPlay = (withVariables.get(start) ?? []).map(([difference, calls]) => {
      const exposed = listExposedSides(mapBoth(calls, inputsOfArguments));
      const hiddenSides = new Set([...publicity.hiddenSides, ...exposed]);
      return describePlayVariables(playVariables, difference, {
        ...publicity,
        isSecret,
        hiddenSides,
      });
    });
    const oldStart = oldStarts.get(start);
    const given = { old: oldStart && readGiven(oldStart), new: readGiven(start) };
    const lines = [
      ...publishSettings(toReader(compared, start, host), given, { ...publicity, isSecret }),
      ...joinHosts(ofPlay),
    ];
    const isAdded = oldStart === undefined;
    return lines.length === 0
      ? []
      : { kind: 'role', role: start.use?.role.name ?? '', isAdded, lines };
  });
  return (difference) => listStarts(difference).flatMap(describeRole);
}

/** The lines of the first host stand for all, so that a value such as a host's name does not split the entries. */
function joinHosts(byHost: readonly (readonly ChangeLine[])[]): readonly ChangeLine[] {
  const [first = []] = byHost;
  const variants = new Set(byHost.map((lines) => JSON.stringify(lines)));
  return variants.size > 1
    ? [...first, line(' ', ['(on one host; others get other values)'])]
    : first;
}

/** The starts of the roles around a call that only the new side makes, outermost first. */
function listStarts({ calls }: Difference): readonly Step[] {
  return calls.old || !calls.new
    ? []
    : listChain(calls.new.step).filter(({ kind }) => kind === 'role');
}

const readGiven = oncePerObject(({ use }: Step): ReadonlyMap<string, Node> => {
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
