/**
 * The part of `explain HOST [PATH]` that reads the playbooks. Without `--playbook`, the inventory
 * gives the answer, and plays only add to it.
 * The line that no playbook was found is left out for a typed inventory that stands alone, without
 * `ansible.cfg`, `site.yml`, `roles/` or `playbooks/`.
 * Loads late: only `explain` needs it.
 */
import { explainLeaves, type Leaf } from '../../ansible/layers/fold.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import {
  openExplainedProject,
  openNamedPlays,
  viewAsNamed,
  type PlaybookOptions,
} from '../../ansible/analysis/plays/named-plays.js';
import type { Plays } from '../../ansible/analysis/plays/open-plays.js';
import { asAgreeing } from '../../ansible/analysis/plays/agreeing-plays.js';
import type { Step } from '../../ansible/analysis/plays/steps.js';
import { askPlays, type VariableInScope } from '../../ansible/analysis/plays/variable-in-plays.js';
import { containsTemplate } from '../../ansible/templates/convert-value.js';
import { evaluateReads, type Subject } from '../inventory/evaluate-templates.js';
import { explainText } from '../../tools/query/explain/explain-text.js';
import {
  headlineOf,
  shortAnswer,
  type Explanation,
} from '../../tools/query/explain/short-answer.js';
import { findDefinitions, findSetFor } from '../../ansible/analysis/definitions.js';
import type { Diagnostic, Outcome } from '../../base/diagnostics/diagnostic.js';
import { isNowhere, type Span } from '../../base/source/source.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import {
  playsData,
  playsText,
  type PlaysReport,
} from '../../tools/query/explain/explain-plays-text.js';
import {
  explainPlays,
  haveSameValue,
  type PlayResult,
  type PlaysExplanation,
} from '../../tools/query/explain/explain-plays.js';
import {
  describeNoPlaybooks,
  describeUnreadPlaybooks,
} from '../../tools/query/explain/no-playbooks.js';
import { summarizePlays } from '../../tools/query/explain/summarize-plays.js';
import { viewAsPlayDecrypted } from '../../ansible/layers/play-view.js';
import type { Layer } from '../../inventory/resolve/layer.js';

export interface PlayAddition {
  /** The answer, if a named play gives it. Otherwise it is in the layers of `view`. */
  readonly leaves?: readonly Leaf[] | undefined;
  /** The host with all its values. With `leaves`, call it only if more than these is needed. */
  readonly view: () => Promise<ResolvedInventory>;
  readonly warnings: readonly Diagnostic[];
  /** What follows the answer in any case. */
  readonly text: string;
  readonly data: object;
  /** Set for one variable. */
  readonly report?: PlaysReport;
  /** True if the plays add anything about that variable. */
  readonly hasNews?: boolean;
}

type Answer = Pick<PlayAddition, 'leaves' | 'view' | 'warnings'>;

/** `withoutFiles` has one host. `keys` are empty to explain all its variables, and undefined if they are not about one. */
export async function explainInPlays(
  inventory: OpenInventory,
  withoutFiles: ResolvedInventory,
  keys: readonly string[] | undefined,
  options: PlaybookOptions,
): Promise<PlayAddition> {
  const { playbooks, openKeyring } = options;
  const [host] = withoutFiles.hosts;
  const isNamed = playbooks.length > 0;
  if (host === undefined || keys === undefined || (isNamed && keys.length === 0))
    return { ...toAnswer(await viewAsNamed(inventory, withoutFiles, options)), text: '', data: {} };
  const plays = openNamedPlays(inventory, withoutFiles, options);
  const own = isNamed ? undefined : await viewAsPlayDecrypted(inventory, withoutFiles, options);
  const addition =
    own !== undefined && keys.length === 0
      ? {
          ...toAnswer(own),
          ...(await plays.withDecrypted(openKeyring, () => summarizePlays(plays, own.value))),
        }
      : await explainVariable(plays, { withoutFiles, host, keys, own }, options);
  const notes = [
    addition,
    describeNoPlaybooks(plays.project, inventory),
    ...(keys.length === 0 ? [describeUnreadPlaybooks(plays.project)] : []),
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
  return (own.startsWith(head) ? '' : head) + own + (report ? playsText(report) : '');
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

function toAnswer({ value, diagnostics }: Outcome<ResolvedInventory>): Answer {
  return { view: () => Promise.resolve(value), warnings: diagnostics };
}

interface Question {
  readonly withoutFiles: ResolvedInventory;
  readonly host: ResolvedHost;
  readonly keys: readonly string[];
  /** The host without any play. Undefined if named playbooks give the answer. */
  readonly own: Outcome<ResolvedInventory> | undefined;
}

async function explainVariable(
  plays: Plays,
  { withoutFiles, host, keys, own }: Question,
  options: PlaybookOptions,
): Promise<PlayAddition> {
  const { explanation, answers } = await plays.withDecrypted(options.openKeyring, () => ({
    explanation: explainPlays(plays, host, keys),
    answers: own === undefined ? listAnswers(plays, host, keys) : [],
  }));
  const [first] = answers;
  const isDisputed = answers.some(({ leaves }) => !haveSameValue(leaves, first?.leaves ?? []));
  const answer = own ? toAnswer(own) : await findNamedAnswer(plays, withoutFiles, first, options);
  const view = answer.leaves === undefined ? await answer.view() : undefined;
  const layers = view?.hosts.flatMap((seen) => layersOf(seen, view.inventory)) ?? [];
  const shown = isDisputed ? [] : (answer.leaves ?? explainLeaves(layers, keys));
  const name = plays.nameInAnsible(keys[0] ?? '');
  const listed = shown.length > 0 ? explanation : withUnreadValues(explanation);
  const subject = async (): Promise<Subject> => ({
    inventory: plays.inventory,
    shown: view ?? (await answer.view()),
    play: options,
  });
  const report: PlaysReport = {
    ...listed,
    results: listed.results.some(hasReadTemplate)
      ? await evaluateReads(await subject(), {
          keys,
          results: listed.results,
          head: isDisputed ? undefined : first?.scope,
        })
      : listed.results,
    host: host.host.name,
    groups: plays.listGroups(host.host.name),
    keys,
    shown,
    isDisputed,
    project: plays.project,
    elsewhere:
      shown.length > 0 || isDisputed
        ? []
        : omitListed(findSetFor(plays.project, name, host.host.name), explanation, layers),
    isCertain: (play) => plays.appliesTo(play, host.host.name) === 'yes',
  };
  return {
    ...answer,
    text: '',
    data: playsData(report),
    report,
    hasNews: playsText(report) !== '',
  };
}

function hasReadTemplate({ leaves, reads }: PlayResult): boolean {
  return (
    reads.length > 0 && leaves.some(({ value }) => value !== undefined && containsTemplate(value))
  );
}

interface PlayAnswer extends VariableInScope {
  readonly scope: Step;
}

/** What `get` answers with: the value outside the roles of each play that has one. */
function listAnswers(
  plays: Plays,
  host: ResolvedHost,
  keys: readonly string[],
): readonly PlayAnswer[] {
  const { see } = askPlays(plays, host, keys, asAgreeing);
  return plays
    .listStarts(host.host.name)
    .map((scope) => ({ ...see(scope), scope }))
    .filter(({ leaves }) => leaves.some(({ outcome }) => outcome !== 'nothing'));
}

/** If the host has no value and no play reads one, the values that plays have are all there is to show. */
function withUnreadValues(explanation: PlaysExplanation): PlaysExplanation {
  const { results, others } = explanation;
  const isSet = ({ leaves, possible }: PlayResult): boolean => leaves.length + possible.size > 0;
  if (results.length > 0) return explanation;
  return {
    ...explanation,
    results: others.filter(isSet),
    others: others.filter((result) => !isSet(result)),
  };
}

function omitListed(
  spans: readonly Span[],
  { results, others }: PlaysExplanation,
  layers: readonly Layer[],
): readonly Span[] {
  const shown = [...results, ...others].flatMap(({ first, possible }) => [
    ...first.sources,
    ...[...possible.values()].map(({ span }) => span.source),
  ]);
  const texts = new Set(
    [...shown, ...layers.map(({ vars }) => vars.source)].map(({ text }) => text),
  );
  return spans.filter(({ source }) => !texts.has(source.text));
}

/** The other variables of the play are read only if the answer may need them. */
async function findNamedAnswer(
  plays: Plays,
  withoutFiles: ResolvedInventory,
  result: PlayAnswer | undefined,
  options: PlaybookOptions,
): Promise<Answer> {
  if (result === undefined) {
    const { value, diagnostics } = await viewAsNamed(plays.inventory, withoutFiles, options, {
      isUsed: () => false,
    });
    return toAnswer({ value, diagnostics: diagnostics.filter(({ span }) => !isNowhere(span)) });
  }
  const { leaves, warnings, scope } = result;
  const viewWhole = (): Promise<Outcome<ResolvedInventory>> =>
    plays.withDecrypted(options.openKeyring, () =>
      asAgreeing(plays).view(scope, withoutFiles.hosts),
    );
  return { leaves, warnings, view: async () => (await viewWhole()).value };
}
