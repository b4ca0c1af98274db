/**
 * Finds the hosts that each amendment names. `amends: true` takes a written host, and `amends: SOURCE`
 * a host of that source. A written host that is missing is an error. A source can lose a host at any
 * time, so that is only a warning, unless the host is still there under another name, or may be and was disabled.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo } from '../../base/data/memo.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { asLikelyMistake } from '../../base/diagnostics/likely-mistakes.js';
import { counted } from '../../base/text/counted.js';
import { unknownNameHelp, writeText } from '../../formats/yaml/advice.js';
import { expandAddresses, hasAddressRange } from '../model/build-hosts.js';
import { describeRecord, type HostSources, type SourceEntry } from '../model/host-source.js';
import type { Host, HostDefinition } from '../model/inventory.js';
import { hasFields } from '../model/transport.js';
import { adviseOnLostHost, expandName } from '../patterns/named-hosts.js';
import { renamedHostFinder } from './renamed-hosts.js';

/** A host is only reported as missing if all hosts of its kind are known. */
export interface KnownHosts {
  readonly hasAllWritten: boolean;
  readonly completeSources: ReadonlySet<string>;
  readonly hostSources?: HostSources | undefined;
}

/** Maps each amended host to its amendments, in reading order. */
export function matchAmendments(
  hosts: readonly Host[],
  amendments: readonly HostDefinition[],
  { hasAllWritten, completeSources, hostSources }: KnownHosts,
): Outcome<ReadonlyMap<Host, readonly HostDefinition[]>> {
  const byName = new Map<string, Host>();
  for (const host of hosts) byName.set(host.name, host);
  const byHost = new Map<Host, HostDefinition[]>();
  const diagnostics: Diagnostic[] = [];
  const losses: Absence[] = [];
  // An entry with `each` gives one amendment for each record.
  for (const [entry, definitions] of groupedBy(amendments, (amendment) => amendment.entry)) {
    const sourceName = entry.amends?.value;
    const missing: MissingHost[] = [];
    for (const definition of definitions)
      for (const [name, amendment] of expandAmendment(definition, diagnostics)) {
        const host = byName.get(name);
        if (host === undefined || host.definition.record?.hostSource.name !== sourceName)
          missing.push({ name, amendment });
        else memo(byHost, host, () => []).push(amendment);
      }
    const [first] = missing;
    if (first === undefined) continue;
    const absence = { entry, first, missing, hosts: byName };
    if (sourceName === undefined && hasAllWritten) diagnostics.push(reportUnwritten(absence));
    if (sourceName !== undefined && completeSources.has(sourceName)) losses.push(absence);
  }
  const findRenamed = renamedHostFinder(hosts, hostSources?.renames);
  for (const absence of losses) {
    const listDeprived = ({ name, amendment }: MissingHost): readonly Host[] => {
      const namesake = byName.get(name);
      const isOfSource = ({ definition }: Host): boolean =>
        definition.record?.hostSource.name === absence.entry.amends?.value;
      return (namesake ? [namesake] : findRenamed(name).filter(isOfSource)).filter((host) =>
        isDeprived(host, amendment, byHost.get(host) ?? []),
      );
    };
    const loss = reportLoss(absence, listDeprived);
    diagnostics.push(
      !loss.mistake && mayBeBack(absence, hostSources) ? asLikelyMistake(loss) : loss,
    );
  }
  return { value: byHost, diagnostics };
}

/** Whether the host that `lost` was meant for lacks its effect. The records of a joined source often fit no host. */
function isDeprived(host: Host, lost: HostDefinition, applied: readonly HostDefinition[]): boolean {
  if ([host.definition, ...applied].some(disables)) return false;
  return disables(lost) || (lost.record === undefined && applied.length === 0);
}

function disables({ disabled }: HostDefinition): boolean {
  return (disabled?.value ?? false) !== false;
}

/**
 * Whether a disabled host may be back under another name. A file has no earlier snapshot that could tell. A range,
 * or the records of a joined source, often name more hosts than there are, and do not count.
 */
function mayBeBack(
  { entry, first: { name, amendment }, hosts }: Absence,
  hostSources: HostSources | undefined,
): boolean {
  const source = hostSources?.sources.find(
    ({ hostSource }) => hostSource.name === entry.amends?.value,
  );
  const isNamed = amendment.record === undefined && amendment.name.name === name;
  return (
    source?.hostSource.directFile !== undefined &&
    isNamed &&
    disables(amendment) &&
    !hosts.has(name)
  );
}

/** Pairs each name of a range with the amendment for it, which has that host's own address. */
function expandAmendment(
  amendment: HostDefinition,
  diagnostics: Diagnostic[],
): readonly (readonly [string, HostDefinition])[] {
  const names = expandName(amendment.name, diagnostics);
  // Several hosts of a source may get one address, such as that of a gateway.
  const hasOwnAddresses =
    names.length > 0 && (amendment.entry?.amends === undefined || hasAddressRange(amendment));
  const addresses = hasOwnAddresses
    ? expandAddresses(amendment, names.length, diagnostics)
    : undefined;
  return names.map((name, index) => [name, withAddress(amendment, addresses?.[index])]);
}

function withAddress(amendment: HostDefinition, address: string | undefined): HostDefinition {
  const { transport } = amendment;
  if (address === undefined || !hasFields(transport)) return amendment;
  const fields = transport.fields.map((field) =>
    field.key === 'host' && (field.value.kind === 'string' || field.value.kind === 'unsafe')
      ? { ...field, value: { ...field.value, value: address } }
      : field,
  );
  return { ...amendment, transport: { ...transport, fields } };
}

interface MissingHost {
  readonly name: string;
  readonly amendment: HostDefinition;
}

/** The hosts that one entry does not find. */
interface Absence {
  readonly entry: SourceEntry;
  readonly first: MissingHost;
  /** All of them. */
  readonly missing: readonly MissingHost[];
  readonly hosts: ReadonlyMap<string, Host>;
}

function reportUnwritten({
  entry,
  first: { name, amendment },
  missing,
  hosts,
}: Absence): Diagnostic {
  const others = missing.length - 1;
  const sourceName = hosts.get(name)?.definition.record?.hostSource.name;
  if (sourceName !== undefined)
    return diagnostic(
      'check/amended-host',
      entry.amendsWritten ?? amendment.name,
      `\`amends: true\` is for a written host, but \`${name}\` comes from the source \`${sourceName}\``,
      { help: writeText(sourceName, { lead: 'amends: ' }) },
    );
  const { record } = amendment;
  const asker = record === undefined ? '' : `, which ${describeRecord(record)} names`;
  const more = others === 0 ? '' : `; ${counted(others, 'other host')} cannot be found either`;
  const isPlainName = record === undefined && amendment.name.name === name;
  return diagnostic(
    'check/amended-host',
    amendment.name,
    `there is no host \`${name}\` to amend${asker}${more}`,
    {
      help:
        (isPlainName ? unknownNameHelp(name, hosts) : undefined) ??
        'correct the name, or remove the amendment if the host has gone; to define a new host, omit `amends`',
    },
  );
}

/** It is a likely mistake if Ansible would get one of the hosts without its amendment. */
function reportLoss(
  absence: Absence,
  listDeprived: (missing: MissingHost) => readonly Host[],
): Diagnostic {
  const deprived = absence.missing.flatMap((lost) =>
    listDeprived(lost).map((host) => ({ lost, host })),
  );
  const [first] = deprived;
  if (first === undefined) return reportGone(absence);
  const isLive = deprived.every(({ lost, host }) =>
    [lost.amendment, host.definition].some(
      ({ record }) => record?.hostSource.maxAgeMilliseconds !== undefined,
    ),
  );
  return asLikelyMistake(
    reportGone({ ...absence, first: first.lost }, first.host),
    isLive ? deprived.map(({ host }) => host.name) : [],
  );
}

function reportGone(
  { entry, first: { name, amendment }, missing, hosts }: Absence,
  renamed?: Host,
): Diagnostic {
  const others = missing.length - 1;
  const more = others === 0 ? '' : `, and lacks ${counted(others, 'other amended host')}`;
  return diagnostic(
    'source/host-gone',
    amendment.name,
    `the source \`${entry.amends?.value ?? ''}\` has no host \`${name}\` to amend${more}`,
    { help: adviseOnGone(name, hosts, renamed) },
  );
}

function adviseOnGone(name: string, hosts: ReadonlyMap<string, Host>, renamed?: Host): string {
  const namesake = hosts.get(name)?.definition;
  if (namesake !== undefined)
    return `write \`amends: ${namesake.record?.hostSource.name ?? 'true'}\` to amend the host that has this name`;
  return adviseOnLostHost(name, hosts, 'the amendment', renamed?.name);
}
