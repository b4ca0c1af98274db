/**
 * Evaluates what plays and tasks write as templates, with variables that may be unknown. A template
 * that reads a variable with several options is evaluated once for each.
 */
import { memo, oncePerObject, once } from '../../base/data/memo.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { nowhere } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import { conditionAt, stopAt } from '../../inventory/expr/expressions.js';
import type { Controller } from '../templates/controller.js';
import { containsTemplate, unknownBecause, type Path } from '../templates/convert-value.js';
import { createEvaluator, type Evaluator } from '../templates/evaluator.js';
import { withOrigin } from '../templates/origin.js';
import type { ParsedTemplates } from '../templates/parse-template.js';
import type { TemplateScope } from '../templates/scopes.js';
import type {
  Evaluation,
  TemplateInventory,
  HostVariables,
  OtherVariables,
} from '../templates/template-inventory.js';
import { describeRead } from './describe-read.js';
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
  /** What Ansible gives a name that nothing sets, such as `ansible_host`. */
  readonly readDefault?: (name: string) => Node | undefined;
  readonly facts?: HostVariables['facts'];
  readonly openHostvars?: (() => Hostvars) | undefined;
}

/** The hosts in `hostvars`. */
export interface Hostvars {
  readonly has: (host: string) => Verdict;
  /** Undefined if only a run knows them. */
  readonly list: () => readonly string[] | undefined;
  readonly lookupsOf: (host: string) => Lookups;
}

export interface Variables extends Lookups {
  /** The value with the results of its templates. A result that has read a secret is unknown. */
  readonly evaluate: (node: Node) => Value;
  /** Like `evaluate`, for a result that later tasks read. It keeps its origin. */
  readonly compute: (node: Node) => Value;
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
  const { run, countEvaluations } = createLevels(readController, parsed);
  const tryAll = (lookups: Lookups, span: Node, attempt: Attempt, use: Use): Value => {
    const choices = openChoices(lookups);
    const results: Value[] = [];
    do {
      if (results.length === maxOptions) return unknownValue('limit', span);
      const result = run(choices, attempt, takesVisible && use === 'value');
      const cause = findCause(result, !takesVisible && use === 'condition');
      if (cause !== undefined) return choices.findUnknown() ?? unknownValue(cause, span);
      results.push(
        knownValue(nodeWithOrigin(result, takesVisible && use === 'value' ? span : undefined)),
      );
    } while (choices.advance());
    return oneOf(results, span);
  };
  const evaluate = (lookups: Lookups, node: Node, use: Use): Value => {
    if (node.kind === 'unknown') return unknownValue('result', node);
    if (!containsTemplate(node)) return knownValue(node);
    return tryAll(lookups, node, (evaluator, scope) => evaluator.evaluate(scope, node, ['']), use);
  };
  const open = (lookups: Lookups): Variables => ({
    ...lookups,
    evaluate: (node) => evaluate(lookups, node, 'name'),
    compute: (node) => evaluate(lookups, node, 'value'),
    decide: (condition) =>
      decide(condition, (attempt) => nodeOf(tryAll(lookups, condition, attempt, 'condition'))),
    overlay: (read) => open({ ...lookups, read: (name) => read(name) ?? lookups.read(name) }),
  });
  return { open, countEvaluations };
}

/** What a result is needed for. */
type Use = 'name' | 'condition' | 'value';

/** With `written`, the origin has the inputs. The text around its templates is one of them. */
function nodeWithOrigin(result: Evaluation, written: Node | undefined): Node | undefined {
  if (result.kind !== 'value') return undefined;
  const { value, readsHidden } = result;
  const inputs = written && [result.inputs ?? [], describeRead(written, [''], true)];
  return inputs !== undefined || readsHidden ? withOrigin(value, { inputs, readsHidden }) : value;
}

interface Levels extends Pick<TemplateRunner, 'countEvaluations'> {
  readonly run: (choices: Choices, attempt: Attempt, notesReads: boolean) => Evaluation;
}

/** Gives each level of nesting its own evaluator. One cannot be entered twice, and reading a variable may evaluate an earlier task. */
function createLevels(
  readController: (() => Controller) | undefined,
  parsed: ParsedTemplates,
): Levels {
  const inventory: TemplateInventory = {
    get controller() {
      return readController?.();
    },
    files: [],
    variablesOf: () => ({ get: () => undecided }),
    read: () => ({ groups: new Map(), hosts: new Set(), membersOf: () => [] }),
  };
  const create = (notesReads: boolean): Evaluator => {
    const noteRead = (node: Node, path: Path, scope?: TemplateScope): void => {
      const frame = evaluator.parts.stack.at(-1);
      if (frame) (frame.inputs ??= []).push(describeRead(node, path, scope !== undefined));
    };
    const evaluator = createEvaluator(inventory, {
      parsed,
      isForNames: true,
      ...(notesReads && { noteRead }),
    });
    return evaluator;
  };
  const levels = new Map<string, Evaluator>();
  let depth = 0;
  let count = 0;
  return {
    countEvaluations: () => count,
    run(choices, attempt, notesReads) {
      const evaluator = memo(levels, `${depth++} ${notesReads}`, () => create(notesReads));
      count++;
      try {
        return attempt(
          evaluator,
          evaluator.openScope('', toVariables(choices.lookups, choices.choose)),
        );
      } finally {
        depth--;
      }
    },
  };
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
function toVariables(lookups: Lookups, choose: Choices['choose'], isTask = true): HostVariables {
  const { read, readMagic, readGroup, readDefault, facts, openHostvars } = lookups;
  const unknown = (name: string): Node | undefined =>
    choose(name, unknownValue(pathFact.test(name) ? 'path' : 'fact', nowhere));
  return {
    facts,
    get: (name) =>
      choose(name, read(name)) ??
      (isTask && name === 'ansible_host' ? (readDefault?.(name) ?? unknown(name)) : undefined),
    getGroup: (name) => (readGroup ? choose(`groups.${name}`, readGroup(name)) : unknown('groups')),
    getMagic(name) {
      const value = readMagic(name);
      if (value !== undefined) return choose(name, value);
      return ofInventory.test(name) && !(name === 'hostvars' && openHostvars)
        ? unknown(name)
        : undefined;
    },
    // Each evaluation gets a new `hostvars`, because the evaluator reuses a result if it reads the same objects.
    openOthers: openHostvars && once(() => toOthers(openHostvars(), choose)),
  };
}

function toOthers({ has, list, lookupsOf }: Hostvars, choose: Choices['choose']): OtherVariables {
  const stop = (): never =>
    stopAt(unknownBecause({ kind: 'run-time', message: 'only a run knows all its hosts' }));
  return {
    hosts: {
      has: (host) => (has(host) === 'may' ? stop() : has(host) === 'yes'),
      list: () => list() ?? stop(),
    },
    variablesOf: (host) =>
      toVariables(lookupsOf(host), (name, value) => choose(`${host} ${name}`, value), false),
  };
}
