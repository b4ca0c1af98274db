/**
 * Finds the *wrong words* of a task: a module, argument, choice, filter or test that the installed ansible-core does
 * not have, as in `state: restart` or `{{ port | itn }}`. Each gives the call a fault.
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
const pureActions =
  /^(?:assert|debug|fail|group_by|include_vars|meta|pause|reboot|set_stats|wait_for_connection)$/;

export function listWrongWords(step: TaskStep, call: Call): readonly Fault[] {
  const words = [
    findWrongInTask(step),
    findWrongInTemplate(step, call),
    ...checkAt(step, {
      keys: [...call.args].flatMap(([key, value]) => (isPassed(key, value) ? key : [])),
      listValues: (key) => listLiterals(call.args.get(key)),
    }),
  ];
  return words.flatMap((word) => toWordFault(step, word) ?? []);
}

/** Ansible resolves a module when it loads the task, so no condition or tag spares it. */
export const findUnknownModule = oncePerObject((step: TaskStep): Fault | undefined =>
  toWordFault(step, checkAt(step, { keys: [], listValues: () => [] }).find(isCertain)),
);

/** The first condition of a task that Ansible evaluates may name a filter that it lacks. */
export function findWrongInCondition(step: TaskStep, condition: Node): Fault | undefined {
  return toWordFault(step, findWrongInText(step, condition, 'expression'));
}

/** Undefined if the task is meant for another version of ansible-core, which has the word. */
function toWordFault({ run, node }: TaskStep, word: WrongWord | undefined): Fault | undefined {
  if (word === undefined || isForOtherVersion(run.project, word, node)) return undefined;
  const givesResult = 'module' in word && !pureActions.test(word.module);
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
 * The wrong words among the module of a task and the given arguments. A module whose name is a template is not checked.
 */
function checkAt(step: TaskStep, args: CheckedCall['args']): readonly WrongWord[] {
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
  const isOneHole = value.kind === 'leaf' && value.segments.every((part) => !('text' in part));
  return !isTemplated(key) && !isOneHole;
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
 * result.
 */
const findWrongInTask = oncePerObject((step: TaskStep): WrongWord | undefined => {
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
  const [{ source } = {}, second] = module === 'template' ? files : [];
  if (source === undefined || second || [...args.keys()].some((key) => key.endsWith('_string')))
    return undefined;
  const { interpreter } = step.run;
  const text = interpreter.project.files.readIf(source)?.text ?? '';
  return findWrongPlugin(vocabularyOf(interpreter), text, 'file');
}
