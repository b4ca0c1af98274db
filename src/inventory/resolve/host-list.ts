/** Formats the list of hosts for a message that applies to several of them. */
import type { Host } from '../model/inventory.js';
import { pushAll } from '../../base/data/arrays.js';

/**
 * Lists names in file order: "host `a`", "hosts `a` and `b`", "hosts `a`, `b`, `c` and 5 more".
 * They may be passed in any order.
 */
export type DescribeHosts = (names: readonly string[] | HostTally) => string;

/** The hosts that share an error: their total count, and enough names for a message. */
export interface HostTally {
  readonly names: readonly string[];
  readonly count: number;
  /** Adds hosts. They must be new and in file order. */
  readonly add: (names: readonly string[]) => void;
}

/** The maximum number of hosts that a message names. */
const maxNames = 4;

/** Creates an empty tally. */
export function createHostTally(): HostTally {
  const first: string[] = [];
  let count = 0;
  return {
    names: first,
    get count() {
      return count;
    },
    add(names) {
      pushAll(first, names.slice(0, maxNames));
      count += names.length;
    },
  };
}

/**
 * Creates a formatter for the names of `hosts`, which are in file order. Its index is built lazily.
 */
export function hostDescriber(hosts: readonly Host[]): DescribeHosts {
  let positions: ReadonlyMap<string, number> | undefined;
  const positionOf = (name: string): number => {
    positions ??= new Map(hosts.map((host, position) => [host.name, position]));
    return positions.get(name) ?? 0;
  };
  return (hosts) => {
    const { names, count } = 'names' in hosts ? hosts : { names: hosts, count: hosts.length };
    return describe(
      [...names].sort((a, b) => positionOf(a) - positionOf(b)),
      count,
    );
  };
}

/** `names` may contain only the first few of the `count` hosts. */
function describe(names: readonly string[], count: number): string {
  const quoted = names.slice(0, count === maxNames ? maxNames : 3).map((name) => `\`${name}\``);
  const rest = count - quoted.length;
  if (count === 1) return `host ${quoted[0] ?? ''}`;
  const last = rest > 0 ? `${rest} more` : quoted.pop();
  return `hosts ${quoted.join(', ')} and ${last ?? ''}`;
}
