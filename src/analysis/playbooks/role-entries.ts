/**
 * Says which entries of `roles` or `dependencies` Ansible takes for the same, and which roles of a play depend on an
 * entry. These two are the same, and a third with `port: 443` would not be:
 *
 *     - {role: web, port: 80}
 *     - {name: web, port: 80}
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import type { Play, Project, RoleUse } from './model.js';
import { keyOfValue } from './nodes.js';
import { maxDepth } from './read-playbooks.js';
import { linksOf, type Links } from './scopes.js';
import { inheritedKeywords } from './written-call.js';
import { entriesOf } from '../../formats/yaml/look-up.js';
import { addIfNew } from '../../base/data/arrays.js';

/** A key that is equal for entries which name one role with the same parameters and keywords. */
export const describeEntry = /* @__PURE__ */ oncePerObject((use: RoleUse) => describeKeys(use, []));

/**
 * A key that is equal for entries which ansible-core 2.14 loads only once. Of the keywords, only `when`, `tags` and
 * `vars` count.
 */
export const describeCachedRole = /* @__PURE__ */ oncePerObject((use: RoleUse) =>
  describeKeys(use, inheritedKeywords),
);

function describeKeys({ role, node }: RoleUse, ignored: readonly string[]): string {
  const given = entriesOf(node)
    .filter(({ key }) => key !== 'role' && key !== 'name' && !ignored.includes(key))
    .map(({ key, value }) => `${key} ${keyOfValue(value)}`);
  return [role.path, ...given.sort()].join('\n');
}

const dependentsByPlay = new WeakMap<Links, ReadonlyMap<string, readonly RoleUse[]>>();

/** The roles of a play that depend on this entry, in the order in which they are loaded. Included roles come last. */
export function listDependents(project: Project, play: Play, use: RoleUse): readonly RoleUse[] {
  const index = memo(dependentsByPlay, linksOf(project, play), (ofPlay) => {
    const dependents = new Map<string, RoleUse[]>();
    const loaded = new Set<string>();
    const included = new Set<RoleUse>();
    // Loads what a play or the role `user` names, in Ansible's order: its `entries` of roles, then the roles that its
    // tasks import. Those that they include are put off until the end.
    const follow = ({ entries, calls }: Links, depth: number, user?: RoleUse): void => {
      for (const entry of entries) {
        if (user) memo(dependents, describeEntry(entry), () => []).push(user);
        load(entry, depth);
      }
      for (const call of calls)
        if (call.isStatic) load(call.use, depth);
        else included.add(call.use);
    };
    const load = (user: RoleUse, depth: number): void => {
      if (depth > maxDepth || !addIfNew(loaded, describeEntry(user))) return;
      follow(linksOf(project, play, user), depth + 1, user);
    };
    follow(ofPlay, 0);
    for (const user of included) load(user, 0);
    return dependents;
  });
  return index.get(describeEntry(use)) ?? [];
}
