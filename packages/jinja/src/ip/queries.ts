/** The named queries of `ipaddr`. As in `ansible.utils`, both `null` and `false` mean that there is no result. */
import { fail } from '../error.js';
import type { Value } from '../values.js';
import {
  addressText,
  firstAddress,
  hostmask,
  lastAddress,
  maxAddress,
  netmask,
  networkOf,
  networkText,
  numberedAddress,
  sizeOf,
  widthOf,
  type Network,
} from './network.js';
import { isGlobal, isLinkLocal, isLoopback, isMulticast, isPublic, isSixToFour } from './ranges.js';

/** The input of a query. `isNetwork` is false for a bare address without a prefix. */
export interface QueriedValue {
  readonly network: Network;
  readonly isNetwork: boolean;
  readonly text: string;
}

type Query = (queried: QueriedValue) => Value;

function ip({ version, value }: Network): string {
  return addressText(value, version);
}

/** Formats an address using the network's IP version. */
function textOf({ version }: Network, value: bigint): string {
  return addressText(value, version);
}

function formatAddress(value: bigint): string {
  return numberedAddress(value) ?? fail('value', 'the address is out of bounds');
}

function isFirst(network: Network): boolean {
  return network.value === firstAddress(network);
}

function hasBroadcast(network: Network): boolean {
  return widthOf(network.version) - network.prefix > 1;
}

function withPrefix(network: Network): string {
  return networkText(network);
}

/**
 * Creates a query that returns its input unchanged if `predicate` accepts it, and otherwise null.
 */
function filterQuery(predicate: (network: Network) => boolean): Query {
  return ({ network, text }) => (predicate(network) ? text : null);
}

/** Creates a query that fails unless its input has a prefix. */
function networkQuery(query: (network: Network) => Value): Query {
  return ({ network, isNetwork }) =>
    isNetwork ? query(network) : fail('value', 'Not a network address');
}

function usableRange(network: Network): readonly [bigint, bigint] {
  const [first, last] = [firstAddress(network), lastAddress(network)];
  return sizeOf(network) === 2n ? [first, last] : [first + 1n, last - 1n];
}

/** Creates a query for the next or previous usable host address. */
function neighbour(step: 1n | -1n): Query {
  return networkQuery((network) => {
    if (sizeOf(network) === 1n) return null;
    const [first, last] = usableRange(network);
    const address = network.value + step;
    const text = formatAddress(address);
    return address >= first && address <= last ? text : null;
  });
}

const address: Query = ({ network }) => {
  if (sizeOf(network) === 1n) return ip(network);
  const isHost = !isFirst(network) || !hasBroadcast(network) || network.version === 6;
  return isHost ? ip(network) : null;
};

const hostWithPrefix: Query = ({ network }) => {
  const isEdge = isFirst(network) || network.value === lastAddress(network);
  return sizeOf(network) > 2n && isEdge ? false : withPrefix(network);
};

/** Creates a query that appends a suffix, such as the netmask, to a host address. */
function hostQuery(suffixOf: (network: Network) => string): Query {
  return ({ network }) => {
    const size = sizeOf(network);
    return size === 2n || (size > 1n && !isFirst(network)) ? ip(network) + suffixOf(network) : null;
  };
}

const peer = networkQuery((network) => {
  const size = sizeOf(network);
  if (size === 2n) return formatAddress(network.value ^ 1n);
  if (size !== 4n) return fail('value', 'Not a point-to-point network');
  const position = network.value % 4n;
  if (position === 0n) return fail('value', 'Network address of /30 has no peer');
  return position === 3n
    ? fail('value', 'Broadcast address of /30 has no peer')
    : formatAddress(network.value ^ 3n);
});

const toSixToFour: Query = ({ network, isNetwork, text }) => {
  if (network.version === 6)
    return isSixToFour(network) && (!isNetwork || !isFirst(network)) ? text : false;
  if (sizeOf(network) > 1n && isFirst(network)) return false;
  if (!isPublic(network) && isGlobal(network)) return false;
  const hex = network.value.toString(16).padStart(8, '0');
  return `2002:${hex.slice(0, 4)}:${hex.slice(4)}::1/48`;
};

const toIpv4: Query = ({ network, text }) => {
  if (network.version === 4) return text;
  const { value, prefix } = network;
  const mapped = value <= maxAddress(4) ? value : value - 0xffff_0000_0000n;
  const result =
    value > 0xffff_ffff_ffffn || mapped < 0n ? undefined : networkOf(4, mapped, prefix - 96);
  return result === undefined ? false : networkText(result);
};

const toIpv6: Query = ({ network: { version, value, prefix }, text }) =>
  version === 6
    ? text
    : networkText({ version: 6, value: 0xffff_0000_0000n + value, prefix: prefix + 96 });

const reverseName: Query = ({ network }) => {
  if (network.version === 4) return `${ip(network).split('.').reverse().join('.')}.in-addr.arpa.`;
  const digits = Array.from(network.value.toString(16).padStart(32, '0')).reverse();
  return `${digits.join('.')}.ip6.arpa.`;
};

const subnet: Query = ({ network }) => networkText({ ...network, value: firstAddress(network) });
const networkAddress: Query = ({ network }) => textOf(network, firstAddress(network));
const hostmaskText: Query = ({ network }) => textOf(network, hostmask(network));

const queries: ReadonlyMap<string, Query> = new Map<string, Query>([
  ['', ({ network, isNetwork }) => (isNetwork ? networkText(network) : ip(network))],
  ['6to4', toSixToFour],
  ['address', address],
  ['address/prefix', hostWithPrefix],
  ['bool', () => true],
  [
    'broadcast',
    ({ network }) => (sizeOf(network) > 2n ? textOf(network, lastAddress(network)) : null),
  ],
  ['cidr', ({ network }) => networkText(network)],
  [
    'first_usable',
    networkQuery((network) =>
      sizeOf(network) === 1n
        ? null
        : formatAddress(firstAddress(network) + (sizeOf(network) === 2n ? 0n : 1n)),
    ),
  ],
  ['gateway', hostWithPrefix],
  ['gw', hostWithPrefix],
  [
    'host',
    ({ network }) =>
      sizeOf(network) === 1n || !isFirst(network) || !hasBroadcast(network)
        ? withPrefix(network)
        : null,
  ],
  ['host/prefix', hostWithPrefix],
  ['hostmask', hostmaskText],
  ['hostnet', hostWithPrefix],
  [
    'int',
    ({ network: { value, prefix }, isNetwork }) => (isNetwork ? `${value}/${prefix}` : value),
  ],
  ['ip', address],
  ['ip/prefix', hostQuery(({ prefix }) => `/${prefix}`)],
  ['ip_netmask', hostQuery((network) => ` ${textOf(network, netmask(network))}`)],
  ['ipv4', toIpv4],
  ['ipv6', toIpv6],
  [
    'last_usable',
    networkQuery((network) =>
      sizeOf(network) > 1n ? formatAddress(usableRange(network)[1]) : null,
    ),
  ],
  ['link-local', filterQuery(isLinkLocal)],
  ['lo', filterQuery(isLoopback)],
  ['loopback', filterQuery(isLoopback)],
  ['multicast', filterQuery(isMulticast)],
  [
    'net',
    ({ network }) => (sizeOf(network) > 1n && isFirst(network) ? networkText(network) : null),
  ],
  ['next_usable', neighbour(1n)],
  ['netmask', ({ network }) => textOf(network, netmask(network))],
  ['network', networkAddress],
  ['network_id', networkAddress],
  ['network/prefix', subnet],
  [
    'network_netmask',
    ({ network }) =>
      `${textOf(network, firstAddress(network))} ${textOf(network, netmask(network))}`,
  ],
  [
    'network_wildcard',
    ({ network }) =>
      `${textOf(network, firstAddress(network))} ${textOf(network, hostmask(network))}`,
  ],
  ['peer', peer],
  ['prefix', ({ network }) => BigInt(network.prefix)],
  ['previous_usable', neighbour(-1n)],
  ['private', filterQuery((network) => !isGlobal(network))],
  ['public', filterQuery(isPublic)],
  [
    'range_usable',
    networkQuery((network) =>
      sizeOf(network) > 1n ? usableRange(network).map(formatAddress).join('-') : null,
    ),
  ],
  ['revdns', reverseName],
  ['router', hostWithPrefix],
  ['size', ({ network }) => sizeOf(network)],
  [
    'size_usable',
    ({ network }) => {
      const size = sizeOf(network);
      if (size === 1n) return 0n;
      return size === 2n ? 2n : size - 2n;
    },
  ],
  ['subnet', subnet],
  ['type', ({ network }) => (sizeOf(network) > 1n && isFirst(network) ? 'network' : 'address')],
  ['unicast', filterQuery((network) => !isMulticast(network))],
  ['version', ({ network }) => BigInt(network.version)],
  ['wildcard', hostmaskText],
  [
    'wrap',
    ({ network, isNetwork, text }) => {
      if (network.version === 4) return text;
      return `[${ip(network)}]${isNetwork ? `/${network.prefix}` : ''}`;
    },
  ],
]);

export function queryNamed(name: string): Query | undefined {
  return queries.get(name);
}
