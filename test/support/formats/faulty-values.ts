/** Invalid tags, anchors, merge keys and scalars, each with its message and location. */
import type { Row } from './syntax-diagnostics.js';

export const valueRows: readonly Row[] = [
  ['a: ‹!vaul› x\n', 'syntax/unknown-tag', 'unknown YAML tag `!vaul`', 'did you mean `!vault`?'],
  [
    'a: ‹!!set› {b}\n',
    'syntax/unknown-tag',
    'unknown YAML tag `!!set`',
    'use one of `!vault`, `!unsafe`, `!replace`, `!append`, `!unset`, `!!str`, `!!int`, `!!float`, `!!bool`, `!!null`, `!!timestamp`, `!!map`, `!!seq`, or no tag',
  ],
  ['a: ‹!!python/tuple› [1]\n', 'syntax/unknown-tag', 'unknown YAML tag `!!python/tuple`'],
  [
    'a: ‹!replace› [1]\n',
    'syntax/tag-mismatch',
    '`!replace` expects a map, got a list',
    'change the value, or remove the tag',
  ],
  ['a: ‹!replace› x\n', 'syntax/tag-mismatch', '`!replace` expects a map, got text'],
  ['a: ‹!append› {b: 1}\n', 'syntax/tag-mismatch', '`!append` expects a list, got a map'],
  ['a: ‹!append›\n', 'syntax/tag-mismatch', '`!append` expects a list, got nothing'],
  [
    'a: ‹!unset› 1\n',
    'syntax/tag-mismatch',
    '`!unset` expects no value, got a value',
    'remove the value after it',
  ],
  [
    'a: ‹!vault› [x]\n',
    'syntax/tag-mismatch',
    '`!vault` expects text from `ansible-vault encrypt_string`, got a list',
  ],
  ['a: ‹!!int› x\n', 'syntax/tag-mismatch', '`!!int` expects an integer, got text'],
  ['a: ‹!!bool› y\n', 'syntax/tag-mismatch', '`!!bool` expects `true` or `false`, got text'],
  ['a: ‹!!map› [x]\n', 'syntax/tag-mismatch', '`!!map` expects a map, got a list'],

  // Anchors and merge keys
  [
    'a: ‹*x›\n',
    'syntax/unknown-anchor',
    'unknown anchor `&x`: an anchor must be defined before its alias',
    'quote the value if it is text',
  ],
  [
    'a: &base {}\nb: ‹*bas›\n',
    'syntax/unknown-anchor',
    'unknown anchor `&bas`: an anchor must be defined before its alias',
    'did you mean `*base`?',
  ],
  [
    'a: &x [‹*x›]\n',
    'syntax/unknown-anchor',
    'the alias `*x` is inside the value that it refers to',
  ],
  [
    'a: &x 1\nb: ‹&x› 2\n',
    'syntax/duplicate-anchor',
    'the anchor `&x` is set twice',
    'rename one of them',
  ],
  ['a: {<<: ‹x›}\n', 'syntax/merge-not-map', 'the merge key `<<` expects a map or a list of maps'],
  [
    'a: {<<: [{}, ‹x›]}\n',
    'syntax/merge-not-map',
    'the merge key `<<` expects a list that contains only maps',
  ],
  ['a: {<<:‹› }\n', 'syntax/merge-not-map', 'the merge key `<<` expects a map or a list of maps'],
  [
    'a: ‹<<›\n',
    'syntax/reserved-scalar',
    'Ansible cannot read an unquoted `<<` as a value',
    'quote it: `"<<"`',
  ],
  [
    'a: [‹=›]\n',
    'syntax/reserved-scalar',
    'Ansible cannot read an unquoted `=` as a value',
    'quote it: `"="`',
  ],

  // Scalars
  [
    'a: ‹.inf›\n',
    'syntax/not-finite',
    '`.inf` in `a` is not a finite number',
    'quote it if it is text',
  ],
  ['a: ‹-.INF›\n', 'syntax/not-finite', '`-.INF` in `a` is not a finite number'],
  ['a: ‹.nan›\n', 'syntax/not-finite', '`.nan` in `a` is not a finite number'],
  [
    `a: ‹${'9'.repeat(4301)}›\n`,
    'syntax/number-too-large',
    '`99999999999999999999…` has more than 4300 digits',
  ],
  [
    `a: ‹0x${'f'.repeat(4000)}›\n`,
    'syntax/number-too-large',
    '`0xffffffffffffffffff…` has more than 4300 digits',
  ],
  ['a: !!float ‹1e400›\n', 'syntax/number-too-large', '`1e400` overflows a float'],
  ['a: ‹1.0e+400›\n', 'syntax/number-too-large', '`1.0e+400` overflows a float'],
  [
    'a: ‹2001-02-30›\n',
    'syntax/invalid-date',
    '`2001-02-30` looks like a date, but is not a valid one',
    'quote it if it is text: `"2001-02-30"`',
  ],
  [
    'a: ‹2001-01-01 25:00:00›\n',
    'syntax/invalid-date',
    '`2001-01-01 25:00:00` looks like a date, but is not a valid one',
  ],
  ['a: ‹0x_›\n', 'syntax/invalid', '`0x_` looks like a number to Ansible, but is not a valid one'],
  [
    'a: "‹\\ud800›"\n',
    'syntax/lone-surrogate',
    '`\\ud800` is half of a surrogate pair, not a character',
  ],
  [
    'a: "x ‹\\ud83d›\\ude00"\n',
    'syntax/lone-surrogate',
    '`\\ud83d` is half of a surrogate pair, not a character',
  ],
];
