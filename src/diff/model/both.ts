/** A pair of values, one for the old and one for the new side of `diff`, and functions that treat both alike. */
import type { SideKey } from './model.js';

export type Both<T> = Readonly<Record<SideKey, T>>;

export const sideKeys = ['old', 'new'] as const;

export function otherOf(key: SideKey): SideKey {
  return key === 'old' ? 'new' : 'old';
}

export function mapBoth<T, U>(both: Both<T>, map: (item: T, key: SideKey) => U): Both<U> {
  return { old: map(both.old, 'old'), new: map(both.new, 'new') };
}

/** Like `mapBoth`, for work that is awaited. The old side is finished before the new one starts. */
export async function awaitBoth<T, U>(
  both: Both<T>,
  map: (item: T, key: SideKey) => Promise<U>,
): Promise<Both<U>> {
  return { old: await map(both.old, 'old'), new: await map(both.new, 'new') };
}

/** Keeps on each side the items that the other side lacks. Items count as equal if `keyOf` gives the same. */
export function keepUnshared<T>(
  lists: Both<readonly T[]>,
  keyOf = (item: T): unknown => item,
): Both<readonly T[]> {
  const keys = mapBoth(lists, (items) => new Set(items.map(keyOf)));
  return mapBoth(lists, (items, side) =>
    items.filter((item) => !keys[otherOf(side)].has(keyOf(item))),
  );
}

/** Like `keepUnshared`, but each item cancels only one of the other side: `[a, a, b]` and `[a]` leave `[a, b]` and `[]`. */
export function keepSurplus<T>(
  lists: Both<readonly T[]>,
  keyOf = (item: T): unknown => item,
): Both<readonly T[]> {
  return mapBoth(lists, (items, side) => {
    const spare = new Map<unknown, number>();
    for (const key of lists[otherOf(side)].map(keyOf)) spare.set(key, (spare.get(key) ?? 0) + 1);
    return items.filter((item) => {
      const count = spare.get(keyOf(item)) ?? 0;
      spare.set(keyOf(item), count - 1);
      return count <= 0;
    });
  });
}

/** The values of the sides that have one, the old one first. */
export function listPresent<T>({ old, new: current }: Both<T | undefined>): readonly T[] {
  return [old, current].filter((item) => item !== undefined);
}

/** The items of the old side, and then those of the new side. */
export function concatBoth<T>({ old, new: current }: Both<Iterable<T>>): T[] {
  return [...old, ...current];
}
