/**
 * Lists what each step of a run may set or load for later steps, from its text alone. `diff` uses this to follow an
 * edit: if a `set_fact` of `port` differs, so may each later step that reads `port`. The results are *words*, as
 * `step-reads.ts` gives them for the readers: mostly names of variables (see `words.ts`).
 */
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { stringsIn, mapsOf } from '../playbooks/fields.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { mapAt } from '../playbooks/nodes.js';
import type { TextTest } from '../playbooks/project-files.js';
import { exposeRole } from '../playbooks/role-order.js';
import { listAssigned, listRegistered, isOptional } from '../playbooks/tasks.js';
import { noHost } from '../plays/hosts.js';
import { listVarsFiles, listPlayVars } from '../plays/play-vars.js';
import { hasFlag } from '../plays/conditions.js';
import { countWrites } from '../plays/state.js';
import type { PlayRun, Step } from '../plays/trace.js';
import type { PlayLayer, Stack } from '../plays/written-layers.js';
import { endOf } from '../traces/steps.js';
import { courseOfRun, isRepeated, listLoopWords, wordOfRole } from './step-reads.js';
import type { Words } from './words.js';
import { listRoleLayers } from './unknown.js';
import { findLastRegister } from './keywords.js';

export interface Writes {
  /** The variables that later steps see differently if this one differs. */
  readonly variables: Words;
  /** Those of the `variables` that may differ although the step itself is not edited. */
  readonly passedOn: Words;
  /** The names that it registers, and the words for its other effects, such as a change of the groups. */
  readonly others: Words;
  /** True if other hosts get them too. */
  readonly isShared: boolean;
}

/** The names that `set_fact` sets. `isOpen` is true for a step that may set variables whose names we cannot list. */
function listFacts(step: Step): { readonly facts: Words; readonly isOpen: boolean } {
  if (step.task?.action !== 'set_fact')
    return { facts: [], isOpen: listStacks(step).some(({ paths }) => paths) };
  const facts = listLoopWords(step) ?? listAssigned(step.task).map(({ key }) => key);
  return { facts, isOpen: facts.length === 0 || facts.some(isTemplated) };
}

const listRepeatedRoles = oncePerObject(
  ({ steps }: PlayRun): ReadonlySet<string> => new Set(steps.filter(isRepeated).map(wordOfRole)),
);

export const listWrites = oncePerObject((step: Step): Writes => {
  const { task, use, kind, node } = step;
  const action = task?.action ?? '';
  const { facts, isOpen } = listFacts(step);
  // `group_by` and `add_host` change the groups. `meta: end_host` ends a play for a host, and `meta: "{{ action }}"` may.
  const changesCourse =
    isOpen ||
    /^(?:group_by|add_host)$/.test(action) ||
    (action === 'meta' && /end_|\{/.test(stringsIn([node]).join()));
  const roleParameters =
    kind === 'role' ? [...mapsOf(nodeAt(node, 'vars')), ...mapsOf(use?.params)] : [];
  const variables = [
    ...facts,
    ...listKeys(kind === 'play' ? [] : [...listDefinitions(step), ...roleParameters]),
  ];
  return {
    variables,
    passedOn: isPrivateRole(step) ? listKeys(roleParameters) : variables,
    others: [
      listRegistered(task?.node).map(({ name }) => name),
      changesCourse ? courseOfRun : [],
      listRepeatedRoles(step.run).has(wordOfRole(step)) ? wordOfRole(step) : [],
    ].flat(),
    // `add_host` and `meta: end_play` affect other hosts, while `group_by` affects only its own.
    isShared:
      (changesCourse && /^(?:add_host|meta)$/.test(action)) ||
      hasFlag(step, 'run_once') ||
      hasFlag(step, 'delegate_facts'),
  };
});

function listKeys(maps: readonly MapNode[]): Words {
  return maps.flatMap(({ entries }) => entries.map(({ key }) => key));
}

/** Whether a step starts an included role whose variables only its own tasks see. */
export const isPrivateRole = oncePerObject(({ kind, use, run, play }: Step): boolean => {
  if (kind !== 'role' || use?.how !== 'include_role') return false;
  const { defaults, vars } = exposeRole(run.interpreter.project, play, use);
  return defaults.length + vars.length === 0;
});

/** The maps of variables that a play, a role or `include_vars` may load, for any host. */
export const listDefinitions = oncePerObject((step: Step): readonly MapNode[] => {
  const { kind, run } = step;
  const { files } = run.interpreter.project;
  const parse = (path: string, test?: TextTest): readonly MapNode[] =>
    mapsOf(files.parseIf(path, test).root);
  const toMaps = (layers: readonly PlayLayer[]): readonly MapNode[] =>
    layers.flatMap(({ vars, holds = [], result }) => {
      const held = holds.flatMap((path) => parse(path));
      // With `include_vars: {name: x}`, `x` holds a whole file. If only a run chooses it, `x` reads what any candidate reads.
      const holders = result
        ? held.map((map) => mapAt(vars, [[vars.entries[0]?.key ?? '', map]]))
        : [];
      return [vars, ...held, ...holders];
    });
  if (kind === 'role') return toMaps(listRoleLayers(step));
  // Of very many candidates, only those with templates are worth parsing.
  if (kind !== 'play')
    return listStacks(step).flatMap(
      (stack) =>
        stack.paths?.flatMap((path) => parse(path, isTemplated)) ?? toMaps(stack(undefined)),
    );
  const hosts = nodeAt(step.node, 'vars_files') === undefined ? [] : [...run.listHosts()];
  const ofFiles = new Set(
    hosts.flatMap((host) =>
      [step, endOf(run)].flatMap((reader) => listVarsFiles({ step: reader, host }, undefined)),
    ),
  );
  return toMaps([...listPlayVars(run, undefined), ...ofFiles]);
});

/**
 * The files of variables that a step may load. `holds` has those that are loaded into one variable, as by
 * `include_vars` with `name`.
 */
export function listLoadedPaths(step: Step): Readonly<Record<'all' | 'holds', readonly string[]>> {
  const holds = listStacks(step).flatMap((stack) =>
    stack.paths ? [] : stack(undefined).flatMap((layer) => layer.holds ?? []),
  );
  return {
    holds,
    all: [
      ...holds,
      ...listStacks(step).flatMap(({ paths = [] }) => paths),
      ...listDefinitions(step).map(({ source }) => source.path),
    ],
  };
}

/** The files that an `include_vars` may load on any host. A stack has `paths` if they are too many to parse. */
function listStacks(step: Step): readonly Stack[] {
  if (step.task?.action !== 'include_vars') return [];
  const writes = step.run.state.loaded.find(undefined);
  const write = writes[countWrites(writes, step.time)];
  return write?.step === step ? write.guesses(noHost) : [];
}

/**
 * The task that has registered a name last, if every host that gets to the step has passed it. The earlier tasks that
 * register the same name then do not matter.
 */
export function findRegistering(step: Step, name: string): Step | undefined {
  const write = step.task && findLastRegister(step, name);
  if (write === undefined || write.isShared) return undefined;
  const { scope, isHandler, node } = write.step;
  return scope === step.scope && !isHandler && !isOptional(node) ? write.step : undefined;
}
