/** The merge rules for rare kinds of values, which the random values of `merge.slow.test.ts` seldom combine. */
import { expect } from 'chai';
import { clashesAt } from '../../../src/inventory/resolve/conflicts.js';
import { keepsLower, overlayAlone, settle } from '../../../src/inventory/resolve/overlay.js';
import { traceEntries } from '../../../src/inventory/resolve/trace.js';
import {
  contradicts,
  findClashes,
  identical,
  unify,
} from '../../../src/inventory/resolve/unify.js';
import type { MapNode, Node, UnknownNode } from '../../../src/formats/yaml/node.js';
import { nowhere } from '../../../src/base/source/source.js';

const path = { key: 'v', parent: undefined };

function unknown(name: string, mayBeMap: boolean, mayBeList: boolean): UnknownNode {
  return {
    ...nowhere,
    kind: 'unknown',
    references: [{ name, reason: '' }],
    text: name,
    type: { kind: 'any' },
    typeName: name,
    mayBeMap,
    mayBeList,
    isFailed: false,
    isText: false,
  };
}

function int(value: number): Node {
  return { ...nowhere, kind: 'int', value };
}

function mapOf(fields: Readonly<Record<string, number>>): MapNode {
  const entries = Object.entries(fields).map(([key, value]) => ({
    ...nowhere,
    key,
    value: int(value),
  }));
  return { ...nowhere, kind: 'map', entries };
}

/** `?` marks an unknown value of that type. */
const values = {
  int: int(1),
  list: { ...nowhere, kind: 'list', items: [int(1), int(2)] },
  append: { ...nowhere, kind: 'list', items: [], marker: 'append' },
  map: mapOf({ a: 1 }),
  replace: { ...mapOf({ a: 1 }), marker: 'replace' },
  '?text': unknown('text', false, false),
  '?list': unknown('list', false, true),
  '?map': unknown('map', true, false),
  '?any': unknown('any', true, true),
  '?failed': { ...unknown('failed', true, true), isFailed: true },
} satisfies Record<string, Node>;

function namesWhere(predicate: (value: Node) => boolean): string {
  return Object.entries(values)
    .flatMap(([name, value]) => (predicate(value) ? [name] : []))
    .join(' ');
}

describe('within one order', () => {
  for (const [name, compatible] of [
    ['int', 'int ?failed'],
    ['replace', 'replace ?failed'],
    ['map', 'map ?map ?any ?failed'],
    ['?text', '?text ?failed'],
    ['?list', '?list ?failed'],
    ['?map', 'map ?map ?any ?failed'],
  ] as const)
    it(`${name} is compatible with ${compatible}`, () => {
      expect(namesWhere((value) => !contradicts(values[name], value))).to.equal(compatible);
      expect(namesWhere((value) => !contradicts(value, values[name]))).to.equal(compatible);
    });

  it('an unknown value keeps the shapes that both sides allow', () => {
    for (const [left, right, expected] of [
      [values['?any'], values.map, { mayBeMap: true, mayBeList: false }],
      [
        values['?any'],
        values['?map'],
        { mayBeMap: true, mayBeList: false, typeName: 'any', text: 'any\0map' },
      ],
      [values['?any'], unknown('more', true, true), { mayBeList: true, isFailed: false }],
      [values['?any'], unknown('any', false, true), { mayBeMap: false, mayBeList: true }],
      [values['?failed'], values['?text'], { mayBeMap: true, mayBeList: true, isFailed: true }],
      [values['?failed'], values.map, { mayBeList: true, isFailed: true }],
    ] as const) {
      expect(unify(left, right)).to.include(expected);
      expect(unify(right, left)).to.include(expected);
    }
  });

  it('the first of two conflicting values stays', () => {
    expect(unify(values.int, values['?map'])).to.equal(values.int);
  });

  it('a value that is compatible with two others does not hide their conflict', () => {
    const nodes = Object.values(values);
    for (const first of nodes) {
      const compatible = nodes.filter((node) => !contradicts(first, node));
      for (const second of compatible)
        for (const third of compatible) {
          const setters = [first, second, third].map((value, by) => ({ by, value }));
          expect([...clashesAt(path, setters)]).to.have.length(contradicts(second, third) ? 1 : 0);
        }
    }
  });

  it('a conflict names its key unless both maps are sensitive', () => {
    const secret = (a: number): Node => ({ ...mapOf({ a }), sensitive: true });
    const keys = (left: Node, right: Node): string[] =>
      findClashes(left, right, path).map((clash) => clash.path.key);
    expect(keys(secret(1), secret(1))).to.deep.equal([]);
    expect(keys(secret(1), secret(2))).to.deep.equal(['v']);
    expect(keys(secret(2), values.map)).to.deep.equal(['a']);
    expect(keys(values.map, secret(2))).to.deep.equal(['a']);
  });

  it('a value is identical only to a copy of itself', () => {
    const text = { ...nowhere, kind: 'string', value: '1' } as const;
    const withSecrets = (value: string): Node => ({
      ...text,
      variables: new Map([
        ['a', { ...text, kind: 'vault' }],
        ['b', { ...text, kind: 'vault', value }],
      ]),
    });
    const nodes: readonly Node[] = [
      ...Object.values(values),
      text,
      withSecrets('1'),
      withSecrets('2'),
      { ...text, kind: 'unsafe' },
      { ...nowhere, kind: 'float', value: 1 },
      { ...nowhere, kind: 'bool', value: true },
      { ...values.list, items: [int(1), int(3)] },
      mapOf({ a: 1, b: 2 }),
      unknown('any', true, false),
      unknown('any', false, true),
      unknown('failed', true, true),
    ];
    for (const node of nodes)
      expect(nodes.filter((candidate) => identical(candidate, { ...node }))).to.deep.equal([node]);
  });
});

describe('between orders', () => {
  for (const [name, lowerNames] of [
    ['map', 'map replace ?map ?any ?failed'],
    ['?map', 'map replace ?map ?any ?failed'],
    ['append', 'list append ?list ?any ?failed'],
    ['?list', ''],
  ] as const)
    it(`${name} builds on ${lowerNames || 'nothing'}`, () => {
      expect(namesWhere((lower) => keepsLower(lower, values[name]))).to.equal(lowerNames);
    });

  it('a map over a scalar hides all lower maps', () => {
    expect(overlayAlone(values.int, values.map)).to.deep.equal(values.replace);
  });

  it('a list has no marker in the end', () => {
    expect(settle(values.append)).to.include({ marker: undefined });
  });

  it('appending to an unknown value makes it an unknown list', () => {
    expect(overlayAlone(values['?any'], values.append)).to.deep.equal(unknown('any', false, true));
  });
});

describe('the trace of a key', () => {
  it('remembers that a map over an unknown map is still unknown', () => {
    const orders = [values['?map'], values.map, values.int].map((value) => [
      { ...nowhere, key: 'v', value },
    ]);
    expect(traceEntries(orders).steps.at(-1)).to.include({ lowerKind: 'unknown' });
  });

  for (const [orders, expected] of [
    [[['map'], ['list'], ['append'], ['int'], ['?any'], ['?map']], 'write, list, int, ?map'],
    [[['map'], ['?any'], ['?any'], ['?map']], 'write, ?any, ?map'],
    [[['int'], ['map'], ['?map']], 'int, write, ?map'],
    [[['map', '?map']], '?map, write'],
  ] as const)
    it(`below ${orders.join(' < ')} has the covering values that matter`, () => {
      const { children } = traceEntries(
        orders.map((names) => names.map((key) => ({ ...nowhere, key, value: values[key] }))),
      );
      const steps = children
        .get('a')
        ?.steps.map((step) => (step.kind === 'cover' ? step.writer.entry.key : step.kind));
      expect(steps?.join(', ')).to.equal(expected);
    });
});
