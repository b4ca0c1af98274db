/**
 * Decides the order in which hosts are written. Starts from the source order and adjusts it so
 * that, as far as possible, every group keeps the order of its hosts.
 */
import { memo } from '../collections/memo.js';
import { byCodePoint } from '../collections/order.js';
import type { AnsibleGroup } from './ansible-document.js';

export interface HostOrder {
  readonly hosts: readonly string[];
  /** The groups whose host order changes, sorted by code point. */
  readonly changed: readonly string[];
}

export function orderHosts(hosts: readonly string[], groups: Iterable<AnsibleGroup>): HostOrder {
  const lists = [...groups].filter((group) => group.name !== 'all' && group.hosts.length > 1);
  const positions = positionsOf(hosts);
  if (lists.every((group) => isAscending(group.hosts, positions))) return { hosts, changed: [] };
  const adjusted = adjust(hosts, lists, positions);
  const after = positionsOf(adjusted);
  const changed = lists
    .filter((group) => !isAscending(group.hosts, after))
    .map((group) => group.name);
  return { hosts: adjusted, changed: changed.sort(byCodePoint) };
}

function positionsOf(hosts: readonly string[]): ReadonlyMap<string, number> {
  return new Map(hosts.map((host, position) => [host, position]));
}

function isAscending(hosts: readonly string[], positions: ReadonlyMap<string, number>): boolean {
  return hosts.every(
    (host, index) =>
      index === 0 || (positions.get(hosts[index - 1] ?? '') ?? -1) < (positions.get(host) ?? -1),
  );
}

/**
 * Sorts hosts topologically, so that each one follows its predecessors in every group. Otherwise
 * keeps the original order. A cycle is broken at its first host.
 */
function adjust(
  hosts: readonly string[],
  lists: readonly AnsibleGroup[],
  positions: ReadonlyMap<string, number>,
): readonly string[] {
  const successorsByHost = new Map<string, string[]>();
  const waiting = new Map<string, number>();
  for (const group of lists) {
    for (const [index, host] of group.hosts.entries()) {
      const before = group.hosts[index - 1];
      if (before === undefined) continue;
      memo(successorsByHost, before, () => []).push(host);
      waiting.set(host, (waiting.get(host) ?? 0) + 1);
    }
  }
  const positionOf = (host: string): number => positions.get(host) ?? 0;
  const ready = new Heap(
    hosts
      .map((host) => ((waiting.get(host) ?? 0) === 0 ? positionOf(host) : -1))
      .filter((position) => position >= 0),
  );
  const done = new Set<string>();
  for (let first = 0; done.size < hosts.length;) {
    let position = ready.take();
    if (position === undefined) {
      while (done.has(hosts[first] ?? '')) first++;
      position = first;
    }
    const host = hosts[position] ?? '';
    if (done.has(host)) continue;
    done.add(host);
    for (const successor of successorsByHost.get(host) ?? []) {
      const remaining = (waiting.get(successor) ?? 0) - 1;
      waiting.set(successor, remaining);
      if (remaining === 0 && !done.has(successor)) ready.put(positionOf(successor));
    }
  }
  return [...done];
}

/** A priority queue of numbers, the smallest first. */
class Heap {
  private readonly items: number[];

  constructor(sorted: readonly number[]) {
    this.items = [...sorted];
  }

  put(item: number): void {
    const { items } = this;
    let index = items.push(item) - 1;
    for (;;) {
      const parentIndex = (index - 1) >> 1;
      const parent = items[parentIndex];
      if (index === 0 || parent === undefined || parent <= item) break;
      items[index] = parent;
      index = parentIndex;
    }
    items[index] = item;
  }

  take(): number | undefined {
    const { items } = this;
    const first = items[0];
    const last = items.pop();
    if (last === undefined || items.length === 0) return first;
    let index = 0;
    for (;;) {
      const left = index * 2 + 1;
      const right = left + 1;
      const smaller = (items[right] ?? Infinity) < (items[left] ?? Infinity) ? right : left;
      const child = items[smaller];
      if (child === undefined || child >= last) break;
      items[index] = child;
      index = smaller;
    }
    items[index] = last;
    return first;
  }
}
