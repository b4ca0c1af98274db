/**
 * Lists the texts that a template may give, although only a run can evaluate it, so that the files which a task may
 * name can be found. This is called *spelling* the template. Each of these has two texts:
 *
 *     {{ 'deb.j2' if ansible_os_family == 'Debian' else 'rpm.j2' }}
 *     {{ {'Debian': 'deb.j2', 'RedHat': 'rpm.j2'}[ansible_os_family] }}
 *     {{ config | basename }}.j2     # if the files of two systems set `config`, or two tasks with conditions
 *
 * A variable that stays undefined gives no text, since the task then fails.
 */
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { findEntry, type Node } from '../../formats/yaml/node.js';
import {
  shortName,
  type ExpressionNode,
  type Statement,
  stringOf,
} from '../../formats/jinja/expressions.js';
import { parseVariable } from '../../formats/jinja/template-files.js';
import { textOf } from '../playbooks/fields.js';
import { isTemplated } from '../jinja/name-pattern.js';
import { templateAt, textAt } from '../playbooks/nodes.js';
import { readsOnlyFacts } from '../playbooks/resolve-name.js';
import { knownValue, nodeOf } from '../playbooks/value.js';
import type { Variables } from '../playbooks/variables.js';
import { listPossibleValues, type PossibleValue } from './possible-values.js';
import { variablesAt } from './read.js';
import type { Viewpoint } from './trace.js';

/**
 * The texts that a template may give, such as `{{ fact }}.j2` if it reads a fact. Undefined if they cannot be listed.
 */
export type Spellings = readonly string[] | undefined;

/** The most expressions that are followed for one template, and the most texts that it may give. */
const maxWork = 100;

/** A text that is being spelled, for one `host` at one `step`, which is a task at one place of a run. */
interface Template extends Viewpoint {
  readonly text: string;
  readonly variables: Variables;
  /** How many more expressions may be followed. The templates of the variables that it reads share this budget. */
  readonly work: { left: number };
}

export function spellTemplate(template: Omit<Template, 'work'>): Spellings {
  return spellText({ ...template, work: { left: maxWork } });
}

function spellText(template: Template): Spellings {
  const parsed = parseVariable(template.text);
  // A text that cannot be parsed has no `template`.
  if (!('template' in parsed)) return undefined;
  const spellBody = (body: readonly Statement[]): Spellings =>
    inSequence(
      body.map((statement): Spellings => {
        if (statement.type === 'text') return [statement.text];
        if (statement.type === 'output')
          return spell({ ...template, text: parsed.template.text }, statement.value);
        if (statement.type !== 'if') return undefined;
        const { branches } = statement;
        // An `if` without an `else` may also give the empty text.
        const withoutElse = branches.every(({ test }) => test !== undefined) ? [''] : [];
        return anyOf([...branches.map((branch) => spellBody(branch.body)), withoutElse]);
      }),
    );
  return spellBody(parsed.template.statements);
}

/** The texts that one expression in the template may give. */
function spell(template: Template, node: ExpressionNode): Spellings {
  if (template.work.left-- <= 0) return undefined;
  // An expression that can be evaluated has one text. Any other is taken apart.
  const result = textOf(evaluate(template, node));
  if (result !== undefined) return [result];
  const spellAll = (parts: readonly ExpressionNode[]): readonly Spellings[] =>
    parts.map((part) => spell(template, part));
  if (node.type === 'conditional')
    return node.otherwise && anyOf(spellAll([node.then, node.otherwise]));
  if (node.type === 'concat') return inSequence(spellAll(node.parts));
  if (node.type === 'filter' && ['d', 'default'].includes(shortName(node.name))) {
    const [fallback] = node.args.positional;
    // `name | default('a')` gives `name` if that is a known text that is not empty. Otherwise it may give either.
    const given = textOf(evaluate(template, node.value));
    if (given) return [given];
    return fallback && anyOf(spellAll([node.value, fallback]));
  }
  // `+` joins texts only if one side is a string literal. Otherwise it may add numbers or lists.
  if (
    node.type === 'binary' &&
    node.operator === '+' &&
    [node.left, node.right].some(isStringLiteral)
  )
    return inSequence(spellAll([node.left, node.right]));
  const filtered = node.type === 'filter' ? spellFiltered(template, node) : undefined;
  if (filtered !== undefined) return filtered;
  const values = listValues(template, node);
  if (values !== undefined) return anyOf(values.map((value) => spellValue(template, value)));
  // A fact may be any word. It stays a template, which acts as a wildcard when the text is matched with files.
  return readsOnlyFacts(codeOf(template, node)) ? ['{{ fact }}'] : undefined;
}

function isStringLiteral(node: ExpressionNode): boolean {
  return stringOf(node) !== undefined;
}

/** These filters take any value as a text. */
const textFilters = ['basename', 'lower', 'upper', 'trim', 'string', 'replace', 'regex_replace'];

/** Applies a filter to each text that its operand may be. */
function spellFiltered(
  template: Template,
  { name, value, nameSpan, end }: Extract<ExpressionNode, { type: 'filter' | 'test' }>,
): Spellings {
  const operands = textFilters.includes(shortName(name)) ? spell(template, value) : undefined;
  if (operands === undefined || operands.some(isTemplated)) return undefined;
  const { step, text, variables } = template;
  // The filter is evaluated as it is written, on a made-up variable that holds one text after the other.
  const code = templateAt(step.node, `{{ _operand | ${text.slice(nameSpan.start, end)} }}`);
  const results = operands.map((operand) => {
    const given = knownValue(textAt(step.node, operand));
    const withOperand = variables.overlay((asked) => (asked === '_operand' ? given : undefined));
    return textOf(nodeOf(withOperand.evaluate(code)));
  });
  return results.every((result) => result !== undefined) ? results : undefined;
}

/** The texts of one value of a variable. Its templates see the variables of the step that has set it. A secret has none. */
function spellValue(outer: Template, { node, step }: PossibleValue): Spellings {
  const text = isSensitive(node) ? undefined : textOf(node);
  const variables = step === outer.step ? outer.variables : variablesAt({ step, host: outer.host });
  return text === undefined ? undefined : spellText({ ...outer, step, variables, text });
}

/** The values of a variable or of a key in it. With a key that is not known, these are the values of all keys. */
function listValues(
  template: Template,
  node: ExpressionNode,
): readonly PossibleValue[] | undefined {
  if (node.type === 'name')
    // Ansible's own variables have no written values.
    return template.variables.readMagic(node.name)
      ? undefined
      : listPossibleValues(template, node.name);
  if (node.type !== 'attribute' && node.type !== 'item') return undefined;
  const key = node.type === 'attribute' ? node.name : textOf(evaluate(template, node.key));
  // In `files[os]`, the containers are the one known value of `files`, or else all values that it may have.
  const evaluated = evaluate(template, node.object);
  const containers = evaluated
    ? [{ node: evaluated, step: template.step }]
    : listValues(template, node.object);
  const values: PossibleValue[] = [];
  for (const { node: container, step } of containers ?? []) {
    if (container.kind !== 'map') return undefined;
    for (const entry of key === undefined ? container.entries : [findEntry(container, key)])
      if (entry) values.push({ node: entry.value, step });
  }
  return containers && values;
}

function codeOf({ text }: Template, { start, end }: ExpressionNode): string {
  return text.slice(start, end);
}

function evaluate(template: Template, node: ExpressionNode): Node | undefined {
  const { variables, step } = template;
  return nodeOf(variables.evaluate(templateAt(step.node, `{{ ${codeOf(template, node)} }}`)));
}

/** The texts of all alternatives. Undefined if those of one cannot be listed. */
export function anyOf(choices: readonly Spellings[]): Spellings {
  return choices.every((texts) => texts !== undefined) ? [...new Set(choices.flat())] : undefined;
}

/** Each way to join one text of each part. */
function inSequence(parts: readonly Spellings[]): Spellings {
  let starts = [''];
  for (const texts of parts) {
    if (texts === undefined || starts.length * texts.length > maxWork) return undefined;
    starts = starts.flatMap((start) => texts.map((text) => start + text));
  }
  return starts;
}
