/**
 * How large an inventory this process can hold. V8 ends a process whose heap is full, and that cannot be caught, so inputs
 * are counted before the work starts. The figures hold for a heap of 2 GB, and grow and shrink with the heap.
 * `test/capacity.release.test.ts` checks that the commands survive them.
 */
import { once } from '../data/memo.js';

/** What a command keeps in memory: the inventory alone, what plays do with it, several copies of all its text, or these and Ansible's readings. */
export type Workload = 'inventory' | 'analysis' | 'copies' | 'conversion';

interface Capacity {
  /** Keys, scalars, lists and maps. `base/yaml-tokens/count-values.ts` counts them. */
  readonly values: number;
  readonly hosts: number;
}

const referenceMebibytes = 2048;

const capacities: Readonly<Record<Workload, Capacity>> = {
  inventory: { values: 14_000_000, hosts: Infinity },
  analysis: { values: 7_000_000, hosts: 300_000 },
  copies: { values: 3_000_000, hosts: 300_000 },
  conversion: { values: 3_000_000, hosts: 100_000 },
};

/** The space for objects that last. V8 reports only its sum with the space for new objects, which depends on the machine. */
const heapMebibytes = once((): number => {
  const stated = process.execArgv
    .map((option) => Number(/^--max[-_]old[-_]space[-_]size=(\d+)$/.exec(option)?.[1]))
    .findLast((size) => size > 0);
  if (stated !== undefined) return stated;
  const sum = process.getBuiltinModule('node:v8').getHeapStatistics().heap_size_limit / 2 ** 20;
  const maxYoung = Number.parseInt(process.versions.node, 10) < 23 ? 48 : 192;
  return sum - Math.min(maxYoung, sum / 10);
});

/** Like the heap, this belongs to the process. */
let workload: Workload = 'inventory';

/** Call it before the command reads anything. */
export function expectWorkload(expected: Workload): void {
  workload = expected;
}

/** What the running command can hold. */
export function capacity(): Capacity {
  const scale = (count: number): number =>
    Math.floor((count * heapMebibytes()) / referenceMebibytes);
  const { values, hosts } = capacities[workload];
  return { values: scale(values), hosts: scale(hosts) };
}

/** Any heap holds this much, so a small inventory does not wait for `node:v8` to load. */
const alwaysHeld: Capacity = { values: 100_000, hosts: 10_000 };

/** Whether the running command can hold that many. */
export function canHold(what: keyof Capacity, count: number): boolean {
  return count <= alwaysHeld[what] || count <= capacity()[what];
}

export const charactersPerValue = 48;

/** What a text and its copies need, as a number of values. One character beyond Latin-1 makes V8 store all with two bytes. */
export function weighText(text: string): number {
  const bytes = /[\u0100-\uffff]/.test(text) ? 2 : 1;
  return Math.floor((bytes * text.length) / charactersPerValue);
}

/** The end of a refusal, after "has". */
export function describeExcess(what: keyof Capacity): string {
  const heap = Math.round(heapMebibytes());
  return `more than ${capacity()[what]} ${what}, which is the limit of this command with a heap of ${heap} MiB`;
}

/** The help of a refusal. */
export function adviseOnExcess(): string {
  const larger = 2 * Math.round(heapMebibytes());
  return `split the inventory into several, or start the program with a larger heap: \`node --max-old-space-size=${larger} "$(command -v inventory-script)" …\``;
}
