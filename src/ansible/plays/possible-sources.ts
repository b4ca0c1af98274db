/**
 * The files among which a run chooses the `src` of `template` or `copy`. Each of these has two:
 *
 *     src: "{{ 'deb.j2' if ansible_os_family == 'Debian' else 'rpm.j2' }}"
 *     src: "{{ {'Debian': 'deb.j2', 'RedHat': 'rpm.j2'}[ansible_os_family] }}"
 *     src: "{{ source }}"     # which the files of two systems set, or two tasks with conditions
 *
 * A variable that stays undefined gives no file, since the task then fails.
 */
import { isAbsolute } from 'node:path';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { findEntry } from '../../formats/yaml/node.js';
import { shortName, type ExpressionNode } from '../../inventory/expr/expressions.js';
import { parseVariable } from '../../inventory/expr/template-files.js';
import { textOf } from '../playbooks/fields.js';
import { locate } from '../playbooks/locate-files.js';
import { isTemplated } from '../playbooks/name-pattern.js';
import { templateAt } from '../playbooks/nodes.js';
import { readsOnlyFacts } from '../playbooks/resolve-name.js';
import { nameOfFile } from '../playbooks/tasks.js';
import { nodeOf } from '../playbooks/value.js';
import type { Variables } from '../playbooks/variables.js';
import { placeOf } from './find-files.js';
import { listIterations, withItem } from './loops.js';
import { listPossibleValues, type PossibleValue } from './possible-values.js';
import { variablesAt } from './read.js';
import type { TaskStep, Viewpoint } from './trace.js';

/** The files for all items of the task's loop. Undefined if it may name others. */
export function listPossibleSources(step: TaskStep, host: string): readonly string[] | undefined {
  const { keep, sharing } = step.run.interpreter;
  return keep(step, listPossibleSources, () => sharing.share((asked) => locateAll(step, asked)))(
    host,
  );
}

function locateAll(step: TaskStep, host: string): readonly string[] | undefined {
  const written = nameOfFile(step.task);
  if (!isTemplated(written)) return undefined;
  const ofTask = variablesAt({ step, host });
  const subfolder = step.task.action === 'template' ? 'templates' : 'files';
  const paths = new Set<string>();
  for (const iteration of listIterations(step, ofTask)) {
    const variables = withItem(ofTask, iteration);
    const names = spellText({ step, host, variables, text: written, work: { left: maxWork } });
    if (names === undefined) return undefined;
    for (const name of names) {
      const found = locate(placeOf(step), subfolder, name).paths;
      const mayLieOutside = isAbsolute(name) || /^~|\.\.\//.test(name);
      if (found.length === 0 && mayLieOutside) return undefined;
      for (const path of found) paths.add(path);
    }
  }
  const { files } = step.run.interpreter.project;
  return [...paths].every((path) => files.admits(path)) ? [...paths] : undefined;
}

/** The texts that a template may give, in which a fact stays a template. Undefined if they cannot be listed. */
type Spellings = readonly string[] | undefined;

/** The most expressions that are followed for one name, and the most texts that it may give. */
const maxWork = 100;

interface Template extends Viewpoint {
  readonly text: string;
  readonly variables: Variables;
  readonly work: { left: number };
}

function spellText(template: Template): Spellings {
  const parsed = parseVariable(template.text);
  if (!('template' in parsed)) return undefined;
  const spellBody = (body: typeof parsed.template.statements): Spellings =>
    inSequence(
      body.map((statement): Spellings => {
        if (statement.type === 'text') return [statement.text];
        if (statement.type === 'output')
          return spell({ ...template, text: parsed.template.text }, statement.value);
        if (statement.type !== 'if') return undefined;
        const { branches } = statement;
        const withoutElse = branches.every(({ test }) => test !== undefined) ? [''] : [];
        return anyOf([...branches.map((branch) => spellBody(branch.body)), withoutElse]);
      }),
    );
  return spellBody(parsed.template.statements);
}

function spell(template: Template, node: ExpressionNode): Spellings {
  if (template.work.left-- <= 0) return undefined;
  const known = textOf(evaluate(template, node));
  if (known !== undefined) return [known];
  const spellAll = (parts: readonly ExpressionNode[]): readonly Spellings[] =>
    parts.map((part) => spell(template, part));
  if (node.type === 'conditional')
    return node.otherwise && anyOf(spellAll([node.then, node.otherwise]));
  if (node.type === 'concat') return inSequence(spellAll(node.parts));
  if (node.type === 'filter' && ['d', 'default'].includes(shortName(node.name))) {
    const [fallback] = node.args.positional;
    return fallback && anyOf(spellAll([node.value, fallback]));
  }
  const values = listValues(template, node);
  if (values !== undefined) return anyOf(values.map((value) => spellValue(template, value)));
  return readsOnlyFacts(codeOf(template, node)) ? ['{{ fact }}'] : undefined;
}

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
    return template.variables.readMagic(node.name)
      ? undefined
      : listPossibleValues(template, node.name);
  if (node.type !== 'attribute' && node.type !== 'item') return undefined;
  const key = node.type === 'attribute' ? node.name : textOf(evaluate(template, node.key));
  const known = evaluate(template, node.object);
  const owners = known ? [{ node: known, step: template.step }] : listValues(template, node.object);
  const values: PossibleValue[] = [];
  for (const { node: owner, step } of owners ?? []) {
    if (owner.kind !== 'map') return undefined;
    for (const entry of key === undefined ? owner.entries : [findEntry(owner, key)])
      if (entry) values.push({ node: entry.value, step });
  }
  return owners && values;
}

function codeOf({ text }: Template, { start, end }: ExpressionNode): string {
  return text.slice(start, end);
}

function evaluate(template: Template, node: ExpressionNode): PossibleValue['node'] | undefined {
  const { variables, step } = template;
  return nodeOf(variables.evaluate(templateAt(step.node, `{{ ${codeOf(template, node)} }}`)));
}

function anyOf(choices: readonly Spellings[]): Spellings {
  return choices.every((texts) => texts !== undefined) ? [...new Set(choices.flat())] : undefined;
}

function inSequence(parts: readonly Spellings[]): Spellings {
  let starts = [''];
  for (const texts of parts) {
    if (texts === undefined || starts.length * texts.length > maxWork) return undefined;
    starts = starts.flatMap((start) => texts.map((text) => start + text));
  }
  return starts;
}
