/**
 * The values that a host receives, before templates are evaluated. Composed variables override
 * transport variables, which override merged ones (`docs/format.md`, "Hosts" and "Variables and
 * groups from expressions").
 */
import type { Inventory } from '../model/inventory.js';
import { variableName } from '../model/safe-name.js';
import type { Node } from '../../formats/yaml/node.js';
import type { ResolvedHost } from './resolved-host.js';
import { transportVariables } from './transport.js';

/** Only the transport variables and composed variables of a host. */
export function ownValues(host: ResolvedHost): ReadonlyMap<string, Node> {
  return new Map(ownPairs(host));
}

export function receivedValues(host: ResolvedHost): ReadonlyMap<string, Node> {
  return new Map([
    ...host.variables().map(({ name, value }) => [name, value] as const),
    ...ownPairs(host),
  ]);
}

/** The received values under the names that Ansible and expressions use: `api-token` becomes `api_token`. */
export function valuesByAnsibleName(
  host: ResolvedHost,
  ansible: Inventory['ansible'],
): ReadonlyMap<string, Node> {
  return new Map([
    ...host
      .variables()
      .map(
        ({ name, value }) =>
          [host.files?.names.get(name) ?? variableName(name, ansible), value] as const,
      ),
    ...ownPairs(host),
  ]);
}

function ownPairs(host: ResolvedHost): (readonly [string, Node])[] {
  return [...transportVariables(host.host), ...host.composed].map(
    ({ name, value }) => [name, value] as const,
  );
}
