/**
 * Removing values incrementally gives the same result as repeating the whole merge for each value.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { isSameWithout } from '../../src/lint/merge-without.js';
import { removerFrom } from '../../src/lint/remove-values.js';
import type { Rank } from '../../src/lint/trace-values.js';
import type { Entry, Node } from '../../src/formats/yaml/node.js';
import { compatibleNodes, markedNode } from '../support/inventory/arbitrary-nodes.js';

const entryOf = (value: Node): Entry => ({
  source: { path: '/inventory.yaml', name: 'inventory.yaml', text: '' },
  start: 0,
  end: 0,
  key: 'm',
  value,
});

/** Layers that each have one value, or several equal values. */
const ranks = fc
  .array(
    fc.oneof(
      markedNode.map((value) => [value]),
      compatibleNodes,
    ),
    { minLength: 1, maxLength: 6 },
  )
  .map((layers) => layers.map((rank) => rank.map(entryOf)));

function entriesIn(entries: readonly Entry[]): Entry[] {
  return entries.flatMap((entry) => [
    entry,
    ...(entry.value.kind === 'map' ? entriesIn(entry.value.entries) : []),
  ]);
}

/** Returns the candidates that can be removed, trying each after the earlier removals. */
function removable(sequences: readonly (readonly Rank[])[], candidates: readonly Entry[]): Entry[] {
  const gone = new Set<Entry>();
  return candidates.filter((entry) => {
    gone.add(entry);
    const isSame = sequences.every((sequence) => isSameWithout(sequence, gone));
    if (!isSame) gone.delete(entry);
    return isSame;
  });
}

describe('values that are removed one by one', () => {
  it('are exactly those whose removal changes no merged value', () => {
    let removedOnes = 0;
    fc.assert(
      fc.property(ranks, ranks, fc.infiniteStream(fc.nat()), (shared, ownRanks, numbers) => {
        const sequences = [shared, [...shared, ...ownRanks]];
        const entries = [...new Set(entriesIn([...shared, ...ownRanks].flat()))];
        const order = [...numbers.take(entries.length)];
        const candidates = entries
          .map((entry, index) => ({ entry, number: order[index] ?? 0 }))
          .filter(({ number }) => number % 3 > 0)
          .sort((left, right) => left.number - right.number)
          .map(({ entry }) => entry);
        const steps = removerFrom(new Map([['m', sequences]]), new Set(candidates), new Set());
        let step = steps.next();
        while (step.done !== true) step = steps.next();
        const remove = step.value;
        const removed = candidates.filter((entry) => remove(entry, 'm'));
        expect(removed.map((entry) => candidates.indexOf(entry))).to.deep.equal(
          removable(sequences, candidates).map((entry) => candidates.indexOf(entry)),
        );
        removedOnes += removed.length;
      }),
      { numRuns: 300 },
    );
    expect(removedOnes).to.be.greaterThan(0);
  });
});
