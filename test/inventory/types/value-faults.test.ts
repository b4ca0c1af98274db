/** Messages for invalid values: help and related locations, but no sensitive, encrypted or unknown content. */
import { expect } from 'chai';
import type { Node, UnknownNode } from '../../../src/formats/yaml/node.js';
import { checkValue } from '../../../src/inventory/types/check-value.js';
import { typeText, unknownType, type Type } from '../../../src/inventory/types/type.js';
import { summarizeDiagnostic, valueOfA } from '../../support/formats/syntax.js';
import { typeOf } from '../../support/inventory/types.js';

describe('errors in values', () => {
  const help = (yaml: string, value: string): string | undefined =>
    checkValue(valueOfA(`a: ${value}`), typeOf(yaml), { name: 'x.a' })[0]?.help;
  it('have help that points out missing or unnecessary quotes', () => {
    expect([
      help('mode', '0644'),
      help('string', '1.10'),
      help('list<string>', '[on]'),
      help('{b: string}', '{b: 22:22}'),
      help('port', '"22"'),
      help('boolean', '"true"'),
      help('number', '"1.5"'),
      help('{enum: [1]}', '"1"'),
    ]).to.deep.equal([
      'quote it: `a: "0644"`',
      'quote it: `a: "1.10"`',
      'quote it: `"on"`',
      'quote it: `b: "22:22"`',
      'write it without quotes: `a: 22`',
      'write it without quotes: `a: true`',
      'write it without quotes: `a: 1.5`',
      'write it without quotes: `a: 1`',
    ]);
    expect([
      help('mode', '9'),
      help('port', '"x"'),
      help('integer', '"1.5"'),
      help('ip', '12'),
    ]).to.deep.equal([undefined, undefined, undefined, undefined]);
  });
  it('point to the nearest named type or field', () => {
    const related = (yaml: string, value: string): string[] =>
      checkValue(valueOfA(`a: ${value}`), typeOf(yaml), {
        declared: { label: '`a`', span: valueOfA('a: declaration') },
      }).flatMap((fault) =>
        fault.related.map(
          (related) =>
            `${related.message}: ${related.span.source.text.slice(related.span.start, related.span.end)}`,
        ),
      );
    expect(related('string', '1')).to.deep.equal(['`a` is declared here: declaration']);
    expect(related('list<VpcId>', '[x]')).to.deep.equal(['`VpcId` is declared here: VpcId']);
    expect(related('Server', '{host: 1}')).to.deep.equal([
      'the field `host` is declared here: host',
    ]);
    expect(related('Keyed', '{id: x}')).to.deep.equal(['`VpcId` is declared here: VpcId']);
    expect(related('Server', '{}')).to.deep.equal(['`Server` is declared here: Server']);
    expect(related('{b: Server | null}', '{b: {}}')).to.deep.equal([
      '`Server` is declared here: Server',
    ]);
  });
  it('print no part of a sensitive value', () => {
    const secrets: readonly Node[] = [
      { ...(valueOfA('a: hunter2') as Extract<Node, { kind: 'string' }>), sensitive: true },
      { ...(valueOfA('a: 31337') as Extract<Node, { kind: 'int' }>), sensitive: true },
    ];
    for (const secret of secrets) {
      for (const type of [
        'port | list<port>',
        'VpcId',
        'boolean',
        'Stage',
        'mode',
        '{type: string, maxLength: 1}',
      ]) {
        const summarizeDiagnostic = checkValue(secret, typeOf(type)).map(
          ({ message, help: advice }) => message + (advice ?? ''),
        );
        if (type !== 'port | list<port>' || secret.kind === 'string')
          expect(summarizeDiagnostic).to.have.length(1);
        expect(summarizeDiagnostic.join()).not.to.match(/hunter2|31337/);
      }
    }
    const redacted = checkValue(
      valueOfA('a: {host: "hunter 2", port: "31337"}'),
      typeOf('Server'),
      { redact: true },
    ).map(({ message, help: advice }) => message + (advice ?? ''));
    expect(redacted).to.deep.equal([
      '`host`: expected a host name such as `db1` or `db1.example.org`',
      '`port`: expected a port (an integer from 1 to 65535)',
    ]);
  });
});

describe('a `!vault` value', () => {
  /** type → a value that contains `!vault`. */
  const right: readonly (readonly [string, string])[] = [
    ...['string', 'any', 'ip', 'ipv4', 'cidr', 'hostname', 'fqdn', 'url', 'path', 'mac'],
    ...['duration', 'size', 'email', 'semver', 'mode', 'VpcId', 'ProdVpcId', 'Stage', 'Kept'],
    ...['Anything', '{type: string, pattern: "^x$"}', '{type: string, minLength: 1000}'],
    ...['{type: string, maxLength: 0}', '{type: hostname, minLength: 9}', '{enum: [dev, prod]}'],
    ...['{enum: [1, "1"]}', '{enum: [null, x]}', '{type: string, enum: [a, b]}'],
    ...['string | integer', 'integer | string', 'port | hostname', 'VpcId | null'],
    ...['list<port> | VpcId', 'map<integer> | string', '{type: string | integer, minimum: 3}'],
  ].map((type) => [type, '!vault x'] as const);
  const inside: readonly (readonly [string, string])[] = [
    ['list<string>', '[a, !vault x]'],
    ['list<VpcId>', '[!vault x]'],
    ['list<Stage | integer>', '[1, !vault x]'],
    ['map<ip>', '{b: !vault x}'],
    ['Server', '{host: !vault x}'],
    ['{type: list<string>, minItems: 1}', '[!vault x]'],
  ];
  const wrong: readonly (readonly [string, string])[] = [
    ...['integer', 'number', 'boolean', 'null', 'port', 'Listen', 'OtherKeyed', 'Server'],
    ...['{enum: [1, 2]}', '{enum: [true, null]}', '{type: integer, minimum: 1}'],
    ...['integer | boolean', 'port | list<string>', 'null | map<string>', 'list<string>'],
    ...['{type: list<string>, minItems: 1}', 'map<string>', '{b: string}'],
  ].map((type) => [type, '!vault x'] as const);
  const wrongInside: readonly (readonly [string, string])[] = [
    ['list<integer>', '[1, !vault x]'],
    ['map<boolean>', '{b: !vault x}'],
    ['Server', '{host: a, port: !vault x}'],
  ];
  for (const [type, value] of [...right, ...inside])
    it(`fits wherever a string is accepted: ${type} of ${value}`, () => {
      expect(
        checkValue(valueOfA(`a: ${value}`), typeOf(type)).map(summarizeDiagnostic),
      ).to.deep.equal([]);
    });
  for (const [type, value] of [...wrong, ...wrongInside])
    it(`fits nothing else: ${type} of ${value}`, () => {
      const [first, second] = checkValue(valueOfA(`a: ${value}`), typeOf(type));
      expect(first?.message).to.match(/, got a `!vault` value$/);
      expect(first?.help).to.include('decrypts a `!vault` value to a string');
      expect(second).to.equal(undefined);
    });
});

describe('unknown values', () => {
  const unknown = (type: Type, overrides: Partial<UnknownNode> = {}): UnknownNode => {
    const { source, start, end } = valueOfA('a: "${network.x}"');
    return {
      kind: 'unknown',
      references: [{ name: 'network.x', reason: 'none' }],
      text: '${network.x}',
      type,
      typeName: typeText(type),
      mayBeMap: true,
      mayBeList: true,
      isFailed: false,
      isText: false,
      source,
      start,
      end,
      ...overrides,
    };
  };
  const fault = (from: string, to: string): string | undefined =>
    checkValue(unknown(typeOf(from)), typeOf(to), { name: 'a' })[0]?.message;
  it('are checked by their type', () => {
    expect(
      ['VpcId', 'string | null', 'port', 'Server', 'list<ip>'].map((type) => fault(type, type)),
    ).to.deep.equal([undefined, undefined, undefined, undefined, undefined]);
    expect([
      fault('VpcId', 'string'),
      fault('string | integer', 'integer | string | null'),
      fault('any', 'any'),
    ]).to.deep.equal([undefined, undefined, undefined]);
    expect([
      fault('integer', 'string'),
      fault('string', 'VpcId'),
      fault('integer', 'port'),
      fault('any', 'string'),
      fault('list<integer>', 'list<string>'),
    ]).to.deep.equal([
      '`a`: expected a string, got `network.x` of type `integer`',
      '`a`: expected type `VpcId`, got `network.x` of type `string`',
      '`a`: expected a port (an integer from 1 to 65535), got `network.x` of type `integer`',
      '`a`: expected a string, got `network.x` of type `any`',
      '`a`: expected type `list<string>`, got `network.x` of type `list<integer>`',
    ]);
  });
  it('that are text with references fit wherever text is allowed', () => {
    const summarizeDiagnostic = (to: string): number =>
      checkValue(unknown(typeOf('string'), { isText: true }), typeOf(to)).length;
    expect(
      ['string', 'VpcId', 'url', 'string | list<ip>', 'any', '{enum: [1, a]}'].map(
        summarizeDiagnostic,
      ),
    ).to.deep.equal([0, 0, 0, 0, 0, 0]);
    expect(
      ['integer', 'list<string>', 'Server', '{enum: [1, 2]}', 'integer | null'].map(
        summarizeDiagnostic,
      ),
    ).to.deep.equal([1, 1, 1, 1, 1]);
  });
  it('are not reported if they or their type already failed', () => {
    expect(
      checkValue(unknown(typeOf('integer'), { isFailed: true }), typeOf('string')),
    ).to.deep.equal([]);
    expect(checkValue(unknown(unknownType), typeOf('string'))).to.deep.equal([]);
    expect(checkValue(unknown(typeOf('integer')), unknownType)).to.deep.equal([]);
  });
  it('are checked inside maps and lists, with siblings', () => {
    const map = valueOfA('a: {host: x, port: y}') as Extract<Node, { kind: 'map' }>;
    const value: Node = {
      ...map,
      entries: map.entries.map((entry) => ({
        ...entry,
        value: unknown(typeOf(entry.key === 'host' ? 'fqdn' : 'string')),
      })),
    };
    expect(checkValue(value, typeOf('Server')).map((each) => each.message)).to.deep.equal([
      '`port`: expected a port (an integer from 1 to 65535), got `network.x` of type `string`',
    ]);
  });
});
