/** Singular and plural nouns. `pluralForm` defaults to the noun followed by `s`. */

/** The form of a noun for a count: `host`, `hosts`. */
export function plural(count: number, noun: string, pluralForm = `${noun}s`): string {
  return count === 1 ? noun : pluralForm;
}

/** A count with its noun: `1 host`, `2 hosts`. */
export function counted(count: number, noun: string, pluralForm?: string): string {
  return `${count} ${plural(count, noun, pluralForm)}`;
}
