/**
 * Decides the order in which tags are written. Starts from the source order and adjusts it
 * so that, as far as possible, every group keeps the order of its children.
 */
import { memo } from '../../base/data/memo.js';

/** Each of `lists` is a part of `names`, in the order that it should keep. */
export function orderToFit(
  names: readonly string[],
  lists: readonly (readonly string[])[],
): readonly string[] {
  return fitsAll(names, lists) ? names : adjust(names, lists, positionsOf(names));
}

export function fitsAll(names: readonly string[], lists: readonly (readonly string[])[]): boolean {
  const positions = positionsOf(names);
  return lists.every((list) => isAscending(list, positions));
}

function positionsOf(names: readonly string[]): ReadonlyMap<string, number> {
  return new Map(names.map((name, position) => [name, position]));
}

function isAscending(names: readonly string[], positions: ReadonlyMap<string, number>): boolean {
  return names.every(
    (name, index) =>
      index === 0 || (positions.get(names[index - 1] ?? '') ?? -1) < (positions.get(name) ?? -1),
  );
}

/**
 * Sorts names topologically, so that each one follows its predecessors in every list. Otherwise
 * keeps the original order. A cycle is broken at its first name.
 */
function adjust(
  names: readonly string[],
  lists: readonly (readonly string[])[],
  positions: ReadonlyMap<string, number>,
): readonly string[] {
  const successorsByName = new Map<string, string[]>();
  const waiting = new Map<string, number>();
  for (const list of lists) {
    for (const [index, name] of list.entries()) {
      const before = list[index - 1];
      if (before === undefined) continue;
      memo(successorsByName, before, () => []).push(name);
      waiting.set(name, (waiting.get(name) ?? 0) + 1);
    }
  }
  const positionOf = (name: string): number => positions.get(name) ?? 0;
  const ready = new Heap(
    names
      .map((name) => ((waiting.get(name) ?? 0) === 0 ? positionOf(name) : -1))
      .filter((position) => position >= 0),
  );
  const done = new Set<string>();
  for (let first = 0; done.size < names.length;) {
    let position = ready.take();
    if (position === undefined) {
      while (done.has(names[first] ?? '')) first++;
      position = first;
    }
    const name = names[position] ?? '';
    if (done.has(name)) continue;
    done.add(name);
    for (const successor of successorsByName.get(name) ?? []) {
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
