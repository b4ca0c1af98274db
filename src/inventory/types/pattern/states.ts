/**
 * Converts a pattern's syntax tree to a nondeterministic automaton by Thompson's construction.
 * States are built backwards from the end of the pattern, so except in loops, each refers only to
 * existing states.
 */
import { memo } from '../../../base/data/memo.js';
import type { Edge, PatternNode } from './syntax.js';

/** A state, and the states that it leads to. */
export type AutomatonState =
  /** Consumes a character that the test with this index accepts. */
  | { readonly kind: 'character'; readonly test: number; readonly next: number }
  | { readonly kind: 'edge'; readonly edge: Edge; readonly next: number }
  | { readonly kind: 'either'; readonly next: number; alternative: number }
  | { readonly kind: 'end' };

/** The states of a pattern, and their tests: expressions that each match one character. */
export interface States {
  readonly list: readonly AutomatonState[];
  readonly start: number;
  readonly tests: readonly string[];
}

interface AutomatonBuilder {
  readonly states: AutomatonState[];
  readonly tests: Map<string, number>;
}

/** The states of a pattern. */
export function buildStates(tree: PatternNode): States {
  const construction: AutomatonBuilder = { states: [{ kind: 'end' }], tests: new Map() };
  const start = addNode(construction, tree, 0);
  return { list: construction.states, start, tests: [...construction.tests.keys()] };
}

/** Adds the states of `node`, which lead to `next`; returns the first of them. */
function addNode(construction: AutomatonBuilder, node: PatternNode, next: number): number {
  switch (node.kind) {
    case 'character':
      return add(construction, {
        kind: 'character',
        test: testNumber(construction, node.source),
        next,
      });
    case 'edge':
      return add(construction, { kind: 'edge', edge: node.edge, next });
    case 'sequence':
      return node.parts.reduceRight((after, part) => addNode(construction, part, after), next);
    case 'choice':
      return node.options
        .map((option) => addNode(construction, option, next))
        .reduceRight((alternative, first) =>
          add(construction, { kind: 'either', next: first, alternative }),
        );
    case 'repeat':
      return addRepeat(construction, node, next);
  }
}

function addRepeat(
  construction: AutomatonBuilder,
  { body, min, max }: Extract<PatternNode, { kind: 'repeat' }>,
  end: number,
): number {
  let next = end;
  if (max === Infinity) {
    const loop: AutomatonState = { kind: 'either', next: end, alternative: end };
    next = add(construction, loop);
    loop.alternative = addNode(construction, body, next);
  } else
    for (let copy = min; copy < max; copy++) {
      const alternative = addNode(construction, body, next);
      next = add(construction, { kind: 'either', next: end, alternative });
    }
  for (let copy = 0; copy < min; copy++) next = addNode(construction, body, next);
  return next;
}

function add({ states }: AutomatonBuilder, state: AutomatonState): number {
  return states.push(state) - 1;
}

function testNumber({ tests }: AutomatonBuilder, source: string): number {
  return memo(tests, source, () => tests.size);
}
