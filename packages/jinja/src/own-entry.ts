/** Safe table lookup for user-supplied names. */

/** Looks up a name, ignoring inherited properties such as `constructor`. */
export function ownEntry<T>(table: Readonly<Record<string, T>>, name: string): T | undefined {
  return Object.hasOwn(table, name) ? table[name] : undefined;
}
