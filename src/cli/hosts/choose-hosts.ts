/** Applies the pattern, the selection and the condition of `hosts` to one inventory. */
import { readBack, type ReadInventory } from '../../ansible/output/read-back.js';
import {
  diagnostic,
  hasErrors,
  type Diagnostic,
  type Outcome,
} from '../../base/diagnostics/diagnostic.js';
import type { HostOmission } from '../../query/hosts/host-facts.js';
import type { HostListFormat } from '../../query/hosts/host-lists.js';
import { hostDescriber } from '../../inventory/resolve/host-list.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { everything, type Selection } from '../../inventory/resolve/select.js';
import { hostsWhere } from '../../inventory/resolve/where.js';
import type { System } from '../../base/platform/system.js';
import { pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import type { CommandRequest } from '../arguments/context.js';
import { findRivals } from '../inventory/with-inventory.js';
import { withInventoryName } from '../inventory/suggest-host.js';
import { limitPatterns, argumentSource } from '../inventory/limit-patterns.js';
import { matchPatterns } from '../inventory/match-patterns.js';
import { evaluateShownHosts } from '../inventory/evaluate-templates.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsNamed, type PlaybookOptions } from '../../analysis/traces/named-plays.js';
import { findAsked, findUsed } from '../../query/hosts/used-variables.js';
import { once } from '../../base/data/memo.js';
import { isDisabled } from '../../inventory/model/disabled-hosts.js';
import type { Subject } from '../../analysis/answers/ask-variable.js';

/** The hosts that `hosts` lists, and the output format. */
export interface HostsRequest extends CommandRequest, Selection {
  readonly strict: boolean;
  readonly format: 'names' | HostListFormat;
}

/** The options of `hosts` in addition to the inventory and a selection. */
export interface HostsOptions {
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

/** The default columns for an ordinary inventory, which has no tags or services. */
export const ordinaryColumns: readonly string[] = ['host', 'address', 'groups'];

export function usesValues({ format }: HostsRequest, { where }: HostsOptions): boolean {
  return where !== undefined || format !== 'names';
}

export interface FilteredHosts {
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
export async function chooseHosts(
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
    const matched = collect(matchPatterns(resolved, pattern, limits));
    names = matched.filter((name) => byName.has(name));
  }
  const hosts = names
    .flatMap((name) => byName.get(name) ?? [])
    .filter(({ host }) => !options.disabled || isDisabled(host))
    .filter(({ services }) => request.services.length === 0 || services.length > 0);
  let shown: ResolvedInventory = { ...resolved, hosts };
  if (isValid && usesValues(request, options)) {
    const used = findAsked({ ...options, format: request.format });
    pushAll(diagnostics, findRivals(inventory, shown, { ...options.play, used }));
    shown = collect(await viewAsNamed(inventory, shown, options.play, findUsed(options)));
  }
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

/** Creates one warning for each reason why hosts were omitted. */
export function omissionWarnings(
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
