/** Which values may be removed. Layers are lowest first. `?` marks a candidate, `!` one that must stay, and `-` an unread file. */
import { expect } from 'chai';
import { reduceLayers } from '../../../src/ansible/layers/reduce-layers.js';
import { findNeeded, isSameWithout } from '../../../src/ansible/layers/removal.js';
import { layerOf } from '../../support/inventory/layers.js';

describe('the values that must stay', () => {
  for (const [title, combines, ...values] of [
    ['a repeated value', 'replace', '1', '?1'],
    ['another value', 'replace', '1', '!2'],
    ['the last of two equal candidates', 'replace', '?1', '!1'],
    ['a value that hides another', 'replace', '1', '2', '!1'],
    ['a value that hides a candidate', 'replace', '1', '?2', '!1'],
    ['a value above an unread file', 'replace', '1', '-', '!1'],
    ['a value below an unread file', 'replace', '1', '?1', '-'],
    ['keys in another order', 'replace', '{a: 1, b: 2}', '!{b: 2, a: 1}'],
    ['too many candidates to combine', 'replace', '1', '?1', '?1', '?1', '?1', '!1'],
    ['many candidates below a map', 'replace', '?1', '?2', '?3', '?4', '?5', '{a: 1}'],
    ['many candidates below a number', 'merge', '?1', '?2', '?3', '?4', '?5', '6'],
    ['a part of a merged map', 'merge', '{a: 1, b: 2}', '?{b: 2}'],
    ['a candidate that only another one repeats', 'replace', '1', '?2', '!2'],
    ['a candidate above one that must stay', 'merge', '!{a: 1}', '{b: 2}', '?{b: 2}'],
    ['a number that a map replaces', 'merge', '?1', '{a: 1}'],
    ['a map that replaces a number whole', 'replace', '1', '{a: 1}', '?{a: 1}'],
    ['a map below another', 'merge', '!{a: 1}', '{b: 2}'],
    ['a map where another replaces a number', 'merge', '1', '{a: 1}', '!{a: 1}'],
  ] as const)
    it(`are found for ${title}`, () => {
      const layers = values.map((value) =>
        value === '-'
          ? layerOf('', { combines, isUnread: true })
          : layerOf(`x: ${value.replace(/^[?!]/, '')}`, { combines }),
      );
      const marked = (mark: RegExp) =>
        layers.flatMap(({ vars }, index) => (mark.test(values[index] ?? '') ? vars.entries : []));
      const needed = findNeeded(layers, (entry) => marked(/^[?!]/).includes(entry));
      expect(needed).to.have.members(marked(/^!/));
    });

  it('are never those of the inventory, which hide any number of candidates', () => {
    const files = [1, 2, 3, 4, 5].map((value) => layerOf(`x: ${value}`));
    const own = {
      kind: 'host',
      name: undefined,
      order: undefined,
      vars: layerOf('x: 6').vars,
    } as const;
    expect(findNeeded([...files, own], () => true)).to.deep.equal([]);
  });

  it('depend only on what a folder combines for the same variable', () => {
    const merging = (text: string) => layerOf(text, { combines: 'merge' });
    const folder = reduceLayers(['x: 1, y: 1', 'x: {a: 1}, y: {a: 1}'].map(merging));
    const [low, high] = [merging('x: 0, z: 0'), merging('x: 2, z: 2')];
    expect(isSameWithout([low, ...folder, high], 'x', [low, ...folder])).to.equal(false);
    const mixed = ['y: 1', 'y: {a: 1}'].map(merging);
    expect(isSameWithout([low, ...mixed, high], 'z', [low])).to.equal(true);
  });

  it('include those that are combined within a folder', () => {
    const written = ['x: 1', 'x: {a: 1}, y: 1'].map((text) => layerOf(text, { combines: 'merge' }));
    const layers = [...reduceLayers(written), layerOf('x: 2, y: 1', { combines: 'merge' })];
    const first = written[0]?.vars.entries ?? [];
    expect(findNeeded(layers, (entry) => first.includes(entry))).to.have.members([...first]);
    expect(isSameWithout(layers, 'x', layers.slice(0, 1))).to.equal(false);
    expect(isSameWithout(layers, 'y', layers.slice(1, 2))).to.equal(true);
  });
});
