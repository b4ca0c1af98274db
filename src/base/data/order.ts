/** The sort order for all names in output: by code point, regardless of locale. */

/** Compares two strings by code point, as Python does. UTF-16 order differs only for surrogates. */
export function byCodePoint(left: string, right: string): number {
  if (left === right) return 0;
  const order = left < right ? -1 : 1;
  const length = Math.min(left.length, right.length);
  for (let index = 0; index < length; index++) {
    const a = left.charCodeAt(index);
    const b = right.charCodeAt(index);
    if (a === b) continue;
    const isHigh = a >= 0xd800 && a <= 0xdfff;
    if (isHigh === (b >= 0xd800 && b <= 0xdfff)) return order;
    return isHigh ? 1 : -1;
  }
  return order;
}

/** JavaScript's own order, which is faster where any fixed order will do. */
export function byCodeUnit(left: string, right: string): number {
  if (left === right) return 0;
  return left < right ? -1 : 1;
}
