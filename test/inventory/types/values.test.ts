/**
 * Checks values against types: which values each type accepts, where errors point, and what is
 * never printed.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { checkValue } from '../../../src/inventory/types/check-value.js';
import { passes } from '../../../src/inventory/types/find-mismatches.js';
import { summarizeDiagnostic, valueOfA } from '../../support/formats/syntax.js';
import { typeOf } from '../../support/inventory/types.js';

/** [type, valid YAML values, invalid YAML values with their first error] */
const table: readonly (readonly [
  string,
  readonly string[],
  readonly (readonly [string, string])[],
])[] = [
  [
    'string',
    [
      'x',
      '""',
      '"12"',
      '2001-01-01',
      '!vault abc',
      '!unsafe "{{ x }}"',
      '"{{ x }}"',
      '"{% if x %}1{% endif %}"',
    ],
    [
      ['12', '"12" `a`: expected a string, got the integer `12`'],
      ['no', '"no" `a`: expected a string, got the boolean `false` (written `no`)'],
      ['[x]', '"[x]" `a`: expected a string, got a list'],
    ],
  ],
  [
    'integer',
    ['0', '-1', '0x10', '123456789012345678901234567890', '"{{ x }}"'],
    [
      ['!vault abc', '"abc" `a`: expected an integer, got a `!vault` value'],
      ['1.0', '"1.0" `a`: expected an integer, got a float (written `1.0`)'],
      ['"1"', '"\\"1\\"" `a`: expected an integer, got the string `1`'],
      ['!unsafe "{{ x }}"', '"\\"{{ x }}\\"" `a`: expected an integer, got the string `{{ x }}`'],
    ],
  ],
  [
    'number',
    ['1', '1.5', '-0.0', '123456789012345678901234567890'],
    [
      ['"1.5"', '"\\"1.5\\"" `a`: expected a number, got the string `1.5`'],
      ['null', '"null" `a`: expected a number, got null'],
    ],
  ],
  [
    'boolean',
    ['true', 'no', 'On'],
    [
      ['1', '"1" `a`: expected true or false, got the integer `1`'],
      ['"yes"', '"\\"yes\\"" `a`: expected true or false, got the string `yes`'],
    ],
  ],
  [
    'null',
    ['null', '~'],
    [
      ['0', '"0" `a`: expected null, got the integer `0`'],
      ['""', '"\\"\\"" `a`: expected null, got an empty string'],
    ],
  ],
  ['any', ['1', 'x', '[1, {b: c}]', '{}', 'null', '!vault x'], []],
  [
    'port',
    ['1', '22', '65535'],
    [
      ['0', '"0" `a`: expected a port (an integer from 1 to 65535), got the integer `0`'],
      [
        '65536',
        '"65536" `a`: expected a port (an integer from 1 to 65535), got the integer `65536`',
      ],
      [
        '123456789012345678901234567890',
        '"123456789012345678901234567890" `a`: expected a port (an integer from 1 to 65535), got the integer `123456789012345678901234567890`',
      ],
      ['"22"', '"\\"22\\"" `a`: expected a port (an integer from 1 to 65535), got the string `22`'],
    ],
  ],
  [
    'mode',
    ['"0644"'],
    [
      [
        '0644',
        '"0644" `a`: expected an octal file mode such as `"0644"`, got the integer `420` (written `0644`)',
      ],
    ],
  ],
  [
    'mac',
    ['"00:00:5e:00:53:01"', '00:00:5e:00:53:01'],
    [
      [
        '10:20:30:40:50:59',
        '"10:20:30:40:50:59" `a`: expected a MAC address such as `00:00:5e:00:53:01`, got the integer `8041827059` (written `10:20:30:40:50:59`)',
      ],
    ],
  ],
  [
    'semver',
    ['1.2.3'],
    [
      [
        '1.10',
        '"1.10" `a`: expected a semantic version such as `1.2.3`, got a float (written `1.10`)',
      ],
    ],
  ],
  [
    'list<port>',
    ['[]', '[1, 2]', '[1, "{{ x }}"]', '"{{ x }}"'],
    [
      [
        '[!vault x]',
        '"x" `a[0]`: expected a port (an integer from 1 to 65535), got a `!vault` value',
      ],
      ['[1, 0]', '"0" `a[1]`: expected a port (an integer from 1 to 65535), got the integer `0`'],
      ['1', '"1" `a`: expected a list (`list<port>`), got the integer `1`'],
      ['!vault x', '"x" `a`: expected a list (`list<port>`), got a `!vault` value'],
      ['{b: 1}', '"{b: 1}" `a`: expected a list (`list<port>`), got a map'],
    ],
  ],
  [
    'map<list<ip>>',
    ['{}', '{b: [192.0.2.1]}', '{__proto__: [::1], constructor: []}'],
    [
      [
        '{b: [x], "c.d": [y]}',
        '"x" `a.b[0]`: expected an IP address such as `192.0.2.1` or `2001:db8::1`, got the string `x`',
      ],
      ['{__proto__: 1}', '"1" `a.__proto__`: expected a list (`list<ip>`), got the integer `1`'],
      ['{"c.d": 1}', '"1" `a["c.d"]`: expected a list (`list<ip>`), got the integer `1`'],
    ],
  ],
  [
    '{constructor: ip, toString?: ip}',
    ['{constructor: ::1}'],
    [
      ['{}', '"{}" missing field `constructor` in `a`'],
      ['{constructor: ::1, valueOf: 1}', '"valueOf" unknown field `valueOf` in `a`'],
    ],
  ],
  [
    'Server',
    ['{host: db1}', '{host: db1, port: 1}', '"{{ x }}"'],
    [
      ['{port: 1}', '"{port: 1}" missing field `host` in `a`'],
      ['{host: db1, prt: 1}', '"prt" unknown field `prt` in `a`'],
      [
        '{host: db1, port: null}',
        '"null" `a.port`: expected a port (an integer from 1 to 65535), got null',
      ],
    ],
  ],
  [
    'VpcId',
    ['vpc-1', '!vault abc'],
    [
      [
        'igw-1',
        '"igw-1" `a`: expected text that matches `^vpc-[0-9a-f]+$`, got the string `igw-1`',
      ],
      ['12', '"12" `a`: expected a string, got the integer `12`'],
    ],
  ],
  [
    'Stage',
    ['dev', '!vault x'],
    [['Dev', '"Dev" `a`: expected `dev` or `prod`, got the string `Dev`']],
  ],
  [
    '{enum: [1, "1", null, true]}',
    ['1', '"1"', 'null', 'yes'],
    [
      ['1.0', '"1.0" `a`: expected `1`, `"1"`, `null` or `true`, got a float (written `1.0`)'],
      ['"true"', '"\\"true\\"" `a`: expected `1`, `"1"`, `null` or `true`, got the string `true`'],
    ],
  ],
  [
    '{type: integer, minimum: 9007199254740993, maximum: 9007199254740995}',
    ['9007199254740993', '9007199254740994', '9007199254740995'],
    [
      [
        '9007199254740992',
        '"9007199254740992" `a`: expected at least 9007199254740993, got the integer `9007199254740992`',
      ],
      [
        '9007199254740996',
        '"9007199254740996" `a`: expected at most 9007199254740995, got the integer `9007199254740996`',
      ],
    ],
  ],
  [
    '{enum: [123456789012345678901234567890]}',
    ['123456789012345678901234567890'],
    [
      [
        '123456789012345678901234567891',
        '"123456789012345678901234567891" `a`: expected `123456789012345678901234567890`, got the integer `123456789012345678901234567891`',
      ],
    ],
  ],
  [
    '{type: number, multipleOf: 0.1, exclusiveMinimum: 0, exclusiveMaximum: 1}',
    ['0.3', '0.7'],
    [
      ['0.35', '"0.35" `a`: expected a multiple of 0.1, got a float (written `0.35`)'],
      ['0', '"0" `a`: expected more than 0, got the integer `0`'],
      ['1.0', '"1.0" `a`: expected less than 1, got a float (written `1.0`)'],
    ],
  ],
  [
    '{type: integer, multipleOf: 7}',
    ['700000000000000000000000000000'],
    [
      [
        '700000000000000000000000000001',
        '"700000000000000000000000000001" `a`: expected a multiple of 7, got the integer `700000000000000000000000000001`',
      ],
    ],
  ],
  [
    '{type: string, minLength: 2, maxLength: 3}',
    ['ab', '🙂🙂🙂'],
    [
      ['a', '"a" `a`: expected at least 2 characters, got the string `a`'],
      ['abcd', '"abcd" `a`: expected at most 3 characters, got the string `abcd`'],
    ],
  ],
  [
    '{type: list<any>, uniqueItems: true}',
    ['[1, 1.0, "1", true, [1], {b: 1}]', '[{b: 1, c: 2}, {b: 1, c: 3}]'],
    [
      ['[x, y, x]', '"x" `a` contains an item twice'],
      ['[{b: 1, c: 2}, {c: 2, b: 1}]', '"{c: 2, b: 1}" `a` contains an item twice'],
    ],
  ],
  [
    '{type: list<any>, minItems: 1, maxItems: 2}',
    ['[1]'],
    [
      ['[]', '"[]" `a`: expected at least 1 item, got none'],
      ['[1, 2, 3]', '"[1, 2, 3]" `a`: expected at most 2 items, got 3'],
    ],
  ],
  [
    '{type: map<any>, minProperties: 2}',
    ['{b: 1, c: 2}'],
    [['{b: 1}', '"{b: 1}" `a`: expected at least 2 entries, got 1']],
  ],
  [
    'port | list<port>',
    ['1', '[1]'],
    [
      ['!vault x', '"x" `a`: expected a port (an integer from 1 to 65535), got a `!vault` value'],
      ['[0]', '"0" `a[0]`: expected a port (an integer from 1 to 65535), got the integer `0`'],
      ['x', '"x" `a`: expected a port (an integer from 1 to 65535), got the string `x`'],
      ['{}', '"{}" `a`: expected `port | list<port>`, got a map'],
    ],
  ],
  [
    'ip | hostname',
    ['db1', '::1'],
    [['a_b', '"a_b" `a`: expected `ip | hostname`, got the string `a_b`']],
  ],
  [
    'Keyed | Server | null',
    ['null', '{host: db1}', '{id: vpc-1}'],
    [
      [
        '{host: db1, port: x}',
        '"x" `a.port`: expected a port (an integer from 1 to 65535), got the string `x`',
      ],
      ['3', '"3" `a`: expected `Keyed | Server | null`, got the integer `3`'],
    ],
  ],
];

describe('the type', () => {
  for (const [yaml, good, bad] of table) {
    for (const value of good)
      it(`${yaml} accepts ${value}`, () =>
        void expect(
          checkValue(valueOfA(`a: ${value}`), typeOf(yaml), { name: 'a' }).map(summarizeDiagnostic),
        ).to.deep.equal([]));
    for (const [value, fault] of bad) {
      it(`${yaml} rejects ${value}`, () =>
        void expect(
          checkValue(valueOfA(`a: ${value}`), typeOf(yaml), { name: 'a' }).map(
            summarizeDiagnostic,
          )[0],
        ).to.equal(`types/value ${fault}`));
    }
  }
});

describe('a random integer', () => {
  it('passes exactly the bounds that it satisfies, whatever its size', () => {
    const big = fc.bigInt({ min: -(2n ** 80n), max: 2n ** 80n });
    fc.assert(
      fc.property(
        big,
        big,
        fc.constantFrom('minimum', 'maximum', 'exclusiveMinimum', 'exclusiveMaximum'),
        fc.integer({ min: -1, max: 1 }),
        (value, limit, keyword, near) => {
          const literal = near === 0 ? value : limit + BigInt(near);
          const holds = {
            minimum: literal >= limit,
            maximum: literal <= limit,
            exclusiveMinimum: literal > limit,
            exclusiveMaximum: literal < limit,
          }[keyword];
          expect(
            passes(
              { kind: 'int', value: literal },
              { kind: 'refined', base: typeOf('integer'), constraints: { [keyword]: limit } },
            ),
          ).to.equal(holds);
        },
      ),
      { numRuns: 200 },
    );
  });
});
