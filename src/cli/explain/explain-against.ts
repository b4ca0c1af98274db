/**
 * `explain HOST [PATH] --against OTHER`. A difference does not change the exit code.
 * Loads late: only this form of `explain` needs it.
 */
import { openExplainedProject, type PlaybookOptions } from '../../analysis/traces/named-plays.js';
import { sortDiagnostics, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { addIfImplicit } from '../../ansible/ordinary/implicit-localhost.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import {
  hasErrors,
  withoutRepeats,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import { isVerbose } from '../../base/platform/verbosity.js';
import { safeName } from '../../inventory/model/safe-name.js';
import { everything } from '../../inventory/resolve/select.js';
import { compareHosts } from '../../query/against/compare-hosts.js';
import { mayHave } from '../../query/against/compare-variables.js';
import { comparisonData } from '../../query/against/comparison-json.js';
import { comparisonText } from '../../query/against/comparison-text.js';
import type { ComparedHost, Focus, HostComparison, Pair } from '../../query/against/model.js';
import { readHosts } from '../../query/against/read-hosts.js';
import { explanationToJson } from '../../query/explain/explain-text.js';
import { describeNoPlaybooks, describeUnreadPlaybooks } from '../../query/explain/no-playbooks.js';
import { summarizePlays } from '../../query/explain/summarize-plays.js';
import type { Context } from '../arguments/context.js';
import { withHostHelp, withInventoryName } from '../inventory/suggest-host.js';
import { notAppliedText } from '../terminal/beside-values.js';
import { openTerminal } from '../terminal/open-terminal.js';
import type { CommandResult } from '../terminal/output.js';
import { failure, withMistakes } from '../terminal/report-failure.js';
import { keysOf, unknownPath } from './explain-host.js';

/** A host that the user has named, and the inventory in which to look for it. */
export interface NamedHost {
  readonly host: string;
  /** Set with `--recursive`. */
  readonly environment: string | undefined;
  readonly inventory: OpenInventory;
  /** Those of loading. */
  readonly diagnostics: readonly Diagnostic[];
  readonly play: PlaybookOptions;
}

export interface AgainstRequest {
  readonly path: string | undefined;
  readonly json: boolean;
}

/** As in `explain HOST`, hosts with errors are still compared, and the errors are printed too. */
export async function runExplainAgainst(
  context: Context,
  named: Pair<NamedHost>,
  request: AgainstRequest,
): Promise<CommandResult> {
  const { system, colour } = context;
  const { value: hosts, diagnostics } = await readNamed(named, request.path === undefined);
  if (hosts === undefined) return failure(system, diagnostics, colour);
  const focus = findFocus(hosts, request.path);
  if (focus === undefined) {
    const all = [...diagnostics, reportUnknownPath(hosts, request.path ?? '')];
    const { stderr } = failure(system, all, colour);
    return {
      exitCode: 1,
      stdout: '',
      stderr: notAppliedText(system, warningsIn(all), colour) + stderr,
    };
  }
  const stdout = render(context, request, compareHosts(hosts, focus), named[0]);
  const result: CommandResult = hasErrors(diagnostics)
    ? { ...failure(system, diagnostics, colour), stdout }
    : { exitCode: 0, stdout, stderr: notAppliedText(system, diagnostics, colour) };
  return withMistakes(system, result, diagnostics, colour);
}

function warningsIn(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  return diagnostics.filter(({ severity }) => severity !== 'error');
}

/** The value is undefined if a host does not exist. */
async function readNamed(
  named: Pair<NamedHost>,
  withRuns: boolean,
): Promise<Outcome<Pair<ComparedHost> | undefined>> {
  const compared = new Map<NamedHost, ComparedHost | undefined>();
  let diagnostics: readonly Diagnostic[] = [];
  const byInventory = groupedBy(named, ({ inventory, host }) => addIfImplicit(inventory, host));
  for (const [inventory, together] of byInventory) {
    const [{ environment, play, diagnostics: ofLoading }] = together;
    const selected = inventory.select({ ...everything, hosts: together.map(({ host }) => host) });
    const shown = selected.value;
    if (shown.hosts.length < together.length)
      return { value: undefined, diagnostics: together.flatMap(reportIfUnknown) };
    const read = await readHosts({ inventory, shown, play }, environment, withRuns);
    for (const each of together)
      compared.set(
        each,
        read.value.find(({ name }) => name === each.host),
      );
    diagnostics = [
      ...diagnostics,
      ...sortDiagnostics(inventory, [...ofLoading, ...selected.diagnostics]),
      ...read.diagnostics,
    ];
  }
  const [first, second] = named.map((each) => compared.get(each));
  return { value: first && second && [first, second], diagnostics: withoutRepeats(diagnostics) };
}

function reportIfUnknown({ host, inventory, diagnostics }: NamedHost): readonly Diagnostic[] {
  const selected = inventory.select({ ...everything, hosts: [host] });
  if (selected.value.hosts.length > 0) return [];
  // A source that was not read may have the host.
  if (inventory.unreadSources.length > 0) return diagnostics;
  const errors = sortDiagnostics(inventory, [...diagnostics, ...selected.diagnostics]);
  return withHostHelp(withInventoryName(errors, inventory), inventory, host);
}

/** Undefined if neither host has the path. A variable wins over the words for groups. */
function findFocus(hosts: Pair<ComparedHost>, path: string | undefined): Focus | undefined {
  if (path === undefined) return { kind: 'all' };
  const isVariable = (name: string): boolean => hosts.some(({ variables }) => variables.has(name));
  if (['tags', 'services', 'group_names'].includes(path) && !isVariable(path))
    return { kind: 'groups' };
  const asked = keysOf([...hosts[0].layers, ...hosts[1].layers], path);
  if (asked === undefined) return undefined;
  const [name, ...below] = asked;
  if (name === undefined) return { kind: 'variables', keys: [] };
  const keys = [isVariable(name) ? name : safeName(name), ...below];
  return hosts.some((host) => mayHave(host, keys)) ? { kind: 'variables', keys } : undefined;
}

function reportUnknownPath([first, second]: Pair<ComparedHost>, path: string): Diagnostic {
  return {
    ...unknownPath(first.name, path, [...first.layers, ...second.layers]),
    message: `neither \`${first.name}\` nor \`${second.name}\` has a variable \`${path}\` in the inventory`,
  };
}

function render(
  { system, colour }: Context,
  { json }: AgainstRequest,
  comparison: HostComparison,
  { inventory, play }: NamedHost,
): string {
  const project = openExplainedProject(inventory, play);
  const notes = [
    summarizePlays(comparison.effects),
    ...(comparison.focus.kind === 'all'
      ? [describeNoPlaybooks(project, inventory), describeUnreadPlaybooks(project)]
      : []),
  ];
  if (json)
    return explanationToJson(
      notes.reduce((all, { data }) => ({ ...all, ...data }), comparisonData(comparison)),
    );
  const layout = { terminal: openTerminal(system, colour), isVerbose: isVerbose(system) };
  return comparisonText(comparison, layout) + notes.map(({ text }) => text).join('');
}
