/** The variables of a host as `show` prints them: the merged ones, overridden by the results of expressions. */
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import type { Node } from '../../formats/yaml/node.js';
import { byCodePoint } from '../../base/data/order.js';

/** Returns the variables under their original names, sorted by code point. */
export function displayVariables(
  host: ResolvedHost,
): readonly { readonly name: string; readonly value: Node }[] {
  const { composed } = host;
  if (composed.length === 0) return host.variables();
  const composedNames = new Set(composed.map(({ name }) => name));
  return [...host.variables().filter(({ name }) => !composedNames.has(name)), ...composed].sort(
    (a, b) => byCodePoint(a.name, b.name),
  );
}
