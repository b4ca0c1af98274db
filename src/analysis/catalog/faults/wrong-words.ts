/** The faults of a call whose module, arguments, choices or filters ansible-core does not have. */
import { oncePerObject } from '../../../base/data/memo.js';
import { isSensitive } from '../../../base/secrecy/secrecy.js';
import { nodeAt } from '../../../formats/yaml/look-up.js';
import type { Node } from '../../../formats/yaml/node.js';
import { collectFromNodes } from '../../../formats/yaml/walk.js';
import { itemsOf, stringsIn } from '../../playbooks/fields.js';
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
import { callOf, resultKeywords } from '../keywords.js';
import type { Call } from '../model.js';
import { toFault, type Fault } from './model.js';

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
  return words.flatMap((word) => {
    if (!isWrongAt(step, word)) return [];
    const givesResult = 'module' in word && !pureActions.test(word.module);
    return toFault({ kind: 'wrong word', word }, step.node, {
      isCertain: isCertain(word),
      givesResult,
    });
  });
}

/** Ansible resolves a module when it loads the task, so no condition or tag spares it. */
export const findUnknownModule = oncePerObject((step: TaskStep): Fault | undefined => {
  const word = checkAt(step, { keys: [], listValues: () => [] }).find(isCertain);
  return isWrongAt(step, word) ? toFault({ kind: 'wrong word', word }, step.node) : undefined;
});

/** The first condition of a task that Ansible evaluates may name a filter that it lacks. */
export function findWrongInCondition(step: TaskStep, condition: Node): Fault | undefined {
  const word = findWrongInText(step, condition, 'expression');
  if (!isWrongAt(step, word)) return undefined;
  return toFault({ kind: 'wrong word', word }, step.node, { isCertain: isCertain(word) });
}

function isWrongAt({ run, node }: TaskStep, word: WrongWord | undefined): word is WrongWord {
  return word !== undefined && !isForOtherVersion(run.interpreter.project, word, node);
}

/**
 * A plugin that we cannot see may have a short name, though hardly that of a test as a filter. `copy` and `template`
 * check their arguments only if the content of the file changes.
 */
function isCertain(word: WrongWord): boolean {
  if ('isShort' in word) return !word.isShort || word.isOfOtherKind;
  return word.module !== 'copy' && word.module !== 'template';
}

function checkAt(step: TaskStep, args: CheckedCall['args']): readonly WrongWord[] {
  const { writtenModule, module } = callOf(step.task);
  if (module === 'include' || !/^[\w.]+$/.test(module)) return [];
  const { search } = step.scope;
  return checkCall(vocabularyOf(step.run.interpreter), {
    module: writtenModule,
    args,
    listSearched: () => [
      ...search.collections,
      ...stringsIn(itemsOf(nodeAt(step.play.node, 'collections'))),
      ...stringsIn(itemsOf(findKeyword(step, 'collections'))),
    ],
    folder: search.folder,
  });
}

/** A value that only a run knows as a whole may be `omit`. */
function isPassed(key: string, value: Argument): boolean {
  const isOneHole = value.kind === 'leaf' && value.segments.every((part) => !('text' in part));
  return !isTemplated(key) && !isOneHole;
}

function listLiterals(value: Argument | undefined): readonly string[] {
  return (value === undefined || value.kind === 'map' ? [] : listLeaves(value)).flatMap(
    (segments) =>
      segments.some((part) => part.kind === 'value' && holdsSecret(part.inputs))
        ? []
        : (textOfArgument({ kind: 'leaf', segments })?.trim() ?? []),
  );
}

/** In the arguments, and in the first condition of `assert` and of each keyword that judges the result. */
const findWrongInTask = oncePerObject((step: TaskStep): WrongWord | undefined => {
  const { task, node } = step;
  const { entries, freeForm } = callOf(task);
  const values = [
    ...entries.filter(({ key }) => key !== 'that').map(({ value }) => value),
    freeForm ?? [],
  ];
  const checks = [
    ...resultKeywords.map((key) => nodeAt(node, key)),
    task.action === 'assert' ? nodeAt(task.args, 'that') : undefined,
  ].flatMap((conditions) => itemsOf(conditions).slice(0, 1));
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

/** Other delimiters would make other code of the file. */
function findWrongInTemplate(step: TaskStep, { module, files, args }: Call): WrongWord | undefined {
  const [{ source } = {}, second] = module === 'template' ? files : [];
  if (source === undefined || second || [...args.keys()].some((key) => key.endsWith('_string')))
    return undefined;
  const { interpreter } = step.run;
  const text = interpreter.project.files.readIf(source, () => true)?.text ?? '';
  return findWrongPlugin(vocabularyOf(interpreter), text, 'file');
}
