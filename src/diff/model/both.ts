/** One thing for each side of `diff`. */
import type { SideKey } from './model.js';

export type Both<T> = Readonly<Record<SideKey, T>>;

export const sideKeys = ['old', 'new'] as const;

export function otherOf(key: SideKey): SideKey {
  return key === 'old' ? 'new' : 'old';
}

export function mapBoth<T, U>(both: Both<T>, map: (item: T, key: SideKey) => U): Both<U> {
  return { old: map(both.old, 'old'), new: map(both.new, 'new') };
}

/** The old side comes first. */
export async function awaitBoth<T, U>(
  both: Both<T>,
  map: (item: T, key: SideKey) => Promise<U>,
): Promise<Both<U>> {
  return { old: await map(both.old, 'old'), new: await map(both.new, 'new') };
}
