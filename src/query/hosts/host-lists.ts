/**
 * The selected hosts in all output formats of `hosts` except plain names.
 * Loads late: only `hosts` with a format needs it.
 */
import type { ReadInventory } from '../../ansible/output/read-back.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { nearest } from '../../base/text/suggest.js';
import { factsReader, type HostList, type HostFacts } from './host-facts.js';
import { hostsCsv } from './hosts-csv.js';
import { hostsFile } from './hosts-file.js';
import { hostsJson } from './hosts-json.js';
import { prometheusTargets } from './hosts-prometheus.js';
import { sshConfig } from './hosts-ssh-config.js';
import { columnNames, columnReader, hostsTable } from './hosts-table.js';
import type { UnreadEnvironment } from '../explain/explain-json.js';

export type HostListFormat = 'json' | 'table' | 'csv' | 'ssh-config' | 'hosts-file' | 'prometheus';

export interface HostListRequest {
  readonly format: HostListFormat;
  readonly resolved: ResolvedInventory;
  /** The inventory as Ansible reads it. */
  readonly read: () => ReadInventory;
  /** Resolves all hosts, for jump hosts that are not selected. */
  readonly resolveAll: () => ResolvedInventory;
  /** The selected hosts, in order. */
  readonly hosts: readonly ResolvedHost[];
  readonly columns: readonly string[];
  readonly port: number | undefined;
  readonly variables: boolean;
  /** The width of the terminal; undefined if the output is not a terminal. */
  readonly width: number | undefined;
}

export function listHosts(request: HostListRequest): HostList {
  const { format, resolved, read, resolveAll, hosts } = request;
  const facts = hosts.map(factsReader(resolved, read));
  if (format === 'ssh-config') return sshConfig(facts, resolveAll);
  return format === 'hosts-file' ? hostsFile(facts) : listRecords(format, facts, request);
}

/** The formats in which two hosts may have the same name. `unread` is given for a list of several environments. */
export function listRecords(
  format: Exclude<HostListFormat, 'ssh-config' | 'hosts-file'>,
  facts: readonly HostFacts[],
  {
    columns,
    port,
    variables,
    width,
    unread,
  }: Pick<HostListRequest, 'columns' | 'port' | 'variables' | 'width'> & {
    readonly unread?: readonly UnreadEnvironment[];
  },
): HostList {
  const required = unread ? ['environment'] : [];
  switch (format) {
    case 'json':
      return { text: hostsJson(facts, variables, unread), omissions: [] };
    case 'table':
      return { text: hostsTable(facts, columns, width, required), omissions: [] };
    case 'csv':
      return { text: hostsCsv(facts, columns, required), omissions: [] };
    case 'prometheus':
      return prometheusTargets(facts, port);
  }
}

/** The error for an invalid column name; undefined for a valid one. */
export function faultOfColumn(name: string): string | undefined {
  if (columnReader(name) !== undefined) return undefined;
  const suggestion = nearest(name, columnNames);
  return `unknown column \`${name}\`: expected ${columnNames.join(', ')} or vars.PATH${suggestion === undefined ? '' : `; did you mean \`${suggestion}\`?`}`;
}
