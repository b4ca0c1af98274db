/**
 * The parts of `explain`, `get`, `hosts` and `report` that evaluate templates.
 * Loads late: only templates and `--evaluate` need it.
 */
import type { Leaf } from '../../ansible/layers/fold.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import type { PlaybookOptions } from '../../ansible/analysis/plays/named-plays.js';
import { listDistinct } from '../../ansible/analysis/plays/agree.js';
import { containsTemplate } from '../../ansible/templates/convert-value.js';
import { hidingResults } from '../../ansible/templates/hide-results.js';
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import type { FindResult } from '../../tools/report/page-hosts.js';
import {
  evaluateValue,
  withoutUnsafeMarks,
  type EvaluatedValue,
} from '../../ansible/templates/evaluate-value.js';
import { distinctNotes, isOldCoreNote, type ResultNote } from '../../ansible/templates/notes.js';
import { withTasks, type Task } from '../../ansible/analysis/plays/with-tasks.js';
import { fail, type Result } from '../../base/data/result.js';
import { escapeControls } from '../../base/text/terminal.js';
import type { Node } from '../../formats/yaml/node.js';
import type { ResolvedInventory, ResolvedHost } from '../../inventory/resolve/resolved-host.js';
import { explainResults } from '../../tools/query/explain/explain-templates.js';
import type { LeafAddition } from '../../tools/query/explain/explain-text.js';
import { withReadResults, type ReadQuestion } from '../../tools/query/explain/read-results.js';
import { describeLeaves } from '../../tools/query/explain/result-text.js';
import { evaluateHosts, type HostsEvaluation } from '../../tools/query/hosts/evaluate-hosts.js';
import { lookUpValue, type NoValue } from '../../tools/query/show/look-up-value.js';
import { describePlay } from '../../ansible/playbooks/model.js';
import type { Outcome, Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { isSensitive } from '../../base/secrecy/secrecy.js';

/** The hosts in question, with their variables files, and what the user says about the plays. */
export interface Subject {
  readonly inventory: OpenInventory;
  readonly shown: ResolvedInventory;
  readonly play: PlaybookOptions;
  /** The warnings that the command prints anyway, which the notes do not repeat. */
  readonly warnings?: readonly Diagnostic[];
}

/** What `explain` adds to the leaves of its one host. */
export async function describeTemplates(
  { inventory, shown, play }: Subject,
  leaves: readonly Leaf[],
  withReads: boolean,
): Promise<ReadonlyMap<Leaf, LeafAddition>> {
  const results = await withTasks(inventory, shown, { ...play, readsFew: withReads }, (listTasks) =>
    explainResults(shown.hosts.flatMap(listTasks), leaves, withReads),
  );
  return describeLeaves(results);
}

/** The results of the plays of `explain`, with what their templates give for each reader. */
export async function evaluateReads(
  { inventory, shown, play }: Subject,
  question: Omit<ReadQuestion, 'host'>,
): Promise<ReadQuestion['results']> {
  const [host] = shown.hosts;
  if (host === undefined) return question.results;
  return await withTasks(inventory, shown, { ...play, skipsPlays: true }, (listTasks, openStep) =>
    withReadResults({ ...question, host }, listTasks, openStep),
  );
}

/** For `report`. A result that has read a secret is hidden. Undefined if it is not known, or omitted. */
export function openResults({ inventory, shown, play }: Subject): Promise<FindResult> {
  return withTasks(inventory, shown, { ...play, skipsNotes: true }, (listTasks): FindResult => {
    let last: Task | undefined;
    return (host, node, path) => {
      if (last?.host !== host) [last] = listTasks(host);
      const result =
        last && evaluateValue(hidingResults(last.evaluator), last.scope, { node, path });
      return result?.value && result.obstacles.length === 0
        ? hidePlainSecrets(withoutUnsafeMarks(result.value), path)
        : undefined;
    };
  });
}

export interface EvaluatedAnswer {
  /** Absent if no named play applies to the host. */
  readonly value?: Result<Node, NoValue>;
  /** For standard error. */
  readonly notes: string;
}

/** `get --evaluate`. Plays without the value do not count. */
export async function getEvaluated(
  subject: Subject,
  path: string,
  reveals: boolean,
): Promise<EvaluatedAnswer> {
  const { inventory, shown, play } = subject;
  const answers = await withTasks(inventory, shown, { ...play, reveals }, (listTasks) =>
    shown.hosts.flatMap(listTasks).map((task) => askTask(task, shown, path, reveals)),
  );
  if (play.playbooks.length > 0 && answers[0]?.task.play === undefined) return { notes: '' };
  const withValue = answers.filter(({ isSet }) => isSet);
  const distinct = listDistinct(withValue.length > 0 ? withValue : answers.slice(0, 1));
  const isEvaluated = distinct.some(({ hasTemplate }) => hasTemplate);
  const notes = notesText(
    distinct.flatMap((answer) => answer.notes),
    isEvaluated,
    subject,
  );
  const [first] = distinct;
  if (first !== undefined && distinct.length === 1) return { value: first.answer, notes };
  const plays = distinct.flatMap(({ task }) => (task.play ? describePlay(task.play.play) : []));
  const message = `the plays disagree about the result of \`${path}\`: ${plays.join(', ')}`;
  const help = '`explain` with the same arguments shows the result in each';
  return { value: fail({ message, help }), notes };
}

interface TaskAnswer extends EvaluatedValue {
  readonly task: Task;
  readonly answer: Result<Node, NoValue>;
  readonly isSet: boolean;
  readonly hasTemplate: boolean;
}

function askTask(task: Task, shown: ResolvedInventory, path: string, reveals: boolean): TaskAnswer {
  const { evaluator, scope } = task;
  const host = task.viewWhole();
  let own: (EvaluatedValue & { readonly hasTemplate: boolean }) | undefined;
  const evaluate = (node: Node, keys: readonly string[]): Node | undefined => {
    const result = evaluateValue(evaluator, scope, { node, path: keys }, reveals);
    own = { ...result, hasTemplate: !isSensitive(node) && containsTemplate(node) };
    return result.value;
  };
  const answer = lookUpValue(host, shown.inventory, path, { reveals, evaluate });
  const { value, obstacles = [], notes = [], hasTemplate = false } = own ?? {};
  const isSet = own !== undefined || lookUpValue(host, shown.inventory, path, true).ok;
  return {
    task,
    answer,
    value: answer.ok ? answer.value : value,
    obstacles,
    notes,
    isSet,
    hasTemplate,
  };
}

/** `hosts --evaluate`: the hosts that match, with the results of the templates that are shown. */
export async function evaluateShownHosts(
  subject: Subject,
  request: HostsEvaluation,
): Promise<Outcome<readonly ResolvedHost[]> & { readonly notes: string }> {
  const { inventory, shown, play } = subject;
  const { hosts, diagnostics, notes, isEvaluated } = await withTasks(
    inventory,
    shown,
    play,
    (listTasks) => evaluateHosts(listTasks, shown, request),
  );
  return {
    value: hosts,
    diagnostics,
    notes: notesText(notes, isEvaluated, subject),
  };
}

const maxNotes = 20;

function notesText(
  notes: readonly ResultNote[],
  isEvaluated: boolean,
  { play, warnings = [] }: Subject,
): string {
  const isOfInventory = isEvaluated && play.playbooks.length === 0;
  const isRepeated = (note: ResultNote): boolean =>
    warnings.some(
      ({ message, span }) =>
        message === note.text || (note.kind === 'unread-file' && note.subject === span.source.name),
    );
  const distinct = distinctNotes([...notes.filter(isOldCoreNote), ...notes]).filter(
    (note) => !isRepeated(note),
  );
  return [
    ...(isOfInventory
      ? ["evaluated with the inventory's values; add --playbook for those of a play"]
      : []),
    ...distinct.slice(0, maxNotes).map(({ text }) => text),
    ...(distinct.length > maxNotes ? [`and ${distinct.length - maxNotes} more notes`] : []),
  ]
    .map((note) => `inventory-script: ${escapeControls(note)}\n`)
    .join('');
}
