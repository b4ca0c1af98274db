/** A removed and an added host count as a rename only if they have the same address, and no other host on either side has it. */
import { groupedBy } from '../../base/data/grouped-by.js';
import { connectionIn, publicText } from './connection-settings.js';
import { receivedValues } from './received-values.js';
import type { ResolvedHost, ResolvedInventory } from './resolved-host.js';

export interface Rename {
  readonly old: ResolvedHost;
  readonly new: ResolvedHost;
  readonly address: string;
}

export function findRenamed(
  old: ResolvedInventory,
  current: ResolvedInventory,
  oldOnly: readonly ResolvedHost[],
  newOnly: readonly ResolvedHost[],
): readonly Rename[] {
  const [before, after] = [groupedBy(old.hosts, addressOf), groupedBy(current.hosts, addressOf)];
  const newOnlySet = new Set(newOnly);
  return oldOnly.flatMap((resolvedHost) => {
    const address = addressOf(resolvedHost);
    if (address === undefined || before.get(address)?.length !== 1) return [];
    const [candidate, secondCandidate] = after.get(address) ?? [];
    return candidate !== undefined && secondCandidate === undefined && newOnlySet.has(candidate)
      ? [{ old: resolvedHost, new: candidate, address: address.split(' ')[0] ?? '' }]
      : [];
  });
}

/** The address and port that Ansible uses for a host, if they are defined. */
function addressOf(resolvedHost: ResolvedHost): string | undefined {
  const connection = connectionIn(receivedValues(resolvedHost));
  const address = publicText(connection.get('address'));
  return address === undefined || address === ''
    ? undefined
    : `${address} ${publicText(connection.get('port')) ?? ''}`;
}
