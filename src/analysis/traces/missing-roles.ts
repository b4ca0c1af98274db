/**
 * Finds the roles that are not installed and that probably read a variable, because the playbook gives it to them:
 *
 *     roles:
 *       - {role: acme.clock, ntp_poll: 128}    # counts as a reader of `ntp_poll`
 *
 * Variables are looked up at a *step*, which is a task or the start of a role at one place of a run. A missing role has
 * no steps. The run has only a *gap* for it: a record of the place that names the role, and of the step that needs it.
 * From that gap, this file makes up the step at which the role would start.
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

/** The starts of the missing roles that are given the variable, and that the host may come to. */
export function findMissingReaders(run: PlayRun, host: string, name: string): readonly Reader[] {
  return listMissingStarts(run).flatMap((step) =>
    step.use && listGivenVars(step.use).some((map) => findEntry(map, name)) && mayReach(step, host)
      ? { step, spans: [step.node], isAssumed: true }
      : [],
  );
}

/** The starts of the missing roles that get parameters or `vars`. */
const listMissingStarts = oncePerObject((run: PlayRun): readonly Step[] =>
  run.gaps.flatMap((missed) => {
    const use = missed.gap.kind === 'missing-role' ? makeUpUse(missed) : undefined;
    return use && listGivenVars(use).length > 0 ? makeUpStart(missed, use) : [];
  }),
);

function listGivenVars({ params, vars }: RoleUse): readonly MapNode[] {
  return [params ?? [], vars].flat();
}

/** Makes up the use of the role from the entry or task that names it. `use` is the role around that place, if any. */
function makeUpUse({
  gap: { name, span },
  step: { task, play, use },
}: GapWrite): RoleUse | undefined {
  // No folder has this path, so the role has no files.
  const path = join(play.folder.path, 'roles', `${encodeURIComponent(name)} (not installed)`);
  const role = { name, path };
  if (task !== undefined) {
    const how = task.action === 'import_role' ? 'import_role' : 'include_role';
    return { role, how, node: task.node, vars: task.vars };
  }
  // `span` is the entry in `roles` or `dependencies`. One that is no map is only a name, and gives the role nothing.
  return 'entries' in span
    ? useOfEntry(role, span as MapNode, use ? 'dependency' : 'roles')
    : undefined;
}

/** Makes up the step at which the role would start, below the step that needs the role. */
function makeUpStart({ step, time = step.time }: GapWrite, use: RoleUse): Step {
  const inRole = { ...step, use, parents: listUses(step), taskFiles: [] };
  const outerScope = use.how === 'include_role' ? enterInclude(step as TaskStep, use) : step.scope;
  return {
    ...inRole,
    kind: 'role',
    node: use.node,
    task: undefined,
    parent: step,
    scope: roleScope(inRole, outerScope),
    time,
    until: time,
  };
}

/**
 * What a role inherits from its `include_role`: the `when` decides which hosts get inside, and the `vars` rank as
 * parameters.
 */
function enterInclude(step: TaskStep, { role, node }: RoleUse): Scope {
  // Says for a host whether the include runs, is skipped, or has conditions that only a run decides.
  const enters = step.run.interpreter.sharing.share((host) => findTaskDoubts(step, host));
  const given = listVarsOf(node, 'role_params', role.name);
  return { ...withCondition(step.scope, { enters }), params: [...step.scope.params, ...given] };
}
