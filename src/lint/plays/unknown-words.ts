/**
 * Finds the modules that do not exist, and the arguments and choices that a builtin module lacks:
 *
 *     - coppy: {src: a, dest: b}
 *     - file: {pth: /srv, state: folder}
 */
import { itemsOf, textOf } from '../../analysis/playbooks/fields.js';
import { isTaskKeyword } from '../../analysis/playbooks/keywords.js';
import { isTemplated } from '../../analysis/jinja/name-pattern.js';
import type { Task } from '../../analysis/playbooks/tasks.js';
import { readCall } from '../../analysis/playbooks/written-call.js';
import { checkCall, type Literal } from '../../analysis/vocabulary/check-call.js';
import { openVocabulary, type Vocabulary } from '../../analysis/vocabulary/check-name.js';
import type { WrongWord } from '../../analysis/vocabulary/model.js';
import { isForOtherVersion } from '../../analysis/vocabulary/version-guards.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';
import { textAt, type Span } from '../../base/source/source.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { Entry, Node } from '../../formats/yaml/node.js';
import type { RuleFinding } from '../finding.js';
import type { LintedCode } from '../inputs.js';
import { isWrongInAllVersions, reportWrongWord } from '../wrong-words.js';
import { listCheckedTasks, type TaskList } from './checked-tasks.js';
import { failsPlay, hasStep, isLoaded } from './reached-tasks.js';
import { listSearched } from './searched-collections.js';
import { listArguments } from './written-arguments.js';
import { lastOfEach } from '../../base/data/distinct.js';
import { keyOfSpan } from '../../analysis/playbooks/model.js';

export function findUnknownWords({ project, coreVersion }: LintedCode): readonly RuleFinding[] {
  const vocabulary = openVocabulary(project, coreVersion);
  const findings = listCheckedTasks(project).flatMap((list) =>
    list.tasks.flatMap((task) => checkTask(vocabulary, list, task)),
  );
  // Tasks may share their arguments through an alias.
  return lastOfEach(
    findings,
    ({ diagnostic: { span, message } }) => `${keyOfSpan(span)} ${message}`,
  );
}

function checkTask(vocabulary: Vocabulary, list: TaskList, task: Task): readonly RuleFinding[] {
  const { project } = vocabulary;
  const [moduleEntry, secondModule] = task.node.entries.filter(({ key }) => !isTaskKeyword(key));
  const call = readCall(task.node);
  // `refused-files.ts` reports a task with two modules, and `include`. A module that is no plain name, as in
  // `action: "{{ manager }}"`, cannot be looked up.
  if (secondModule !== undefined || call.module === 'include' || !/^[\w.]+$/.test(call.module))
    return [];
  const entries = listArguments(task);
  // The vocabulary has the modules, arguments and choices of the installed Ansible, and gives the words that it lacks.
  // A word is spared if a `when` on the version keeps the task from the versions that lack it.
  const wrongWords = checkCall(vocabulary, {
    module: call.writtenModule,
    args: { keys: [...entries.keys()], listValues: (key) => listLiterals(entries.get(key)?.value) },
    listSearched: () => listSearched(project, list, task),
    folder: project.plays[0]?.folder ?? project.openFolder(project.root),
  }).filter((wrong) => !isForOtherVersion(project, wrong, task.node));
  if (wrongWords.length === 0) return [];
  const action = nodeAt(task.node, 'action') ?? nodeAt(task.node, 'local_action');
  const moduleSpan = moduleEntry ?? nodeAt(action, 'module') ?? action ?? task.node;
  // Ansible looks for a module when it loads the task, so a wrong module fails any play that loads the task. A wrong
  // argument fails only when the task runs, and the play may ignore that.
  const fails = ({ kind }: WrongWord): boolean =>
    kind === 'module' ? hasStep(project, task.node, isLoaded) : failsPlay(project, task.node);
  return wrongWords.map((wrong) => ({
    diagnostic: reportWrongWord(wrong, locateWord(wrong, moduleSpan, entries)),
    isCertainFailure: isWrongInAllVersions(wrong) && fails(wrong),
  }));
}

/** The booleans and texts that an argument is set to, without secrets and templates. */
function listLiterals(value: Node | undefined): readonly Literal[] {
  return itemsOf(value).flatMap((item): Literal | [] => {
    if (item.kind === 'bool') return item.value;
    const text = isSensitive(item) ? undefined : textOf(item);
    return text === undefined || isTemplated(text) ? [] : text.trim();
  });
}

/** The place of a wrong module, argument or choice. `name` is where the task names its module. */
function locateWord(wrong: WrongWord, name: Span, entries: ReadonlyMap<string, Entry>): Span {
  if (wrong.kind !== 'argument' && wrong.kind !== 'choice') return narrow(name, '', wrong.word);
  const entry = entries.get(wrong.kind === 'choice' ? wrong.argument : wrong.word);
  if (entry === undefined) return name;
  // The entries of `key=value` all have the place of their whole line.
  const isInLine = entry.start === entry.value.start;
  if (wrong.kind === 'argument') return isInLine ? narrow(entry, '', wrong.word, '=') : entry;
  return isInLine ? narrow(entry, `${entry.key}=`, wrong.word) : entry.value;
}

/**
 * The place of `word` between `lead` and `tail`, or the whole span if it is not written that way. In
 * `path=/srv state=folder`, the lead `state=` finds the word `folder`.
 */
function narrow(span: Span, lead: string, word: string, tail = ''): Span {
  // The match must start the text, or follow a blank or a quote. So these become spaces, and a space is put in front
  // of the text. That shifts it by one: the `index` of the space in `spaced` is that of `lead` in the span.
  const spaced = ` ${textAt(span).replaceAll(/[\s"']/g, ' ')}`;
  const index = spaced.indexOf(` ${lead}${word}${tail}`);
  const start = span.start + index + lead.length;
  return index < 0 ? span : { source: span.source, start, end: start + word.length };
}
