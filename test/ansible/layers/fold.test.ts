/** How the layers that Ansible merges give a value, and which values lose. Layers are lowest first. */
import { expect } from 'chai';
import {
  explainLeaves,
  findLostValues,
  foldValue,
  isConflict,
  spelledKeys,
} from '../../../src/ansible/layers/fold.js';
import { isHiddenByAnsible, listOwnNames } from '../../../src/ansible/layers/own-names.js';
import { reduceLayers } from '../../../src/ansible/layers/reduce-layers.js';
import { asSensitive } from '../../../src/base/secrecy/secrecy.js';
import type { MapNode } from '../../../src/formats/yaml/node.js';
import type { Layer } from '../../../src/inventory/resolve/layer.js';
import { plainText } from '../../../src/query/show/look-up-value.js';
import { layerOf } from '../../support/inventory/layers.js';
import { rootOf } from '../../support/formats/syntax.js';

const merged = (values: readonly string[]): readonly Layer[] =>
  values.map((value) => layerOf(`x: ${value}`, { combines: 'merge' }));

describe('with merged maps,', () => {
  for (const [values, expected] of [
    [[], []],
    [['{a: 1}', '{b: 1}'], []],
    [['{a: {b: 1, c: 1}}', '{a: {b: 2}}'], ['x.a.b: 0 to 1']],
    [['{a: {b: 1}}', '2'], ['x: 0 to 1']],
    [
      ['{a: 1}', '2', '{a: 3}', '{a: 4}'],
      ['x: 0 to 3', 'x: 1 to 3', 'x.a: 2 to 3'],
    ],
  ] as const)
    it(`a value of [${values.join(', ')}] loses once, at the outermost key`, () => {
      const layers = merged(values);
      const lost = findLostValues(layers, 'x').map(
        ({ keys, loser, winner }) =>
          `${keys.join('.')}: ${layers.indexOf(loser.layer)} to ${layers.indexOf(winner.layer)}`,
      );
      expect(lost).to.deep.equal(expected);
    });

  for (const folder of [
    ['{a: 0, b: 1}', '{a: {own: 1}}'],
    ['{a: {own: 0}, c: 0}', '{a: 0, b: 1}', '{a: {own: 1}}'],
  ])
    it(`a number inside [${folder.join(', ')}] does not cut off the map below the folder`, () => {
      const layers = [...merged(['{a: {low: 1}}']), ...reduceLayers(merged(folder))];
      const value = foldValue(layers, 'x');
      expect(value && JSON.parse(plainText(value, true))).to.deep.include({
        a: { low: 1, own: 1 },
        b: 1,
      });
    });
});

describe('a sensitive map', () => {
  const tag = (order: number, text: string): Layer => {
    const vars = rootOf(`x: ${text.replace('secret ', '')}`) as MapNode;
    const entries = vars.entries.map((entry) =>
      text.startsWith('secret') ? { ...entry, value: asSensitive(entry.value) } : entry,
    );
    return { kind: 'tag', name: text, order, vars: { ...vars, entries } };
  };
  const listPaths = (layers: readonly Layer[], path: string): readonly string[] =>
    explainLeaves(layers, path.split('.')).map(({ keys }) => keys.join('.'));
  const secret = tag(0, 'secret {a: {b: 1}}');

  it('is explained as a whole, whether or not it has the key in question', () => {
    for (const path of ['x', 'x.a', 'x.a.b', 'x.missing'])
      expect(listPaths([secret], path), path).to.deep.equal(['x']);
    expect(spelledKeys([secret], ['x'])).to.deep.equal([]);
  });

  it('shows only the keys that another layer writes down', () => {
    const layers = [secret, tag(1, '{open: 1, gone: !unset }')];
    expect(listPaths(layers, 'x')).to.deep.equal(['x', 'x.open']);
    expect(listPaths(layers, 'x.missing')).to.deep.equal(['x']);
    expect(listPaths([secret, tag(1, '{a: !unset }')], 'x')).to.deep.equal(['x', 'x.a']);
  });

  it('shows no key after it is replaced', () => {
    expect(listPaths([secret, tag(1, '!replace {c: 1}')], 'x')).to.deep.equal(['x', 'x.c']);
    expect(listPaths([secret, tag(1, '1')], 'x.a')).to.deep.equal([]);
  });

  it('has its conflicts whichever key is asked for', () => {
    const layers = [secret, tag(0, 'secret {a: {b: 2}}')];
    expect(explainLeaves(layers, ['x', 'missing']).map(isConflict)).to.deep.equal([true]);
  });

  it('leaves a conflict at a key that is written down', () => {
    const layers = [secret, tag(1, '{open: 1}'), tag(1, '{open: 2}')];
    expect(explainLeaves(layers, ['x']).map(isConflict)).to.deep.equal([false, true]);
  });

  it('takes over a conflict at one of its keys, and no other loss', () => {
    const describeLosses = (order: number): readonly unknown[] =>
      explainLeaves([tag(-1, '1'), secret, tag(order, 'secret {a: {b: 2}}')], ['x']).map((leaf) => [
        isConflict(leaf),
        ...leaf.losers.map(({ reason }) => reason),
      ]);
    expect(describeLosses(0)).to.deep.equal([[true, 'replaced', 'conflict']]);
    expect(describeLosses(1)).to.deep.equal([[false, 'replaced']]);
  });
});

describe("Ansible's own value", () => {
  for (const [name, kinds] of [
    ['group_names', ['group_vars', 'host']],
    ['inventory_dir', ['group_vars']],
  ] as const)
    it(`of ${name} hides only that of ${kinds.join(' and ')}`, () => {
      const hidden = (['group_vars', 'host', 'host_vars'] as const).filter((kind) =>
        isHiddenByAnsible(name, 'task', () => [layerOf(`${name}: 1`, { kind })]),
      );
      expect(hidden).to.deep.equal(kinds);
      expect(isHiddenByAnsible(name, 'task', () => [])).to.equal(true);
      expect(listOwnNames()).to.include(name);
    });
});
