/** Property tests for merging, paths and suggestions. A failure prints its seed. */
import { expect } from 'chai';
import fc from 'fast-check';
import { clashesAt } from '../../../src/inventory/resolve/conflicts.js';
import { overlay, settle, type OverlayListener } from '../../../src/inventory/resolve/overlay.js';
import { variablePath } from '../../../src/inventory/resolve/path-text.js';
import { parsePath, pathText } from '../../../src/base/text/path-text.js';
import { findClashes, identical, unify } from '../../../src/inventory/resolve/unify.js';
import type { Node } from '../../../src/formats/yaml/node.js';
import { likelyNames, nearest, suggestion } from '../../../src/base/text/suggest.js';
import {
  compatibleNodes,
  mapOrUnknown,
  markedNode,
  plainNode,
  textOf,
  unset,
} from '../../support/inventory/arbitrary-nodes.js';
import { propertyRuns } from '../../support/property-runs.js';

const path = { key: 'x', parent: undefined };
const deaf: OverlayListener = { marked: () => undefined, badAppend: () => undefined };
const over = (lower: Node, higher: Node): Node => overlay(lower, higher, path, deaf);
const runs = propertyRuns(1000);

describe('unify', () => {
  it('is commutative if and only if the values do not clash', () => {
    fc.assert(
      fc.property(markedNode, markedNode, (first, second) => {
        const agrees = textOf(unify(first, second), false) === textOf(unify(second, first), false);
        expect(findClashes(first, second, path).length === 0).to.equal(agrees);
      }),
      runs,
    );
  });
  it('is associative for values that do not contradict each other', () => {
    fc.assert(
      fc.property(compatibleNodes, ([first, second, third]) => {
        expect(textOf(unify(unify(first, second), third), true)).to.equal(
          textOf(unify(first, unify(second, third)), true),
        );
      }),
      runs,
    );
  });
  it('is associative for maps and values that may be maps, known or not', () => {
    fc.assert(
      fc.property(mapOrUnknown, mapOrUnknown, mapOrUnknown, (first, second, third) => {
        fc.pre(
          [
            [first, second],
            [first, third],
            [second, third],
          ].every(
            ([a, b]) => a !== undefined && b !== undefined && findClashes(a, b, path).length === 0,
          ),
        );
        expect(textOf(unify(unify(first, second), third), false)).to.equal(
          textOf(unify(first, unify(second, third)), false),
        );
      }),
      runs,
    );
  });
  it('finds no clash between parts of one value', () => {
    fc.assert(
      fc.property(compatibleNodes, ([first, second, third]) => {
        expect(findClashes(unify(first, second), third, path)).to.deep.equal([]);
      }),
      runs,
    );
  });
  it('is idempotent', () => {
    fc.assert(
      fc.property(markedNode, (value) => {
        expect(textOf(unify(value, value), true)).to.equal(textOf(value, true));
        expect(findClashes(value, value, path)).to.deep.equal([]);
      }),
      runs,
    );
  });
  it('names the same clashes whichever side comes first', () => {
    fc.assert(
      fc.property(markedNode, markedNode, (left, right) => {
        const sides = findClashes(left, right, path).map(({ first, second }) =>
          [textOf(first, true), textOf(second, true)].join(' / '),
        );
        const turned = findClashes(right, left, path).map(({ first, second }) =>
          [textOf(second, true), textOf(first, true)].join(' / '),
        );
        expect(turned.sort()).to.deep.equal(sides.sort());
      }),
      runs,
    );
  });
  it('recognizes identical values by their text', () => {
    fc.assert(
      fc.property(markedNode, markedNode, (first, second) => {
        expect(identical(first, second)).to.equal(textOf(first, false) === textOf(second, false));
      }),
      runs,
    );
  });
});

describe('values of the same order', () => {
  it('clash as if they were compared pairwise, with each value listed once per path', () => {
    const value = fc.oneof(markedNode, mapOrUnknown);
    fc.assert(
      fc.property(fc.array(value, { maxLength: 6 }), (values) => {
        const setters = values.map((node, by) => ({ by, value: node }));
        const inPairs: string[] = [];
        const reported = new Set<string>();
        for (const first of setters) {
          for (const second of setters.filter(({ by }) => by > first.by)) {
            for (const clash of findClashes(first.value, second.value, path)) {
              const where = variablePath(clash.path);
              if (reported.has(`${first.by} ${where}`) || reported.has(`${second.by} ${where}`))
                continue;
              reported.add(`${second.by} ${where}`);
              inPairs.push(`${where}: ${first.by} and ${second.by}`);
            }
          }
        }
        const together = [...clashesAt(path, setters)].map(
          (clash) => `${variablePath(clash.path)}: ${clash.first.by} and ${clash.second.by}`,
        );
        expect(together.sort()).to.deep.equal(inPairs.sort());
      }),
      runs,
    );
  });
});

describe('overlay', () => {
  it('is associative in values, with all markers and the order of keys', () => {
    fc.assert(
      fc.property(markedNode, markedNode, markedNode, (low, middle, high) => {
        expect(textOf(over(over(low, middle), high), true)).to.equal(
          textOf(over(low, over(middle, high)), true),
        );
      }),
      propertyRuns(5000),
    );
  });
  it('returns a value without markers unchanged if there is no lower layer', () => {
    fc.assert(
      fc.property(plainNode, (value) => {
        expect(settle(value)).to.equal(value);
        expect(textOf(settle(over(unset, value)), true)).to.equal(textOf(value, true));
      }),
      runs,
    );
  });
  it('is idempotent for values without markers', () => {
    fc.assert(
      fc.property(plainNode, (value) => {
        expect(textOf(settle(over(value, value)), true)).to.equal(textOf(value, true));
      }),
      runs,
    );
  });
  it('hides lower layers under `!unset` or `!replace`', () => {
    fc.assert(
      fc.property(markedNode, markedNode, (low, high) => {
        expect(settle(over(low, unset))).to.equal(undefined);
        const replace: Node =
          high.kind === 'map'
            ? { ...high, marker: 'replace' }
            : {
                kind: 'map',
                entries: [],
                marker: 'replace',
                source: high.source,
                start: 0,
                end: 0,
              };
        expect(textOf(over(low, replace), true)).to.equal(textOf(replace, true));
      }),
      runs,
    );
  });
});

describe('settle', () => {
  it('is idempotent', () => {
    fc.assert(
      fc.property(markedNode, (value) => {
        const once = settle(value);
        expect(once === undefined ? undefined : settle(once)).to.equal(once);
      }),
      runs,
    );
  });
  it('can be applied to the lowest layer first without changing the result', () => {
    fc.assert(
      fc.property(markedNode, markedNode, (low, high) => {
        expect(textOf(settle(over(settle(low) ?? unset, high)), false)).to.equal(
          textOf(settle(over(low, high)), false),
        );
      }),
      runs,
    );
  });
});

describe('paths', () => {
  it('survive formatting and parsing', () => {
    fc.assert(
      fc.property(
        fc.array(
          fc.string({
            unit: fc.oneof(
              fc.constantFrom('.', '"', '[', ']', "'", '\\', ' ', '\n', '\ud800', 'a'),
              fc.string({ unit: 'binary', maxLength: 1 }),
            ),
          }),
        ),
        (keys) => {
          expect(parsePath(pathText(keys))).to.deep.equal(keys);
        },
      ),
      runs,
    );
  });
  it('are never silently parsed from malformed text', () => {
    fc.assert(
      fc.property(
        fc.string({ unit: fc.constantFrom('.', '"', '[', ']', '\\', ' ', 'a', 'b') }),
        (text) => {
          const keys = parsePath(text);
          if (keys !== undefined) expect(parsePath(pathText(keys))).to.deep.equal(keys);
        },
      ),
      runs,
    );
  });
});

describe('suggestions', () => {
  const name = fc.string({ unit: fc.constantFrom('a', 'b', 'A', '-', 'ä'), maxLength: 8 });
  const manyNames = (): string[] => Array.from({ length: 2500 }, (_, number) => `web-${number}`);
  it('find transpositions, case differences and small edits among many names', () => {
    const names = [...manyNames(), 'edge', 'Cache'];
    expect(
      ['egde', 'cache', 'wbe-77', 'web-7'].map((typed) => nearest(typed, names)),
    ).to.deep.equal(['edge', 'Cache', 'web-77', 'web-0']);
  });
  it('end after the first unknown names among many, which keep theirs', () => {
    const names = manyNames();
    const suggested = names.map((each) => nearest(`_${each}`, names));
    expect(suggested.filter((each) => each !== undefined)).to.deep.equal(names.slice(0, 100));
    expect(nearest('_web-7', names)).to.equal('web-7');
  });
  it('have their rivals up to the last one', () => {
    const names = manyNames();
    const suggested = names.flatMap((each) => likelyNames(`${each}x`, names) ?? []);
    expect(suggested.at(-1)).to.deep.equal({
      name: 'web-99',
      rivals: ['web-990'],
      isCertain: false,
    });
  });
  it('include a name that was added after a search', () => {
    const names = manyNames();
    expect(nearest('egde', names)).to.equal(undefined);
    names.push('edge');
    expect(nearest('egde', names)).to.equal('edge');
  });
  it('are one of the candidates, never the name itself, and do not depend on their order', () => {
    fc.assert(
      fc.property(name, fc.array(name), (wrong, candidates) => {
        const near = nearest(wrong, candidates);
        if (near !== undefined)
          expect(candidates.filter((each) => each !== wrong)).to.include(near);
        expect(nearest(wrong, [...candidates].reverse())).to.equal(near);
        expect(suggestion(wrong, candidates) ?? '').to.not.include(`did you mean \`${wrong}\``);
      }),
      runs,
    );
  });
});
