/** Lists of names in messages. */

/** Such as "a, b and c", or "a, b, c and 2 more". Each name counts once. */
export function nameSome(names: Iterable<string>, max = 3): string {
  const distinct = [...new Set(names)];
  const rest = distinct.length > max ? [`${distinct.length - max} more`] : [];
  return joinWithAnd([...distinct.slice(0, max), ...rest]);
}

/** Like `nameSome`, with each name in backticks. */
export function someNames(names: Iterable<string>): string {
  return nameSome(Array.from(names, (name) => `\`${name}\``));
}

/** Such as "a, b and c". */
export function joinWithAnd(parts: readonly string[]): string {
  if (parts.length < 2) return parts.join('');
  return `${parts.slice(0, -1).join(', ')} and ${parts.at(-1) ?? ''}`;
}

/** Chooses the singular or plural form to agree with `someNames(names)`. */
export function agreeing(names: Iterable<string>, singular: string, plural: string): string {
  return new Set(names).size === 1 ? singular : plural;
}
