/**
 * Says what the tasks of a role inherit from it: its defaults, `vars/` and parameters, and where they search for
 * further roles. A *use* of a role is one place that calls it, such as an entry in `roles` or an `include_role`. If the
 * play calls `web`, which depends on `common`, a task of `common` has that `use`, and the use of `web` among its
 * `parents`.
 */
import { once } from '../../base/data/memo.js';
import { dropRepeats, listInside } from '../playbooks/role-order.js';
import { linksOf } from '../playbooks/scopes.js';
import type { Scope, Step } from './trace.js';
import type { RoleUse, TaskScope } from '../playbooks/model.js';

/** Builds the *scope* of a role, all that its tasks inherit, from `outer`, the scope around the role. */
export function roleScope(
  role: Pick<Step, 'run' | 'play' | 'use' | 'parents' | 'taskFiles'>,
  outer: Scope,
): Scope {
  const { run, play, use, parents } = role;
  const { project, layers, keep, sharing } = run.interpreter;
  // A *stack* is a function that loads some files of variables on demand. `listInside` lists those files, including the
  // ones of the dependencies and parents of the role.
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
    // `keep` caches the stacks for each use and chain of parents. `numberOf` turns an object into a number for the key.
    role: once(() => keep(use ?? play, parents.map(sharing.numberOf).join(), listStacks)),
    search: linksOf(project, play, use).search,
  };
}

/** The uses of roles that a task is in, outermost first. */
export function listUses({ parents, use }: TaskScope): readonly RoleUse[] {
  return use === undefined ? [] : [...parents, use];
}

/** A key that is equal for tasks that are in the same chain of roles, and therefore search the same folders. */
export function keyOfRoles({ use, parents }: TaskScope): string {
  return [use, ...parents].map((entry) => entry?.role.path).join('\n');
}
