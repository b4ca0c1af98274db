/** Which entries of a role Ansible takes for the same, and the roles of a play that depend on them. */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Play, Project, RoleUse } from './model.js';
import { keyOfValue } from './nodes.js';
import { linksOf, type Links } from './scopes.js';

/** The same for the entries that name one role with the same parameters and keywords. */
export const describeEntry = /* @__PURE__ */ oncePerObject(({ role, node }: RoleUse): string => {
  const entries = node.kind === 'map' ? node.entries : [];
  const given = entries
    .filter(({ key }) => key !== 'role' && key !== 'name')
    .map(({ key, value }) => `${key} ${keyOfValue(value)}`);
  return [role.path, ...given.sort()].join('\n');
});

const dependentsByPlay = new WeakMap<Links, ReadonlyMap<string, readonly RoleUse[]>>();

/** Of the `roles` of a play and their dependencies, those that depend on this entry, in the order in which they are loaded. */
export function listDependents(project: Project, play: Play, use: RoleUse): readonly RoleUse[] {
  const index = memo(dependentsByPlay, linksOf(project, play, undefined), ({ entries }) => {
    const dependents = new Map<string, RoleUse[]>();
    const loaded = new Set<string>();
    const load = (user: RoleUse): void => {
      if (loaded.has(describeEntry(user))) return;
      loaded.add(describeEntry(user));
      for (const dependency of linksOf(project, play, user).entries) {
        memo(dependents, describeEntry(dependency), () => []).push(user);
        load(dependency);
      }
    };
    entries.forEach(load);
    return dependents;
  });
  return index.get(describeEntry(use)) ?? [];
}
