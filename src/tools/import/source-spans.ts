/** Finds the most precise source location for a group, host or variable. */
import { identical } from '../../inventory/resolve/unify.js';
import type { Span } from '../../base/source/source.js';
import type { GroupTree } from './group-tree.js';
import type { Owner } from '../../ansible/ask/outline/outline.js';
import type { Sources } from './read-sources.js';

/**
 * Locates a variable of a group or host. Falls back to the owner's first mention, then to the start
 * of the sources.
 */
export function spanIn({ outline, span }: Sources, owner: Owner, variable?: string): Span {
  const item = variable === undefined ? undefined : outline.variableOf(owner, variable);
  return item ?? outline.spanOf(owner) ?? span;
}

/**
 * Locates the value that a host gets: on the host itself, or else in its highest-ranking group with
 * that value.
 */
export function hostValueSpan(
  sources: Sources,
  tree: GroupTree,
  host: string,
  variable: string,
): Span {
  const { hostVars, final } = sources.inventory;
  const value = final.get(host)?.get(variable);
  const group = tree.membershipOf.get(host)?.groups.findLast(({ vars }) => {
    const candidate = vars.get(variable);
    return value !== undefined && candidate !== undefined && identical(candidate, value);
  });
  const isOwn = group === undefined || hostVars.get(host)?.has(variable) === true;
  return spanIn(
    sources,
    isOwn ? { kind: 'host', name: host } : { kind: 'group', name: group.name },
    variable,
  );
}
