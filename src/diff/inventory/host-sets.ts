/** Many hosts usually have the same change. These helpers compute it once, and list all its hosts in one `Change`. */
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { memo } from '../../base/data/memo.js';
import type { Change } from '../model/model.js';

/** A change to which more hosts can be added. */
export type SharedChange = Change & { readonly hosts: string[] };

/** Adds a host to the change with this key. `create` is only called for the first host. */
export function addHost(
  changes: Map<string, SharedChange>,
  key: string,
  { host }: ResolvedHost,
  create: () => Change,
): void {
  memo(changes, key, () => ({ ...create(), hosts: [] })).hosts.push(host.name);
}

/** Memoizes a function of two arguments, which are compared by identity. */
export function memoizePairs<A, B, V>(make: (left: A, right: B) => V): (left: A, right: B) => V {
  const cache = new Map<A, Map<B, V>>();
  return (left, right) => {
    const row = memo(cache, left, () => new Map<B, V>());
    return memo(row, right, () => make(left, right));
  };
}
