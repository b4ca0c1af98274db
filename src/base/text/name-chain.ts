/** Formats chains of names for messages: `a` → `b` → `c`. The middle of a long chain is omitted. */

const maxNames = 20;
const namesAtEnds = 9;

/** Returns the placeholder for the middle of a long chain. */
export function omittedNames(count: number): string {
  return `… (${count} more)`;
}

/** The names with arrows between them, each in backticks. */
export function nameChain(names: readonly string[]): string {
  return chainOf(names.length, (index) => names[index] ?? '');
}

/** Formats a chain of `count` names. Calls `nameAt` only for those that are shown. */
export function chainOf(count: number, nameAt: (index: number) => string): string {
  const part = (start: number, end: number): string =>
    Array.from({ length: end - start }, (_, index) => quoteName(nameAt(start + index))).join(' → ');
  if (count <= maxNames) return part(0, count);
  const omitted = omittedNames(count - 2 * namesAtEnds);
  return `${part(0, namesAtEnds)} → ${omitted} → ${part(count - namesAtEnds, count)}`;
}

function quoteName(name: string): string {
  return name.startsWith('…') ? name : `\`${name}\``;
}
