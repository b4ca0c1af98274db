/**
 * `hosts --recursive`: the hosts of all environments in one list. Each environment applies the pattern and the filters
 * on its own, but a name needs to exist in only one of them.
 * Loads late: most runs are about one inventory.
 */
import { isMissingValue } from '../../analysis/answer-model/missing-values.js';
import { sortDiagnostics } from '../../ansible/layers/open-inventory.js';
import { diagnostic, hasErrors, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { listMistakes } from '../../base/diagnostics/likely-mistakes.js';
import { nowhere } from '../../base/source/source.js';
import { someNames } from '../../base/text/some-names.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { checkSelection, everything, type Selection } from '../../inventory/resolve/select.js';
import { listHostsAcross } from '../../query/hosts/environment-lists.js';
import { listUnknownGroups } from '../ansible/unknown-values.js';
import type { Context } from '../arguments/context.js';
import { originOf } from '../files/derived-file.js';
import { writeOutput } from '../files/write-output.js';
import { listUnmerged } from '../inventory/with-inventory.js';
import { mergeFindings, withUnread, type Findings } from '../several/across-result.js';
import {
  openEnvironments,
  type EnvironmentFlagValues,
  type Environments,
  type OpenEnvironment,
} from '../several/open-environments.js';
import { besideValuesText } from '../terminal/beside-values.js';
import { terminalWidth, type CommandResult } from '../terminal/output.js';
import { failure } from '../terminal/report-failure.js';
import {
  chooseHosts,
  omissionWarnings,
  ordinaryColumns,
  usesValues,
  type FilteredHosts,
  type HostsOptions,
  type HostsRequest,
} from './choose-hosts.js';

/** The hosts of one environment, and the messages about them. */
interface Chosen extends FilteredHosts, Findings {
  readonly environment: OpenEnvironment;
}

const kinds = ['hosts', 'tags', 'services'] as const;

export async function runHostsAcross(
  request: Context & HostsRequest,
  options: HostsOptions & EnvironmentFlagValues,
): Promise<CommandResult> {
  const { system, colour } = request;
  const opened = await openEnvironments(request, options);
  const unknown = reportUnknownNames(opened.read, request);
  if (opened.read.length === 0 || unknown.length > 0)
    return withUnread(request, opened, failure(system, unknown, colour));
  const all: Chosen[] = [];
  for (const environment of opened.read) {
    const selection = narrowSelection(environment, request);
    if (selection !== undefined)
      all.push(await choose(environment, { ...request, ...selection }, options));
  }
  const chosen = all.filter(({ diagnostics }) => !hasErrors(diagnostics));
  const environments = withFailed(opened, all);
  if (chosen.length === 0 && all.length > 0)
    return withUnread(request, environments, failure(system, [], colour));
  const { text, warnings } = render(chosen, environments, request, options);
  const isEmpty = chosen.every(({ hosts, isFiltered }) => hosts.length === 0 && isFiltered);
  const result = withUnread(request, environments, {
    exitCode: isEmpty ? 1 : 0,
    stdout: text,
    stderr:
      besideValuesText(
        system,
        [...mergeFindings(withoutPartialMisses(chosen)), ...warnings],
        colour,
      ) +
      [...new Set(chosen.map(({ notes }) => notes))].join('') +
      (isEmpty ? 'inventory-script: no hosts match\n' : ''),
  });
  // A list that lacks an environment must not replace a complete one.
  if (environments.errors.length > 0 && options.output !== undefined && options.output !== '-')
    return { ...result, stdout: '' };
  const files = chosen.flatMap(
    ({ environment, hosts }) => originOf(environment.inventory, hosts).files,
  );
  return await writeOutput(
    system,
    { ...options, colour, origin: { files } },
    { ...result, stdout: text },
  );
}

async function choose(
  environment: OpenEnvironment,
  request: Context & HostsRequest,
  options: HostsOptions,
): Promise<Chosen> {
  const { name, inventory, play } = environment;
  const ofLoading = environment.diagnostics.filter(
    (finding) => !inventory.unreadSources.includes(finding),
  );
  const matches = await chooseHosts(request.system, inventory, request, { ...options, play });
  const sorted = sortDiagnostics(inventory, [...ofLoading, ...matches.diagnostics]);
  const ofValues = usesValues(request, options) ? ofLoading : listUnmerged(inventory);
  const diagnostics = hasErrors(sorted)
    ? sorted.filter(({ severity }) => severity === 'error')
    : [
        ...listMistakes(sorted),
        ...[...ofValues, ...listUnknownGroups(sorted)].filter(isMissingValue),
        ...matches.warnings,
      ];
  return { ...matches, name, environment, diagnostics };
}

/** Counts the environments with errors among those that were not read. */
function withFailed(opened: Environments, all: readonly Chosen[]): Environments {
  const failed = all.filter(({ diagnostics }) => hasErrors(diagnostics));
  const errors = mergeFindings(all).filter(({ severity }) => severity === 'error');
  const unread = failed.map(({ name, diagnostics }) => ({
    name,
    reason: diagnostics[0]?.message ?? '',
    partly: false,
    skipped: false,
  }));
  return {
    ...opened,
    unread: [...opened.unread, ...unread],
    errors: [...opened.errors, ...errors],
  };
}

function render(
  chosen: readonly Chosen[],
  { unread }: Environments,
  { format }: HostsRequest,
  { columns, port, variables, disabled, output }: HostsOptions,
): { readonly text: string; readonly warnings: readonly Diagnostic[] } {
  const hasOrdinary = chosen.some(({ environment }) => environment.inventory.format !== 'typed');
  const { text, omissions } = listHostsAcross(chosen, {
    format,
    columns: hasOrdinary && columns.length === 0 ? ordinaryColumns : columns,
    port: port === undefined ? undefined : Number(port),
    variables,
    disabled,
    unread,
    width: output === undefined ? terminalWidth('stdout') : undefined,
  });
  const warnings = chosen.flatMap(({ hosts, resolved }) => {
    const listed = new Set(hosts);
    return omissionWarnings(
      omissions.filter(({ host }) => listed.has(host)),
      resolved,
    );
  });
  return { text, warnings };
}

/**
 * A warning that a part of a pattern matches nothing, or that no host has a variable of the condition, points to a typo.
 * It is kept only if no environment has that name.
 */
function withoutPartialMisses(all: readonly Chosen[]): readonly Findings[] {
  const lacksVariable = ({ code, message }: Diagnostic): boolean =>
    code === 'resolve/condition-skipped' && message.endsWith(' is undefined');
  const isNeverDefined = all.every(
    ({ resolved, diagnostics }) => resolved.hosts.length === 0 || diagnostics.some(lacksVariable),
  );
  const placeOf = ({ code, span }: Diagnostic): string =>
    `${code} ${span.source.path}:${span.start}`;
  const places = all.map(({ diagnostics }) => new Set(diagnostics.map(placeOf)));
  const isKept = (warning: Diagnostic): boolean => {
    if (lacksVariable(warning)) return isNeverDefined;
    return (
      warning.code !== 'ansible/no-match' || places.every((warned) => warned.has(placeOf(warning)))
    );
  };
  return all.map(({ name, diagnostics }) => ({ name, diagnostics: diagnostics.filter(isKept) }));
}

/** The selection with only the names that the environment has. Undefined if it can select no host there. */
function narrowSelection(environment: OpenEnvironment, wanted: Selection): Selection | undefined {
  const [hosts = [], tags = [], services = []] = kinds.map((kind) =>
    wanted[kind].filter((name) => findUnknown(environment, kind, name) === undefined),
  );
  const lacksHosts =
    wanted.hosts.length + wanted.tags.length > 0 && hosts.length + tags.length === 0;
  const lacksServices = wanted.services.length > 0 && services.length === 0;
  return lacksHosts || lacksServices ? undefined : { hosts, tags, services };
}

/** One error for each selected name that no environment has. */
function reportUnknownNames(
  environments: readonly OpenEnvironment[],
  wanted: Selection,
): readonly Diagnostic[] {
  const where = someNames(environments.map(({ name }) => name));
  return kinds.flatMap((kind) =>
    wanted[kind].flatMap((name) => {
      const errors = environments.flatMap((each) => findUnknown(each, kind, name) ?? []);
      const [first] = errors;
      if (first === undefined || errors.length < environments.length) return [];
      const { help } = errors.find((error) => error.help !== undefined) ?? first;
      return diagnostic(first.code, nowhere, `${first.message} in ${where}`, { help });
    }),
  );
}

function findUnknown(
  environment: OpenEnvironment,
  kind: keyof Selection,
  name: string,
): Diagnostic | undefined {
  return checkSelection({ ...everything, [kind]: [name] }, modelOf(environment)).find(
    ({ code }) => code === 'resolve/unknown-selection',
  );
}

/** A typed inventory that stands alone need not be resolved for this. */
function modelOf({ inventory }: OpenEnvironment): Inventory {
  const { loaded, merged } = inventory;
  return loaded && !merged ? loaded.inventory : inventory.select(everything).value.inventory;
}
