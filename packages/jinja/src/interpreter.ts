/**
 * Evaluation for a caller that follows the variables itself: it gives each `Template` a `resolve`
 * function, and so decides in which scope it is evaluated, what is cached, and what was read.
 * Whatever Ansible might evaluate but this package cannot is an unknown value here, which no
 * `default` hides. All evaluations of one interpreter share their limits.
 */
import { attribute, subscript } from './access.js';
import { JinjaError, UnknownSignal, type PluginKind } from './error.js';
import { tryEvaluate, type EvalResult, type TemplateText } from './jinja.js';
import { freshBudget, pooledWork, spend, spendText } from './limits.js';
import { callDefinition, pluginsOf, shortName } from './registry.js';
import { renderStatements } from './render.js';
import { force, type ReadVariable, type Run } from './run.js';
import type { Scope } from './session.js';
import type { Dict, Entry, Key, Raw, Unknown, Value } from './values.js';

export interface Interpreter {
  /** Evaluates the value of `start` with all the templates in it. Calls must not be nested. */
  readonly finish: (start: () => Raw) => EvalResult;
  /**
   * Only during `finish`: evaluates one template, but not those inside a list or map that it
   * returns. An unknown value or an exceeded limit throws an error that `finish` catches.
   * `readVariable` serves `lookup('vars', …)`, if that needs other treatment than a name.
   */
  readonly render: (
    template: TemplateText,
    lookup: Scope['lookup'],
    readVariable?: ReadVariable,
  ) => Value;
  /** Only during `finish`: counts work of the caller towards the limits. */
  readonly spend: (steps: number) => void;
  /** The unknown value behind an error from `render`; undefined for other errors. */
  readonly unknownOf: (error: unknown) => Unknown | undefined;
}

const noLocals: ReadonlyMap<string, Value> = new Map();

export function createRun(): Run {
  return {
    plugins: {
      call: (own, call) => {
        requirePlugin(call.kind, call.name);
        return callDefinition(own, call);
      },
      has: requirePlugin,
    },
    access: { attribute, subscript },
    budget: freshBudget(),
    depth: 0,
    resolve: (template) => template.resolve?.() ?? null,
  };
}

export function interpret(run: Run): Interpreter {
  const lookup = (): undefined => undefined;
  const scope: Scope = { lookup, work: pooledWork(), session: { run, locals: noLocals, lookup } };
  return {
    finish: (start) => tryEvaluate('', scope, () => force(run, start())),
    render: (template, variables, readVariable = (name) => variables(name)) => {
      const outer = run.readVariable;
      run.readVariable = readVariable;
      try {
        return render(run, template, variables);
      } finally {
        run.readVariable = outer;
      }
    },
    spend: (steps) => {
      spend(run.budget, steps);
    },
    unknownOf: (error) => (error instanceof UnknownSignal ? error.unknown : undefined),
  };
}

/** A collection or the project may have the filters and tests that this package lacks. */
function requirePlugin(kind: PluginKind, name: string): true {
  return (
    pluginsOf(kind).has(shortName(name)) ||
    stopAt({ kind: 'unknown', reason: `unknown ${kind} \`${name}\``, subject: name })
  );
}

/** As in Ansible, a failure becomes a value that fails where it is used. */
function render(run: Run, { statements, text }: TemplateText, lookup: Scope['lookup']): Value {
  const { depth } = run;
  try {
    const value = renderStatements({ run, locals: noLocals, lookup, text }, statements, text);
    spendText(run.budget, value);
    return value;
  } catch (error) {
    if (!(error instanceof JinjaError) || error.kind === 'limit') throw error;
    const { kind, message, subject, problem, culprit } = error;
    if (kind === 'unsupported') stopAt({ kind: 'unknown', reason: message, subject });
    run.depth = depth;
    return {
      kind: 'undefined',
      message,
      subject,
      problem,
      culprit,
      ...(kind !== 'undefined' && { failure: error }),
    };
  }
}

/** Ends the evaluation with an unknown value. Call it only from a function that the engine calls. */
export function stopAt(unknown: Unknown): never {
  throw UnknownSignal.of(unknown);
}

/** A dict with string keys that looks up only the entries that an expression reads. */
export function lazyDict(
  get: (key: string) => Raw | undefined,
  listKeys: () => readonly string[],
): Dict {
  const entryOf = (key: Key): Entry | undefined => {
    const value = typeof key === 'string' ? get(key) : undefined;
    return value === undefined ? undefined : { key, value };
  };
  const all = (): Map<Key, Entry> =>
    new Map(listKeys().map((key) => [key, entryOf(key) ?? { key, value: null }]));
  const entries: ReadonlyMap<Key, Entry> = {
    get: entryOf,
    has: (key) => entryOf(key) !== undefined,
    get size() {
      return listKeys().length;
    },
    keys: () => all().keys(),
    values: () => all().values(),
    entries: () => all().entries(),
    [Symbol.iterator]: () => all().entries(),
    forEach: (visit) => {
      all().forEach(visit);
    },
  };
  return { kind: 'dict', entries };
}
