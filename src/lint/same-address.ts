/**
 * Finds hosts with the same address and port. They are probably one machine with two names, on
 * which every play runs twice. Ignores the local machine, hosts behind different jump hosts, and
 * addresses set by a tag or the inventory, which are meant for several hosts.
 */
import { diagnostic } from '../diagnostics/diagnostic.js';
import { ownValues, receivedValues } from '../resolve/received-values.js';
import type { ResolvedHost } from '../resolve/resolve.js';
import { isSensitive } from '../secrecy/secrecy.js';
import { findEntry, type Node } from '../syntax/node.js';
import { groupedBy } from '../collections/grouped-by.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { plain, type Finding } from './finding.js';
import type { Linted } from './linted.js';

export function findSameAddresses({ resolution }: Linted): Finding[] {
  const candidates = groupedBy(resolution.resolved.hosts, ownAddress);
  const findings: Finding[] = [];
  for (const [address, hosts] of candidates) {
    if (hosts.length < 2) continue;
    for (const [, duplicates] of groupedBy(hosts, connectionKey))
      if (duplicates.length > 1) findings.push(findingOf(address, duplicates));
  }
  return findings;
}

function findingOf(address: string, hosts: readonly ResolvedHost[]): Finding {
  const [first, second, ...rest] = hosts.map(({ host }) => host);
  if (first === undefined || second === undefined) throw new Error('expected at least two hosts');
  const names = hosts.slice(0, 3).map(({ host }) => `\`${host.name}\``);
  const hostList =
    rest.length === 0
      ? names.join(' and ')
      : `${names.join(', ')}${rest.length > 1 ? ` and ${rest.length - 1} more` : ''}`;
  const related = [first, ...rest]
    .filter(({ definition }) => definition !== second.definition)
    .map((host) => ({ span: host.definition.name, message: `\`${host.name}\` is defined here` }));
  return plain(
    diagnostic(
      'lint/same-address',
      second.definition.name,
      `hosts ${hostList} have the same address \`${address}\``,
      { related, help: 'remove one of the hosts, or correct the address' },
    ),
  );
}

/** The address set for this host itself, or else its name; undefined if it cannot be compared. */
function ownAddress(resolvedHost: ResolvedHost): string | undefined {
  const { host, tags } = resolvedHost;
  const { transport, vars } = host.definition;
  if (transport?.type === 'local') return undefined;
  const address =
    ownValues(resolvedHost).get('ansible_host') ?? (vars && findEntry(vars, 'ansible_host')?.value);
  if (address !== undefined) return comparable(textOf(address));
  return tags.some(
    (tag) => tag.vars !== undefined && findEntry(tag.vars, 'ansible_host') !== undefined,
  )
    ? undefined
    : comparable(host.name);
}

function comparable(address: string | undefined): string | undefined {
  if (address === undefined || holdsTemplate(address)) return undefined;
  const plainAddress = canonicalAddress(address.toLowerCase().replace(/\.$/, ''));
  return /^(?:localhost|127\.|::1$|0\.0\.0\.0$)/.test(plainAddress) || plainAddress === ''
    ? undefined
    : plainAddress;
}

/** Converts an IPv6 address to its canonical form. Other addresses are returned unchanged. */
function canonicalAddress(address: string): string {
  const url = `http://[${address}]`;
  return address.includes(':') && URL.canParse(url) ? new URL(url).hostname.slice(1, -1) : address;
}

/**
 * Returns a key for how the host is reached: protocol, port and ssh arguments. Returns undefined
 * for other connection types, whose addresses are not comparable.
 */
function connectionKey(host: ResolvedHost): string | undefined {
  const values = receivedValues(host);
  const connection = values.get('ansible_connection');
  const kind = connection === undefined ? 'ssh' : textOf(connection)?.replace(/^.*\./, '');
  const port = values.get('ansible_port');
  const number = port === undefined ? '22' : textOf(port);
  if (
    kind === undefined ||
    !/^(?:ssh|smart|paramiko|paramiko_ssh|winrm|psrp)$/.test(kind) ||
    number === undefined ||
    number.includes('{')
  )
    return undefined;
  const sshArguments = ['ansible_ssh_common_args', 'ansible_ssh_extra_args']
    .map((name) => values.get(name))
    .map((value) => (value === undefined ? '' : (textOf(value) ?? '?')));
  return [/^(?:winrm|psrp)$/.test(kind) ? kind : 'ssh', number, ...sshArguments].join(' ');
}

function textOf(node: Node): string | undefined {
  if (node.kind === 'unset' || isSensitive(node)) return undefined;
  if (node.kind === 'string' || node.kind === 'unsafe') return node.value;
  return node.kind === 'int' ? String(node.value) : undefined;
}
