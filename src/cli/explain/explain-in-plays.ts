/**
 * The part of `explain HOST [PATH]` that reads the playbooks. Without `--playbook`, the inventory
 * gives the answer, and plays only add to it.
 * The line that no playbook was found is left out for a typed inventory that stands alone, without
 * `ansible.cfg`, `site.yml`, `roles/` or `playbooks/`.
 * Loads late: only `explain` needs it.
 */
import type { Addition } from '../../query/explain/explain-json.js';
import type { Answer } from '../../analysis/answer-model/model.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Keys } from '../../analysis/answers/origins.js';
import type { Leaf } from '../../ansible/layers/fold.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import {
  type PlaybookOptions,
  openExplainedProject,
  viewAsNamed,
} from '../../analysis/traces/named-plays.js';
import { type PlaysReport, describeResult, sortAnswers } from '../../query/explain/plays-report.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import { type Span, isNowhere } from '../../base/source/source.js';
import { type Subject, askVariable, listGroupsOf } from '../../analysis/answers/ask-variable.js';
import { agree, isDisagreement } from '../../analysis/answer-model/agree.js';
import { describeNoPlaybooks, describeUnreadPlaybooks } from '../../query/explain/no-playbooks.js';
import { explainText } from '../../query/explain/explain-text.js';
import { findDefinitions, findSetFor } from '../../analysis/search/definitions.js';
import { findPlayEffects } from '../../analysis/answers/play-effects.js';
import { findPreferredAliases } from '../../analysis/answers/preferred-aliases.js';
import { aliasData, aliasLines } from '../../query/explain/alias-text.js';
import { droppedLines } from '../../query/explain/dropped-rows.js';
import { escapeControls } from '../../base/text/terminal.js';
import { hasValue } from '../../query/explain/list-values.js';
import { headlineOf, shortAnswer, type Explanation } from '../../query/explain/short-answer.js';
import { playsData, playsText } from '../../query/explain/explain-plays-text.js';
import { summarizePlays } from '../../query/explain/summarize-plays.js';
import { variableName } from '../../inventory/model/safe-name.js';
import { viewAsPlayDecrypted } from '../../ansible/layers/play-view.js';

export interface PlayAddition extends Addition {
  /** The host, with the variables files that count for the answer. */
  readonly shown: ResolvedInventory;
  /** Set for one variable: its answer in the inventory, or in the named plays outside their roles. */
  readonly leaves?: readonly Leaf[] | undefined;
  readonly warnings: readonly Diagnostic[];
  /** Set for one variable. */
  readonly report?: PlaysReport;
  /** True if the plays add anything about that variable. */
  readonly hasNews?: boolean;
}

/** `withoutFiles` has one host. `keys` are empty to explain all its variables, and undefined if they are not about one. */
export async function explainInPlays(
  inventory: OpenInventory,
  withoutFiles: ResolvedInventory,
  keys: readonly string[] | undefined,
  play: PlaybookOptions,
): Promise<PlayAddition> {
  const [name, ...below] = keys ?? [];
  const subject = { inventory, shown: withoutFiles, play };
  const isNamed = play.playbooks.length > 0;
  if (withoutFiles.hosts.length === 0 || keys === undefined || (isNamed && name === undefined)) {
    const { value, diagnostics } = await viewAsNamed(inventory, withoutFiles, play);
    return { shown: value, warnings: diagnostics, text: '', data: {} };
  }
  const addition =
    name === undefined
      ? await explainAll(subject)
      : await explainVariable(subject, [name, ...below]);
  const project = openExplainedProject(inventory, play);
  const notes = [
    addition,
    describeNoPlaybooks(project, inventory),
    ...(name === undefined ? [describeUnreadPlaybooks(project)] : []),
  ];
  return {
    ...addition,
    text: notes.map(({ text }) => text).join(''),
    data: notes.reduce((all, { data }) => ({ ...all, ...data }), {}),
  };
}

/** The text about one variable. With `isVerbose`, all details follow the first line. */
export function answerText(explanation: Explanation, isVerbose: boolean): string {
  if (!isVerbose) return shortAnswer(explanation);
  const { leaves, context, report } = explanation;
  const [head, own] = [headlineOf(explanation), explainText(leaves, true, context)];
  const notes = [...droppedLines(explanation.dropped), ...aliasLines(report)].map(
    (line) => `${escapeControls(line)}\n`,
  );
  return (
    (own.startsWith(head) ? '' : head) + own + notes.join('') + (report ? playsText(report) : '')
  );
}

/** Whether a file of the project sets a variable. */
export function isSetInProject(
  inventory: OpenInventory,
  name: string,
  options: PlaybookOptions,
): boolean {
  return findDefinitions(openExplainedProject(inventory, options), name).definitions.some(
    ({ isComputed }) => isComputed !== true,
  );
}

async function explainAll({ inventory, shown: listed, play }: Subject): Promise<PlayAddition> {
  const { value: shown, diagnostics } = await viewAsPlayDecrypted(inventory, listed, play);
  const effects = await findPlayEffects({ inventory, shown, play });
  return { shown, warnings: diagnostics, ...summarizePlays(effects) };
}

async function explainVariable(listed: Subject, keys: Keys): Promise<PlayAddition> {
  const { inventory, play } = listed;
  const { at, shown, warnings, answer, isDisputed } = await findHead(listed, keys);
  const subject = { inventory, shown, play };
  const answers = await askVariable(subject, keys, { at: 'readers', evaluates: true });
  const [evaluated] =
    !isDisputed && answers.some(({ result }) => result)
      ? await askVariable(subject, keys, { at, evaluates: true, readsFew: true }).then(withValue)
      : [];
  const head = answer && !isDisputed ? answer : { leaves: [], written: undefined };
  const project = openExplainedProject(inventory, play);
  const host = shown.hosts[0]?.host.name ?? '';
  const name = variableName(keys[0], shown.inventory.ansible);
  const report: PlaysReport = {
    ...sortAnswers(answers, head.leaves.length > 0),
    host,
    groups: listGroupsOf(subject, host),
    keys,
    head,
    headResult: evaluated?.result && describeResult(evaluated.result),
    isDisputed,
    aliases: await findPreferredAliases(subject, name),
    project,
    gaps: [...new Set([...project.gaps, ...answers.flatMap(({ gaps }) => gaps)])],
    elsewhere:
      head.leaves.length > 0 || isDisputed
        ? []
        : omitListed(findSetFor(project, name, host), [...answers, ...(answer ? [answer] : [])]),
  };
  return {
    shown,
    leaves: head.leaves,
    warnings,
    text: '',
    data: { ...aliasData(report), ...playsData(report) },
    report,
    hasNews: playsText(report) !== '' || report.aliases.length > 0,
  };
}

/** The explanation above the plays. */
interface Head extends Pick<PlayAddition, 'shown' | 'warnings'> {
  readonly at: 'inventory' | 'starts';
  readonly answer: Answer | undefined;
  readonly isDisputed: boolean;
}

/** With named playbooks, it is what `get` answers: the value outside the roles of each play that has one. */
async function findHead(listed: Subject, keys: Keys): Promise<Head> {
  const { inventory, play } = listed;
  const isNamed = play.playbooks.length > 0;
  const starts = isNamed ? withValue(await askVariable(listed, keys, { at: 'starts' })) : [];
  const [first] = starts;
  if (first !== undefined) {
    const isDisputed = isDisagreement(agree(starts));
    return {
      at: 'starts',
      shown: listed.shown,
      warnings: first.warnings,
      answer: first,
      isDisputed,
    };
  }
  const view = await viewAsNamed(inventory, listed.shown, play, { isUsed: () => false });
  const [answer] = await askVariable({ ...listed, shown: view.value }, keys, { at: 'inventory' });
  const warnings = view.diagnostics.filter(({ span }) => !isNamed || !isNowhere(span));
  return { at: 'inventory', shown: view.value, warnings, answer, isDisputed: false };
}

function withValue(answers: readonly Answer[]): readonly Answer[] {
  return answers.filter(({ leaves }) => hasValue(leaves));
}

/** Leaves out the files that an answer has taken into account. */
function omitListed(spans: readonly Span[], answers: readonly Answer[]): readonly Span[] {
  const sources = answers.flatMap((one) => [
    ...one.sources,
    ...one.possible.map(({ span }) => span.source),
  ]);
  const texts = new Set(sources.map(({ text }) => text));
  return spans.filter(({ source }) => !texts.has(source.text));
}
