/** Writes the generated tables of words, in which each word stands once. */

export type Lists = Readonly<Record<string, readonly string[]>>;

/** Splits the lists of two versions into the words that both have, and those that only one has. */
export function splitLists(
  oldest: Lists,
  newest: Lists,
): Record<'shared' | 'oldest' | 'newest', Lists> {
  const keepOwn = (lists: Lists, other: Lists): Lists =>
    Object.fromEntries(
      Object.entries(lists)
        .map(([key, words]) => [key, words.filter((word) => !other[key]?.includes(word))] as const)
        // An empty list still says that only this version has the key.
        .filter(([key, words]) => words.length > 0 || !(key in other)),
    );
  const shared = Object.entries(newest)
    .filter(([key]) => key in oldest)
    .map(([key, words]) => [key, words.filter((word) => oldest[key]?.includes(word))] as const);
  return {
    shared: Object.fromEntries(shared),
    oldest: keepOwn(oldest, newest),
    newest: keepOwn(newest, oldest),
  };
}

/** The reverse, for the texts of tables. Each list is sorted. */
export function joinLists(...tables: readonly Readonly<Record<string, string>>[]): Lists {
  const keys = new Set(tables.flatMap((table) => Object.keys(table)));
  return Object.fromEntries(
    Array.from(keys, (key) => [
      key,
      tables.flatMap((table) => table[key]?.match(/\S+/g) ?? []).sort(),
    ]),
  );
}

export function sortLists(lists: Lists): Lists {
  return Object.fromEntries(Object.entries(lists).map(([key, words]) => [key, words.toSorted()]));
}

/** An object of TypeScript, with a wrapped text for each list. */
export function printLists(lists: Lists, indent: string): string {
  const rows = Object.entries(lists).map(([key, words]) => {
    const lines = words.join(' ').replaceAll(/(?=.{111})(.{1,110}) /g, `$1\n${indent}  `);
    return `${indent}${key}: \`${lines}\`,\n`;
  });
  return rows.length === 0 ? '{}' : `{\n${rows.join('')}${indent.slice(2)}}`;
}
