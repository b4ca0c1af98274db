/**
 * Evaluates the templates and conditions of plays and tasks before a run. A variable may be known, unknown, or one of
 * several *options* if only a run decides, and so may the result. If `stage` is `test` or `prod`, then
 * `"{{ stage }}.yml"` is evaluated once for each, and has the options `test.yml` and `prod.yml`.
 *
 * The evaluator attaches *notes* to a result that rests on an assumption, such as "nothing sets this variable" or "the
 * hosts of this group keep their order". A `Tolerance` says with which notes a result still counts as known. More notes
 * are tolerated with `takesVisible`, which assumes that the variables that we can see are all there are, and that no
 * unknown `-e` is given.
 */
import { memo } from '../../base/data/memo.js';
import { nowhere } from '../../base/source/source.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Expression } from '../../formats/jinja/expressions.js';
import type { Controller } from '../templates/controller.js';
import { containsTemplate, type Path } from '../templates/convert-value.js';
import { decideCondition, mayChangeOutcome } from '../templates/decide-condition.js';
import { createEvaluator, type Evaluator } from '../templates/evaluator.js';
import { unknownMembers } from '../templates/members.js';
import { isOldCoreNote, type ResultNote } from '../templates/notes.js';
import {
  createParsed,
  type ParsedTemplates,
  createTemplateReader,
  findLackingFilter,
} from '../templates/parse-template.js';
import type { TemplateScope } from '../templates/scopes.js';
import { findUnorderedGroup, isOrderNote } from '../templates/result-order.js';
import type { Evaluation, TemplateInventory } from '../templates/template-inventory.js';
import { computeItems, computeParts, type Job } from './compute-parts.js';
import { openChoices, toVariables, type Choices, type Lookups } from './choices.js';
import { describeRead } from './describe-read.js';
import { undecidedAt } from './nodes.js';
import {
  knownValue,
  maxOptions,
  nodeOf,
  oneOf,
  unknownValue,
  verdictOf,
  type Value,
  type Verdict,
  type UnknownValue,
} from './value.js';
import { addInput } from '../templates/frames.js';

/** The variables at one place, which `Lookups` reads by name, and the ways to evaluate with them. */
export interface Variables extends Lookups {
  /** The value with the results of its templates. A result that has read a secret is unknown. */
  readonly evaluate: (node: Node) => Value;
  /**
   * Like `evaluate`, for a result that later tasks read. It remembers what it was computed from, and keeps its known
   * parts if others are unknown.
   */
  readonly compute: (node: Node) => Value;
  /** Like `compute`, for the items of `with_PLUGIN`, or without a plugin those of `loop`. */
  readonly computeItems: (plugin: string | undefined, terms: Node) => Value;
  /** Whether a condition of `when` holds. */
  readonly decide: (condition: Node, ignoresErrors?: boolean) => Verdict;
  /** The same variables, with values that beat all others, such as the item of a loop. */
  readonly overlay: (read: (name: string) => Value | undefined) => Variables;
}

export interface TemplateRunner {
  readonly open: (lookups: Lookups) => Variables;
  /** How often the runner has looked up a variable, including those that the values of other variables read. */
  readonly countReads: () => number;
}

/** One evaluation, with one option of each value. `Job` has the evaluator and its variables. */
type Attempt = (job: Job) => Value;

/** What a result may have read, and still count as known. */
interface Tolerance {
  readonly acceptsNote: (note: ResultNote) => boolean;
  readonly acceptsPassword?: boolean;
  /** True to record in the result which values it was computed from. */
  readonly notesReads?: boolean;
}

/**
 * For the names of files, roles and hosts. A variable that nothing sets gets its `default()`, since only `-e` could
 * change that. The evaluator notes this as an `assumption`.
 */
const forNames: Tolerance = { acceptsNote: ({ kind }) => kind === 'assumption' };

/**
 * With `takesVisible`, a name may also rely on the written order of the hosts in a group.
 */
const forVisibleNames: Tolerance = {
  acceptsNote: (note) => forNames.acceptsNote(note) || findUnorderedGroup(note) !== undefined,
};

/** A condition on a variable that nothing sets stays undecided, since such a variable is meant for `-e`. */
const forConditions: Tolerance = { acceptsNote: () => false };

/**
 * With `takesVisible`, a value may also depend on the version of ansible-core, or on an order that may differ in a run.
 * Such notes stay attached to it, and are shown with whatever reads it.
 */
const forVisibleValues: Tolerance = {
  acceptsNote: (note) => forNames.acceptsNote(note) || isOldCoreNote(note) || isOrderNote(note),
  notesReads: true,
};

/** With `takesVisible`, a condition is decided unless its outcome depends on what a note leaves open. */
function forVisibleCondition({ node }: Expression): Tolerance {
  return {
    acceptsNote: (note) => forVisibleValues.acceptsNote(note) && !mayChangeOutcome(note, node),
    acceptsPassword: true,
  };
}

/**
 * `readController` describes the installed Ansible, and `parsed` is a cache of parsed templates. With `takesVisible`, a
 * condition on a variable that nothing sets is decided.
 */
export function createTemplateRunner(
  readController?: () => Controller,
  parsed: ParsedTemplates = createParsed(),
  takesVisible = false,
): TemplateRunner {
  const { run, countReads } = createNestedEvaluators(readController, parsed);
  const { parse } = createTemplateReader(parsed);
  const forValues = takesVisible ? forVisibleValues : forNames;
  const open = (lookups: Lookups): Variables => {
    const evaluateNode = (node: Node, tolerance: Tolerance, attempt: Attempt): Value => {
      if (node.kind === 'unknown') return unknownValue('result', node);
      return containsTemplate(node)
        ? evaluateForEachOption(run, lookups, { span: node, tolerance, attempt })
        : knownValue(node);
    };
    const testExpression = (span: Node, expression: Expression): boolean | undefined => {
      const tolerance = takesVisible ? forVisibleCondition(expression) : forConditions;
      const attempt: Attempt = (job) =>
        toValue(job, job.evaluator.evaluateExpression(job.scope, expression, span));
      const result = nodeOf(evaluateForEachOption(run, lookups, { span, tolerance, attempt }));
      return result?.kind === 'bool' ? result.value : undefined;
    };
    return {
      ...lookups,
      // `['']` is the path that would name the value in a cycle of variables. This value is no variable, and has none.
      evaluate: (node) =>
        evaluateNode(node, takesVisible ? forVisibleNames : forNames, (job) =>
          toValue(job, job.evaluator.evaluate(job.scope, node, [''])),
        ),
      compute: (node) => evaluateNode(node, forValues, computeParts),
      computeItems(plugin, span) {
        // A filter that the evaluator lacks, as in `services | own_filter`, makes the items unknown in any case.
        // Finding it first spares evaluating its operand, which may be large.
        const lacking = span.kind === 'string' ? findLackingFilter(parse(span.value)) : undefined;
        if (lacking !== undefined) return unknownValue('unsupported', span, lacking);
        return evaluateLoop(run, lookups, {
          span,
          tolerance: forValues,
          attempt: (job) => computeItems(job, plugin),
        });
      },
      decide: (condition, ignoresErrors) =>
        verdictOf(
          decideCondition(
            condition,
            (expression) => testExpression(condition, expression),
            ignoresErrors,
          ),
        ),
      overlay: (read) => open({ ...lookups, read: (name) => read(name) ?? lookups.read(name) }),
    };
  };
  return { open, countReads };
}

/** What to evaluate, and how. */
interface Question {
  readonly span: Node;
  readonly tolerance: Tolerance;
  readonly attempt: Attempt;
}

/** Evaluates once for each combination of the options that the template reads. */
function evaluateForEachOption(
  run: NestedEvaluators['run'],
  lookups: Lookups,
  question: Question,
): Value {
  // `choices` holds the current option of each variable that was read, and `advance` moves to the next combination.
  const choices = openChoices(lookups);
  const results: Value[] = [];
  do {
    if (results.length === maxOptions) return unknownValue('limit', question.span);
    const result = run(choices, question);
    // An unknown result may have known `parts`, but these may hold only for the current options. It is then evaluated
    // again: with `false`, `openChoices` makes each variable that has options unknown.
    if (result.kind === 'unknown')
      return result.parts && choices.hasOptions()
        ? run(openChoices(lookups, false), question)
        : result;
    results.push(result);
  } while (choices.advance());
  return oneOf(results, question.span);
}

/**
 * Evaluates the items of a loop. The caller needs a single list. If there are several, the variables with options count
 * as unknown instead.
 */
function evaluateLoop(run: NestedEvaluators['run'], lookups: Lookups, question: Question): Value {
  // A loop does not see the variables that keywords such as `remote_user` give.
  const loopLookups = { ...lookups, readFromKeyword: undefined };
  const value = evaluateForEachOption(run, loopLookups, question);
  return value.kind === 'several' ? run(openChoices(loopLookups, false), question) : value;
}

/** The value of an evaluation, which is unknown unless the tolerance of its question accepts it. */
function toValue({ findUnknown }: Job, result: Evaluation): Value {
  return findUnknown(result) ?? knownValue(result.kind === 'value' ? result.value : undefined);
}

/** Why the result is not certain, if it is not. */
function findCause(result: Evaluation, { span, tolerance }: Question): UnknownValue | undefined {
  if (result.isSecret || (result.hasPassword && tolerance.acceptsPassword !== true))
    return unknownValue('encrypted', span);
  if (result.kind === 'unknown')
    return unknownValue(result.obstacle.kind, span, result.obstacle.subject);
  const isCertain = result.kind === 'value' && result.notes.every(tolerance.acceptsNote);
  return isCertain ? undefined : unknownValue('unsupported', span);
}

interface NestedEvaluators extends Pick<TemplateRunner, 'countReads'> {
  /** Evaluates a question once, with the current options of `choices`. */
  readonly run: (choices: Choices, question: Question) => Value;
}

/**
 * Gives each level of nesting its own evaluator. That is needed because reading a variable may evaluate an earlier
 * task, and an evaluator cannot be entered twice. If `{{ url }}` reads the result of `set_fact: url={{ host }}`, then
 * `{{ host }}` is evaluated at depth 1, while the evaluator of depth 0 waits.
 */
function createNestedEvaluators(
  readController: (() => Controller) | undefined,
  parsed: ParsedTemplates,
): NestedEvaluators {
  // A stand-in without hosts or files. The variables come from the `lookups` of each run.
  const inventory: TemplateInventory = {
    get controller() {
      return readController?.();
    },
    files: [],
    variablesOf: () => ({ get: () => undecidedAt(nowhere) }),
    read: unknownMembers.read,
  };
  const create = (notesReads: boolean): Evaluator => {
    // Records a value as an input of the template that is being evaluated. `scope` is set if it is a template too.
    const noteRead = (node: Node, path: Path, scope?: TemplateScope): void => {
      const frame = evaluator.parts.stack.at(-1);
      if (frame) addInput(frame, describeRead(node, path, scope !== undefined));
    };
    const evaluator = createEvaluator(inventory, {
      parsed,
      isForNames: true,
      ...(notesReads && { noteRead }),
    });
    return evaluator;
  };
  const evaluatorsByDepth = new Map<string, Evaluator>();
  let depth = 0;
  let reads = 0;
  return {
    countReads: () => reads,
    run(choices, question) {
      const { span, attempt, tolerance } = question;
      const notesReads = tolerance.notesReads === true;
      const evaluator = memo(evaluatorsByDepth, `${depth} ${notesReads}`, () => create(notesReads));
      depth++;
      try {
        const findUnknown = (result: Evaluation): UnknownValue | undefined => {
          const unknown = findCause(result, question);
          // The evaluator sees only a placeholder for an unknown variable, while `choices` knows its real cause.
          return unknown && (choices.findUnknown() ?? unknown);
        };
        const choose: Choices['choose'] = (name, value) => {
          reads++;
          return choices.choose(name, value);
        };
        const scope = evaluator.openScope('', toVariables(choices.lookups, choose));
        return attempt({ evaluator, scope, written: span, notesReads, findUnknown });
      } finally {
        depth--;
      }
    },
  };
}
