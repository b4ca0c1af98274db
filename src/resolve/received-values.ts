/**
 * The values that a host receives, before templates are evaluated. Composed variables override
 * transport variables, which override merged ones (format reference, sections 2 and 10).
 */
import type { Node } from '../syntax/node.js';
import type { ResolvedHost } from './resolve.js';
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

function ownPairs(host: ResolvedHost): (readonly [string, Node])[] {
  return [...transportVariables(host.host), ...host.composed].map(
    ({ name, value }) => [name, value] as const,
  );
}
