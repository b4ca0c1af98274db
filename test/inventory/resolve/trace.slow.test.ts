/**
 * Property tests that the trace and its consumers agree with the merge. A failure prints its seed.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { explainLeaves } from '../../../src/ansible/layers/fold.js';
import type { Layer } from '../../../src/ansible/layers/host-layers.js';
import { overlayAlone, settle } from '../../../src/inventory/resolve/overlay.js';
import {
  trace,
  tracedValue,
  type Trace,
  type Writer,
} from '../../../src/inventory/resolve/trace.js';
import { unify } from '../../../src/inventory/resolve/unify.js';
import { findEntry, type MapNode, type Node } from '../../../src/formats/yaml/node.js';
import { nowhere } from '../../../src/base/source/source.js';
import { compatibleNodes, markedNode, textOf } from '../../support/inventory/arbitrary-nodes.js';
import { propertyRuns } from '../../support/property-runs.js';

/** The values of one variable in each order: alone, agreeing or conflicting. */
type Orders = readonly (readonly Node[])[];

function forAllOrders(law: (orders: Orders) => void): void {
  const peers = fc.oneof(fc.tuple(markedNode), fc.tuple(markedNode, markedNode), compatibleNodes);
  fc.assert(fc.property(fc.array(peers, { minLength: 1, maxLength: 5 }), law), propertyRuns(500));
}

function merged(orders: Orders): Node | undefined {
  return settle(
    orders
      .map((peers) => peers.reduce((first, second) => unify(first, second)))
      .reduce(overlayAlone),
  );
}

function mapOf(key: string, value: Node): MapNode {
  return { ...nowhere, kind: 'map', entries: [{ ...nowhere, key, value }] };
}

function layersOf(orders: Orders): Layer[][] {
  return orders.map((peers, order) =>
    peers.map((value, index) => ({
      kind: 'tag',
      name: `t${index}`,
      order,
      vars: mapOf('v', value),
    })),
  );
}

function traceOf(layers: readonly (readonly Layer[])[]): Trace<Layer> {
  return trace(
    layers.map((peers) =>
      peers.flatMap((layer) => layer.vars.entries.map((entry) => ({ layer, entry }))),
    ),
  );
}

function writersOf(path: Trace<Layer> | undefined): Writer<Layer>[] {
  return (path?.steps ?? []).flatMap((step) => {
    if (step.kind === 'write') return [...step.writers, ...step.duplicates];
    return step.kind === 'drop' ? [step.writer] : [];
  });
}

function pathsIn(path: Trace<Layer>): Trace<Layer>[] {
  return [path, ...[...path.children.values()].flatMap(pathsIn)];
}

function valueAt(root: Node | undefined, keys: readonly string[]): Node | undefined {
  return keys.reduce(
    (node, key) => (node?.kind === 'map' ? findEntry(node, key)?.value : undefined),
    root,
  );
}

function nodesIn(node: Node): Node[] {
  return [
    node,
    ...(node.kind === 'map' ? node.entries.flatMap(({ value }) => nodesIn(value)) : []),
  ];
}

describe('the trace of a merge', () => {
  it('has the value of unify and overlay, with keys in the same order', () => {
    forAllOrders((orders) => {
      expect(textOf(tracedValue(traceOf(layersOf(orders))), true)).to.equal(
        textOf(merged(orders), true),
      );
    });
  });

  it('lists every source value as a writer exactly once', () => {
    forAllOrders((orders) => {
      const writers = pathsIn(traceOf(layersOf(orders))).flatMap(writersOf);
      expect(writers.map(({ entry }) => entry.value)).to.have.members(
        orders.flat().flatMap(nodesIn),
      );
    });
  });

  it('has a writer at the same path for every winner and loser in `explain`', () => {
    forAllOrders((orders) => {
      const layers = layersOf(orders);
      const root = traceOf(layers);
      for (const { keys, winners, losers } of explainLeaves(layers.flat(), [])) {
        const path = keys
          .slice(1)
          .reduce<Trace<Layer> | undefined>((parent, key) => parent?.children.get(key), root);
        const valuesByLayer = new Map(
          writersOf(path).map(({ layer, entry }) => [layer, entry.value]),
        );
        for (const { layer, node } of [...winners, ...losers]) {
          expect(valuesByLayer.get(layer)).to.equal(node).and.equal(valueAt(layer.vars, keys));
          valuesByLayer.delete(layer);
        }
      }
    });
  });

  it('lets explain show what the host gets at every leaf', () => {
    forAllOrders((orders) => {
      const root = merged(orders);
      for (const { keys, outcome, value } of explainLeaves(layersOf(orders).flat(), []))
        if (outcome !== 'map')
          expect(textOf(value, true)).to.equal(textOf(valueAt(root, keys.slice(1)), true));
    });
  });

  it('explains a single path the same way as within the whole variable', () => {
    forAllOrders((orders) => {
      const layers = layersOf(orders).flat();
      for (const leaf of explainLeaves(layers, []))
        expect(explainLeaves(layers, leaf.keys)[0]).to.deep.equal(leaf);
    });
  });

  it('grows linearly if every layer replaces the keys of all lower ones', () => {
    const orders = Array.from({ length: 1000 }, (_, index): Node[] => [
      { ...mapOf(`k${index}`, { ...nowhere, kind: 'null' }), marker: 'replace' },
    ]);
    expect(pathsIn(traceOf(layersOf(orders))).flatMap(({ steps }) => steps)).to.have.length.below(
      7000,
    );
  });
});
