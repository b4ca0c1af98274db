/**
 * The selected hosts in all output formats of `hosts` except plain names.
 * Loads late: only `hosts` with a format needs it.
 */
import type { ReadInventory } from '../../ansible/output/read-back.js';
import type { ResolvedHost, ResolvedInventory } from '../../inventory/resolve/resolve.js';
import { nearest } from '../../base/text/suggest.js';
import { factsReader, type HostList, type HostFacts, type HostOmission } from './host-facts.js';
import { hostsCsv } from './hosts-csv.js';
import { hostsFile } from './hosts-file.js';
import { hostsJson } from './hosts-json.js';
import { prometheusTargets } from './hosts-prometheus.js';
import { sshConfigHeader, sshEntries } from './hosts-ssh-config.js';
import { columnNames, columnReader, hostsTable } from './hosts-table.js';
import type { UnreadEnvironment } from '../explain/explain-json.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { someNames } from '../../base/text/some-names.js';

export type HostListFormat = 'json' | 'table' | 'csv' | 'ssh-config' | 'hosts-file' | 'prometheus';

/** The selected hosts of one inventory. */
export interface SelectedHosts {
  /** The name of the environment, in a list of several. */
  readonly name?: string;
  readonly resolved: ResolvedInventory;
  /** The inventory as Ansible reads it. */
  readonly read: () => ReadInventory;
  /** Resolves all hosts, for jump hosts that are not selected. */
  readonly resolveAll: () => ResolvedInventory;
  /** In the order in which they are printed. */
  readonly hosts: readonly ResolvedHost[];
}

export interface HostListLayout {
  readonly format: HostListFormat;
  readonly columns: readonly string[];
  readonly port: number | undefined;
  readonly variables: boolean;
  /** The width of the terminal; undefined if the output is not a terminal. */
  readonly width: number | undefined;
  /** Given for a list of several environments. */
  readonly unread?: readonly UnreadEnvironment[];
}

export function listHosts(request: SelectedHosts & HostListLayout): HostList {
  return formatHosts([request], request);
}

/** Prints the hosts of one or more inventories as one list. */
export function formatHosts(
  selections: readonly SelectedHosts[],
  { format, columns, port, variables, width, unread }: HostListLayout,
): HostList {
  const inventories = selections.map(({ name, resolved, read, resolveAll, hosts }) => ({
    facts: hosts.map(factsReader(resolved, read, name)),
    resolveAll,
  }));
  const hosts = inventories.flatMap(({ facts }) => facts);
  const required = unread ? ['environment'] : [];
  switch (format) {
    case 'json':
      return { text: hostsJson(hosts, variables, unread), omissions: [] };
    case 'table':
      return { text: hostsTable(hosts, columns, width, required), omissions: [] };
    case 'csv':
      return { text: hostsCsv(hosts, columns, required), omissions: [] };
    case 'prometheus':
      return prometheusTargets(hosts, port);
    case 'hosts-file': {
      const { distinct, omissions } = dropNamesakes(hosts, (host) => {
        const address = host.connection('address');
        return address.kind === 'text' ? address.text : undefined;
      });
      const list = hostsFile(distinct);
      return { text: list.text, omissions: [...omissions, ...list.omissions] };
    }
    case 'ssh-config': {
      const lists = inventories.map(({ facts, resolveAll }) => sshEntries(facts, resolveAll));
      const entries = new Map(lists.flatMap((list) => [...list.entries]));
      const { distinct, omissions } = dropNamesakes(hosts, (host) => entries.get(host));
      return {
        text: sshConfigHeader + distinct.map((host) => entries.get(host) ?? '').join(''),
        omissions: [...omissions, ...lists.flatMap((list) => list.omissions)],
      };
    }
  }
}

/**
 * An ssh configuration and `/etc/hosts` find a host by its name alone. So of the hosts that have the same name in several
 * environments, one is kept if all have the same entry, and else none, since the name could lead to the wrong machine.
 * `entryOf` gives undefined for a host that the format cannot express.
 */
function dropNamesakes(
  hosts: readonly HostFacts[],
  entryOf: (host: HostFacts) => string | undefined,
): { readonly distinct: readonly HostFacts[]; readonly omissions: readonly HostOmission[] } {
  const distinct: HostFacts[] = [];
  const omissions: HostOmission[] = [];
  for (const namesakes of groupedBy(hosts, ({ name }) => name).values()) {
    const [first, ...others] = namesakes;
    if (others.every((host) => entryOf(host) === entryOf(first))) distinct.push(first);
    else {
      const names = someNames(namesakes.map(({ environment = '' }) => environment));
      const explanation = `omitted: the same name needs different entries for ${names}`;
      omissions.push({ host: first.resolved, explanation });
    }
  }
  return { distinct, omissions };
}

/** The error for an invalid column name; undefined for a valid one. */
export function faultOfColumn(name: string): string | undefined {
  if (columnReader(name) !== undefined) return undefined;
  const suggestion = nearest(name, columnNames);
  return `unknown column \`${name}\`: expected ${columnNames.join(', ')} or vars.PATH${suggestion === undefined ? '' : `; did you mean \`${suggestion}\`?`}`;
}
