/** Parsing and printing types, and the exact locations of their errors. */
import { expect } from 'chai';
import fc from 'fast-check';
import { checkValue } from '../../../src/inventory/types/check-value.js';
import { declareTypes } from '../../../src/inventory/types/declare.js';
import { parseVariables } from '../../../src/inventory/types/declared-variables.js';
import { parseType } from '../../../src/inventory/types/parse.js';
import { noTypes } from '../../../src/inventory/types/parse-text.js';
import { typeToSchema } from '../../../src/inventory/types/schema.js';
import { builtIns, typeText } from '../../../src/inventory/types/type.js';
import { summarizeDiagnostic, valueOfA } from '../../support/formats/syntax.js';
import { typeOf, types, userTypes } from '../../support/inventory/types.js';

/** The YAML after `type:` → the printed type. */
const readable: readonly (readonly [string, string])[] = [
  ...Object.keys(builtIns).map((name): [string, string] => [
    name === 'null' ? '"null"' : name,
    name,
  ]),
  ['null', 'null'],
  ['~', 'null'],
  ['list<string>', 'list<string>'],
  ['" list < map<ip> > "', 'list<map<ip>>'],
  ['string|null', 'string | null'],
  ['"(string)"', 'string'],
  ['list<ip | (hostname | null)>', 'list<ip | hostname | null>'],
  ['(string | integer) | string', 'string | integer'],
  ['string | any', 'any'],
  ['VpcId | list<Server>', 'VpcId | list<Server>'],
  ['{host: hostname, port?: port}', '{host: hostname, port?: port}'],
  ['{tls: {cert: path, key?: path}}', '{tls: {cert: path, key?: path}}'],
  ['{fields: {type: string, enum?: list<string>}}', '{type: string, enum?: list<string>}'],
  ['{fields: list<string>}', '{fields: list<string>}'],
  ['{fields: {fields: {a: ip}}}', '{fields: {a: ip}}'],
  ['{description: string, pattern: string}', '{description: string, pattern: string}'],
  ['{"a b": ip, "null": ip}', '{"a b": ip, "null": ip}'],
  ['{type: string, pattern: "^a"}', '{type: string, pattern: "^a"}'],
  ['{type: string, description: nothing more}', 'string'],
  ['{type: null}', 'null'],
  ['{type: {host: hostname}, description: a map}', '{host: hostname}'],
  [
    '{type: {type: integer, minimum: 1}, maximum: 9}',
    '{type: {type: integer, minimum: 1}, maximum: 9}',
  ],
  [
    '{enum: [dev, 1, 1.0, "1", true, "true", null]}',
    '{enum: [dev, 1, 1.0, "1", true, "true", null]}',
  ],
  ['{type: VpcId, enum: [vpc-1]}', '{type: VpcId, enum: [vpc-1]}'],
  [
    '{type: list<ip>, minItems: 1, uniqueItems: true}',
    '{type: list<ip>, minItems: 1, uniqueItems: true}',
  ],
  ['{type: map<ip>, maxProperties: 3}', '{type: map<ip>, maxProperties: 3}'],
  ['{type: ip | list<ip>, minItems: 2}', '{type: ip | list<ip>, minItems: 2}'],
  [
    '{type: integer, minimum: 100000000000000000000000000000000}',
    '{type: integer, minimum: 100000000000000000000000000000000}',
  ],
];

/** YAML → the code, location and message of the first error. */
const faulty: readonly (readonly [string, string])[] = [
  ['list<ipp>', 'types/unknown-type "ipp" unknown type `ipp`'],
  ['"list< ipp >"', 'types/unknown-type "ipp" unknown type `ipp`'],
  ["'map<list<ip | Vpc>>'", 'types/unknown-type "Vpc" unknown type `Vpc`'],
  ['network.VpcId', 'types/unknown-type "network.VpcId" unknown type `network.VpcId`'],
  ['String', 'types/unknown-type "String" unknown type `String`'],
  ['ip ipv4', 'types/syntax "ipv4" expected `|` or the end of the type, got `ipv4`'],
  ['"| ip"', 'types/syntax "|" expected a type, got `|`'],
  ['ip ||ipv4', 'types/syntax "|" expected a type, got `|`'],
  ['list<>', 'types/syntax ">" expected a type, got `>`'],
  ['list<ip>>', 'types/syntax ">" expected `|` or the end of the type, got `>`'],
  ['(ip', 'types/syntax "(" `(` is not closed'],
  ['set<ip>', 'types/unknown-type "set" only `list` and `map` take a type in `<>`, not `set`'],
  ['map', 'types/syntax "map" missing type of the values of `map`'],
  ['ip?', 'types/syntax "?" expected `|` or the end of the type, got `?`'],
  ['list(ip)', 'types/syntax "list" missing type of the items of `list`'],
  ['a & b', 'types/unknown-type "a" unknown type `a`'],
  ['""', 'types/syntax "\\"\\"" the type is empty'],
  ['"ip\\u0041x"', 'types/unknown-type "\\"ip\\\\u0041x\\"" unknown type `ipAx`'],
  ['12', 'types/syntax "12" expected a type (a name or a map), got the integer `12`'],
  ['[ip]', 'types/syntax "[ip]" expected a type (a name or a map), got a list'],
  ['{}', 'types/syntax "{}" an object type needs at least one field'],
  ['{__proto__: ip}', 'types/syntax "__proto__" `__proto__` cannot be the name of a field'],
  ['{a?: ip, a: ip}', 'types/syntax "a" the field `a` is declared twice'],
  ['{a: {type: integer, minimun: 1}}', 'types/constraint "minimun" unknown constraint `minimun`'],
  [
    '{type: boolean, minimum: 1}',
    'types/constraint "minimum" `minimum` applies only to numbers, not to `boolean`',
  ],
  [
    '{type: string, pattern: "[a"}',
    'types/constraint "\\"[a\\"" `pattern` is not a regular expression: unterminated character class',
  ],
  [
    '{type: integer, exclusiveMinimum: 5, maximum: 5}',
    'types/constraint "5" no value can satisfy both `exclusiveMinimum` and `maximum`',
  ],
  [
    '{type: list<ip>, minItems: 1.0}',
    'types/constraint "1.0" `minItems`: expected an integer of at least 0, got a float (written `1.0`)',
  ],
  ['!vault abc', 'types/syntax "abc" expected a type (a name or a map), got a `!vault` value'],
];

describe('as a type,', () => {
  for (const [yaml, text] of readable)
    it(`${yaml} is ${text}`, () => void expect(typeText(typeOf(yaml))).to.equal(text));
  for (const [yaml, fault] of faulty) {
    it(`${yaml} is invalid`, () => {
      const { diagnostics } = parseType(valueOfA(`a: ${yaml}`), userTypes);
      expect(diagnostics.map(summarizeDiagnostic)[0]).to.equal(fault);
    });
  }
  it('any text and any nesting gives a type or a fault, never both', () => {
    const text = fc
      .array(
        fc.constantFrom(
          'list',
          'map',
          '<',
          '>',
          '|',
          '(',
          ')',
          'ip',
          'x',
          ' ',
          '.',
          '?',
          ',',
          '"',
          '🙂',
        ),
        { maxLength: 12 },
      )
      .map((parts) => parts.join(''));
    fc.assert(
      fc.property(fc.oneof(text, fc.string()), (value) => {
        const node = {
          kind: 'string',
          value,
          source: { path: '', name: '', text: value },
          start: 0,
          end: value.length,
        } as const;
        const { value: type, diagnostics } = parseType(node, noTypes);
        expect(diagnostics.length > 0).to.equal(JSON.stringify(type).includes('unknown-type'));
      }),
      { numRuns: 2000 },
    );
  });
  it('too much nesting is reported', () => {
    for (const [open, close] of [
      ['list<', '>'],
      ['(', ')'],
    ] as const) {
      const { diagnostics } = parseType(
        valueOfA(`a: ${open.repeat(5000)}ip${close.repeat(5000)}`),
        noTypes,
      );
      expect(diagnostics.map((diagnostic) => diagnostic.message)).to.deep.equal([
        'types are nested more than 50 levels deep',
      ]);
    }
  });
  it('a printed combination of names, lists, maps and unions parses back to itself', () => {
    fc.assert(
      fc.property(types, (type) => {
        const text = typeText(type);
        if (/[{"]/.test(text)) return;
        expect(typeText(typeOf(JSON.stringify(text)))).to.equal(text);
      }),
      { numRuns: 300 },
    );
  });
});

describe('type definitions', () => {
  const declare = (yaml: string): ReturnType<typeof declareTypes> => {
    const node = valueOfA(`a:\n${yaml}`);
    return declareTypes(node.kind === 'map' ? node.entries : []);
  };
  it('can refer to each other in any order', () => {
    const { value, diagnostics } = declare('  A: list<B>\n  B: C | null\n  C: ip\n');
    expect([
      diagnostics.length,
      [...value.types.keys()].sort(),
      typeText(value.find('A') ?? typeOf('any')),
    ]).to.deep.equal([0, ['A', 'B', 'C'], 'A']);
  });
  it('that grow too large are reported, not built', () => {
    const doubling = Array.from(
      { length: 40 },
      (_, index) => `  T${index}: {a: T${index + 1}, b: T${index + 1}}\n`,
    ).join('');
    expect(
      declare(`${doubling}  T40: ip\n`).diagnostics.map((diagnostic) => diagnostic.message),
    ).to.deep.equal(
      [28, 16, 4].map((at) => `the type \`T${at}\` is made of more than 10000 types`),
    );
    const deep = Array.from(
      { length: 3000 },
      (_, index) => `  T${index}: list<T${index + 1}>\n`,
    ).join('');
    const { diagnostics } = declare(`${deep}  T3000: ip\n`);
    expect(
      new Set(diagnostics.map((diagnostic) => diagnostic.message.replace(/T\d+/, 'T'))),
    ).to.deep.equal(new Set(['the type `T` is nested more than 100 levels deep']));
  });
  it('that form a long cycle are reported once', () => {
    const circle = Array.from(
      { length: 50 },
      (_, index) => `  T${index}: list<T${(index + 1) % 50}>\n`,
    ).join('');
    expect(declare(circle).diagnostics.map((diagnostic) => diagnostic.code)).to.deep.equal([
      'types/cycle',
    ]);
  });
});

describe('any tree at all', () => {
  const key = fc.constantFrom(
    'type',
    'enum',
    'fields',
    'required',
    'description',
    'pattern',
    'minimum',
    'maxItems',
    'host',
    'port?',
    'a.b',
    '*',
    'VpcId',
    '__proto__',
    'vars.x',
    '',
  );
  const leaf = fc.constantFrom(
    'string',
    'list<VpcId>',
    '"{{ x }}"',
    'null',
    '1',
    '1.5',
    'true',
    '!vault x',
    '"["',
    'VpcId | port',
    '[]',
    '{}',
    '[dev, 1, [x]]',
    '!unsafe ip',
  );
  const yaml = fc.letrec<{ value: string }>((tie) => ({
    value: fc.oneof(
      { depthSize: 'small' },
      leaf,
      fc
        .uniqueArray(fc.tuple(key, tie('value')), { maxLength: 4, selector: ([name]) => name })
        .map(
          (pairs) =>
            `{${pairs.map(([name, value]) => `${JSON.stringify(name)}: ${value}`).join(', ')}}`,
        ),
    ),
  })).value;
  it('is read as types and variables without a crash, and values are checked by the result', () => {
    let declared = 0;
    fc.assert(
      fc.property(yaml, yaml, yaml, (first, second, value) => {
        const types = valueOfA(`a: {VpcId: ${first}, Other: ${second}}`);
        const scope = declareTypes(types.kind === 'map' ? types.entries : []).value;
        const definitions = valueOfA(
          `a: {x: ${first}, y: ${second}, "*": ${value}, z.q: ${value}}`,
        );
        const { variables } = parseVariables(
          definitions.kind === 'map' ? definitions.entries : [],
          scope,
        ).value;
        for (const { type } of variables)
          for (const fault of checkValue(valueOfA(`a: ${value}`), type))
            expect(fault.message).not.to.match(/undefined|\[object/);
        declared += variables.length;
      }),
      { numRuns: 400 },
    );
    expect(declared).to.be.greaterThan(400);
  });
});

describe('JSON Schema of types', () => {
  const cases: readonly (readonly [string, unknown])[] = [
    ['any', {}],
    ['port', { type: 'integer', minimum: 1, maximum: 65535 }],
    ['list<ip>', { type: 'array', items: { type: 'string', format: 'ip' } }],
    [
      '{host: hostname, port?: integer}',
      {
        type: 'object',
        properties: { host: { type: 'string', format: 'hostname' }, port: { type: 'integer' } },
        required: ['host'],
        additionalProperties: false,
      },
    ],
    [
      'map<boolean> | null',
      { anyOf: [{ type: 'object', additionalProperties: { type: 'boolean' } }, { type: 'null' }] },
    ],
    [
      'VpcId',
      { title: 'VpcId', allOf: [{ allOf: [{ type: 'string' }], pattern: '^vpc-[0-9a-f]+$' }] },
    ],
    ['{enum: [dev, 1, null]}', { enum: ['dev', 1, null] }],
  ];
  for (const [yaml, schema] of cases)
    it(yaml, () => void expect(typeToSchema(typeOf(yaml))).to.deep.equal(schema));
  it('reports where user types are declared', () => {
    const vpcId = userTypes.find('VpcId');
    const declarationSpan = vpcId?.kind === 'named' ? vpcId.span : undefined;
    expect(declarationSpan?.source.text.slice(declarationSpan.start, declarationSpan.end)).to.equal(
      'VpcId',
    );
  });
});
