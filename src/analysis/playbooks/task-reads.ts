/**
 * Lists the variables that the YAML of plays, tasks and variables reads, each with its *guard*: what the author has
 * written for the case that it is not set. The `when` of a task or block guards all that is written in it:
 *
 *     - debug: {msg: "{{ port }}"}    # this read of `port` is optional
 *       when: port is defined
 *
 * Such a name is *tested* inside the task. The tested names are kept as `Nested`, a set that links to the set of the
 * block around it, and undefined is the empty set.
 *
 * Only a task has conditions without braces, so a key `when` in the value of a variable is plain text.
 */
import { picksVariables } from '../jinja/open-reads.js';
import { maskTemplates, parseCode, type JinjaCode } from '../jinja/parse-code.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { pushAll } from '../../base/data/arrays.js';
import { oncePerObject } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode, Node } from '../../formats/yaml/node.js';
import { walkNodes, collectFromNodes } from '../../formats/yaml/walk.js';
import { itemsOf, textOf, entriesIn } from './fields.js';
import { taskSections, listLoops } from './tasks.js';
import { findModule, readCall } from './written-call.js';
import { findTested, holds, nest, type Nested } from '../jinja/read-conditions.js';
import { optionalBy, type Guard, type NameRead } from '../jinja/read-model.js';
import { listReadsOfText } from '../jinja/read-text.js';
import { isTemplate } from '../templates/convert-value.js';

interface YamlReads {
  readonly reads: readonly NameRead[];
  /**
   * Maps the offset of each task, and of each entry in `roles`, to the names that are tested there.
   */
  readonly testedAt: ReadonlyMap<number, Nested | undefined>;
}

interface Collector extends YamlReads {
  readonly reads: NameRead[];
  readonly testedAt: Map<number, Nested | undefined>;
  /** The lists and maps that were visited. One with several aliases counts once. */
  readonly walked: Set<Node>;
}

const taskLists: ReadonlySet<string> = new Set([
  ...taskSections,
  ...['block', 'rescue', 'always', 'roles', 'dependencies'],
]);

/** The conditions that Ansible evaluates after the task has run. */
const laterConditions: ReadonlySet<string> = new Set(['changed_when', 'failed_when', 'until']);

/** The guard of a read that fails on purpose if the name is not set. */
const asserted: Guard = { kind: 'asked', by: 'assert' };

/** The reads in the strings of a value, or of a file of variables. */
export const listReadsOfValue = oncePerObject((value: Node): readonly NameRead[] => {
  const collector = createCollector();
  visitValue(collector, value, undefined);
  return collector.reads;
});

/** The reads in a list of plays or tasks, or in the `meta/main.yml` of a role. */
export const readTaskFile = oncePerObject((root: Node): YamlReads => {
  const collector = createCollector();
  visitTasks(collector, root, undefined);
  return { reads: collector.reads, testedAt: collector.testedAt };
});

/** The reads in a condition or another expression without braces. */
export function listReadsOfCondition(condition: Node): readonly NameRead[] {
  const reads: NameRead[] = [];
  visitConditions({ reads }, condition, undefined);
  return reads;
}

function createCollector(): Collector {
  return { reads: [], testedAt: new Map(), walked: new Set() };
}

function visitValue({ reads, walked }: Collector, root: Node, tested: Nested | undefined): void {
  const readTemplate = (value: string, span: Span): void => {
    pushAll(reads, listReadsOfText({ value, span, form: 'value' }, tested));
  };
  walkNodes(
    root,
    (node, entry) => {
      if (entry && holdsTemplate(entry.key)) readTemplate(entry.key, entry);
      if (isTemplate(node)) readTemplate(node.value, node);
    },
    walked,
  );
}

function visitTasks(collector: Collector, tasks: Node, tested: Nested | undefined): void {
  for (const task of itemsOf(tasks)) {
    if (collector.walked.has(task)) continue;
    if (task.kind === 'map') visitTask(collector, task, tested);
    else visitValue(collector, task, tested);
  }
}

/** A play, a block and the entry of a role are read like a task. */
function visitTask(collector: Collector, task: MapNode, outer: Nested | undefined): void {
  collector.walked.add(task);
  const tested = visitConditions(collector, nodeAt(task, 'when'), outer);
  collector.testedAt.set(task.start, tested);
  visitCall(collector, task, tested);
  for (const { key, value } of task.entries) {
    if (key === 'when') continue;
    if (taskLists.has(key)) visitTasks(collector, value, tested);
    else if (laterConditions.has(key)) visitConditions(collector, value, tested);
    else visitValue(collector, value, tested);
  }
  visitConditions(collector, nodeAt(task, 'loop_control', 'break_when'), tested);
  // If `register` is a map, its values are expressions without braces.
  for (const { value } of entriesIn(nodeAt(task, 'register')))
    visitConditions(collector, value, tested);
}

/**
 * Collects the reads in some conditions, and returns what is tested once all of them hold. Each condition guards the
 * later ones, since Ansible stops at the first that is false. `line` is the whole string, such as `var=port`, if the
 * condition is a part of one.
 */
function visitConditions(
  { reads }: Pick<Collector, 'reads'>,
  conditions: Node | undefined,
  outer: Nested | undefined,
  line?: Node,
): Nested | undefined {
  let tested = outer;
  for (const condition of itemsOf(conditions)) {
    if (condition.kind !== 'string') continue;
    const codes = splitCondition(condition, line);
    for (const code of codes) pushAll(reads, listReadsOfText(code, tested));
    const outputs = codes.flatMap((code) => parseCode(code).statements);
    tested = nest(
      tested,
      outputs.flatMap((output) =>
        output.type === 'output' ? findTested(output.value).ifTrue : [],
      ),
    );
  }
  return tested;
}

/**
 * The pieces of Jinja in a condition. One with a template, such as `{{ a }} > b`, is read twice: as a template, which
 * finds `a`, and as an expression with the template masked, which finds `b`.
 */
function splitCondition(condition: Node & { kind: 'string' }, line?: Node): readonly JinjaCode[] {
  const text = condition.value;
  const lineText = textOf(line) ?? text;
  const offset = lineText.lastIndexOf(text);
  // The place of a read is counted within the line, unless the line spells the condition differently.
  const enclosing =
    offset < 0 ? { value: text, span: condition } : { value: lineText, span: line ?? condition };
  const toCode = (form: JinjaCode['form'], part: string): JinjaCode => ({
    ...enclosing,
    form,
    part: { text: part, offset: Math.max(offset, 0) },
  });
  return holdsTemplate(text)
    ? [toCode('value', text), toCode('expression', maskTemplates(text))]
    : [toCode('expression', text)];
}

/** Visits the arguments that are expressions: `var` of `debug`, and `that` of `assert`. */
function visitCall(collector: Collector, task: MapNode, tested: Nested | undefined): void {
  const moduleValue =
    findModule(task)?.value ?? nodeAt(task, 'action') ?? nodeAt(task, 'local_action');
  const { module, entries } = readCall(task);
  if (module !== 'debug' && module !== 'assert') return;
  const key = module === 'debug' ? 'var' : 'that';
  const argument = entries.find((entry) => entry.key === key)?.value;
  // In `debug: var=port`, the argument is only a part of the string, in which its place is then counted.
  const line = argument && moduleValue?.kind === 'string' ? moduleValue : undefined;
  const conditions = argument ?? nodeAt(task, 'args', key);
  const reads: NameRead[] = [];
  if (module === 'debug') {
    visitConditions({ reads }, conditions, tested, line);
    // `debug` shows the value of the expression, and does not take it as true or false like a condition.
    for (const read of reads)
      collector.reads.push(read.purpose === 'truth' ? { ...read, purpose: 'value' } : read);
    return;
  }
  // What is left is `assert`. Starting from no tested names gives just those that the assertion itself tests.
  const required = visitConditions({ reads }, conditions, undefined, line);
  for (const read of reads) collector.reads.push(asAsserted(read, required, tested));
  // An assertion such as `vars[item] is defined` takes the names from its loop.
  const computesNames = (text = ''): boolean =>
    holdsTemplate(text) || picksVariables.test(text) || text.includes('hostvars');
  if (itemsOf(conditions).some((condition) => computesNames(textOf(condition))))
    pushAll(collector.reads, listLoopedNames(task));
}

/**
 * Marks a read in an assertion as *asked for*, which means that the author expects the value from whoever runs the
 * play. That holds if the assertion fails without the name:
 *
 *     that: x > 1                      # asked for: nothing guards the read
 *     that: x is defined               # asked for: `x` is among the `required` names, which the assertion tests
 *     that: x is undefined or x > 1    # stays optional
 *
 * `tested` has the names that a `when` around the assertion tests. Without such a name, the task is skipped.
 */
function asAsserted(
  read: NameRead,
  required: Nested | undefined,
  tested: Nested | undefined,
): NameRead {
  const { name, guard } = read;
  if (holds(tested, name)) return { ...read, guard: optionalBy('condition') };
  const isByDefault = guard.kind === 'optional' && guard.by === 'default';
  const isAsked = guard.kind === 'none' || (!isByDefault && holds(required, name));
  return isAsked ? { ...read, guard: asserted } : read;
}

/** The names in the loop of an assertion such as `that: vars[item] is defined`. Each counts as asked for. */
function listLoopedNames(task: MapNode): readonly NameRead[] {
  return collectFromNodes(listLoops(task), (span) =>
    span.kind === 'string'
      ? listReadsOfText({ value: span.value, span, form: 'expression' })
      : undefined,
  )
    .flat()
    .map((read) => ({ ...read, guard: asserted }));
}
