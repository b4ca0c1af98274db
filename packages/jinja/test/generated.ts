/**
 * Generates expressions from the lists in forms.txt, either systematically or at random.
 * `differential.ts` compares their results with those of a real ansible-core.
 */
import { readFileSync } from 'node:fs';

const sections = readSections();

/** The lines of forms.txt by the title of their section. */
function readSections(): ReadonlyMap<string, readonly string[]> {
  const text = readFileSync(new URL('forms.txt', import.meta.url), 'utf8');
  return new Map(
    text
      .split(/^# /m)
      .filter((part) => part !== '')
      .map((part) => {
        const [title = '', ...lines] = part.split('\n');
        return [title, lines.filter((line) => line !== '')] as const;
      }),
  );
}

function section(title: string): readonly string[] {
  const lines = sections.get(title);
  if (lines === undefined) throw new Error(`forms.txt has no section "${title}"`);
  return lines;
}

/** Substitutes `x` and `y` for the placeholders `X` and `Y`. */
function fillForm(form: string, x: string, y = ''): string {
  return form.replaceAll(/[XY]/g, (placeholder) => (placeholder === 'X' ? x : y));
}

/** Applies every operator, filter and test to null, undefined, empty and false operands. */
export function nullOperandExpressions(): readonly string[] {
  const operands = section('operands');
  const seconds = section('second operands');
  return [
    ...section('forms of one operand').flatMap((form) => operands.map((x) => fillForm(form, x))),
    ...section('forms of two operands').flatMap((form) =>
      operands.flatMap((x) => seconds.map((y) => fillForm(form, x, y))),
    ),
  ];
}

/** Back references in all their spellings, in filters that take them and in those that do not. */
export function backReferences(): readonly string[] {
  const spellings = section('spellings of back references');
  const prefixes = ['', 'v', '<', '-'];
  const regexCalls = section('texts to replace in').flatMap((text) =>
    section('patterns with groups').flatMap((pattern) =>
      spellings.flatMap((spelling, index) => [
        `${text} | regex_replace(${pattern}, '${prefixes[index % prefixes.length] ?? ''}${spelling}')`,
        `${text} | regex_search(${pattern}, '${spelling}')`,
      ]),
    ),
  );
  const literalUses = spellings.flatMap((spelling) => [
    `'${spelling}'`,
    `'${spelling}' | length`,
    `"${spelling}x"`,
    `'aa' is match('(a)${spelling}')`,
    `'aa-b' | regex_findall('(a)${spelling}')`,
    `'a${spelling}b' | replace('${spelling}', '-')`,
    `['a', 'b'] | map('regex_replace', '(.)', '${spelling}${spelling}')`,
    `['aa', 'ab'] | select('match', '(.)${spelling}')`,
    `name | regex_replace('(w)', r'${spelling}')`,
  ]);
  return [...regexCalls, ...literalUses];
}

/** The filters that constructed inventories use most, on plain values. */
export function commonFilterExpressions(): readonly string[] {
  const calls = section('the most used filters');
  return section('inputs of the most used filters').flatMap((input) =>
    calls.map((call) => `${input} | ${call}`),
  );
}

/** Applies `ipaddr`, `ipv4` and `ipv6` to addresses, networks and invalid input. */
export function addressExpressions(): readonly string[] {
  const queries = section('queries of ipaddr');
  return section('addresses').flatMap((address) => [
    ...queries.map((query) => `${address} | ansible.utils.ipaddr(${query})`),
    ...["''", "'address'", "'network'", "'10.0.0.0/8'"].flatMap((query) => [
      `${address} | ansible.utils.ipv4(${query})`,
      `${address} | ansible.utils.ipv6(${query})`,
    ]),
    `${address} | ansible.utils.ipaddr('address', 4)`,
    `${address} | ansible.utils.ipaddr('address', version=6)`,
  ]);
}

/**
 * Generates `count` random expressions, nested two or three deep. The seed determines the result.
 */
export function randomExpressions(count: number, seed: number): readonly string[] {
  const next = randomNumbers(seed);
  const choose = (candidates: readonly string[]): string => {
    const candidate = candidates[Math.floor(next() * candidates.length)];
    if (candidate === undefined) throw new Error('there is nothing to choose from');
    return candidate;
  };
  // Excluded: expressions whose result grows without limit, and those that return types that only Python has.
  const plain = section('forms of one operand').filter(
    (form) => !/\{[{%]|permutations|combinations|urlsplit|tojson|escape/.test(form),
  );
  const generate = (depth: number): string => {
    if (depth === 0) return choose(section(next() < 0.7 ? 'operands' : 'second operands'));
    const form = choose(next() < 0.6 ? plain : section('forms of two operands'));
    return fillForm(form, `(${generate(depth - 1)})`, `(${generate(depth - 1)})`);
  };
  const expressions = new Set<string>();
  while (expressions.size < count) expressions.add(generate(next() < 0.6 ? 2 : 3));
  return [...expressions];
}

/** Creates a Mulberry32 generator of numbers between 0 and 1. */
function randomNumbers(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 4_294_967_296;
  };
}
