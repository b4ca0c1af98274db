/** A quick test, without a parser, for whether a YAML file may have a duplicate key. Only such files are scanned for them. */

/** Splits `  - name: x` into the indentation with its dashes, the key if there is one, and the rest of the line. */
const keyOfLine = /^([ \t]*(?:-[ \t]+)*)(?:["']?([^\s"'#:{[][^"'\n:]*)["']?[ \t]*:(?=\s|$))?(.*)/gm;
/** Matches `a` and `b` in `{a: 1, b: 2}`. */
const keyInBraces = /[{,] *["']?([\w.-]+)["']? *:/g;

/** Whether a key stands twice in one column of a block, or twice in one line. Text in scalars may count too. */
export function mayRepeatKey(text: string): boolean {
  // The maps that are open at the current line, outermost first.
  const maps: { readonly column: number; readonly keys: Set<string> }[] = [];
  for (const [, lead = '', key, rest = ''] of text.matchAll(keyOfLine)) {
    if (rest.includes(',') && repeatsInBraces(rest)) return true;
    const dash = lead.indexOf('-');
    if (key === undefined && dash < 0) continue;
    // A dash ends the maps of the item before it.
    while ((maps.at(-1)?.column ?? -1) > (dash < 0 ? lead.length : dash)) maps.pop();
    if (key === undefined) continue;
    const map = maps.at(-1);
    if (map?.column !== lead.length) maps.push({ column: lead.length, keys: new Set([key]) });
    else if (map.keys.has(key)) return true;
    else map.keys.add(key);
  }
  return false;
}

function repeatsInBraces(line: string): boolean {
  const keys = Array.from(line.matchAll(keyInBraces), ([, key]) => key);
  return new Set(keys).size < keys.length;
}
