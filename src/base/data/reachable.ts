/** Follows links, such as those between groups, to their end. */

/** The starts and all that `next` leads to from them, nearest first. Cycles do no harm. */
export function reachableFrom<T>(
  starts: Iterable<T>,
  next: (item: T) => Iterable<T> | undefined,
): ReadonlySet<T> {
  const reached = new Set(starts);
  for (const item of reached) for (const other of next(item) ?? []) reached.add(other);
  return reached;
}
