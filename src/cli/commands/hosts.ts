/**
 * `hosts [PATTERN]`: lists hosts selected by Ansible patterns, tags, services and conditions on
 * their variables. The exit code is 1 if no hosts match.
 */
import { readBack, type ReadInventory } from '../../ansible/output/read-back.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import type { HostList, HostOmission } from '../../query/hosts/host-facts.js';
import { faultOfColumn, listHosts, type HostListFormat } from '../../query/hosts/host-lists.js';
import { hostDescriber } from '../../inventory/resolve/host-list.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { everything, type Selection } from '../../inventory/resolve/select.js';
import { hostsWhere } from '../../inventory/resolve/where.js';
import type { System } from '../../base/platform/system.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { CommandRequest } from '../arguments/context.js';
import { isMisplaced, MisplacedInventory, Misuse } from '../arguments/misuse.js';
import { withInventoryName } from '../inventory/suggest-host.js';
import { limitPatterns, argumentSource } from '../inventory/limit-patterns.js';
import { matchPatterns } from '../inventory/match-patterns.js';
import { terminalWidth, type CommandResult } from '../terminal/output.js';
import { notAppliedText, besideValuesText } from '../terminal/beside-values.js';
import { failure } from '../terminal/report-failure.js';
import { writeOutput } from '../files/write-output.js';
import { evaluateShownHosts } from '../inventory/evaluate-templates.js';
import { defineCommand } from '../arguments/define-command.js';
import { disabledFlag, flags, formatFlag, printsByFormat, selected, selection } from '../flags.js';
import { originOf } from '../files/derived-file.js';
import { listUnmerged, withOpenInventory } from '../inventory/with-inventory.js';
import { readPlayFlags, playbooksFlag, evaluateFlag } from '../inventory/play-flags.js';
import { detectOrdinary, ordinaryFlags } from '../inventory/ordinary-flags.js';
import { sortDiagnostics, type OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsNamed, type PlaybookOptions } from '../../analysis/questions/plays/named-plays.js';
import { findUsed } from '../../query/hosts/used-variables.js';
import { once } from '../../base/data/memo.js';
import { isDisabled } from '../../inventory/model/disabled-hosts.js';
import { disabledHostsText, hostNamesText } from '../../query/hosts/hosts-names.js';
import type { Subject } from '../../analysis/questions/answers/ask-variable.js';
import { listMistakes } from '../../base/diagnostics/likely-mistakes.js';
import { listUnknownGroups } from '../ansible/unknown-values.js';

export const hostsCommand = defineCommand({
  name: 'hosts',
  workload: 'analysis',
  summary: 'list hosts by pattern, tag, service or variables, in one of several formats',
  operands: {
    PATTERN: {
      description:
        'an Ansible host pattern: web:&site_a:!old, web*, ~web[0-9]+, web[0:2]; defaults to all',
      isOptional: true,
      offers: 'pattern',
      names: 'a host pattern',
    },
  },
  flags: {
    limit: {
      kind: 'text',
      short: 'l',
      value: 'PATTERN',
      description: 'further restrict to an Ansible host pattern; @FILE reads one pattern per line',
      offers: 'pattern',
    },
    where: {
      kind: 'text',
      value: 'EXPRESSION',
      description: 'only hosts where this expression is true (same syntax as `ansible.groups`)',
    },
    ...selection,
    service: { ...selection.service, description: 'only hosts with this service' },
    strict: {
      kind: 'boolean',
      description: 'fail if the expression cannot be evaluated on a host',
    },
    format: formatFlag('names', 'json', 'table', 'csv', 'ssh-config', 'hosts-file', 'prometheus'),
    columns: {
      kind: 'names',
      value: 'NAMES',
      formats: ['table', 'csv'],
      description:
        'columns of a table or CSV: host, address, port, user, connection, tags, groups, services, disabled, vars.PATH',
      offers: [
        'host',
        'address',
        'port',
        'user',
        'connection',
        'tags',
        'groups',
        'services',
        'disabled',
      ],
    },
    port: {
      kind: 'text',
      value: 'PORT',
      formats: ['prometheus'],
      description: 'the port of all Prometheus targets',
    },
    vars: {
      kind: 'boolean',
      formats: ['json'],
      description: 'include the merged variables of each host',
    },
    ...evaluateFlag,
    ...playbooksFlag,
    disabled: { kind: 'boolean', description: 'only the disabled hosts, with their reasons' },
    ...disabledFlag,
    ...ordinaryFlags,
    output: flags.output,
    force: flags.force,
  },
  examples: [
    "inventory-script hosts 'web:!old' --where 'cpus > 8' --format table",
    'inventory-script hosts --format csv --columns host,address,vars.rack',
  ],
  prints: printsByFormat({
    json: 'json',
    prometheus: 'json',
    csv: 'verbatim',
    'ssh-config': 'verbatim',
    'hosts-file': 'verbatim',
  }),
  run(given, options) {
    const searches = options.output === undefined;
    const context = detectOrdinary(given, { ...options, searches });
    return runHosts(
      context.system,
      {
        ...context,
        ...selected(options),
        strict: options.strict,
        format: options.format,
      },
      {
        ...options,
        pattern: options.PATTERN,
        variables: options.vars,
        play: readPlayFlags(context.system, options, context.ordinary !== undefined),
      },
    );
  },
});

/** The hosts that `hosts` lists, and the output format. */
interface HostsRequest extends CommandRequest, Selection {
  readonly strict: boolean;
  readonly format: 'names' | HostListFormat;
}

/** The options of `hosts` in addition to the inventory and a selection. */
interface HostsOptions {
  readonly pattern: string | undefined;
  readonly limit: string | undefined;
  readonly where: string | undefined;
  readonly disabled: boolean;
  readonly columns: readonly string[];
  readonly port: string | undefined;
  readonly variables: boolean;
  readonly evaluate: boolean;
  readonly output: string | undefined;
  readonly force: boolean;
  readonly play: PlaybookOptions;
}

async function runHosts(
  system: System,
  request: HostsRequest,
  options: HostsOptions,
): Promise<CommandResult> {
  checkOptions(options);
  const { pattern } = options;
  if (isMisplaced(system, request, pattern)) throw new MisplacedInventory(pattern);
  return await withOpenInventory(system, request, async ({ value: inventory, diagnostics }) => {
    const matches = await chooseHosts(system, inventory, request, options);
    const allDiagnostics = sortDiagnostics(inventory, [...diagnostics, ...matches.diagnostics]);
    if (hasErrors(allDiagnostics))
      return failure(
        system,
        allDiagnostics.filter((diagnostic) => diagnostic.severity === 'error'),
        request.colour,
      );
    const { text, omissions } = render(matches, request, options);
    const warnings = [...matches.warnings, ...omissionWarnings(omissions, matches.resolved)];
    const noMatchMessage =
      matches.hosts.length === 0 && matches.isFiltered ? 'inventory-script: no hosts match\n' : '';
    const stderr =
      besideValuesText(system, listMistakes(allDiagnostics), request.colour) +
      notAppliedText(
        system,
        [
          ...(usesValues(request, options) ? diagnostics : listUnmerged(inventory)),
          ...listUnknownGroups(allDiagnostics),
        ],
        request.colour,
      ) +
      besideValuesText(system, warnings, request.colour) +
      matches.notes +
      noMatchMessage;
    return await writeOutput(
      system,
      { ...options, colour: request.colour, origin: originOf(inventory, matches.hosts) },
      { exitCode: noMatchMessage === '' ? 0 : 1, stdout: text, stderr },
    );
  });
}

function usesValues({ format }: HostsRequest, { where }: HostsOptions): boolean {
  return where !== undefined || format !== 'names';
}

function checkOptions({ columns, port, where }: HostsOptions): void {
  if (where?.trim() === '') throw new Misuse('--where requires an expression, got an empty string');
  if (port !== undefined && !(/^\d{1,5}$/.test(port) && Number(port) >= 1 && Number(port) <= 65535))
    throw new Misuse(`--port expects a number from 1 to 65535, got ${JSON.stringify(port)}`);
  for (const column of columns) {
    const fault = faultOfColumn(column);
    if (fault !== undefined) throw new Misuse(fault);
  }
}

interface FilteredHosts {
  readonly resolved: ResolvedInventory;
  /** In the order of the pattern. */
  readonly hosts: readonly ResolvedHost[];
  /** Returns the inventory as Ansible would read it. */
  readonly read: () => ReadInventory;
  readonly resolveAll: () => ResolvedInventory;
  /** True if there is a filter, so that the result may be empty. */
  readonly isFiltered: boolean;
  readonly diagnostics: readonly Diagnostic[];
  /** Warnings about the filters. */
  readonly warnings: readonly Diagnostic[];
  /** About the results of templates. */
  readonly notes: string;
}

/** With a pattern, all hosts must resolve; otherwise only the selected ones. */
async function chooseHosts(
  system: System,
  inventory: OpenInventory,
  request: HostsRequest,
  options: HostsOptions,
): Promise<FilteredHosts> {
  const { pattern, limit, where } = options;
  const selection = { hosts: request.hosts, tags: request.tags, services: request.services };
  const selected = inventory.select(selection);
  const hasPattern = pattern !== undefined || limit !== undefined;
  const selectsAll = request.hosts.length + request.tags.length + request.services.length === 0;
  const fullOutcome = selectsAll || !hasPattern ? selected : inventory.select(everything);
  const resolved = fullOutcome.value;
  const diagnostics = [
    ...withInventoryName(selected.diagnostics, inventory),
    ...(fullOutcome === selected ? [] : fullOutcome.diagnostics),
  ];
  const warnings: Diagnostic[] = [];
  const isValid = inventory.isSound && !hasErrors(diagnostics);
  const collect = <T>(outcome: Outcome<T>): T => {
    for (const diagnostic of outcome.diagnostics)
      (diagnostic.severity === 'error' ? diagnostics : warnings).push(diagnostic);
    return outcome.value;
  };
  const byName = new Map(selected.value.hosts.map((host) => [host.host.name, host]));
  let names: readonly string[] = [...byName.keys()];
  if (hasPattern && isValid) {
    const limits = limit === undefined ? [] : limitPatterns(system, limit, diagnostics);
    const matched = collect(matchPatterns(inventory, resolved, pattern, limits));
    names = matched.filter((name) => byName.has(name));
  }
  const hosts = names
    .flatMap((name) => byName.get(name) ?? [])
    .filter(({ host }) => !options.disabled || isDisabled(host))
    .filter(({ services }) => request.services.length === 0 || services.length > 0);
  let shown: ResolvedInventory = { ...resolved, hosts };
  if (isValid && usesValues(request, options))
    shown = collect(await viewAsNamed(inventory, shown, options.play, findUsed(options)));
  const subject = { inventory, shown, play: options.play };
  const filtered =
    isValid && !hasErrors(diagnostics)
      ? await applyValues(subject, request, options, warnings)
      : { value: shown.hosts, diagnostics: [] };
  return {
    resolved: shown,
    hosts: collect(filtered),
    notes: filtered.notes ?? '',
    read: once(() => readBack(resolved)),
    resolveAll: () => (selectsAll || hasPattern ? resolved : inventory.select(everything).value),
    isFiltered: hasPattern || !selectsAll || where !== undefined || options.disabled,
    diagnostics,
    warnings,
  };
}

/** Applies `--where` and `--evaluate`. */
async function applyValues(
  subject: Subject,
  request: HostsRequest,
  options: HostsOptions,
  warnings: readonly Diagnostic[],
): Promise<Outcome<readonly ResolvedHost[]> & { readonly notes?: string }> {
  const where = options.where === undefined ? undefined : argumentSource('--where', options.where);
  const strict = subject.shown.inventory.ansible.strict || request.strict;
  if (options.evaluate && usesValues(request, options))
    return await evaluateShownHosts(subject, { ...options, ...request, where, strict }, warnings);
  return where === undefined
    ? { value: subject.shown.hosts, diagnostics: [] }
    : hostsWhere(subject.shown, where, strict);
}

function render(
  { resolved, read, resolveAll, hosts }: FilteredHosts,
  { format, ordinary }: HostsRequest,
  { columns, port, variables, output, disabled }: HostsOptions,
): HostList {
  if (format === 'names')
    return { text: (disabled ? disabledHostsText : hostNamesText)(hosts), omissions: [] };
  return listHosts({
    format,
    resolved,
    read,
    resolveAll,
    hosts,
    columns: ordinary && columns.length === 0 ? ['host', 'address', 'groups'] : columns,
    port: port === undefined ? undefined : Number(port),
    variables,
    width: output === undefined ? terminalWidth('stdout') : undefined,
  });
}

/** Creates one warning for each reason why hosts were omitted. */
function omissionWarnings(
  omissions: readonly HostOmission[],
  { inventory }: ResolvedInventory,
): readonly Diagnostic[] {
  const describeHosts = hostDescriber(inventory.hosts);
  return [...groupedBy(omissions, ({ explanation }) => explanation)].map(([explanation, entries]) =>
    diagnostic(
      'report/omitted',
      entries[0].host.host.definition.name,
      `${describeHosts(entries.map((entry) => entry.host.host.name))} ${entries.length === 1 ? 'is' : 'are'} ${explanation}`,
    ),
  );
}
