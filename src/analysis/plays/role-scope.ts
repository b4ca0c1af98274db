/**
 * Helpers for what the tasks of a role inherit from it: its defaults, `vars/` and parameters, and the folders that they
 * search.
 */
import { once } from '../../base/data/memo.js';
import { dropRepeats, listInside } from '../playbooks/role-order.js';
import { linksOf } from '../playbooks/scopes.js';
import type { Scope, Step } from './trace.js';
import type { RoleUse, TaskScope } from '../playbooks/model.js';

/** `outer` is the scope around the role. */
export function roleScope(
  role: Pick<Step, 'run' | 'play' | 'use' | 'parents' | 'taskFiles'>,
  outer: Scope,
): Scope {
  const { run, play, use, parents } = role;
  const { project, layers, keep, sharing } = run.interpreter;
  const listStacks = (): ReturnType<Scope['role']> => {
    const { defaults, vars, params } = listInside(project, role);
    return {
      defaults: layers.stack(dropRepeats(defaults)),
      vars: layers.stack(dropRepeats(vars)),
      params: layers.stack(dropRepeats(params)),
    };
  };
  return {
    ...outer,
    role: once(() => keep(use ?? play, parents.map(sharing.numberOf).join(), listStacks)),
    search: linksOf(project, play, use).search,
  };
}

/** The roles that a step is in, outermost first. */
export function listUses({ parents, use }: TaskScope): readonly RoleUse[] {
  return use === undefined ? [] : [...parents, use];
}

/** Equal for steps that are in the same chain of roles, and therefore search the same folders. */
export function keyOfRoles({ use, parents }: TaskScope): string {
  return [use, ...parents].map((entry) => entry?.role.path).join('\n');
}
