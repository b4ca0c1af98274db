/**
 * Finds the *wrong words* of a task: a module, argument, choice, filter or test that the installed ansible-core does
 * not have, as in `state: restart` or `{{ port | itn }}`. Each becomes a `Fault`, a reason why the task fails or may
 * fail.
 * A `TaskStep` is the task at one place in a play. A `Call` has its arguments as they are evaluated for a host.
 */
import { oncePerObject } from '../../../base/data/memo.js';
import { isSensitive } from '../../../base/secrecy/secrecy.js';
import type { Node } from '../../../formats/yaml/node.js';
import { collectFromNodes } from '../../../formats/yaml/walk.js';
import { stringsAt, stringsOf } from '../../playbooks/fields.js';
import { isTemplated } from '../../jinja/name-pattern.js';
import { findKeyword } from '../../plays/conditions.js';
import type { Interpreter, TaskStep } from '../../plays/trace.js';
import { checkCall, type CheckedCall } from '../../vocabulary/check-call.js';
import { openVocabulary } from '../../vocabulary/check-name.js';
import { findWrongPlugin } from '../../vocabulary/check-text.js';
import type { WrongWord } from '../../vocabulary/model.js';
import { isForOtherVersion } from '../../vocabulary/version-guards.js';
import { listLeaves, textOfArgument } from '../../host-files/arguments.js';
import { holdsSecret, type Argument } from '../../host-files/model.js';
import { callOf } from '../keywords.js';
import type { Call } from '../model.js';
import { toFault, type Fault } from './model.js';
import { listChecks } from '../result-scope.js';

const vocabularyOf = oncePerObject(({ project, controller }: Interpreter) =>
  openVocabulary(project, controller?.version),
);

/** These run on the controller, and refuse an argument before there is a result for `failed_when` to judge. */
const controllerActions =
  /^(?:assert|debug|fail|group_by|include_vars|meta|pause|reboot|set_stats|wait_for_connection)$/;

export function listWrongWords(step: TaskStep, call: Call): readonly Fault[] {
  const words = [
    findWrongPluginInTask(step),
    findWrongInTemplate(step, call),
    ...checkModuleCall(step, {
      keys: [...call.args].flatMap(([key, value]) => (isPassed(key, value) ? key : [])),
      listValues: (key) => listLiterals(call.args.get(key)),
    }),
  ];
  return words.flatMap((word) => toWordFault(step, word) ?? []);
}

/**
 * The fault of a module that certainly does not exist. Ansible resolves a module when it loads the task, so no
 * condition or tag spares it.
 */
export const findUnknownModule = oncePerObject((step: TaskStep): Fault | undefined =>
  // Without arguments, only the name of the module is checked.
  toWordFault(step, checkModuleCall(step, { keys: [], listValues: () => [] }).find(isCertain)),
);

/** The fault of a wrong filter or test in a condition of a task. */
export function findWrongInCondition(step: TaskStep, condition: Node): Fault | undefined {
  return toWordFault(step, findWrongInText(step, condition, 'expression'));
}

/** Undefined if the task is meant for another version of ansible-core, which has the word. */
function toWordFault({ run, node }: TaskStep, word: WrongWord | undefined): Fault | undefined {
  if (word === undefined || isForOtherVersion(run.project, word, node)) return undefined;
  // A module reports a wrong argument or choice as a failed result, which `failed_when` can overrule.
  const givesResult = 'module' in word && !controllerActions.test(word.module);
  return toFault({ kind: 'wrong word', word }, node, { isCertain: isCertain(word), givesResult });
}

/**
 * Whether Ansible certainly refuses the word. A name without a collection may be that of a plugin that we cannot see,
 * unless it is a known test that is used as a filter, or the like. `copy` and `template` check their arguments only if
 * the content of the file changes.
 */
function isCertain(word: WrongWord): boolean {
  // Only the name of a module, filter or test has `isShort`, which says that it has no collection.
  if ('isShort' in word) return !word.isShort || word.isOfOtherKind;
  return word.module !== 'copy' && word.module !== 'template';
}

/**
 * The wrong words among the module of a task and the given arguments. Neither `include` nor a module whose name is a
 * template is checked.
 */
function checkModuleCall(step: TaskStep, args: CheckedCall['args']): readonly WrongWord[] {
  const { writtenModule, module } = callOf(step.task);
  if (module === 'include' || !/^[\w.]+$/.test(module)) return [];
  const { search } = step.scope;
  return checkCall(vocabularyOf(step.run.interpreter), {
    module: writtenModule,
    args,
    listSearched: () => [
      ...search.collections,
      ...stringsAt(step.play.node, 'collections'),
      ...stringsOf(findKeyword(step, 'collections')),
    ],
    folder: search.folder,
  });
}

/**
 * Whether the module certainly gets an argument of this name. A value that only a run knows as a whole may be `omit`.
 */
function isPassed(key: string, value: Argument): boolean {
  // A `leaf` is a scalar. Its `segments` are its parts, of which the known ones have a `text`.
  const isWhollyUnknown =
    value.kind === 'leaf' && value.segments.every((part) => !('text' in part));
  return !isTemplated(key) && !isWhollyUnknown;
}

/** The texts of an argument, or of the items of its list, that are known and no secrets. */
function listLiterals(value: Argument | undefined): readonly string[] {
  if (value === undefined || value.kind === 'map') return [];
  return listLeaves(value)
    .filter(
      (segments) => !segments.some((part) => part.kind === 'value' && holdsSecret(part.inputs)),
    )
    .flatMap((segments) => textOfArgument({ kind: 'leaf', segments })?.trim() ?? []);
}

/**
 * A wrong filter or test in the arguments, or in the first condition of `assert` and of each keyword that judges the
 * result, such as `failed_when`. A later condition of a list is left out, since Ansible may never get to it.
 */
const findWrongPluginInTask = oncePerObject((step: TaskStep): WrongWord | undefined => {
  const { entries, freeForm } = callOf(step.task);
  const values = [
    ...entries.filter(({ key }) => key !== 'that').map(({ value }) => value),
    freeForm ?? [],
  ];
  const checks = listChecks(step).flatMap((conditions) => conditions.slice(0, 1));
  return [
    ...collectFromNodes(values.flat(), (value) => findWrongInText(step, value, 'value')),
    ...checks.flatMap((check) => findWrongInText(step, check, 'expression') ?? []),
  ][0];
});

function findWrongInText(
  step: TaskStep,
  node: Node,
  form: 'value' | 'expression',
): WrongWord | undefined {
  if (node.kind !== 'string' || isSensitive(node)) return undefined;
  return findWrongPlugin(vocabularyOf(step.run.interpreter), node.value, form);
}

/**
 * A wrong filter or test in the only template file of a call. A call with other delimiters, as from
 * `variable_start_string`, is not checked.
 */
function findWrongInTemplate(step: TaskStep, { module, files, args }: Call): WrongWord | undefined {
  if (module !== 'template' || files.length !== 1) return undefined;
  const source = files[0]?.source;
  if (source === undefined || [...args.keys()].some((key) => key.endsWith('_string')))
    return undefined;
  const { interpreter } = step.run;
  const text = interpreter.project.files.readIf(source)?.text ?? '';
  return findWrongPlugin(vocabularyOf(interpreter), text, 'file');
}
