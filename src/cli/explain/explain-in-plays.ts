/**
 * The part of `explain HOST [PATH]` that reads the playbooks. Without `--playbook`, the inventory
 * gives the answer, and plays only add to it.
 * Loads late: only `explain` needs it.
 */
import { explainLeaves, type Leaf } from '../../ansible/layers/fold.js';
import { layersOf } from '../../ansible/layers/host-layers.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsNamed, type PlaybookOptions } from '../../ansible/playbooks/named-plays.js';
import { openPlays, openProjectOf } from '../../ansible/playbooks/open-plays.js';
import { findFileSetters } from '../../ansible/playbooks/unread-setters.js';
import type { Outcome } from '../../base/diagnostics/diagnostic.js';
import { isNowhere, type Span } from '../../base/source/source.js';
import { pathText } from '../../base/text/path-text.js';
import { escapeControls } from '../../base/text/terminal.js';
import { variableName } from '../../inventory/model/safe-name.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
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
import { nodeText } from '../../tools/query/explain/explain-text.js';
import { summarizePlays } from '../../tools/query/explain/summarize-plays.js';
import { viewAsPlayDecrypted } from '../../ansible/layers/play-view.js';
import type { Project } from '../../ansible/playbooks/model.js';
import type { Layer } from '../../inventory/resolve/layer.js';

export interface PlayAddition {
  /** The host whose values are the answer. */
  readonly answerView: Outcome<ResolvedInventory>;
  readonly text: string;
  readonly data: object;
  /** True if the named plays disagree, so that `text` is the whole answer. */
  readonly isDisputed?: boolean;
}

/** `withoutFiles` has one host. `keys` are empty to explain all its variables, and undefined if they are not about one. */
export async function explainInPlays(
  inventory: OpenInventory,
  withoutFiles: ResolvedInventory,
  keys: readonly string[] | undefined,
  options: PlaybookOptions,
): Promise<PlayAddition> {
  const { playbooks, openKeyring } = options;
  const [[host], [key] = []] = [withoutFiles.hosts, keys];
  const isNamed = playbooks.length > 0;
  if (host === undefined || keys === undefined || (isNamed && key === undefined))
    return { answerView: await viewAsNamed(inventory, withoutFiles, options), text: '', data: {} };
  const project = openProjectOf(inventory, isNamed ? { playbooks, services: [] } : {});
  const own = isNamed ? undefined : await viewAsPlayDecrypted(inventory, withoutFiles, options);
  if (key === undefined && own !== undefined) {
    const plays = openPlays(project, inventory, withoutFiles);
    return {
      answerView: own,
      ...(await plays.withDecrypted(openKeyring, () => summarizePlays(plays, own.value))),
    };
  }
  const name = variableName(key ?? '', withoutFiles.inventory.ansible);
  const plays = openPlays(project, inventory, withoutFiles, [name]);
  const explanation = await plays.withDecrypted(openKeyring, () =>
    explainPlays(plays, { host, keys, name }),
  );
  const answers = explanation.results.filter(
    ({ scopes, leaves }) => hasValue(leaves) && scopes.some(({ use }) => use === undefined),
  );
  const [first] = answers;
  const isDisputed =
    isNamed && answers.some(({ leaves }) => !haveSameValue(leaves, first?.leaves ?? []));
  const answerView =
    own ?? (await viewAnswer(inventory, withoutFiles, { project, answer: first }, options));
  const layers = answerView.value.hosts.flatMap((seen) => layersOf(seen, withoutFiles.inventory));
  const shown = isDisputed ? [] : explainLeaves(layers, keys);
  const report: PlaysReport = {
    ...(shown.length > 0 ? explanation : withUnreadValues(explanation)),
    host: host.host.name,
    keys,
    shown,
    elsewhere:
      shown.length > 0 || isDisputed
        ? []
        : omitListed(findFileSetters(project, name, host.host.name), explanation, layers),
    isCertain: (play) => plays.appliesTo(play, host.host.name) === 'yes',
  };
  const head = isDisputed ? `${escapeControls(pathText(keys))} differs between the plays\n` : '';
  return { answerView, text: head + playsText(report), data: playsData(report), isDisputed };
}

function hasValue(leaves: readonly Leaf[]): boolean {
  return leaves.some(({ outcome }) => outcome !== 'nothing');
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
  const shown = [...results, ...others].flatMap(({ view, possible }) => [
    ...view.value.hosts
      .flatMap((host) => layersOf(host, view.value.inventory))
      .map(({ vars }) => vars),
    ...possible.keys(),
  ]);
  const texts = new Set(
    [...shown, ...layers.map(({ vars }) => vars)].map(({ source }) => source.text),
  );
  return spans.filter(({ source }) => !texts.has(source.text));
}

/** The other variables of the play are read only if the answer may need them. */
async function viewAnswer(
  inventory: OpenInventory,
  withoutFiles: ResolvedInventory,
  { project, answer }: { readonly project: Project; readonly answer: PlayResult | undefined },
  options: PlaybookOptions,
): Promise<Outcome<ResolvedInventory>> {
  const scope = answer?.scopes.find(({ use }) => use === undefined);
  if (answer === undefined || scope === undefined) {
    const { value, diagnostics } = await viewAsNamed(inventory, withoutFiles, options, () => false);
    return {
      value,
      diagnostics: diagnostics.filter(({ span }) => !isNowhere(span)),
    };
  }
  const isTemplate = answer.leaves.some(
    ({ value }) => value !== undefined && /\{[{%]/.test(nodeText(value)),
  );
  if (!isTemplate && answer.scopes[0] === scope) return answer.view;
  const plays = openPlays(project, inventory, withoutFiles);
  return await plays.withDecrypted(options.openKeyring, () =>
    plays.view(scope, withoutFiles.hosts),
  );
}
