/**
 * The hosts of several environments in all output formats of `hosts`.
 * An ssh configuration and `/etc/hosts` find a host by its name alone, so they cannot have two that share it.
 * Loads late: only `hosts --recursive` needs it.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { tableText } from '../../base/text/columns.js';
import { someNames } from '../../base/text/some-names.js';
import type { UnreadEnvironment } from '../explain/explain-json.js';
import { factsReader, type HostFacts, type HostList, type HostOmission } from './host-facts.js';
import { type HostListFormat, type HostListRequest, listRecords } from './host-lists.js';
import { hostsFile } from './hosts-file.js';
import { disabledRow } from './hosts-names.js';
import { sshConfigText, sshEntries } from './hosts-ssh-config.js';

interface EnvironmentHosts extends Pick<
  HostListRequest,
  'resolved' | 'read' | 'resolveAll' | 'hosts'
> {
  readonly name: string;
}

interface Layout extends Pick<HostListRequest, 'columns' | 'port' | 'variables' | 'width'> {
  readonly format: HostListFormat | 'names';
  /** True to add the reason to the name of a disabled host. */
  readonly disabled: boolean;
  readonly unread: readonly UnreadEnvironment[];
}

export function listHostsAcross(
  environments: readonly EnvironmentHosts[],
  layout: Layout,
): HostList {
  const { format, disabled } = layout;
  if (format === 'names') {
    const rows = environments.flatMap(({ name, hosts }) =>
      hosts.map((host) => [name, ...(disabled ? disabledRow(host) : [host.host.name])]),
    );
    return { text: tableText(rows), omissions: [] };
  }
  const listFacts = ({ name, resolved, read, hosts }: EnvironmentHosts): readonly HostFacts[] =>
    hosts.map(factsReader(resolved, read)).map((facts) => ({ ...facts, environment: name }));
  if (format === 'ssh-config')
    return sshConfigAcross(environments.map((each) => ({ ...each, facts: listFacts(each) })));
  const facts = environments.flatMap(listFacts);
  return format === 'hosts-file' ? hostsFileAcross(facts) : listRecords(format, facts, layout);
}

function hostsFileAcross(hosts: readonly HostFacts[]): HostList {
  const { distinct, omissions } = dropNamesakes(hosts, (host) => {
    const address = host.connection('address');
    return address.kind === 'text' ? address.text : undefined;
  });
  const list = hostsFile(distinct);
  return { text: list.text, omissions: [...omissions, ...list.omissions] };
}

function sshConfigAcross(
  environments: readonly (EnvironmentHosts & { readonly facts: readonly HostFacts[] })[],
): HostList {
  const lists = environments.map(({ facts, resolveAll }) => sshEntries(facts, resolveAll));
  const entries = new Map(lists.flatMap((list) => [...list.entries]));
  const hosts = environments.flatMap(({ facts }) => facts);
  const { distinct, omissions } = dropNamesakes(hosts, (host) => entries.get(host));
  return {
    text: sshConfigText(distinct.flatMap((host) => entries.get(host) ?? [])),
    omissions: [...omissions, ...lists.flatMap((list) => list.omissions)],
  };
}

/**
 * Of hosts with the same name, one is kept if all have the same entry, and else none, since the name could lead to the
 * wrong machine. `entryOf` gives undefined for a host that the format cannot express.
 */
function dropNamesakes(
  hosts: readonly HostFacts[],
  entryOf: (host: HostFacts) => string | undefined,
): { readonly distinct: readonly HostFacts[]; readonly omissions: readonly HostOmission[] } {
  const distinct: HostFacts[] = [];
  const omissions: HostOmission[] = [];
  for (const namesakes of groupedBy(hosts, ({ name }) => name).values()) {
    const [first] = namesakes;
    if (namesakes.every((host) => entryOf(host) === entryOf(first))) distinct.push(first);
    else {
      const names = someNames(namesakes.map(({ environment = '' }) => environment));
      const explanation = `omitted: the same name needs different entries for ${names}`;
      omissions.push({ host: first.resolved, explanation });
    }
  }
  return { distinct, omissions };
}
