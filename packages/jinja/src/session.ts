/**
 * State shared by evaluations with the same variables. It caches evaluated templates, and tracks
 * those in progress to detect variables that refer to themselves.
 */
import { attribute, subscript } from './access.js';
import type { Names } from './evaluate.js';
import { JinjaError } from './error.js';
import { freshBudget, type SharedWork } from './limits.js';
import { parseTemplateText } from './parse-template.js';
import type { Statement } from './nodes.js';
import { callDefinition, pluginsOf, shortName } from './registry.js';
import { renderStatements } from './render.js';
import type { Plugins, Run } from './run.js';
import { isUndefined, type Raw, type Template, type Undefined, type Value } from './values.js';

/** The variables of an expression. Use one object for each set of values, since it caches evaluated templates. */
export interface Scope {
  readonly lookup: (name: string) => Raw | undefined;
  /** Limits the total work across several scopes. */
  readonly work?: SharedWork | undefined;
  /** Internal cache. A WeakMap with ten thousand hosts would cost more than the evaluations. */
  session?: Names;
}

const noLocals: ReadonlyMap<string, Value> = new Map();
const parsedTemplates = new Map<string, readonly Statement[] | JinjaError>();

/** Starts a run with a fresh budget, reusing the templates already evaluated in this scope. */
export function startRun(scope: Scope): Names {
  const names = scope.session ?? openSession(scope);
  if (scope.work === undefined) Object.assign(names.run.budget, freshBudget());
  else scope.work.refill(names.run.budget);
  names.run.depth = 0;
  return names;
}

function openSession(scope: Scope): Names {
  const valuesByTemplate = new Map<Template, Value>();
  const activeTemplates = new Set<Template>();
  const run: Run = {
    plugins,
    access: { attribute, subscript },
    budget: freshBudget(),
    depth: 0,
    resolve,
  };
  const names: Names = { run, locals: noLocals, lookup: scope.lookup };
  function resolve(template: Template): Value {
    const value = valuesByTemplate.get(template);
    if (value !== undefined) return value;
    if (activeTemplates.has(template))
      throw new JinjaError(
        'recursion',
        `the template \`${excerpt(template.text)}\` refers to itself`,
      );
    activeTemplates.add(template);
    try {
      const result = read(names, template.text);
      valuesByTemplate.set(template, result);
      return result;
    } finally {
      activeTemplates.delete(template);
    }
  }
  scope.session = names;
  return names;
}

const plugins: Plugins = {
  call: callDefinition,
  has: (kind, name) => pluginsOf(kind).has(shortName(name)),
};

/** An error or undefined name inside a template becomes a value that fails where the template is used. */
function read(names: Names, text: string): Value {
  try {
    const value = renderStatements({ ...names, locals: noLocals }, parseCached(text), text);
    return isUndefined(value) ? templateFailure(text, value.message, value.failure) : value;
  } catch (error) {
    if (!(error instanceof JinjaError)) throw error;
    if (error.kind === 'limit' || error.kind === 'recursion') {
      error.span = undefined;
      throw error;
    }
    return templateFailure(text, error.message, error.kind === 'undefined' ? undefined : error);
  }
}

/**
 * Wraps an error from a nested template. Its span is dropped, because the offsets refer to the
 * template rather than to the outer expression.
 */
function templateFailure(text: string, message: string, failure: Error | undefined): Undefined {
  const fullMessage = `${message}, in the template \`${excerpt(text)}\``;
  if (failure === undefined) return { kind: 'undefined', message: fullMessage };
  const kind = failure instanceof JinjaError ? failure.kind : 'value';
  const help = failure instanceof JinjaError ? failure.help : undefined;
  return {
    kind: 'undefined',
    message: fullMessage,
    failure: new JinjaError(kind, fullMessage, undefined, help),
  };
}

export function excerpt(text: string): string {
  const line = text.replace(/\s+/g, ' ');
  return line.length > 60 ? `${line.slice(0, 57)}…` : line;
}

function parseCached(text: string): readonly Statement[] {
  const cached = parsedTemplates.get(text);
  if (cached instanceof JinjaError)
    throw new JinjaError(cached.kind, cached.message, cached.span, cached.help);
  if (cached !== undefined) return cached;
  if (parsedTemplates.size > 2_000) parsedTemplates.clear();
  try {
    const statements = parseTemplateText(text);
    parsedTemplates.set(text, statements);
    return statements;
  } catch (error) {
    if (error instanceof JinjaError) parsedTemplates.set(text, error);
    throw error;
  }
}
