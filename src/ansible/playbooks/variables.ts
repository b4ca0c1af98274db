/**
 * Evaluates what plays and tasks write as templates, with variables that may be unknown. A template
 * that reads a variable with several options is evaluated once for each.
 */
import { memo, oncePerObject } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { nowhere, type Span } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { conditionAt } from '../../inventory/expr/expressions.js';
import type { Controller } from '../templates/controller.js';
import { containsTemplate } from '../templates/convert-value.js';
import { createEvaluator, type Evaluator } from '../templates/evaluator.js';
import type { ParsedTemplates } from '../templates/parse-template.js';
import type { TemplateScope } from '../templates/scopes.js';
import type { Evaluation, TemplateInventory } from '../templates/template-inventory.js';
import { isTemplated } from './name-pattern.js';
import { undecidedAt } from './nodes.js';
import {
  knownValue,
  maxOptions,
  nodeOf,
  oneOf,
  unknownValue,
  type Cause,
  type Value,
  type Verdict,
} from './value.js';

/** What a template can read. The values are as they are written, and may be templates again. */
export interface Lookups {
  readonly read: (name: string) => Value;
  /** Ansible's own variables, such as `role_path`. Undefined for any other name. */
  readonly readMagic: (name: string) => Value | undefined;
  /** An entry of `groups`. */
  readonly readGroup?: (name: string) => Value;
}

export interface Variables extends Lookups {
  /** The value with the results of its templates. A result that has read a secret is unknown. */
  readonly evaluate: (node: Node) => Value;
  /** Whether a condition of `when` holds. */
  readonly decide: (condition: Node) => Verdict;
  /** With values that beat all others, such as the item of a loop. */
  readonly overlay: (read: (name: string) => Value | undefined) => Variables;
}

export interface TemplateRunner {
  readonly open: (lookups: Lookups) => Variables;
  /** How often a template or condition was evaluated. */
  readonly countEvaluations: () => number;
}

type Attempt = (evaluator: Evaluator, scope: TemplateScope) => Evaluation;

/** With `takesVisible`, a condition on a variable that nothing sets is decided. */
export function createTemplateRunner(
  readController?: () => Controller,
  parsed: ParsedTemplates = { trees: new Map(), paths: new Map() },
  takesVisible = false,
): TemplateRunner {
  const inventory: TemplateInventory = {
    get controller() {
      return readController?.();
    },
    files: [],
    variablesOf: () => ({ get: () => undecided }),
    read: () => ({ groups: new Map(), hosts: new Set(), membersOf: () => [] }),
  };
  // An evaluator cannot be entered twice, and reading a variable may evaluate an earlier task.
  const levels = new Map<number, Evaluator>();
  let [depth, count] = [0, 0];
  const run = (choices: Choices, attempt: Attempt): Evaluation => {
    const evaluator = memo(levels, depth++, () =>
      createEvaluator(inventory, { parsed, isForNames: true }),
    );
    count++;
    try {
      return attempt(evaluator, openScope(evaluator, choices));
    } finally {
      depth--;
    }
  };
  const tryAll = (lookups: Lookups, span: Span, attempt: Attempt, isStrict = false): Value => {
    const choices = openChoices(lookups);
    const results: Value[] = [];
    do {
      if (results.length === maxOptions) return unknownValue('limit', span);
      const result = run(choices, attempt);
      const cause = findCause(result, isStrict);
      if (cause !== undefined) return choices.findUnknown() ?? unknownValue(cause, span);
      results.push(knownValue(result.kind === 'value' ? result.value : undefined));
    } while (choices.advance());
    return oneOf(results, span);
  };
  const open = (lookups: Lookups): Variables => ({
    ...lookups,
    evaluate(node) {
      if (node.kind === 'unknown') return unknownValue('result', node);
      return containsTemplate(node)
        ? tryAll(lookups, node, (evaluator, scope) => evaluator.evaluate(scope, node, ['']))
        : knownValue(node);
    },
    decide: (condition) =>
      decide(condition, (attempt) => nodeOf(tryAll(lookups, condition, attempt, !takesVisible))),
    overlay: (read) => open({ ...lookups, read: (name) => read(name) ?? lookups.read(name) }),
  });
  return { open, countEvaluations: () => count };
}

const parseCondition = oncePerObject((span: Node) =>
  span.kind === 'string' && !isTemplated(span.value) && !isSensitive(span)
    ? conditionAt({ value: span.value, span })
    : undefined,
);

function decide(span: Node, evaluate: (attempt: Attempt) => Node | undefined): Verdict {
  const parsed = parseCondition(span);
  const result = parsed?.ok
    ? evaluate((evaluator, scope) => evaluator.evaluateExpression(scope, parsed.value, span))
    : span;
  if (result?.kind !== 'bool') return 'may';
  return result.value ? 'yes' : 'no';
}

/** Ansible's variables and facts that hold a path, or any text at all. */
export const pathFact =
  /^ansible_(?:env|local|search_path|\w*_(?:dir|file|paths?)$)|^inventory_(?:dir|file)$/;

/**
 * Why the result is not certain, if it is not. A variable that nothing sets gets its `default()`, since
 * only `-e` could change that. With `isStrict` it does not, because a condition on it is there for `-e`.
 */
function findCause(result: Evaluation, isStrict: boolean): Cause | undefined {
  if (result.isSecret || result.hasPassword) return 'secret';
  if (result.kind === 'omit') return 'template';
  if (result.kind === 'value') {
    if (result.notes.some(({ kind }) => kind !== 'assumption')) return 'template';
    return isStrict && result.notes.length > 0 ? 'input' : undefined;
  }
  const { kind, subject = '' } = result.obstacle;
  if (kind === 'run-time') return pathFact.test(subject) ? 'path' : 'fact';
  if (kind === 'limit') return kind;
  if (kind === 'encrypted') return 'secret';
  return kind === 'unsupported' ? 'template' : 'input';
}

const undecided = undecidedAt(nowhere);

/** Goes through the combinations of the options that a template reads. */
interface Choices {
  readonly lookups: Lookups;
  /** The node that this combination has for a value. */
  readonly choose: (name: string, value: Value) => Node | undefined;
  /** False after the last combination. */
  readonly advance: () => boolean;
  /** The last unknown value that was read. */
  readonly findUnknown: () => Value | undefined;
}

function openChoices(lookups: Lookups): Choices {
  const picks: { readonly name: string; readonly count: number; index: number }[] = [];
  let unknown: Value | undefined;
  return {
    lookups,
    findUnknown: () => unknown,
    choose(name, value) {
      if (value.kind === 'known') return value.node;
      if (value.kind === 'unknown') {
        unknown = value;
        return undecided;
      }
      let pick = picks.find((other) => other.name === name);
      if (pick === undefined) picks.push((pick = { name, count: value.options.length, index: 0 }));
      return value.options[pick.index];
    },
    advance() {
      for (let last = picks.at(-1); last !== undefined; last = picks.at(-1)) {
        if (++last.index < last.count) return true;
        picks.pop();
      }
      return false;
    },
  };
}

const ofInventory = /^(?:hostvars|group_names|inventory_(?:hostname(?:_short)?|dir|file))$/;

/** The evaluator has no inventory here, so it must not answer for Ansible's variables itself. */
function openScope(evaluator: Evaluator, { lookups, choose }: Choices): TemplateScope {
  const { read, readMagic, readGroup } = lookups;
  const unknown = (name: string): Node | undefined =>
    choose(name, unknownValue(pathFact.test(name) ? 'path' : 'fact', nowhere));
  return evaluator.openScope('', {
    get: (name) =>
      choose(name, read(name)) ?? (name === 'ansible_host' ? unknown(name) : undefined),
    getGroup: (name) => (readGroup ? choose(`groups.${name}`, readGroup(name)) : unknown('groups')),
    getMagic(name) {
      const value = readMagic(name);
      if (value !== undefined) return choose(name, value);
      return ofInventory.test(name) ? unknown(name) : undefined;
    },
  });
}
