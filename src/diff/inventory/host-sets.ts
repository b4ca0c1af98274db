/** Helpers for grouping the hosts that share a change, and for caching comparisons. */
import type { ResolvedHost } from '../../inventory/resolve/resolve.js';
import { memo } from '../../base/data/memo.js';

/** A change, and the hosts that share it. */
interface SharedChange<T> {
  readonly change: T;
  readonly hosts: ResolvedHost[];
}

/** Collects hosts by key, in insertion order. `make` is called once per key. */
export function hostCollector<T>(): {
  readonly entries: ReadonlyMap<string, SharedChange<T>>;
  readonly add: (key: string, host: ResolvedHost, make: () => T) => void;
} {
  const entries = new Map<string, SharedChange<T>>();
  return {
    entries,
    add: (key, host, make) => {
      const entry = entries.get(key);
      if (entry === undefined) entries.set(key, { change: make(), hosts: [host] });
      else entry.hosts.push(host);
    },
  };
}

/** Memoizes a function of two objects. */
export function memoizePairs<A extends object, B extends object, V>(
  make: (left: A, right: B) => V,
): (left: A, right: B) => V {
  const cache = new Map<A, Map<B, V>>();
  return (left, right) => {
    const row = memo(cache, left, () => new Map<B, V>());
    return memo(row, right, () => make(left, right));
  };
}

export function namesOf(hosts: readonly ResolvedHost[]): readonly string[] {
  return hosts.map(({ host }) => host.name);
}
