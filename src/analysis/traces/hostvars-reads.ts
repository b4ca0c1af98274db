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
const directRead =
  /^hostvars(?:\[((?:[^[\]]|\[[^[\]]*\])+)\]|\.(\w+))(?:\.(\w+)\b(?!\()|(?:\[|\.get\() *["'](\w+)["'] *[\],)])/;

/** What follows `map('extract', `: `hostvars, 'name'`, or `hostvars) | map(attribute='name')`. */
const readByExtract = /^hostvars(?: *, *\[? *|\)[^{}]*?\battribute *= *)["'](\w+)["'.]/;

/** Captures the hosts before `| map('extract', `, such as `groups.web | sort`: a variable with its keys and filters. */
const hostsBeforeExtract =
  /(?:^|[{(,=%-]|\bin)\s*(\w+(?:\.\w+|\[[^[\]]*\])*(?:\s*\|\s*\w+(?:\([^()]*\))?)*)\s*\|\s*map\(["'](?:ansible\.builtin\.)?extract["'], *$/;

/** Whether `describeHostvarsRead` finds anything in a text. */
export function hasHostvarsRead(text: string, name: string): boolean {
  const words = text.includes(name) ? [...text.matchAll(/\bhostvars\b/g)] : [];
  return words.some(({ index }) => describeHostvarsRead({ source: { text }, start: index }, name));
}

/** The first argument is the place of the word `hostvars`. Undefined if that does not visibly read the variable. */
export function describeHostvarsRead(
  {
    source: { text },
    start,
  }: { readonly source: { readonly text: string }; readonly start: number },
  name: string,
): HostvarsRead | undefined {
  const before = text.slice(Math.max(start - maxLoopLength, 0), start);
  const after = text.slice(start, start + maxLength);
  const [, hostInBrackets, hostAfterDot, nameAfterDot, nameInQuotes] = directRead.exec(after) ?? [];
  if ((nameInQuotes ?? nameAfterDot) === name) {
    const hostCode = hostInBrackets ?? JSON.stringify(hostAfterDot);
    return { hostCode, loops: listLoops(before, hostCode) };
  }
  if (readByExtract.exec(after)?.[1] !== name) return undefined;
  const [, hosts] = hostsBeforeExtract.exec(before.slice(-maxLength)) ?? [];
  if (hosts === undefined) return { hostCode: undefined, loops: [] };
  // `extract` reads each of the hosts, as a loop over them would. `_host` is the made-up variable of that loop.
  return {
    hostCode: '_host',
    loops: [...listLoops(before, hosts), `_host in ${hosts}`],
  };
}

/** Matches `{% endfor %}`, or `{% for h in groups.db %}`, of which it captures the head `h in groups.db`. */
const loopTag = /\{%[-+]?\s*(?:endfor\b|for\s([^]{1,300}?)[-+]?%\})/g;

/** The heads of the loops that are open at the end of a text, and that set a name which `code` depends on. */
function listLoops(text: string, code: string): readonly string[] {
  const openLoops: string[] = [];
  for (const [, head] of text.matchAll(loopTag))
    if (head === undefined) openLoops.pop();
    else openLoops.push(head);
  const neededNames = new Set(code.match(/\w+/g));
  const neededLoops: string[] = [];
  // The search goes outwards, since the head of a needed loop may read a name that an outer loop sets.
  for (const head of openLoops.reverse()) {
    const [targets = ''] = head.split(/\sin\s/);
    if (!targets.match(/\w+/g)?.some((target) => neededNames.has(target))) continue;
    for (const word of head.match(/\w+/g) ?? []) neededNames.add(word);
    neededLoops.unshift(head);
  }
  return neededLoops;
}

/**
 * A template whose result has the word `yes` if the read means this host. It starts with a fixed word, so that the
 * result is a text even without a `yes`. For the example at the top of this file and `db1`, it is:
 *
 *     meant: {% for h in groups.db %}{% if (h) == "db1" %}yes{% endif %}{% endfor %}
 */
export function toHostTest(hostCode: string, loops: readonly string[], host: string): string {
  const test = `{% if (${hostCode}) == ${JSON.stringify(host)} %}yes{% endif %}`;
  const heads = loops.map((head) => `{% for ${head} %}`).join('');
  return `meant: ${heads}${test}${'{% endfor %}'.repeat(loops.length)}`;
}
