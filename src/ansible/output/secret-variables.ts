/**
 * Gives each host exactly the `inventory_secret_…` variables that its strings refer to (see
 * `inventory/upstream/secret-text.ts`).
 */
import type { ComposedVariable, ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { transportVariables } from '../../inventory/resolve/transport.js';
import type { Node } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { byCodePoint } from '../../base/data/order.js';

const variablesByValue = new WeakMap<Node, readonly ComposedVariable[]>();

/**
 * Returns a host's secret variables, sorted by name. Each value has the span of a string that
 * refers to it.
 */
export function secretVariablesOf(host: ResolvedHost): readonly ComposedVariable[] {
  const secrets = new Map<string, ComposedVariable>();
  for (const { value } of [...host.variables(), ...transportVariables(host.host)])
    for (const variable of memo(variablesByValue, value, variablesIn))
      secrets.set(variable.name, variable);
  return [...secrets.values()].sort(byName);
}

export function withSecretVariables(host: ResolvedHost): ResolvedHost {
  const secrets = secretVariablesOf(host);
  return secrets.length === 0
    ? host
    : { ...host, composed: [...host.composed, ...secrets].sort(byName) };
}

function byName(left: ComposedVariable, right: ComposedVariable): number {
  return byCodePoint(left.name, right.name);
}

/** The secret variables that the strings in a value refer to. */
export function variablesIn(node: Node): readonly ComposedVariable[] {
  if (node.kind === 'string')
    return Array.from(node.variables ?? [], ([name, value]) => ({ name, value }));
  if (node.kind === 'map') return node.entries.flatMap(({ value }) => variablesIn(value));
  return node.kind === 'list' ? node.items.flatMap(variablesIn) : [];
}
