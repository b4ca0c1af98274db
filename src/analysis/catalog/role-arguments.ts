/**
 * Models how Ansible checks the variables of a role against its `argument_specs`. With the option `port: {type: int}`:
 *
 *     port: 80              # plainly fits
 *     port: http            # is plainly refused, which `findRefusedOption` reports
 *     port: "{{ fact }}"    # may not fit
 *
 * For `diff`, `traceArguments` lists all values but those that plainly fit, so that the check counts as the same if
 * `port: 80` becomes `port: 81`. A `step` is a place in a run, here the start of a role.
 */
import { oncePerObject } from '../../base/data/memo.js';
import { anything, decisive, type Inputs } from '../../formats/jinja/template-files.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import { hasUnread } from '../host-files/unread.js';
import { flagOf, itemsOf, stringAt } from '../playbooks/fields.js';
import type { RoleUse } from '../playbooks/model.js';
import { keyOfValue, templateAt } from '../playbooks/nodes.js';
import { listPart, fileArgument } from '../playbooks/roles.js';
import { optionsOf, type Value } from '../playbooks/value.js';
import type { Variables } from '../playbooks/variables.js';
import type { Step, Viewpoint } from '../plays/trace.js';
import { variablesAt } from '../plays/read.js';
import type { Cause } from '../templates/causes.js';
import { containsTemplate } from '../templates/convert-value.js';
import { type Fault, expressionFault } from './faults/model.js';
import type { StepJob } from './job.js';

export function entryPointOf(use: RoleUse): string {
  return fileArgument(use.args, 'tasks') ?? 'main';
}

/** The specification that Ansible checks at a step, if that is the start of a role. */
export const findSpec = oncePerObject(({ kind, use, run }: Step): Node | undefined => {
  if (kind !== 'role' || use === undefined) return undefined;
  if (flagOf(nodeAt(use.args, 'rolespec_validate')) === false) return undefined;
  const { files } = run.project;
  return listPart(files, use.role, 'meta')
    .filter((path) => /[/\\](?:argument_specs|main)\.ya?ml$/.test(path))
    .map((path) => files.parseIf(path, (text) => text.includes('argument_specs')).root)
    .map((root) => nodeAt(root, 'argument_specs', entryPointOf(use)))
    .find(Boolean);
});

/** The options that are checked at a step. Each has the name of its variable. */
export function listOptions(step: Step): readonly Entry[] {
  return entriesOf(nodeAt(findSpec(step), 'options'));
}

/**
 * The *inputs* of the check of a role, which are what `diff` compares between two revisions: the values that may not
 * fit their options, and the parameters that are no options, which Ansible refuses. Empty outside `diff`.
 */
export function traceArguments({ engine, scopes, step, host, openScope }: StepJob): Inputs {
  if (!engine.isCompared) return [];
  const options = listOptions(step);
  const variables = variablesAt({ step, host });
  const trace = ({ key, value: option }: Entry): Inputs => {
    const template = templateAt(option, `{{ ${key} }}`);
    const value = readOption(variables, key, template);
    // `optionsOf` lists the values that a variable may have. It has nothing to do with the options of the role.
    const fits =
      value.kind === 'unknown'
        ? causesOfSetValues.has(value.cause) && takesAnyValue(option)
        : optionsOf(value).every((node) => plainlyFits(node, option));
    if (fits) return [];
    const traced = engine.evaluate(() => scopes.traceValue(openScope(), key, template));
    // The inputs are the name of the option, of which `decisive` makes an input, and all that its value reads.
    // `anything` stands for the latter if it is too much work to trace.
    return [decisive(key, key), traced ?? anything];
  };
  const unknownParameters = entriesOf(step.use?.params).filter(
    ({ key }) => !options.some((option) => option.key === key),
  );
  return [options.map(trace), unknownParameters.map(({ key }) => decisive(key, key))];
}

/** The value of an option's variable, with its templates evaluated. `template` is `{{ name }}`. */
function readOption(variables: Variables, name: string, template: Node): Value {
  const written = variables.read(name);
  const isPlain = (node: Node | undefined): boolean => !node || !containsTemplate(node);
  return written.kind !== 'unknown' && optionsOf(written).every(isPlain)
    ? written
    : variables.compute(template);
}

/**
 * The fault of the first top-level option that is required and not set, or whose value is refused. Its span is that of
 * the value.
 */
export function findRefusedOption(viewpoint: Viewpoint): Fault | undefined {
  const { step, host } = viewpoint;
  const variables = variablesAt(viewpoint);
  for (const { key, value: option } of listOptions(step)) {
    const written = variables.read(key);
    // An option with `aliases` may be set under another name.
    if (written.kind !== 'known' || nodeAt(option, 'aliases')) continue;
    const flaw = explainRefusal(variables, key, option, written.node);
    if (flaw === undefined) continue;
    // An unread file may set the variable, but it cannot override a parameter of the role.
    if (!nodeAt(step.use?.params, key) && hasUnread(step, host)) continue;
    const message = `\`${key}\` ${flaw} by the \`argument_specs\` of role \`${step.use?.role.name ?? ''}\``;
    return expressionFault(message, written.node ?? option, {
      missingNames: written.node ? [] : [key],
    });
  }
  return undefined;
}

/** Why Ansible refuses the variable of an option, if it does. `written` is undefined if the variable is not set. */
function explainRefusal(
  variables: Variables,
  name: string,
  option: Node,
  written: Node | undefined,
): string | undefined {
  if (written === undefined)
    return isRequired(option) ? 'is not defined, and is required' : undefined;
  const value = readOption(variables, name, templateAt(option, `{{ ${name} }}`));
  return value.kind === 'known' && value.node ? findFlaw(value.node, option) : undefined;
}

/**
 * Why Ansible refuses a value, in words that follow its name. Booleans are not judged, since Ansible also looks for
 * their other spellings among the choices.
 */
function findFlaw(value: Node, option: Node): string | undefined {
  const type = typeOf(option);
  // The text of a number or string. Undefined for any other value, and for `True`, `False` and the empty string.
  const spell = (node: Node): string | undefined =>
    node.kind === 'int' || (node.kind === 'string' && !/^(?:True|False|)$/.test(node.value))
      ? String(node.value)
      : undefined;
  const isList = type === 'list' && value.kind === 'list';
  if (!isList && type !== 'str' && type !== 'int') return undefined;
  const texts = (isList ? value.items : [value]).flatMap((node) => spell(node) ?? []);
  // Only a character that no number has counts: `1e3` and `1_000` pass, and `80/tcp` does not.
  if (type === 'int' && texts.some((text) => !/^[\s\p{Nd}_.+eE-]+$/u.test(text)))
    return 'is no number, as demanded';
  const choices = nodeAt(option, 'choices');
  if (choices?.kind !== 'list') return undefined;
  // A choice that we cannot spell may equal any value.
  const allowed = choices.items.map(spell);
  const isAllowed = (text: string): boolean =>
    allowed.some(
      (choice) => choice === undefined || choice === text || Number(choice) === Number(text),
    );
  return texts.every(isAllowed) ? undefined : 'is not among the choices given';
}

/** If a value is unknown for one of these causes, it is still set, and Ansible can evaluate it in a run. */
const causesOfSetValues = new Set<Cause>([
  'fact',
  'run-time',
  'result',
  'encrypted',
  'unsupported',
]);

function typeOf(option: Node): string {
  return stringAt(option, 'type') ?? 'str';
}

function isRequired(option: Node): boolean {
  return flagOf(nodeAt(option, 'required')) === true;
}

function takesAnyValue(option: Node): boolean {
  const type = typeOf(option);
  return (type === 'str' || type === 'raw') && nodeAt(option, 'choices') === undefined;
}

const anyKind = /^(?:string|unsafe|vault|int|float|bool|list|map)$/;

/** For each type of an option, the kinds of values that Ansible always accepts. */
const kindsOfType = new Map<string, RegExp>([
  ['str', anyKind],
  ['raw', anyKind],
  ['path', /^(?:string|unsafe)$/],
  ['int', /^int$/],
  ['float', /^(?:int|float)$/],
  ['bool', /^bool$/],
  ['list', /^list$/],
  ['dict', /^map$/],
]);

/** The keys of an option that `plainlyFits` takes into account, or that restrict nothing. */
const knownKey =
  /^(?:type|required|choices|elements|options|default|description|version_added|no_log)$/;

/** Whether Ansible certainly accepts a value for an option, or with `isItem` as an item of its list. */
function plainlyFits(value: Node | undefined, option: Node, isItem = false): boolean {
  if (value === undefined) return !isRequired(option);
  const type = isItem ? (stringAt(option, 'elements') ?? 'raw') : typeOf(option);
  if (kindsOfType.get(type)?.test(value.kind) !== true) return false;
  if (!entriesOf(option).every(({ key }) => knownKey.test(key))) return false;
  if (type === 'list' && !isItem)
    return itemsOf(value).every((item) => plainlyFits(item, option, true));
  const choices = nodeAt(option, 'choices');
  // A number becomes text before it is looked up among the choices of a `str`.
  const isChoice = (choice: Node): boolean =>
    keyOfValue(choice) === keyOfValue(value) && (type !== 'str' || choice.kind === 'string');
  if (choices !== undefined && !itemsOf(choices).some(isChoice)) return false;
  const suboptions = nodeAt(option, 'options');
  return (
    suboptions === undefined ||
    (value.kind === 'map' &&
      value.entries.every(({ key }) => nodeAt(suboptions, key)) &&
      entriesOf(suboptions).every((suboption) =>
        plainlyFits(nodeAt(value, suboption.key), suboption.value),
      ))
  );
}
