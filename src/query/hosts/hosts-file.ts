/**
 * Prints hosts as `/etc/hosts` lines, omitting those that would not work. The C library ignores
 * IPv6 addresses with a zone, never looks up names that look like addresses, and ignores case in
 * names.
 */
import { isAddress, isNumericAddress } from '../../base/text/address.js';
import type { HostFacts, HostList, HostOmission } from './host-facts.js';

export function hostsFile(hosts: readonly HostFacts[]): HostList {
  const omissions: HostOmission[] = [];
  const rows: (readonly [string, string])[] = [];
  const names = new Map<string, string>();
  for (const host of hosts) {
    const address = host.connection('address');
    const key = host.name.toLowerCase();
    const reason = omissionReason(host, address, names.get(key));
    if (reason !== undefined)
      omissions.push({ host: host.resolved, explanation: `omitted: ${reason}` });
    else if (address.kind === 'text') {
      rows.push([address.text, host.name]);
      names.set(key, host.name);
    }
  }
  const width = rows.reduce((widest, [address]) => Math.max(widest, address.length), 0);
  return {
    text: rows.map(([address, name]) => `${address.padEnd(width)}  ${name}\n`).join(''),
    omissions,
  };
}

/** Why a host is omitted. `namesake` is a previous host whose name differs only in case. */
function omissionReason(
  { name }: HostFacts,
  address: ReturnType<HostFacts['connection']>,
  namesake: string | undefined,
): string | undefined {
  if (isAddress(name) || isNumericAddress(name)) return 'the name is already an address';
  if (!/^[^\s#\p{Cc}]+$/u.test(name))
    return 'the name contains a space, `#` or a control character';
  if (address.kind === 'absent') return '`ansible_host` is not set';
  if (address.kind === 'withheld') return `the address cannot be shown: ${address.reason}`;
  if (!isAddress(address.text)) return '`ansible_host` is not an IP address';
  const zone = address.text.indexOf('%');
  if (zone >= 0)
    return `\`ansible_host\` has the zone \`${address.text.slice(zone)}\`, and resolvers ignore such lines`;
  return namesake === undefined
    ? undefined
    : `the name differs from \`${namesake}\` only in case, so both names would resolve to both addresses`;
}
