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

/** The roles of a play that depend on this entry, in the order in which they are loaded. Included roles come last. */
export function listDependents(project: Project, play: Play, use: RoleUse): readonly RoleUse[] {
  const index = memo(dependentsByPlay, linksOf(project, play, undefined), (ofPlay) => {
    const dependents = new Map<string, RoleUse[]>();
    const loaded = new Set<string>();
    const included = new Set<RoleUse>();
    const follow = ({ entries, calls }: Links, user?: RoleUse): void => {
      for (const entry of entries) {
        if (user) memo(dependents, describeEntry(entry), () => []).push(user);
        load(entry);
      }
      for (const call of calls)
        if (call.isStatic) load(call.use);
        else included.add(call.use);
    };
    const load = (user: RoleUse): void => {
      if (loaded.has(describeEntry(user))) return;
      loaded.add(describeEntry(user));
      follow(linksOf(project, play, user), user);
    };
    follow(ofPlay);
    for (const user of included) load(user);
    return dependents;
  });
  return index.get(describeEntry(use)) ?? [];
}
