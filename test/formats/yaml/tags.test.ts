/** The semantics of YAML tags on scalars and collections. */
import { expect } from 'chai';
import { parse } from '../../support/formats/syntax.js';
import { check } from '../../support/formats/syntax-rows.js';

describe('tags', () => {
  check([
    ['!vault x', ['vault', 'x']],
    ['!vault-encrypted x', ['vault', 'x']],
    [
      'a: !vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  6162\n',
      ['m', [['a', ['vault', '$ANSIBLE_VAULT;1.1;AES256\n6162\n']]]],
    ],
    [
      '[!vault "yes", !vault 12]',
      [
        'l',
        [
          ['vault', 'yes'],
          ['vault', '12'],
        ],
      ],
    ],
    ['!unsafe "{{ x }}"', ['unsafe', '{{ x }}']],
    ['!unsafe 12', ['unsafe', '12']],
    ['!unsafe', ['unsafe', '']],
    [
      '!unsafe {a: "{{ x }}", b: [1, yes, ~, 1.5, x, {c: y}], d: !vault z, e: 2001-12-14}',
      [
        'm',
        [
          ['a', ['unsafe', '{{ x }}']],
          [
            'b',
            [
              'l',
              [
                ['i', '1'],
                ['b', true],
                ['n'],
                ['f', '3ff8000000000000'],
                ['unsafe', 'x'],
                ['m', [['c', ['unsafe', 'y']]]],
              ],
            ],
          ],
          ['d', ['vault', 'z']],
          ['e', ['s', '2001-12-14']],
        ],
      ],
    ],
    [
      '!unsafe {a: &x p, b: *x}',
      [
        'm',
        [
          ['a', ['unsafe', 'p']],
          ['b', ['unsafe', 'p']],
        ],
      ],
    ],
    [
      '- !unsafe [&x p]\n- *x\n',
      [
        'l',
        [
          ['l', [['unsafe', 'p']]],
          ['s', 'p'],
        ],
      ],
    ],
    [
      '- &x !unsafe [p]\n- *x\n',
      [
        'l',
        [
          ['l', [['unsafe', 'p']]],
          ['l', [['unsafe', 'p']]],
        ],
      ],
    ],
    [
      '- &x p\n- !unsafe [*x]\n- *x\n',
      [
        'l',
        [
          ['s', 'p'],
          ['l', [['unsafe', 'p']]],
          ['s', 'p'],
        ],
      ],
    ],
    ['!unsafe !!str x'.slice(8), ['s', 'x']],
    [
      'a: !replace {b: 1}\nc: !append [x]\nd: !unset\ne: !replace\n  f: !append\n  - y\n',
      [
        'm',
        [
          ['a', ['m', [['b', ['i', '1']]], 'replace']],
          ['c', ['l', [['s', 'x']], 'append']],
          ['d', ['unset']],
          ['e', ['m', [['f', ['l', [['s', 'y']], 'append']]], 'replace']],
        ],
      ],
    ],
    ['[!unset, !unset ]', ['l', [['unset'], ['unset']]]],
    ['!!map {a: !!seq [b]}', ['m', [['a', ['l', [['s', 'b']]]]]]],
    ['%TAG !u! !un\n---\na: !u!safe "{{ x }}"\n', ['m', [['a', ['unsafe', '{{ x }}']]]]],
    [
      '!!str 12: x\n!unsafe k: y\n',
      [
        'm',
        [
          ['12', ['s', 'x']],
          ['k', ['s', 'y']],
        ],
      ],
    ],
  ]);

  it('that are merge markers are recorded in the document', () => {
    expect(parse('a: 1\n').value.usesMarkers).to.equal(false);
    for (const text of ['a: !replace {}\n', 'a: {b: [!append []]}\n', 'a: !unset\n'])
      expect(parse(text).value.usesMarkers, text).to.equal(true);
  });
});
