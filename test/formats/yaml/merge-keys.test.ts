/** The semantics of merge keys and aliases. */
import { expect } from 'chai';
import { rootOf } from '../../support/formats/syntax.js';
import { check } from '../../support/formats/syntax-rows.js';

describe('merge keys', () => {
  check([
    [
      'a: &a {x: 1, y: 1}\nc: {x: 9, <<: *a, z: 3}\n',
      [
        'm',
        [
          [
            'a',
            [
              'm',
              [
                ['x', ['i', '1']],
                ['y', ['i', '1']],
              ],
            ],
          ],
          [
            'c',
            [
              'm',
              [
                ['x', ['i', '9']],
                ['y', ['i', '1']],
                ['z', ['i', '3']],
              ],
            ],
          ],
        ],
      ],
    ],
    [
      '<<: [{x: 1, y: 1}, {x: 2, z: 2}, {w: 3, y: 3}]\n',
      [
        'm',
        [
          ['w', ['i', '3']],
          ['y', ['i', '1']],
          ['x', ['i', '1']],
          ['z', ['i', '2']],
        ],
      ],
    ],
    [
      '<<: {<<: {a: 1, b: 1}, b: 2, c: 2}\nc: 3\n',
      [
        'm',
        [
          ['a', ['i', '1']],
          ['b', ['i', '2']],
          ['c', ['i', '3']],
        ],
      ],
    ],
    ['{"<<": {a: 1}}', ['m', [['<<', ['m', [['a', ['i', '1']]]]]]]],
    ['{!!str <<: {a: 1}}', ['m', [['<<', ['m', [['a', ['i', '1']]]]]]]],
    [
      "{!!merge '<<': {a: 1}, !!str b: 2}",
      [
        'm',
        [
          ['a', ['i', '1']],
          ['b', ['i', '2']],
        ],
      ],
    ],
    ['{!!merge base: {a: 1}}', ['m', [['a', ['i', '1']]]]],
    ['<<: []\na: 1\n', ['m', [['a', ['i', '1']]]]],
    [
      'a: &a {n: {p: 1, q: 2}}\nc:\n  <<: *a\n  n: {p: 5}\n',
      [
        'm',
        [
          [
            'a',
            [
              'm',
              [
                [
                  'n',
                  [
                    'm',
                    [
                      ['p', ['i', '1']],
                      ['q', ['i', '2']],
                    ],
                  ],
                ],
              ],
            ],
          ],
          ['c', ['m', [['n', ['m', [['p', ['i', '5']]]]]]]],
        ],
      ],
    ],
  ]);

  it('keep an overridden key in its position, with the span of the override', () => {
    const root = rootOf('<<: {x: 1, y: 2}\nx: 3\n');
    const first = root.kind === 'map' ? root.entries[0] : undefined;
    expect([first?.key, first?.start, first?.value.start]).to.deep.equal(['x', 17, 20]);
  });
});

describe('aliases', () => {
  it('resolve to the same node object as their anchor', () => {
    const root = rootOf('a: &x {b: [1]}\nc: *x\nd: [*x]\n');
    if (root.kind !== 'map') expect.fail('no map');
    const [a, c, d] = root.entries;
    expect(c?.value).to.equal(a?.value);
    expect(d?.value.kind === 'list' ? d.value.items[0] : undefined).to.equal(a?.value);
  });
});
