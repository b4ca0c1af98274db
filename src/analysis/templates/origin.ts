/**
 * What a value was made from. The result of a `set_fact` and the items of a loop keep their origin, so that a
 * template which reads them counts as reading what they have read.
 */
import type { Node } from '../../formats/yaml/node.js';
import { listParts, mapParts } from '../../formats/yaml/walk.js';
import type { Inputs } from '../../formats/jinja/expressions.js';
import type { ResultNote } from './notes.js';

export interface Origin {
  /** Undefined unless the evaluation has noted its reads. */
  readonly inputs?: Inputs | undefined;
  /** True if an unencrypted secret was read. */
  readonly readsHidden: boolean;
  /** True if a task with `no_log` has set the value. */
  readonly isUnlogged?: boolean;
  /** Why a play may get another value. */
  readonly notes: readonly ResultNote[];
}

/** As a key of the node, the origin survives copying and merging, and is never printed. */
const originKey = Symbol('origin');

export function originOfResult(node: Node & { readonly [originKey]?: Origin }): Origin | undefined {
  return node[originKey];
}

/** Gives a result and all its parts the origin. */
export function withOrigin(node: Node, origin: Origin): Node {
  return withOwnOrigin(
    mapParts(node, (part) => withOrigin(part, origin)),
    origin,
  );
}

/** Gives only the node itself the origin. The parts of a list or map keep theirs. */
export function withOwnOrigin(node: Node, origin: Origin): Node {
  const marks = { [originKey]: origin };
  return { ...node, ...marks };
}

/** A copy of what a task with `no_log` sets. Whatever reads it or one of its parts is hidden. */
export function asUnlogged(node: Node): Node {
  return withOwnOrigin(mapParts(node, asUnlogged), {
    notes: [],
    ...originOfResult(node),
    readsHidden: true,
    isUnlogged: true,
  });
}

/** Whether a task with `no_log` has set the value or a part of it. */
export function holdsUnlogged(node: Node): boolean {
  return originOfResult(node)?.isUnlogged === true || listParts(node).some(holdsUnlogged);
}
