/** Finds the fixes that can be applied together, using only a few trials if most fixes are safe. */

/**
 * Returns the `fixes` that pass `isSafe` together with `accepted`, in order. Tries all of them
 * first, then bisects down to single fixes. Each trial gets the fixes accepted so far, followed by
 * the new ones, so the last successful trial contains exactly the final set.
 */
export function safeSubset<Fix>(
  fixes: readonly Fix[],
  isSafe: (fixes: readonly Fix[]) => boolean,
  accepted: readonly Fix[] = [],
): readonly Fix[] {
  if (fixes.length === 0 || isSafe([...accepted, ...fixes])) return fixes;
  if (fixes.length === 1) return [];
  const middle = fixes.length >> 1;
  const first = safeSubset(fixes.slice(0, middle), isSafe, accepted);
  return [...first, ...safeSubset(fixes.slice(middle), isSafe, [...accepted, ...first])];
}
