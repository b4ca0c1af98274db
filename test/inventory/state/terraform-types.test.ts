/** The conversion of Terraform types to our types. */
import { expect } from 'chai';
import { typeOfTerraform } from '../../../src/inventory/state/terraform-types.js';
import { typeText } from '../../../src/inventory/types/type.js';
import { read } from '../../support/inventory/json-nodes.js';

describe('the Terraform type', () => {
  const rows: readonly [string, string, string | undefined][] = [
    ['"string"', '"a"', 'string'],
    ['"bool"', 'true', 'boolean'],
    ['"number"', '1', 'integer'],
    ['"number"', '1.5', 'number'],
    ['"dynamic"', '{"a": [1]}', '{a: list<integer>}'],
    ['"string"', 'null', 'null'],
    ['["list", "string"]', '["a"]', 'list<string>'],
    ['["list", "number"]', '[1, 2]', 'list<integer>'],
    ['["list", "number"]', '[1, 2.5]', 'list<number>'],
    ['["list", "number"]', '[]', 'list<number>'],
    ['["set", "bool"]', '[true]', 'list<boolean>'],
    ['["map", "string"]', '{"a": "b"}', 'map<string>'],
    ['["map", ["list", "number"]]', '{"a": [1], "b": []}', 'map<list<integer> | list<number>>'],
    ['["tuple", ["string", "number"]]', '["a", 1]', 'list<string | integer>'],
    ['["tuple", []]', '[]', 'list<any>'],
    [
      '["object", {"host": "string", "port": "number"}]',
      '{"host": "h", "port": 22}',
      '{host: string, port: integer}',
    ],
    [
      '["object", {"host": "string", "port": "number"}, ["port"]]',
      '{"host": "h", "port": null}',
      '{host: string, port?: null}',
    ],
    ['["object", {}]', '{}', '{}'],
    ['"colour"', '"a"', undefined],
    ['["list"]', '[]', undefined],
    ['["list", "colour"]', '[]', undefined],
    ['["object", {"a": 1}]', '{"a": 1}', undefined],
    ['5', '5', undefined],
  ];
  for (const [type, value, expected] of rows) {
    it(`${type} of ${value} is ${expected ?? 'none'}`, () => {
      const actual = typeOfTerraform(read(type), read(value));
      expect(actual && typeText(actual)).to.equal(expected);
    });
  }
});
