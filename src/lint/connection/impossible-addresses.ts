/**
 * Finds hosts whose address looks like an IP address but is none, such as `192.0.2.333`. The address is the one that
 * the host's connection plugin takes, or else the name of the host. Templates and secrets are not checked.
 */
import { diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { Foldable } from '../../base/diagnostics/folding.js';
import { isIPv4, isIPv6 } from '../../base/text/address.js';
import { someNames } from '../../base/text/some-names.js';
import type { PluginName } from '../../inventory/model/connection.js';
import { publicText } from '../../inventory/resolve/connection-settings.js';
import type { LintedHosts } from '../inputs.js';
import type { HostLayers } from '../play-views.js';
import { readConnection } from './host-connections.js';
import { firstOfEach } from '../../base/data/distinct.js';

interface Fault {
  readonly reason: string;
  readonly help?: string;
}

export function findImpossibleAddresses({ views }: LintedHosts): readonly Foldable[] {
  // Each folder of playbooks has the host again.
  return firstOfEach(
    views.listHosts().flatMap(checkHost),
    ({ fold }) => `${fold.key} ${fold.name}`,
  );
}

function checkHost(host: HostLayers): Required<Pick<Foldable, 'diagnostic' | 'fold'>> | [] {
  const { name } = host;
  const { get, plugin } = readConnection(host);
  const written = get('address')?.entry.value;
  const address = written === undefined ? name : publicText(written);
  if (address === undefined) return [];
  const fault = findFault(address, plugin);
  if (fault === undefined) return [];
  const span = written ?? host.host.host.definition.name;
  const describe = (hosts: readonly string[]): string =>
    `\`${address}\` is not an IP address, so Ansible does not reach ${someNames(hosts)}: ${fault.reason}`;
  const help = fault.help ?? 'correct the address';
  return {
    diagnostic: diagnostic('lint/impossible-address', span, describe([name]), { help }),
    fold: { key: `${span.start} ${span.source.path}`, name, describe },
  };
}

/** Three or more numbers with dots or commas between them, such as `192.0.2` or `192,0..2.1`. */
const likeIPv4 = /^\d+(?:[.,]+\d+){2,}$/;
/** Hexadecimal digits with two or more colons, such as `2001:db8:::1`. */
const likeIPv6 = /^(?:[\da-f]*:){2,}[\da-f]*$/i;
/** An address with a port or the length of a network, such as `192.0.2.1:22` or `2001:db8::1/64`. */
const withSuffix = /^(?:([\d.]+):(\d+)|([\da-f.:]+)\/\d+)$/i;

function findFault(address: string, plugin: PluginName): Fault | undefined {
  if (isIPv4(address)) return undefined;
  // To other plugins and to modules, the address may be anything, such as the container `3.12.1`.
  const isNetworkAddress = plugin !== 'local' && plugin !== 'other';
  if (likeIPv4.test(address) && (isNetworkAddress || address.split('.').length >= 4))
    return checkNumbers(address);
  if (!isNetworkAddress) return undefined;
  const [, beforePort, port, beforeLength] = withSuffix.exec(address) ?? [];
  if (beforePort !== undefined && isIPv4(beforePort))
    return { reason: 'it has a port', help: `move \`${port ?? ''}\` to \`ansible_port\`` };
  if (beforeLength !== undefined && (isIPv4(beforeLength) || isIPv6(beforeLength)))
    return { reason: 'it has the length of a network', help: `write \`${beforeLength}\`` };
  return likeIPv6.test(address) && !isIPv6(address)
    ? { reason: 'IPv6 has eight groups of up to four digits, or fewer with one `::`' }
    : undefined;
}

function checkNumbers(address: string): Fault | undefined {
  const parts = address.split('.');
  if (parts.length !== 4 || parts.some((part) => part === '' || part.includes(',')))
    return { reason: 'it needs four numbers with one dot between them' };
  const tooLarge = parts.find((part) => Number(part) > 255);
  if (tooLarge !== undefined) return { reason: `${tooLarge} is more than 255` };
  // Up to `007`, an octal number is the same as the decimal one.
  const octal = parts.find((part) => part.startsWith('0') && Number(part) > 7);
  return octal === undefined
    ? undefined
    : {
        reason: `the zero makes ${octal} an octal number`,
        help: `write \`${parts.map(Number).join('.')}\``,
      };
}
