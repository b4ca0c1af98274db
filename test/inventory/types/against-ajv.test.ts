/** ajv judges our type checker: both must find faults at the same places of random values. */
import { Ajv } from 'ajv';
import { expect } from 'chai';
import fc from 'fast-check';
import { nowhere } from '../../../src/base/source/source.js';
import type { Node } from '../../../src/formats/yaml/node.js';
import { findMismatches } from '../../../src/inventory/types/find-mismatches.js';
import { formats } from '../../../src/inventory/types/formats.js';
import { typeToSchema } from '../../../src/inventory/types/schema.js';
import { plainType, type Literal, type Type } from '../../../src/inventory/types/type.js';
import { literals, typeOf, types } from '../../support/inventory/types.js';

const ajv = new Ajv({ allErrors: true, strict: false, code: { optimize: false } });
for (const [name, { accepts }] of formats) ajv.addFormat(name, accepts);

/** JSON cannot tell `1.0` from `1`, and ajv's arithmetic is not exact: the table of values has those. */
function isPlainJson(literal: Literal): boolean {
  if (literal.kind === 'float') return !Number.isInteger(literal.value);
  return literal.kind !== 'int' || typeof literal.value === 'number';
}

const asNode = (literal: Literal): Node => ({ ...literal, ...nowhere });
const scalars = literals.filter(isPlainJson).map(asNode);

function listOf(items: fc.Arbitrary<Node>): fc.Arbitrary<Node> {
  return fc.array(items, { maxLength: 3 }).map((all) => ({ kind: 'list', items: all, ...nowhere }));
}

function mapOf(valueAt: (key: string) => fc.Arbitrary<Node>): fc.Arbitrary<Node> {
  const keys = ['host', 'port', 'name', 'id'];
  return fc
    .record(Object.fromEntries(keys.map((key) => [key, valueAt(key)])), { requiredKeys: [] })
    .map((values) => ({
      kind: 'map',
      entries: Object.entries(values).flatMap(([key, value]) =>
        value === undefined ? [] : [{ key, value, ...nowhere }],
      ),
      ...nowhere,
    }));
}

/** Values that mostly have the shape of the type, so that its inner rules decide. */
function valuesNear(type: Type): fc.Arbitrary<Node> {
  const plain = plainType(type);
  const shaped = (): fc.Arbitrary<Node> => {
    if (plain.kind === 'list') return listOf(valuesNear(plain.item));
    if (plain.kind === 'map') return mapOf(() => valuesNear(plain.value));
    if (plain.kind === 'union') return fc.oneof(...plain.members.map(valuesNear));
    if (plain.kind === 'enum') return fc.constantFrom(...plain.values).map(asNode);
    if (plain.kind !== 'object') return scalars;
    return mapOf((key) => {
      const field = plain.fields.find(({ name }) => name === key);
      return field === undefined ? scalars : valuesNear(field.type);
    });
  };
  return fc.oneof({ weight: 6, arbitrary: shaped() }, scalars, listOf(scalars));
}

function toJson(node: Node): unknown {
  if (node.kind === 'list') return node.items.map(toJson);
  if (node.kind === 'map')
    return Object.fromEntries(node.entries.map(({ key, value }) => [key, toJson(value)]));
  return 'value' in node ? node.value : null;
}

function hasPlainEnums(type: Type): boolean {
  const text = JSON.stringify(type, (key, value: unknown) => {
    if (key === 'values') return (value as Literal[]).every(isPlainJson) ? '' : 'inexact';
    return key === 'span' || typeof value === 'bigint' ? '' : value;
  });
  return !text.includes('inexact');
}

const collections = [
  '{type: list<any>, maxItems: 2, uniqueItems: true}',
  '{type: map<any>, minProperties: 2, maxProperties: 3}',
  '{type: string | integer, enum: [dev, 80], minimum: 1}',
].map(typeOf);

describe('the type checker', () => {
  it('finds faults at the same places as ajv', () => {
    const cases = fc
      .oneof({ weight: 8, arbitrary: types.filter(hasPlainEnums) }, fc.constantFrom(...collections))
      .chain((type) => fc.tuple(fc.constant(type), fc.array(valuesNear(type), { minLength: 25 })));
    const verdicts = new Set<boolean>();
    fc.assert(
      fc.property(cases, ([type, values]) => {
        const validate = ajv.compile(typeToSchema(type));
        for (const value of values) {
          verdicts.add(validate(toJson(value)));
          const theirs = (validate.errors ?? [])
            .filter(({ schemaPath }) => !/\/anyOf\/\d+\//.test(schemaPath))
            .map(({ instancePath }) => instancePath);
          const ours = findMismatches(value, type).map(({ steps }) => ['', ...steps].join('/'));
          expect(new Set(ours)).to.deep.equal(new Set(theirs));
        }
      }),
      { numRuns: 200 },
    );
    expect(verdicts.size).to.equal(2);
  });
});
