/** Decides what is shown of values as they are written: the edit of a task that no host runs, and the settings of one that starts to run. */
import { madeUpCall } from '../../analysis/questions/catalog/make-call.js';
import { callOf } from '../../analysis/questions/catalog/keywords.js';
import type { Call } from '../../analysis/questions/catalog/model.js';
import { wordsIn } from '../../analysis/questions/catalog/words.js';
import { isOn, textArgument } from '../../analysis/questions/host-files/arguments.js';
import { createDigests } from '../../analysis/questions/host-files/digests.js';
import type { Argument } from '../../analysis/questions/host-files/model.js';
import { listChain, type Step } from '../../analysis/questions/plays/steps.js';
import { itemsOf } from '../../analysis/playbooks/fields.js';
import { keyOfValue, textAt } from '../../analysis/playbooks/nodes.js';
import { findModule } from '../../analysis/playbooks/written-call.js';
import { containsTemplate } from '../../analysis/templates/convert-value.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { holdsRedacted, isRedacted, redacted } from '../../base/secrecy/secrecy.js';
import { isSecretFile } from '../../base/secrecy/secret-files.js';
import { entriesOf, nodeAt } from '../../formats/yaml/look-up.js';
import type { Node } from '../../formats/yaml/node.js';
import { mapParts } from '../../formats/yaml/walk.js';
import type { Inputs } from '../../formats/jinja/template-files.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import { listChangedParts } from '../files/call-parts.js';
import { line, type ChangeLine } from '../model/change-line.js';
import { actionOf, type SideKey } from '../model/model.js';
import { hasSecretArgument } from './publish-arguments.js';
import { publishChecks, publishWhen } from './publish-conditions.js';
import { listExposedSides } from './replaced-lines.js';
import type { Publicity } from './publicity.js';
import { publishInput } from './publish-role-inputs.js';
import { listLiterals } from './written-code.js';

/** The arguments and keywords of a task, or the settings of a role, by their names. */
type Values = ReadonlyMap<string, Node>;

/** A task or role that gets a value. */
export interface Reader {
  readonly step: Step;
  /** What a variable reads there, such as a secret. */
  readonly trace: (name: string) => Inputs;
}

const holdsConditions = /^(?:when|changed_when|failed_when|until|that)$/;

/** The values of these keywords end up in the arguments of their task. */
const feedsArguments = /^(?:vars$|loop$|with_)/;

/** These arguments end up in the file that their task names. */
const fillsFile = /^(?:content|line|block|value|replace|regexp|search_string)$/;

/** The arguments and keywords in which two versions of a task differ. A side may lack the task. The sides in `exposed` lack a secret that the other reads. */
export function publishEdit(
  steps: Both<Step | undefined>,
  publicity: Publicity,
  exposed: readonly SideKey[],
): readonly ChangeLine[] {
  const step = steps.new ?? steps.old;
  if (step === undefined) return [];
  const values = mapBoth(steps, readTask);
  const versions = [values.old, values.new];
  const isPrivate = [steps.old, steps.new].some((version) => version && mayBePrivate(version));
  const writesSecret = versions.some(namesSecretFile);
  const takesSecret =
    writesSecret ||
    versions.some((version) => hasSecretArgument(toCall(step, fillTemplates(version))));
  const isHidden = (name: string): boolean =>
    (isPrivate && !/^(?:module|when|no_log|diff)$/.test(name)) ||
    (writesSecret && fillsFile.test(name)) ||
    (takesSecret && feedsArguments.test(name));
  const literalsOf = (name: string, key: SideKey): readonly string[] =>
    isNameInCode(name, values[key]) ? [] : listLiterals(values[key].get(name), name);
  const literals = mapBoth(
    values,
    (version, key) => new Set([...version.keys()].flatMap((name) => literalsOf(name, key))),
  );
  // Only a text that the other version lacks can have given way to a reference.
  const losing = exposed.filter((key) =>
    [...literals[key]].some((text) => !literals[otherOf(key)].has(text)),
  );
  const publicityOf = (name: string): Publicity => {
    const suspected = losing.filter((key) => literalsOf(name, key).length > 0);
    return { ...publicity, hiddenSides: new Set([...publicity.hiddenSides, ...suspected]) };
  };
  return publishValues(step, values, isHidden, publicityOf);
}

/** Whether a part of a task only names a module, a file of tasks or a variable. */
function isNameInCode(name: string, task: Values): boolean {
  const [module, node] = [task.get('module'), task.get(name)];
  if (module === undefined || node === undefined) return false;
  if (name === 'loop_control') return entriesOf(node).every(({ key }) => key.endsWith('_var'));
  if (name === 'file')
    return (
      /^(?:include|import)_tasks$/.test(textOfScalar(module)) &&
      /^[\w./-]+\.ya?ml$/.test(textOfScalar(node))
    );
  return name === 'module';
}

/** The reader is the start of the role, and `old` is undefined if its play lacked it. */
export function publishSettings(
  reader: Reader,
  { old, new: current }: { readonly old: Values | undefined; readonly new: Values },
  publicity: Publicity,
): readonly ChangeLine[] {
  return [...current].flatMap(([name, node]) =>
    publishEditedValue(reader, name, { old: old?.get(name), new: node }, publicity),
  );
}

/** The edit of one variable. */
export function publishEditedValue(
  { step, trace }: Reader,
  name: string,
  nodes: Both<Node | undefined>,
  publicity: Publicity,
): readonly ChangeLine[] {
  const values = mapBoth(nodes, (node) => new Map(node && [[name, node]]));
  const { ofValue } = wordsIn(step.run.interpreter.project);
  // A text that takes the place of a reference to a secret, or gives way to one, is that secret.
  const exposed = listExposedSides(
    mapBoth(nodes, (node) => (node && containsTemplate(node) ? ofValue(node).map(trace) : [])),
  );
  const hiddenSides = new Set([...publicity.hiddenSides, ...exposed]);
  return publishValues(step, values, () => false, { ...publicity, hiddenSides });
}

/** Whether a step, or anything around it, may have `no_log: true` or `diff: false`. */
export function mayBePrivate(step: Step): boolean {
  return listChain(step)
    .flatMap(({ scope, task, node }) => [...scope.keywords, ...(task?.blocks ?? []), node])
    .flatMap((node) => entriesOf(node))
    .some(
      ({ key, value }) =>
        (key === 'no_log' && isOn(toArgument(value)) !== 'no') ||
        (key === 'diff' && isOn(toArgument(value)) !== 'yes'),
    );
}

function publishValues(
  step: Step,
  values: Both<Values>,
  isHidden: (name: string) => boolean,
  publicity: Publicity | ((name: string) => Publicity),
): readonly ChangeLine[] {
  const calls = mapBoth(values, (version) => toCall(step, version));
  const digests = createDigests({ roots: [] });
  const parts = groupedBy(listChangedParts(digests, calls), ({ keys }) => keys[0]);
  return [...new Set([...values.new.keys(), ...values.old.keys()])].flatMap((name) => {
    const ofName = typeof publicity === 'function' ? publicity(name) : publicity;
    const nodes = mapBoth(values, (version) => version.get(name));
    if (nodes.old && nodes.new && keyOfValue(nodes.old) === keyOfValue(nodes.new)) return [];
    const isSecret = [nodes.old, nodes.new].some(
      (node) => node && (holdsRedacted(node) || isUsedAsSecret(name, node, ofName)),
    );
    if (isSecret || isHidden(name))
      return line(' ', [name, `${actionOf(nodes.old, nodes.new)} (not shown)`]);
    return holdsConditions.test(name)
      ? publishConditions(name, nodes, ofName)
      : (parts.get(name) ?? []).flatMap((part) => publishInput(calls, part, ofName));
  });
}

function publishConditions(
  name: string,
  nodes: Both<Node | undefined>,
  publicity: Publicity,
): readonly ChangeLine[] {
  const codes = mapBoth(nodes, (node) => itemsOf(node).map((item) => textOfScalar(item).trim()));
  if (name !== 'when') {
    const checks = mapBoth(codes, (list) => list.map((written) => ({ written, holds: undefined })));
    return publishChecks(name, checks, publicity);
  }
  const text = publishWhen(codes, publicity);
  return text === undefined ? [] : [line(' ', [text])];
}

/** Whether the review takes any part of a variable for a secret. Each key of `vars` is a variable. */
function isUsedAsSecret(name: string, node: Node, publicity: Publicity): boolean {
  if (node.kind === 'list')
    return node.items.some((item, index) => isUsedAsSecret(`${name}[${index}]`, item, publicity));
  if (node.kind !== 'map')
    return publicity.isSecret({
      kind: 'string',
      name,
      text: textOfScalar(node),
      writtenIn: node.source.path,
    });
  const prefix = name === 'vars' ? '' : `${name}.`;
  return node.entries.some(({ key, value }) => isUsedAsSecret(prefix + key, value, publicity));
}

/** Puts a word in the place of each `{{ … }}`, since a template after a label such as `password` is no secret itself. */
function fillTemplates(values: Values): Values {
  const fill = (node: Node): Node =>
    node.kind === 'string'
      ? { ...node, value: node.value.replaceAll(/\{\{[^{}]*\}\}/g, 'string-1') }
      : mapParts(node, fill);
  return new Map(Array.from(values, ([name, node]) => [name, fill(node)]));
}

function namesSecretFile(values: Values): boolean {
  return [values.get('dest'), values.get('path')].some(
    (node) => node && isSecretFile(textOfScalar(node)),
  );
}

/** Without the name of the task. A keyword that is also an argument, such as `timeout`, becomes `task timeout`. */
function readTask(step: Step | undefined): Values {
  const task = step?.task;
  if (task === undefined) return new Map();
  const { module, entries, freeForm } = callOf(task);
  const values = new Map<string, Node>([['module', textAt(task.node, module)]]);
  if (freeForm) values.set(/^(?:include|import)_/.test(module) ? 'file' : 'cmd', freeForm);
  const args = nodeAt(task.node, 'args');
  for (const { key, value } of [...entriesOf(args), ...entries]) values.set(key, value);
  const skipped = ['name', 'action', 'local_action', findModule(task.node)?.key];
  if (args?.kind === 'map') skipped.push('args');
  for (const { key, value } of task.node.entries)
    if (!skipped.includes(key)) values.set(values.has(key) ? `task ${key}` : key, value);
  return values;
}

/** A made-up call with these arguments, so that the rules for the arguments of real calls apply. */
function toCall(step: Step, values: Values): Call {
  return madeUpCall(
    { step, span: step.node, role: undefined, name: undefined, module: 'unknown', tags: [] },
    { args: new Map(Array.from(values, ([name, node]) => [name, toArgument(node)])) },
  );
}

function toArgument(node: Node): Argument {
  if (isRedacted(node)) return textArgument(redacted);
  if (node.kind === 'list') return { kind: 'list', items: node.items.map(toArgument) };
  if (node.kind !== 'map') return textArgument(textOfScalar(node));
  return {
    kind: 'map',
    entries: new Map(node.entries.map(({ key, value }) => [key, toArgument(value)])),
  };
}

/** A number keeps its spelling, such as `0644`. */
function textOfScalar(node: Node): string {
  if (node.kind === 'int' || node.kind === 'float')
    return node.source.text.slice(node.start, node.end);
  return 'value' in node ? String(node.value) : node.kind;
}
