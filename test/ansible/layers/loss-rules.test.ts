/** Why a value of an ordinary inventory loses to another. */
import { expect } from 'chai';
import { explainLeaves } from '../../../src/ansible/layers/fold.js';
import { explainLoss } from '../../../src/ansible/layers/loss-rules.js';
import type { Layer } from '../../../src/inventory/resolve/layer.js';
import { layerOf } from '../../support/inventory/layers.js';

const group = (
  name: string,
  depth = 1,
  priority = 1,
  kind: Layer['kind'] = 'group',
): Partial<Layer> => ({
  kind,
  rank: { group: { name, depth, priority } },
});
const file = (name: string, depth = 1) => group(name, depth, 1, 'group_vars');
const host = (kind: Layer['kind']): Partial<Layer> => ({ kind, rank: { group: undefined } });

function explain(loser: Layer, winner: Layer): ReturnType<typeof explainLoss> {
  const [leaf] = explainLeaves([loser, winner], ['x']);
  const node = loser.vars.entries[0]?.value;
  if (leaf === undefined || node === undefined) throw new Error('no value');
  return explainLoss(leaf, { layer: loser, node, span: node, isSpelled: true });
}

describe('the rule by which a value loses', () => {
  const otherFolder = '/p/plays/group_vars/b';
  const rows: readonly (readonly [
    string,
    Partial<Layer>,
    Partial<Layer>,
    string | undefined,
    string?,
  ])[] = [
    ['to a deeper group', group('b'), group('a', 2), 'depth'],
    ['to a higher priority', group('b'), group('a', 1, 2), 'priority'],
    ['to a later name', group('a'), group('b'), 'alphabet'],
    ['to the same group in another source', group('a'), group('a'), 'later', otherFolder],
    ['to the same host', host('host'), host('host'), 'later'],
    ['to a host', file('a'), host('host'), 'host'],
    ['to a file', group('b', 2), file('a'), 'file'],
    ['to a file of its host', host('host'), host('host_vars'), 'file'],
    [
      'to a later folder of its host',
      host('host_vars'),
      host('host_vars'),
      'folder',
      '/p/plays/host_vars/h',
    ],
    ['to a file in the same folder', file('a'), file('b'), 'alphabet', '/p/group_vars/b/main'],
    ['to a later folder', file('b', 2), file('a'), 'folder', otherFolder],
    ['to `all` in a later folder', file('all', 0), file('all', 0), 'folder', otherFolder],
    ['from `all` to a group in a later folder', file('all', 0), file('a'), 'depth', otherFolder],
    ['from a file to an inline value', file('a'), group('a'), 'precedence'],
    ['to `all`', group('a'), group('all', 0), 'precedence'],
    ['to a value of unknown origin', group('a'), host('unattributed'), 'unknown'],
    ['from a typed inventory to a group', { kind: 'tag' }, group('a'), 'later'],
    ['from a typed inventory to a host', { kind: 'tag' }, host('host'), 'later'],
    ['from a typed inventory to a file', { kind: 'tag' }, file('a'), 'file'],
    ['as a default', { kind: 'role_defaults' }, group('a'), undefined],
    ['to a layer without a rank', group('a'), { kind: 'play_vars' }, undefined],
  ];
  for (const [title, loser, winner, rule, path] of rows)
    it(`${title} is ${rule ?? 'none'}`, () => {
      expect(explain(layerOf('x: 1', loser), layerOf('x: 2', winner, path))?.rule).to.equal(rule);
    });

  it('says that the map is replaced whole for a key inside it', () => {
    const layers = [layerOf('x: {a: 1}', group('a')), layerOf('x: {a: 2}', group('b'))];
    const reasons = explainLeaves(layers, ['x', 'a']).flatMap((leaf) =>
      leaf.losers.map((loser) => explainLoss(leaf, loser)?.why),
    );
    expect(reasons).to.deep.equal([
      'b comes after a in the alphabet, and the map is replaced whole',
    ]);
  });

  for (const [value, combines, isWhole] of [
    ['{a: 1}', 'replace', true],
    ['{a: 1}', 'merge', false],
    ['1', 'replace', false],
  ] as const)
    it(`${isWhole ? 'says' : 'does not say'} that ${value} is replaced whole, with \`${combines}\``, () => {
      const loss = explain(
        layerOf(`x: ${value}`, group('a')),
        layerOf('x: 2', { ...group('b'), combines }),
      );
      expect(loss?.why.endsWith('replaced whole')).to.equal(isWhole);
    });
});
