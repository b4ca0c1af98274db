/**
 * Finds hosts with the same address and port. They are probably one machine with two names, on
 * which every play runs twice. Ignores the local machine, hosts behind different jump hosts, and
 * addresses set by a tag or the inventory, which are meant for several hosts.
 * It covers SSH, WinRM and PSRP.
 */
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import { findConnection, usesSsh } from '../inventory/model/connection.js';
import { isDisabled } from '../inventory/model/disabled-hosts.js';
import { connectionIn, fixedText, publicText } from '../inventory/resolve/connection-settings.js';
import { ownValues, receivedValues } from '../inventory/resolve/received-values.js';
import type { ResolvedHost } from '../inventory/resolve/resolve.js';
import type { HostBeside } from '../inventory/resolve/values-beside.js';
import { once } from '../base/data/memo.js';
import { groupedBy } from '../base/data/grouped-by.js';
import { textOf } from '../inventory/model/read.js';
import { plain, type Finding } from './finding.js';
import type { Linted } from './linted.js';
import type { Host } from '../inventory/model/inventory.js';
import { entriesOf } from '../formats/yaml/look-up.js';
import { joinFirst } from '../analysis/playbooks/first-few.js';

export function findSameAddresses({ resolution }: Linted): Finding[] {
  // A replacement may take the address of a disabled host.
  const enabled = resolution.resolved.hosts.filter(({ host }) => !isDisabled(host));
  // `groupedBy` leaves out the hosts whose key is undefined, here and below.
  const byAddress = groupedBy(enabled, ownAddress);
  // Gives what the `defaults`, and the variables files beside the inventory, set for a host.
  const readFilesBeside = once(() => resolution.loaded.openBeside()?.view(resolution.resolved));
  return [...byAddress]
    .filter(([, hosts]) => hosts.length > 1)
    .flatMap(([address, hosts]) => {
      const byConnection = groupedBy(hosts, (host) =>
        connectionKey(host, readFilesBeside()?.(host)),
      );
      return [...byConnection.values()].flatMap((reachedAlike) =>
        findingOf(
          address,
          reachedAlike.map(({ host }) => host),
        ),
      );
    });
}

/** Reports the second of the hosts that are reached in the same way, if there is one. */
function findingOf(address: string, [first, second, ...rest]: readonly Host[]): Finding | [] {
  if (first === undefined || second === undefined) return [];
  const quoted = [first, second, ...rest].map(({ name }) => `\`${name}\``);
  const hostList = rest.length === 0 ? quoted.join(' and ') : joinFirst(quoted, 3);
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
  const { name, definition } = resolvedHost.host;
  const address = connectionIn(receivedValues(resolvedHost)).get('address');
  if (address === undefined) return comparable(name);
  // The address must be written for the host itself, in its `transport`, by `compose` or in its `vars`. It must not
  // come from a tag or from the inventory's `vars`.
  const isOwn =
    [...ownValues(resolvedHost).values()].some(
      ({ start, source }) => start === address.start && source === address.source,
    ) || entriesOf(definition.vars).some(({ value }) => value === address);
  return isOwn ? comparable(publicText(address)) : undefined;
}

/** Normalises an address, so that `Web1.example.org.` equals `web1.example.org`. Undefined for the local machine. */
function comparable(address: string | undefined): string | undefined {
  if (address === undefined) return undefined;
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
 * Returns a key for how the host is reached: protocol, port and ssh arguments, also from variables files.
 * Returns undefined for other connection types, whose addresses are not comparable.
 */
function connectionKey(host: ResolvedHost, beside: HostBeside | undefined): string | undefined {
  const inInventory = receivedValues(host);
  const connection = findConnection((name) => {
    const value = beside?.findWinner(name)?.value ?? inInventory.get(name);
    return value?.kind === 'null' ? undefined : value;
  }, fixedText);
  const { plugin, chosenBy } = connection;
  if (plugin === 'local' || plugin === 'other') return undefined;
  const port = connection.get('port');
  const portText = port === undefined ? '22' : publicText(port);
  // `publicText` is undefined for a template or a secret, which cannot be compared. `chosenBy` is the value that
  // chooses the connection plugin.
  if (portText === undefined || (chosenBy !== undefined && publicText(chosenBy) === undefined))
    return undefined;
  const sshArguments = (['sshArgs', 'commonArgs', 'extraArgs'] as const).map((setting) =>
    textOf(connection.get(setting)),
  );
  return [usesSsh(plugin) ? 'ssh' : plugin, portText, ...sshArguments].join(' ');
}
