/** Expressions that fail on known values, and some that only look so. `expressions.slow.ansible.test.ts` confirms them. */

export const variables = {
  nothing: null,
  port: 80,
  word: 'abc',
  digits: '80',
  names: ['a', 'b'],
  numbers: [1, 2],
  empty: [],
  sizes: { a: 1 },
  computed: '{{ 40 + 40 }}',
  printed: '[{% for x in numbers %}{{ x }},{% endfor %}]',
  silent: '{% for x in empty %}{{ x }}{% endfor %}',
  steps: '{{ range(2) }}',
  broken: "http://{{ port + '1' }}",
  looping: '{% for x in nothing %}{{ x }}{% endfor %}',
  head: '{{ empty | first }}',
};

/** `reason` is what we say from 2.19 on, or null if it works. Without `worksBefore`, an older core does the same. */
export type FailureRow = readonly [
  code: string,
  reason: string | null,
  worksBefore?: 'works up to 2.18',
];

const old = 'works up to 2.18';

export const conditionRows: readonly FailureRow[] = [
  ["'search' in nothing", "in `'search' in nothing`, null cannot be searched"],
  ["'a' not in port", "in `'a' not in port`, a number cannot be searched"],
  ['port in word', 'in `port in word`, a string cannot be searched for a number'],
  ['names in sizes', 'in `names in sizes`, a list cannot be a key'],
  ['nothing in names', null],
  ['digits > 1', 'in `digits > 1`, a string and a number cannot be compared'],
  ['port > 1 and nothing > 1', 'in `nothing > 1`, null and a number cannot be compared'],
  ["port == '80'", null],
  ['nothing | length > 0', 'in `nothing | length`, null has no length'],
  ['nothing | default([]) | length > 0', 'in `nothing | default([]) | length`, null has no length'],
  ['nothing | default([], true) | length > 0', null],
  ['(port | length) is defined', 'in `(port | length)`, a number has no length'],
  ['word | int > 0', null],
  ['nothing | int > 0', null],
  ['word | float > 0', null],
  ["nothing is version('1', '>')", "in `nothing is version('1', '>')`, a version is empty or null"],
  [
    "word is version('1.2', '>')",
    "in `word is version('1.2', '>')`, one version has letters where the other has a number",
  ],
  ["port is version('1', '>')", null],
  ['word | bool', null],
  ['names | bool', null],
  ['nothing | list == []', 'in `nothing | list`, null has no items'],
  ["nothing | join(',') == ''", "in `nothing | join(',')`, null has no items"],
  ["numbers | join(',') == ''", null],
  ["','.join(numbers) == ''", "in `','.join(numbers)`, an item is a number, not a string"],
  ["nothing | map('upper') | list == []", null],
  ["port | map('upper') | list == []", "in `port | map('upper')`, a number has no items"],
  ["port | split(',') == []", "in `port | split(',')`, a string is needed, not a number"],
  ["port is match('8')", null],
  ["nothing is match('8')", null],
  [
    'word is match(port)',
    'in `word is match(port)`, the argument `pattern` of `match` cannot be a number',
  ],
  ["word is match('(')", "in `word is match('(')`, the regular expression is invalid"],
  ["nothing | trim == ''", null],
  ["port + '1' == 1", "in `port + '1'`, a number and a string cannot be added"],
  ['names + nothing == []', 'in `names + nothing`, a list and null cannot be added'],
  ['port / 0 == 1', 'in `port / 0`, division by zero'],
  ['word | from_json == 1', 'in `word | from_json`, the text is not JSON'],
  ['names | dict2items == []', 'in `names | dict2items`, a map is needed, not a list'],
  ['sizes | combine(nothing) == {}', null],
  ['sizes | combine(names) == {}', 'in `sizes | combine(names)`, only maps can be combined'],
  ['word is changed', 'in `word is changed`, the result of a task is needed, not a string'],
  [
    'word.startswith(1)',
    'in `word.startswith(1)`, `startswith` does not accept the types that it gets (a string, a number)',
  ],
  ['empty | first == 1', 'in `empty | first`, the list is empty'],
  ['names[5] == 1', 'in `names[5]`, a list lacks this item'],
  ['sizes[word] == 1', 'in `sizes[word]`, a map lacks this key'],
  ["broken == ''", "in `port + '1'` of `broken`, a number and a string cannot be added"],
  ["looping == ''", 'in `nothing` of `looping`, null has no items'],
  ["head == ''", 'in `empty | first` of `head`, the list is empty'],
  [
    "word | default('a', 1) == 'a'",
    "in `word | default('a', 1)`, the second argument must be a boolean, not a number",
    old,
  ],
  ['computed | length > 0', 'in `computed | length`, a number has no length', old],
  ['1 in printed', 'in `1 in printed`, a string cannot be searched for a number', old],
  ["'a' in silent", "in `'a' in silent`, null cannot be searched", old],
  ['steps | length == 2', null],
];

const bareRange = 'a range cannot be a result from ansible-core 2.19 on; add `| list`';

/** Each code is the `msg` of a task, or with `loop: ` before it, its loop. */
export const resultRows: readonly FailureRow[] = [
  ['{{ range(2) }}', `in \`range(2)\`, ${bareRange}`, old],
  ['{{ steps }}', `in \`steps\`, ${bareRange}`, old],
  ['{{ steps | list }}', null],
  ['up to {{ steps }}', null],
  ['loop: {{ range(2) }}', bareRange, old],
  ['loop: {{ range(2) | list }}', null],
  ['loop: {{ nothing }}', '`loop` needs a list, not null'],
  ['loop: {{ names + 1 }}', 'in `names + 1`, a list and a number cannot be added'],
];

/** A `msg`, with its value from 2.19 on and before. */
export const silentRows = [
  ['{{ silent }}', null, ''],
  ['{% if false %}a{% endif %}', null, ''],
  ["{{ '' }}", '', ''],
  ['a{{ silent }}b', 'ab', 'ab'],
  ["{{ silent ~ '!' }}", 'None!', '!'],
  ["{% set x %}{% endset %}{{ x ~ '!' }}", 'None!', '!'],
  ["{{ lookup('template', 'reads.j2') }}", 'None!', '!'],
] as const;

export const templates = { 'reads.j2': "{{ silent ~ '!' }}" };

export function taskOf(code: string): object {
  const loop = /^loop: (.*)/.exec(code)?.[1];
  return loop === undefined ? { debug: { msg: code } } : { debug: { msg: 'item' }, loop };
}
