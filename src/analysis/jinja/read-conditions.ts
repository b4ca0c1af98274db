/**
 * Says which names and keys a condition has tested for existence, so that reading them in its branches is safe. They
 * are given as paths, such as `db.port`, for each outcome of the condition:
 *
 *     a is defined and b is defined    if true: a, b
 *     a is undefined or b > 1          if false: a
 *     'web' in group_names             if true: groups.web
 *     a | default('') != ''            either way: a
 *
 * The last one is generous: the value is not computed, so both branches count as guarded.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { shortPluginName } from '../../base/text/ansible-names.js';
import { partsOf } from '../../formats/jinja/expressions.js';
import type { JinjaNode } from '../../formats/jinja/template-files.js';
import { listPaths, readAccess } from './read-access.js';

interface Tested {
  readonly ifTrue: readonly string[];
  readonly ifFalse: readonly string[];
}

/**
 * A set of names or paths that grows with each nested block of a template. It links to the set around it, so that
 * entering a block copies nothing.
 */
export interface Nested {
  readonly words: ReadonlySet<string>;
  readonly outer: Nested | undefined;
}

export function nest(outer: Nested | undefined, words: readonly string[]): Nested | undefined {
  return words.length === 0 ? outer : { words: new Set(words), outer };
}

/** Whether the set, or one around it, has the word. */
export function holds(nested: Nested | undefined, word: string): boolean {
  for (let scope = nested; scope; scope = scope.outer) if (scope.words.has(word)) return true;
  return false;
}

export const findTested: (condition: JinjaNode) => Tested = oncePerObject((node: JinjaNode) => {
  if (node.type === 'unary' && node.operator === 'not') return negate(findTested(node.operand));
  if (node.type === 'logic') {
    const left = findTested(node.left);
    const right = findTested(node.right);
    // `a or b` is `not (not a and not b)`.
    return node.operator === 'and' ? both(left, right) : negate(both(negate(left), negate(right)));
  }
  if (node.type === 'filter' && shortPluginName(node.name) === 'bool')
    return findTested(node.value);
  const direct = readDirectTest(node);
  if (direct !== undefined) return direct;
  const probed = listProbed(node);
  return { ifTrue: probed, ifFalse: probed };
});

export function isDefinedTest(name: string): boolean {
  return ['defined', 'undefined'].includes(shortPluginName(name));
}

export function isDefaultFilter(name: string): boolean {
  return ['default', 'd'].includes(shortPluginName(name));
}

function negate({ ifTrue, ifFalse }: Tested): Tested {
  return { ifTrue: ifFalse, ifFalse: ifTrue };
}

/**
 * What `left and right` has tested. It is false if `left` is, or if `left` is true and `right` is false, so `ifFalse`
 * has the paths that are tested in both cases.
 */
function both(left: Tested, right: Tested): Tested {
  const ifRightIsFalse = new Set([...left.ifTrue, ...right.ifFalse]);
  return {
    ifTrue: [...left.ifTrue, ...right.ifTrue],
    ifFalse: left.ifFalse.filter((path) => ifRightIsFalse.has(path)),
  };
}

/** Reads the tests `is defined` and `in`, and their opposites. */
function readDirectTest(node: JinjaNode): Tested | undefined {
  if (node.type === 'test' && isDefinedTest(node.name)) {
    const tested = { ifTrue: listPathsBelow(node.value), ifFalse: [] };
    return shortPluginName(node.name) === 'defined' ? tested : negate(tested);
  }
  // `'port' in db` is read as an access whose steps are `db` and `port`.
  const access = node.type === 'compare' ? readAccess(node) : undefined;
  if (node.type !== 'compare' || access === undefined) return undefined;
  const key = access.steps.at(-1)?.word;
  const paths = access.root === 'group_names' ? [`groups.${key}`] : listPaths(access).slice(-1);
  const tested = { ifTrue: paths, ifFalse: [] };
  return node.rest[0]?.operator === 'in' ? tested : negate(tested);
}

/** The paths that any part of an expression reads with a test or a default. */
function listProbed(node: JinjaNode): readonly string[] {
  const direct = readDirectTest(node);
  if (direct !== undefined) return [...direct.ifTrue, ...direct.ifFalse];
  const inParts = partsOf(node).flatMap(listProbed);
  if (node.type === 'filter' && isDefaultFilter(node.name))
    return [...inParts, ...listPathsBelow(node.value)];
  // `allowedBy` is set for a key that may be missing, as in `db.get('port')`.
  const access = node.type === 'call' ? readAccess(node) : undefined;
  return access?.steps.at(-1)?.allowedBy ? [...inParts, ...listPaths(access).slice(-1)] : inParts;
}

/** The paths that the start of a chain of filters reads. `db.port | int` gives `db` and `db.port`. */
function listPathsBelow(node: JinjaNode): readonly string[] {
  const access = readAccess(node);
  if (access !== undefined) return listPaths(access);
  return node.type === 'filter' ? listPathsBelow(node.value) : [];
}
