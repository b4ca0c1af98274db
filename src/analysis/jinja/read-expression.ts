/**
 * Finds the variables that one expression reads, each with its *guard*: what the author has written for the case that
 * it is not set. A guard reaches down as far as Ansible passes an undefined value up: through keys, filters, tests and
 * calls, but not through operators.
 *
 *     db.port | int | default(80)    guards `db` and `db.port`
 *     (a + b) | default(0)           guards neither `a` nor `b`
 */
import { shortPluginName } from '../../base/text/ansible-names.js';
import { partsOf, stringOf } from '../../formats/jinja/expressions.js';
import type { JinjaNode } from '../../formats/jinja/template-files.js';
import { findLookup, listLookedUp, listPaths, readAccess, type Access } from './read-access.js';
import {
  findTested,
  holds,
  isDefaultFilter,
  isDefinedTest,
  nest,
  type Nested,
} from './read-conditions.js';
import { optionalBy, unguarded, type Guard } from './read-model.js';

/** What is known at a place in a text. */
export interface ReadScope {
  /**
   * The local names of the template, as from `set` and `for`. `Nested` is a set with the sets around it, which `holds`
   * searches.
   */
  readonly bound: Nested | undefined;
  /** The paths that the conditions around the place have tested. */
  readonly tested: Nested | undefined;
  /** True if the text may be evaluated without this place. */
  readonly isInBranch: boolean;
  /**
   * Is called for each access to a variable. It gets one guard for each *step*, which is the variable or one of its
   * keys, up to the first computed one.
   */
  readonly report: (
    access: Access,
    guards: readonly Guard[],
    node: JinjaNode,
    scope: ReadScope,
  ) => void;
  /** Is called for each string among the terms of a lookup, since Ansible renders the templates in them. */
  readonly visitTerm: (term: JinjaNode, scope: ReadScope) => void;
}

type Call = JinjaNode & { readonly type: 'call' };
type Plugin = JinjaNode & { readonly type: 'filter' | 'test' };

const jinjaFunctions: ReadonlySet<string> = new Set(
  'range dict lipsum cycler joiner namespace self lookup query q now undef'.split(' '),
);

/** The scope of a branch whose condition has tested these paths. */
export function afterTests(scope: ReadScope, paths: readonly string[]): ReadScope {
  return { ...scope, isInBranch: true, tested: nest(scope.tested, paths) };
}

/** Reports the reads in an expression. `guard` is the one that the expressions around it have passed down. */
export function visitExpression(node: JinjaNode, scope: ReadScope, guard = unguarded): void {
  const access = readAccess(node);
  // `'port' in db` is an access too, but its operator lets no guard through. A lookup is left to `visitCall`.
  if (access !== undefined && findLookup(node) === undefined)
    visitAccess(access, node, scope, node.type === 'compare' ? unguarded : guard);
  else if (node.type === 'filter' || node.type === 'test') visitPlugin(node, scope, guard);
  else if (node.type === 'call') visitCall(node, scope, guard);
  else if (node.type === 'logic') {
    const { ifTrue, ifFalse } = findTested(node.left);
    visitExpression(node.left, scope);
    const inRight = afterTests(scope, node.operator === 'and' ? ifTrue : ifFalse);
    visitExpression(node.right, inRight, guard);
  } else if (node.type === 'conditional') {
    visitExpression(node.test, scope);
    visitBranches(node.test, [node.then, node.otherwise], scope, guard);
  } else
    for (const part of partsOf(node))
      visitExpression(part, scope, guardCoversPart(node, part, guard) ? guard : unguarded);
}

/**
 * Whether the guard of a node also covers one of its parts. A list with an undefined item is defined itself, so only a
 * filter that looks at the items, such as `select('defined')`, guards them.
 */
function guardCoversPart(node: JinjaNode, part: JinjaNode, guard: Guard): boolean {
  // In `db.port` and `db[key]`, the guard covers `db`, but not `key`.
  if ('object' in node) return part === node.object;
  if (guard.kind !== 'optional' || guard.by !== 'select') return false;
  // In `([a] + [b] + c) | select('defined')`, the guard goes down through each `+` (a `binary`), into the lists, and
  // to their items `a` and `b`. It does not cover `c`, which `+` needs as a whole.
  return isLiteralCollection(node) || isLiteralCollection(part) || part.type === 'binary';
}

function isLiteralCollection({ type }: JinjaNode): boolean {
  return type === 'list' || type === 'tuple' || type === 'dict';
}

function visitBranches(
  test: JinjaNode,
  [then, ...others]: readonly (JinjaNode | undefined)[],
  scope: ReadScope,
  guard: Guard,
): void {
  const { ifTrue, ifFalse } = findTested(test);
  if (then) visitExpression(then, afterTests(scope, ifTrue), guard);
  for (const other of others) if (other) visitExpression(other, afterTests(scope, ifFalse), guard);
}

function visitAccess(access: Access, node: JinjaNode, scope: ReadScope, guard: Guard): void {
  const { root, steps, operands, fallbacks } = access;
  const isJinjaFunction = jinjaFunctions.has(root) && steps[0]?.node.type === 'name';
  if (!isJinjaFunction && !holds(scope.bound, root)) {
    const guards = listPaths(access).map((path, index) => {
      // The spelling of the step guards it, as in `db.get('port')`.
      const allowedBy = steps[index]?.allowedBy;
      if (allowedBy !== undefined) return optionalBy(allowedBy);
      // The value itself is made optional, as in `db.port | default(80)`. A mere fallback does not count here.
      if (guard.kind === 'optional' && guard.by !== 'fallback') return guard;
      // A condition around the place may have tested the path, as in `db.port if db.port is defined`.
      return holds(scope.tested, path) ? optionalBy('condition') : guard;
    });
    scope.report(access, guards, node, scope);
  }
  for (const operand of operands) visitExpression(operand, scope);
  for (const fallback of fallbacks) visitFallback(fallback, scope, guard);
}

/** Visits the `b` of `a | default(b)`, which is needed only if `a` is not set. */
function visitFallback(node: JinjaNode, scope: ReadScope, outer: Guard): void {
  const guard = outer.kind === 'none' ? optionalBy('fallback') : outer;
  visitExpression(node, { ...scope, isInBranch: true }, guard);
}

/**
 * Visits a call. The name before `(` is no read: it is a function, a macro or a method, and never a variable or key.
 */
function visitCall(node: Call, scope: ReadScope, guard: Guard): void {
  const { callee } = node;
  if (findLookup(node) !== undefined)
    for (const term of listStrings(node)) scope.visitTerm(term, scope);
  const lookedUp = listLookedUp(node);
  for (const access of lookedUp) visitAccess(access, node, scope, guard);
  if (lookedUp.length > 0) return;
  if (callee.type !== 'name')
    visitExpression(callee.type === 'attribute' ? callee.object : callee, scope, guard);
  for (const argument of partsOf(node).slice(1)) visitExpression(argument, scope, guard);
}

/** The strings in the arguments of a call, also inside lists and maps. */
function listStrings(node: JinjaNode): readonly JinjaNode[] {
  return partsOf(node)
    .flatMap((part) => (isLiteralCollection(part) ? listStrings(part) : part))
    .filter(({ type }) => type === 'constant');
}

function visitPlugin(node: Plugin, scope: ReadScope, guard: Guard): void {
  const parameters = partsOf(node).slice(1);
  visitExpression(node.value, scope, findOfferedGuard(node) ?? guard);
  if (node.type === 'filter' && shortPluginName(node.name) === 'ternary') {
    visitBranches(node.value, parameters, scope, guard);
    return;
  }
  const isDefault = node.type === 'filter' && isDefaultFilter(node.name);
  for (const parameter of parameters)
    if (isDefault) visitFallback(parameter, scope, guard);
    else visitExpression(parameter, scope, guard);
}

/** The guard that a filter or test gives the value before it. */
function findOfferedGuard({ type, name, args }: Plugin): Guard | undefined {
  if (type === 'test') return isDefinedTest(name) ? optionalBy('test') : undefined;
  if (isDefaultFilter(name)) return optionalBy('default');
  const [first = '', second = ''] = args.positional.map(stringOf);
  switch (shortPluginName(name)) {
    case 'mandatory':
      return { kind: 'asked', by: 'mandatory' };
    case 'select':
    case 'reject':
      return isDefinedTest(first) ? optionalBy('select') : undefined;
    case 'selectattr':
    case 'rejectattr':
      return isDefinedTest(second) ? optionalBy('select') : undefined;
    case 'map':
      return isDefaultFilter(first) ? optionalBy('select') : undefined;
    default:
      return undefined;
  }
}
