/** The variables that a step gets from the tasks and blocks around it, and from the includes that lead to it. */
import type { MapNode } from '../../formats/yaml/node.js';
import { oncePerObject } from '../../base/data/memo.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { containsTemplate } from '../templates/convert-value.js';
import { mapsOf } from '../playbooks/fields.js';
import { mapAt, undecidedAt } from '../playbooks/resolve-name.js';
import { parameters, type VarsSource } from '../playbooks/role-order.js';
import { workOutsideRoles } from './earlier-steps.js';
import { isIncluded, listLoopVariables } from './rounds.js';
import type { Run, Step } from './run.js';
import { isInclude } from './steps.js';
import { walkSteps } from './walk-steps.js';

/** Each list has its lowest source first. */
export interface TaskSources {
  /** They lose to `include_vars` and `set_fact`. */
  readonly vars: readonly VarsSource[];
  /** They beat those, and the parameters of roles. */
  readonly params: readonly VarsSource[];
}

const none: TaskSources = { vars: [], params: [] };

/** The start of a play has what all its tasks outside roles get, and may have what only some get. */
export function listTaskSources(run: Run, step: Step): TaskSources {
  return step.kind === 'play'
    ? combineTasks(walkSteps(run, step.play, workOutsideRoles).steps)
    : listInherited(step);
}

const combineTasks = oncePerObject((steps: readonly Step[]): TaskSources => {
  const combine = (part: keyof TaskSources): readonly VarsSource[] => {
    const all = steps.flatMap((step) => listInherited(step)[part]);
    const counts = new Map<VarsSource['from'], number>();
    for (const { from } of all) counts.set(from, (counts.get(from) ?? 0) + 1);
    return [...new Map(all.map((source) => [source.from, source])).values()].map((source) =>
      counts.get(source.from) === steps.length ? source : { ...source, condition: 'only there' },
    );
  };
  return { vars: combine('vars'), params: combine('params') };
});

export const listInherited = oncePerObject((step: Step): TaskSources => {
  const { parent, task, use, round } = step;
  // The `vars` of a task that calls a role count from the start of that role, which gives them its name.
  const outer = parent?.task ? parent.parent : parent;
  const inherited = outer === undefined ? none : listInherited(outer);
  const giver = task ?? parent?.task;
  if (giver === undefined) return inherited;
  const role = step.kind === 'role' ? use?.role.name : undefined;
  const kind = role === undefined ? 'task vars' : 'role_entry_vars';
  const applied = task ? [] : mapsOf(nodeAt(giver.args, 'apply', 'vars'));
  const given = isIncluded(step) ? mapsOf(nodeAt(giver.node, 'vars')) : [];
  const items = task && !isInclude(step) ? listLoopVariables(task) : [];
  const vars: VarsSource[] = [
    ...giver.vars.map((from): VarsSource => ({ kind, role, from })),
    ...applied.map((from): VarsSource => ({ kind: 'task vars', from })),
  ];
  const params: VarsSource[] = [
    ...given.map((from): VarsSource => ({
      kind: role === undefined ? 'task vars' : 'role_params',
      role,
      from,
    })),
    ...(round ? [sourceOfRound(round)] : []),
    ...(role !== undefined && parent?.use ? parameters(parent.use) : []),
    ...items.map((name): VarsSource => ({
      kind: 'loop_var',
      from: mapAt(giver.node, [[name, undecidedAt(giver.node)]]),
      condition: 'only there',
    })),
  ];
  return vars.length + params.length === 0
    ? inherited
    : { vars: [...inherited.vars, ...vars], params: [...inherited.params, ...params] };
});

function sourceOfRound(from: MapNode): VarsSource {
  const isKnown = from.entries.every(
    ({ value }) => value.kind !== 'unknown' && !containsTemplate(value),
  );
  return { kind: 'loop_var', from, condition: isKnown ? undefined : 'only there' };
}
