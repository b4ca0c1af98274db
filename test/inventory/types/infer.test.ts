/** The types of values, and of the parts of types. */
import { expect } from 'chai';
import { helpText } from '../../../src/base/diagnostics/suggestion.js';
import { inferType } from '../../../src/inventory/types/infer.js';
import { narrow, type TypeStep } from '../../../src/inventory/types/narrow.js';
import { typeText, type Type } from '../../../src/inventory/types/type.js';
import { valueOfA } from '../../support/formats/syntax.js';
import { typeOf } from '../../support/inventory/types.js';

describe('inference', () => {
  const cases: readonly (readonly [string, string])[] = [
    ['text', 'string'],
    ['192.0.2.1', 'string'],
    ['!vault abc', 'string'],
    ['!unsafe "{{ x }}"', 'string'],
    ['12', 'integer'],
    ['123456789012345678901234567890', 'integer'],
    ['1.0', 'number'],
    ['yes', 'boolean'],
    ['null', 'null'],
    ['[192.0.2.53, 192.0.2.54]', 'list<string>'],
    ['[1, 2.5]', 'list<number>'],
    ['[2.5, 1]', 'list<number>'],
    ['[[1], [2]]', 'list<list<integer>>'],
    ['{a: 1, b: 2}', 'map<integer>'],
    ['{a: {b: [x]}}', 'map<map<list<string>>>'],
    ['[]', '! an empty list does not determine the type of its items'],
    ['{}', '! an empty map does not determine the type of its values'],
    ['[[], [1]]', '! an empty list does not determine the type of its items'],
    ['[1, a]', '! the items of the list have different types: `integer` and `string`'],
    ['[a, null]', '! the items of the list have different types: `string` and `null`'],
    [
      '{host: db1, port: 5432}',
      '! the values of the map have different types: `string` and `integer`',
    ],
  ];
  for (const [yaml, expected] of cases) {
    it(`${yaml} is ${expected}`, () => {
      const inferred = inferType(valueOfA(`a: ${yaml}`), () => undefined);
      expect(inferred.ok ? typeText(inferred.value) : `! ${inferred.error}`).to.equal(expected);
    });
  }
  it('asks for the types of references wherever they are', () => {
    const value = valueOfA('a: {x: "${core.id}", y: "${core.id}"}');
    const inferred = inferType(value, (node) =>
      node.kind === 'string' ? typeOf('VpcId') : undefined,
    );
    expect(inferred.ok && typeText(inferred.value)).to.equal('map<VpcId>');
  });
});

describe('parts of types', () => {
  const key = (name: string): TypeStep => ({ kind: 'key', name });
  const field = (name: string): TypeStep => ({ kind: 'field', name });
  const index: TypeStep = { kind: 'index', index: 0 };
  const cases: readonly (readonly [string, readonly TypeStep[], string])[] = [
    ['map<string>', [key('k')], 'string'],
    ['map<string>', [field('k')], 'string'],
    ['list<ip>', [index], 'ip'],
    ['map<Keyed>', [field('k'), field('id')], 'VpcId'],
    ['map<list<string>>', [key('us'), index], 'string'],
    ['Server', [field('port')], 'port'],
    ['{type: list<ip>, minItems: 1}', [index], 'ip'],
    ['any', [field('x'), index, key('y')], 'any'],
    ['Keyed | OtherKeyed', [field('id')], 'VpcId | port'],
    ['Keyed | Server', [field('id')], '! unknown field `id` in `Server` (known: `host`, `port`)'],
    ['Server', [field('prt')], '! unknown field `prt` in `Server` (did you mean `port`?)'],
    [
      '{servers: list<Server>}',
      [field('servers'), field('host')],
      '! `list<Server>` is a list and does not have fields (write `[0]` for its first item)',
    ],
    [
      'map<string>',
      [index],
      '! `map<string>` is a map and does not have numbered items (write `["key"]` or `.key` for one of its values)',
    ],
    [
      'list<ip>',
      [key('k')],
      '! `list<ip>` is a list and does not have keys (write `[0]` for its first item)',
    ],
    [
      'list<list<ip>>',
      [index, key('k')],
      '! `list<ip>` is a list and does not have keys (write `[0]` for its first item)',
    ],
    ['string', [field('x')], '! `string` does not have fields or items'],
    ['Stage', [index], '! `Stage` does not have fields or items'],
    ['Server | null', [field('host')], '! `null` does not have fields or items'],
  ];
  for (const [yaml, steps, expected] of cases) {
    it(`${yaml} → ${expected}`, () => {
      let type: Type = typeOf(yaml);
      let fault = '';
      for (const step of steps) {
        const narrowed = narrow(type, step);
        if (narrowed.ok) type = narrowed.value;
        else
          fault = `! ${narrowed.error.message}${narrowed.error.help === undefined ? '' : ` (${helpText(narrowed.error.help) ?? ''})`}`;
      }
      expect(fault === '' ? typeText(type) : fault).to.equal(expected);
    });
  }
});
