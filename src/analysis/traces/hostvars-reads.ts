/**
 * Reads from the text around the word `hostvars` which variable it gives, and of which hosts. In `{% for h in groups.db
 * %}{{ hostvars[h].port }}`, the variable is `port`, and the hosts are the values of `h` in that loop.
 */

interface HostvarsRead {
  /** The expression that gives the host. Undefined if it cannot be told from the text. */
  readonly hostCode: string | undefined;
  /** The loops that this expression needs, outermost first, such as `host in groups.web`. */
  readonly loops: readonly string[];
}

/** Longer expressions, and loops that start further above, are not recognised. That keeps the work linear. */
const maxLength = 300;
const maxLoopLength = 10_000;

/** `hostvars[HOST].name`, `hostvars.HOST['name']` or `hostvars[HOST].get('name')`. */
const subscript =
  /^hostvars(?:\[((?:[^[\]]|\[[^[\]]*\])+)\]|\.(\w+))(?:\.(\w+)\b(?!\()|(?:\[|\.get\() *["'](\w+)["'] *[\],)])/;

/** What follows `map('extract', `: `hostvars, 'name'`, or `hostvars) | map(attribute='name')`. */
const extracted = /^hostvars(?: *, *\[? *|\)[^{}]*?\battribute *= *)["'](\w+)["'.]/;

/** Captures the hosts before `| map('extract', `, such as `groups.web | sort`: a variable with its keys and filters. */
const extractedFrom =
  /(?:^|[{(,=%-]|\bin)\s*(\w+(?:\.\w+|\[[^[\]]*\])*(?:\s*\|\s*\w+(?:\([^()]*\))?)*)\s*\|\s*map\(["'](?:ansible\.builtin\.)?extract["'], *$/;

/** Whether `describeHostvarsRead` finds anything in a text. */
export function hasHostvarsRead(text: string, name: string): boolean {
  const words = text.includes(name) ? [...text.matchAll(/\bhostvars\b/g)] : [];
  return words.some(({ index }) => describeHostvarsRead({ source: { text }, start: index }, name));
}

/** `span` is the word `hostvars`. Undefined if it does not visibly lead to the variable. */
export function describeHostvarsRead(
  {
    source: { text },
    start,
  }: { readonly source: { readonly text: string }; readonly start: number },
  name: string,
): HostvarsRead | undefined {
  const before = text.slice(Math.max(start - maxLoopLength, 0), start);
  const after = text.slice(start, start + maxLength);
  const [, code, hostName, property, key = property] = subscript.exec(after) ?? [];
  if (key === name) {
    const hostCode = code ?? JSON.stringify(hostName);
    return { hostCode, loops: listLoops(before, hostCode) };
  }
  if (extracted.exec(after)?.[1] !== name) return undefined;
  const [, hosts] = extractedFrom.exec(before.slice(-maxLength)) ?? [];
  if (hosts === undefined) return { hostCode: undefined, loops: [] };
  return {
    hostCode: '_host',
    loops: [...listLoops(before, hosts), `_host in ${hosts}`],
  };
}

/** Of the loops that are open at the end of a text, those that set a name in `code`, or in another of these loops. */
function listLoops(text: string, code: string): readonly string[] {
  const open: string[] = [];
  for (const [, head] of text.matchAll(/\{%[-+]?\s*(?:endfor\b|for\s([^]{1,300}?)[-+]?%\})/g))
    if (head === undefined) open.pop();
    else open.push(head);
  const words = new Set(code.match(/\w+/g));
  const needed = open.reverse().filter((head) => {
    const [targets = ''] = head.split(/\sin\s/);
    if (targets.match(/\w+/g)?.some((target) => words.has(target)) !== true) return false;
    for (const word of head.match(/\w+/g) ?? []) words.add(word);
    return true;
  });
  return needed.reverse();
}

/** A template whose result has the word `yes` if the read means this host. */
export function toHostTest(hostCode: string, loops: readonly string[], host: string): string {
  const test = `{% if (${hostCode}) == ${JSON.stringify(host)} %}yes{% endif %}`;
  const heads = loops.map((head) => `{% for ${head} %}`).join('');
  return `meant: ${heads}${test}${'{% endfor %}'.repeat(loops.length)}`;
}
