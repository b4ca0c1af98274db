/** The variables of a host as `show` prints them: the merged ones, overridden by the results of expressions. */
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import type { Node } from '../../formats/yaml/node.js';
import { byCodePoint } from '../../base/data/order.js';
import type { Data } from '../../inventory/model/component-data.js';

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

/** Named values as data for JSON or YAML. */
export function valuesData(
  values: readonly { readonly name: string; readonly value: Node }[],
): Data {
  return new Map(values.map(({ name, value }) => [name, { special: value }]));
}
