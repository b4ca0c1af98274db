/**
 * Finds the variables that the statements of a template read, leaving out the local names that it *binds* with `set`,
 * `for` and the like. A name counts as bound from the first place that may bind it:
 *
 *     {% if a %}{% set b = 1 %}{% endif %}{{ b }}    does not read `b`
 *     {% set b = b + 1 %}                            reads `b`
 *
 * `visitExpression` reports each read to the scope, and whether it is *guarded*, so that the variable may be unset.
 * A read is guarded in a scope that `afterTests` has made for its path, or if it is visited with `optionalBy(…)`.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { walkStatements, type JinjaStatement } from '../../formats/jinja/template-files.js';
import { findTested } from './read-conditions.js';
import { afterTests, visitExpression, type ReadScope } from './read-expression.js';
import { optionalBy, unguarded } from './read-model.js';

type StatementOf<Type> = Extract<JinjaStatement, { type: Type }>;

interface BodyScope extends ReadScope {
  /**
   * The names that the current body binds, to which `set` adds. It is the innermost set in the chain `bound` of all
   * local names.
   */
  readonly locals: Set<string>;
  /** All names that the template binds. A macro or block runs later than it is written, and may see any of them. */
  readonly everBound: ReadonlySet<string>;
}

export function visitTemplate(statements: readonly JinjaStatement[], scope: ReadScope): void {
  const everBound = listBoundNames(statements);
  visitBody(statements, enter({ ...scope, everBound, locals: new Set() }, []));
}

/** The names that `set`, `for`, `with`, `import`, macros and their parameters bind, anywhere in a template. */
export const listBoundNames = oncePerObject(
  (statements: readonly JinjaStatement[]): ReadonlySet<string> => {
    const names = new Set<string>();
    walkStatements(statements, (statement) => {
      for (const name of [...listAssigned(statement), ...listParameters(statement)])
        names.add(name);
    });
    return names;
  },
);

/**
 * The names that a statement binds for those after it. The type `of file` wraps statements such as `import` and `macro`.
 */
function listAssigned(outer: JinjaStatement): readonly string[] {
  if (outer.type === 'set') return outer.targets.names;
  if (outer.type === 'set block') return [outer.name];
  if (outer.type !== 'of file') return [];
  const { statement } = outer;
  if (statement.type === 'import') return statement.names.map(({ alias }) => alias);
  return statement.type === 'macro' ? [statement.name] : [];
}

/** The names that a statement binds for its body. */
function listParameters(outer: JinjaStatement): readonly string[] {
  if (outer.type === 'for') return [...outer.targets.names, 'loop'];
  if (outer.type !== 'of file' || !('parameters' in outer.statement)) return [];
  const { type, parameters } = outer.statement;
  const implicit = type === 'macro' || type === 'call' ? ['varargs', 'kwargs', 'caller'] : [];
  return [...parameters.map(({ name }) => name), ...implicit];
}

/** The scope of a nested body, which starts with these local names. */
function enter(scope: BodyScope, names: readonly string[]): BodyScope {
  const locals = new Set(names);
  return { ...scope, locals, bound: { words: locals, outer: scope.bound } };
}

function visitBody(statements: readonly JinjaStatement[], scope: BodyScope): void {
  for (const statement of statements) {
    if (statement.type === 'output' || statement.type === 'set')
      visitExpression(statement.value, scope);
    else if (statement.type === 'set block') visitBody(statement.body, enter(scope, []));
    else if (statement.type === 'if') visitIf(statement, scope);
    else if (statement.type === 'for') visitFor(statement, scope);
    else if (statement.type === 'of file') visitFileStatement(statement, scope);
    for (const name of listAssigned(statement)) scope.locals.add(name);
  }
}

/**
 * Visits the branches of an `if`. Each counts as guarded by the paths that its condition has tested, as `port is
 * defined` does, and by those that the earlier conditions test when they are false.
 */
function visitIf({ branches }: StatementOf<'if'>, outer: BodyScope): void {
  let scope = outer;
  for (const { test, body } of branches) {
    if (test) visitExpression(test, scope);
    const { ifTrue = [], ifFalse = [] } = test ? findTested(test) : {};
    visitBody(body, { ...scope, ...afterTests(scope, ifTrue) });
    scope = { ...scope, ...afterTests(scope, ifFalse) };
  }
}

/**
 * Visits a loop. Its iterable counts as a condition too: the body of `{% for port in ports | default([]) %}` runs only
 * if `ports` is set.
 */
function visitFor(statement: StatementOf<'for'>, scope: BodyScope): void {
  const { targets, iterable, condition, body, otherwise = [] } = statement;
  const ofItem = condition ? findTested(condition).ifTrue : [];
  // `{% for x in [a, b] if x is defined %}` guards `a` and `b`.
  const isSelected =
    iterable.type === 'list' && targets.names.some((name) => ofItem.includes(name));
  visitExpression(iterable, scope, isSelected ? optionalBy('select') : unguarded);
  const inBranch = { ...scope, isInBranch: true };
  const inLoop = enter(inBranch, listParameters(statement));
  if (condition) visitExpression(condition, inLoop);
  const tested = [...findTested(iterable).ifTrue, ...ofItem];
  visitBody(body, { ...inLoop, ...afterTests(inLoop, tested) });
  visitBody(otherwise, enter(inBranch, []));
}

/**
 * Visits the statements that mostly occur in template files: `include`, `import`, `macro`, `call`, `block`, `with` and
 * the like.
 */
function visitFileStatement(outer: StatementOf<'of file'>, scope: BodyScope): void {
  const { statement } = outer;
  // `include`, `import` and `extends` name a `file`, and `set attribute` is `{% set ns.count = 1 %}`. All other
  // statements have a body.
  if ('file' in statement) visitExpression(statement.file, scope);
  else if (statement.type === 'set attribute') visitExpression(statement.value, scope);
  else {
    const runsLater = statement.type === 'macro' || statement.type === 'block';
    const bound = runsLater ? { words: scope.everBound, outer: scope.bound } : scope.bound;
    // `isInBranch` marks the reads that a run of the template may skip. Only the body of `with` is taken to always run.
    const isInBranch = scope.isInBranch || statement.type !== 'with';
    const inBody = enter({ ...scope, bound, isInBranch }, listParameters(outer));
    // `fallback` is the default of a macro's parameter, or the value that `with` gives a name.
    for (const { fallback } of statement.parameters) {
      if (fallback === undefined) continue;
      if (statement.type === 'with') visitExpression(fallback, scope);
      else visitExpression(fallback, inBody, optionalBy('fallback'));
    }
    if ('call' in statement) visitExpression(statement.call, scope);
    visitBody(statement.body, inBody);
  }
}
