/**
 * A role that is not installed has no steps in the trace, but what a playbook gives it is known:
 *
 *     roles:
 *       - {role: acme.clock, ntp_poll: 128}
 *
 * For such an entry, this file makes up the step at which the role would start.
 *
 * The interpreter records each missing role as a *gap*, with the place that names it and the step that needs it.
 */
import { join } from 'node:path';
import { oncePerObject } from '../../base/data/memo.js';
import { findEntry, type MapNode } from '../../formats/yaml/node.js';
import type { RoleUse } from '../playbooks/model.js';
import { useOfEntry } from '../playbooks/roles.js';
import { withCondition, mayReach } from '../plays/conditions.js';
import { findTaskDoubts } from '../plays/loops.js';
import { roleScope, listUses } from '../plays/role-scope.js';
import type { GapWrite, PlayRun, Scope, Step, TaskStep } from '../plays/trace.js';
import type { Reader } from './find-readers.js';
import { listVarsOf } from '../plays/written-layers.js';

/** The starts of the missing roles that get parameters or `vars`. */
const listMissingStarts = oncePerObject((run: PlayRun): readonly Step[] =>
  run.gaps.flatMap((missed) => {
    const use = missed.gap.kind === 'missing-role' ? toUse(missed) : undefined;
    return use && listGiven(use).length > 0 ? toStart(missed, use) : [];
  }),
);

/** A role is assumed to read the variables that it is given. */
export function findMissingReaders(run: PlayRun, host: string, name: string): readonly Reader[] {
  return listMissingStarts(run).flatMap((step) =>
    step.use && listGiven(step.use).some((map) => findEntry(map, name)) && mayReach(step, host)
      ? { step, spans: [step.node], isAssumed: true }
      : [],
  );
}

function listGiven({ params, vars }: RoleUse): readonly MapNode[] {
  return [params ?? [], vars].flat();
}

/** Makes up the use of the role from the entry or task that names it. */
function toUse({ gap: { name, span }, step: { task, play, use } }: GapWrite): RoleUse | undefined {
  // No folder has this path, so the role has no files.
  const path = join(play.folder.path, 'roles', `${encodeURIComponent(name)} (not installed)`);
  const role = { name, path };
  if (task !== undefined) {
    const how = task.action === 'import_role' ? 'import_role' : 'include_role';
    return { role, how, node: task.node, vars: task.vars };
  }
  // An entry that is no map is only a name, and gives the role nothing.
  return 'entries' in span
    ? useOfEntry(role, span as MapNode, use ? 'dependency' : 'roles')
    : undefined;
}

function toStart({ step, time = step.time }: GapWrite, use: RoleUse): Step {
  const role = { ...step, use, parents: listUses(step), taskFiles: [] };
  const outer = use.how === 'include_role' ? enterInclude(step as TaskStep, use) : step.scope;
  return {
    ...role,
    kind: 'role',
    node: use.node,
    task: undefined,
    parent: step,
    scope: roleScope(role, outer),
    time,
    until: time,
  };
}

/** The `when` of an include decides who gets inside, and its `vars` rank as parameters. */
function enterInclude(step: TaskStep, { role, node }: RoleUse): Scope {
  const enters = step.run.interpreter.sharing.share((host) => findTaskDoubts(step, host));
  const given = listVarsOf(node, 'role_params', role.name);
  return { ...withCondition(step.scope, { enters }), params: [...step.scope.params, ...given] };
}
