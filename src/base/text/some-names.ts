/** Lists of names in messages. */

/** Lists up to three distinct names in their original order, and counts the rest. */
export function someNames(names: Iterable<string>): string {
  const uniqueNames = [...new Set(names)];
  const quoted = uniqueNames.slice(0, 3).map((name) => `\`${name}\``);
  if (uniqueNames.length > 3) return `${quoted.join(', ')} and ${uniqueNames.length - 3} more`;
  return joinWithAnd(quoted);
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
