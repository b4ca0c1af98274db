/**
 * `hosts [PATTERN]`: lists hosts selected by Ansible patterns, tags, services and conditions on
 * their variables. The exit code is 1 if no hosts match.
 */
import { hasErrors } from '../../base/diagnostics/diagnostic.js';
import type { HostList } from '../../query/hosts/host-facts.js';
import { faultOfColumn, listHosts } from '../../query/hosts/host-lists.js';
import type { System } from '../../base/platform/system.js';
import { isMisplaced, MisplacedInventory, Misuse } from '../arguments/misuse.js';
import { terminalWidth, type CommandResult } from '../terminal/output.js';
import { notAppliedText, besideValuesText } from '../terminal/beside-values.js';
import { failure } from '../terminal/report-failure.js';
import { writeOutput } from '../files/write-output.js';
import { defineCommand } from '../arguments/define-command.js';
import { disabledFlag, flags, formatFlag, printsByFormat, selected, selection } from '../flags.js';
import { originOf } from '../files/derived-file.js';
import { listUnmerged, withOpenInventory } from '../inventory/with-inventory.js';
import { readPlayFlags, playbooksFlag, evaluateFlag } from '../inventory/play-flags.js';
import { detectOrdinary, ordinaryFlags } from '../inventory/ordinary-flags.js';
import { sortDiagnostics } from '../../ansible/layers/open-inventory.js';
import { disabledHostsText, hostNamesText } from '../../query/hosts/hosts-names.js';
import { listMistakes } from '../../base/diagnostics/likely-mistakes.js';
import { listUnknownGroups } from '../ansible/unknown-values.js';
import {
  chooseHosts,
  omissionWarnings,
  ordinaryColumns,
  usesValues,
  type FilteredHosts,
  type HostsOptions,
  type HostsRequest,
} from '../hosts/choose-hosts.js';
import { runHostsAcross } from '../hosts/hosts-across.js';
import { suggestRecursive, withRecursiveHint } from '../inventory/suggest-recursive.js';
import { acrossFlag } from '../several/targets.js';

export const hostsCommand = defineCommand({
  name: 'hosts',
  workload: 'analysis',
  mergesInventories: true,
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
        'columns of a table or CSV: host, address, port, user, connection, tags, groups, services, disabled, environment, vars.PATH',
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
        'environment',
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
    ...acrossFlag,
    output: flags.output,
    force: flags.force,
  },
  examples: [
    "inventory-script hosts 'web:!old' --where 'cpus > 8' --format table",
    'inventory-script hosts --format csv --columns host,address,vars.rack',
    'inventory-script hosts --recursive web --columns host,vars.app_version',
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
    const context = options.recursive ? given : detectOrdinary(given, { ...options, searches });
    const { system } = context;
    const request = {
      ...context,
      ...selected(options),
      strict: options.strict,
      format: options.format,
    };
    const hostsOptions = {
      ...options,
      pattern: options.PATTERN,
      variables: options.vars,
      play: readPlayFlags(system, options, context.ordinary !== undefined),
    };
    checkOptions(hostsOptions);
    if (isMisplaced(system, request, options.PATTERN))
      throw new MisplacedInventory(options.PATTERN);
    if (options.recursive) return runHostsAcross(request, hostsOptions);
    if (options.columns.includes('environment'))
      throw new Misuse('the column `environment` requires --recursive');
    return runHosts(system, request, hostsOptions);
  },
});

async function runHosts(
  system: System,
  request: HostsRequest,
  options: HostsOptions,
): Promise<CommandResult> {
  return await withOpenInventory(system, request, async ({ value: inventory, diagnostics }) => {
    const matches = await chooseHosts(system, inventory, request, options);
    const allDiagnostics = sortDiagnostics(inventory, [...diagnostics, ...matches.diagnostics]);
    if (hasErrors(allDiagnostics)) {
      const result = failure(system, allDiagnostics, request.colour);
      return withRecursiveHint(system, request, result, allDiagnostics);
    }
    const { text, omissions } = render(matches, request, options);
    const warnings = [...matches.warnings, ...omissionWarnings(omissions, matches.resolved)];
    const noMatchMessage =
      matches.hosts.length === 0 && matches.isFiltered ? 'inventory-script: no hosts match\n' : '';
    const lacksName = warnings.some(({ code }) => code === 'ansible/no-match');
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
      noMatchMessage +
      (noMatchMessage !== '' && lacksName ? suggestRecursive(system, request) : '');
    return await writeOutput(
      system,
      { ...options, colour: request.colour, origin: originOf(inventory, matches.hosts) },
      { exitCode: noMatchMessage === '' ? 0 : 1, stdout: text, stderr },
    );
  });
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
    columns: ordinary && columns.length === 0 ? ordinaryColumns : columns,
    port: port === undefined ? undefined : Number(port),
    variables,
    width: output === undefined ? terminalWidth('stdout') : undefined,
  });
}
