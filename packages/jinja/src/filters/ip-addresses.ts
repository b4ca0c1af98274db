/**
 * The filters `ipaddr`, `ipv4`, `ipv6` and `ipwrap` of `ansible.utils`. For a value that is not an address or network,
 * `ipwrap` returns the value, and the others `false`.
 */
import type { BoundArguments, Definition, Definitions } from '../bind.js';
import { truthy } from '../compare.js';
import { fail, isFatal, JinjaError } from '../error.js';
import {
  addressText,
  firstAddress,
  containsNetwork,
  lastAddress,
  networkOf,
  networkText,
  parseNetwork,
  sizeOf,
  type Network,
} from '../ip/network.js';
import { queryNamed, type QueriedValue } from '../ip/queries.js';
import { str } from '../repr.js';
import { items, type Run } from '../run.js';
import { isInt, isList, isSequence, typeName, type Value } from '../values.js';
import { parseFloatText, parseInt10 } from './numbers.js';

/** The accepted version; undefined for both. */
type Version = bigint | undefined;

function filterOf(
  name: string,
  description: string,
  signature: string,
  version: Version,
): Definition {
  return {
    signature,
    description,
    run: (run, value, args) => {
      if (typeof value !== 'string' && !isInt(value) && !isList(value))
        return fail('type', `Unrecognized type <${typeName(value)}> for ${name} filter <value>`);
      const query = args.or('query', null);
      return runQuery(
        run,
        value,
        query === null ? '' : str(run, query),
        version ?? versionArgument(args),
      );
    },
  };
}

function versionArgument(args: BoundArguments): Version {
  const argument = args.or('version', null);
  if (argument === null) return undefined;
  const number =
    typeof argument === 'string' ? parseInt10(argument) : isInt(argument) && BigInt(argument);
  if (typeof number !== 'bigint') return fail('type', 'argument `version` must be an int');
  return number === 0n ? undefined : number;
}

function runQuery(run: Run, value: Value, query: string, version: Version): Value {
  if (isSequence(value)) {
    const results = items(run, value).map((item) => runQuery(run, item, query, version));
    return { kind: 'list', items: results.filter(truthy) };
  }
  if (!truthy(value) || value === true) return false;
  const queried = parseInput(value, str(run, value), version);
  if (queried === undefined) return false;
  if (version !== undefined && BigInt(queried.network.version) !== version) return false;
  const named = queryNamed(query);
  if (named !== undefined) return named(queried);
  const range = rangeOf(query);
  if (range === undefined) return byIndex(queried, query);
  return containsNetwork(range, queried.network) ? queried.text : null;
}

/** Parses a value as an address or network. `text` is the value converted to a string. */
function parseInput(value: Value, text: string, version: Version): QueriedValue | undefined {
  if (/^\p{Nd}+$/u.test(text)) return parseNumericInput(text, version);
  return typeof value === 'string' ? parseStringInput(value) : undefined;
}

/** A small enough number is an IPv4 address unless IPv6 is requested. */
function parseNumericInput(digits: string, version: Version): QueriedValue | undefined {
  const value = parseInt10(digits);
  if (value === undefined) return undefined;
  const network =
    (version === 6n ? undefined : networkOf(4, value, 32)) ?? networkOf(6, value, 128);
  return network && { network, isNetwork: false, text: networkText(network) };
}

function parseStringInput(text: string): QueriedValue | undefined {
  const network = parseNetwork(text);
  if (network !== undefined) return { network, isNetwork: text.includes('/'), text };
  const [address, prefix, ...extra] = text.split('/').map((part) => parseInt10(part));
  if (address === undefined || prefix === undefined || extra.length > 0) return undefined;
  const numeric = networkOf(4, address, Number(prefix)) ?? networkOf(6, address, Number(prefix));
  return numeric && { network: numeric, isNetwork: true, text: networkText(numeric) };
}

/** Parses a query that is itself a network, which tests whether that network contains the value. */
function rangeOf(query: string): Network | undefined {
  return /^\d+$/.test(query) ? undefined : parseNetwork(query);
}

/** The address at an index of the network; negative indexes count from the end. */
function byIndex({ network, isNetwork }: QueriedValue, query: string): Value {
  if (parseFloatText(query) === undefined) return fail('value', 'unknown filter type of `ipaddr`');
  const size = sizeOf(network);
  if (size === 1n)
    return isNetwork ? networkText(network) : addressText(network.value, network.version);
  const index = parseInt10(query);
  if (index === undefined || index >= size || index < -size) return false;
  const value = index < 0n ? lastAddress(network) + index + 1n : firstAddress(network) + index;
  return `${addressText(value, network.version)}/${network.prefix}`;
}

/** The collection ignores positional arguments, and returns the value if a query fails. */
const ipwrap: Definition = {
  signature: '* **',
  description: 'the value, with IPv6 addresses in square brackets',
  run: (run, value, { named }) => {
    if (typeof value !== 'string' && typeof value !== 'boolean' && !isList(value))
      return fail('type', `Unrecognized type <${typeName(value)}> for ipwrap filter <value>`);
    if ([...named.keys()].some((name) => name !== 'query'))
      return fail('type', '`ipwrap` has no argument but `query`');
    const query = str(run, named.get('query') ?? '');
    const wrap = (item: Value): Value => {
      const answer = runQuery(run, item, query, undefined);
      return truthy(answer)
        ? runQuery(run, isList(value) ? item : answer, 'wrap', undefined)
        : item;
    };
    const listed = isList(value) ? items(run, value) : undefined;
    try {
      return listed === undefined ? wrap(value) : { kind: 'list', items: listed.map(wrap) };
    } catch (error) {
      if (error instanceof JinjaError && !isFatal(error)) return value;
      throw error;
    }
  },
};

export const ipFilters: Definitions = {
  ipwrap,
  ipaddr: filterOf(
    'ipaddr',
    'an IP address or network, or the result of a query on it',
    'query? version? alias?',
    undefined,
  ),
  ipv4: filterOf(
    'ipv4',
    'an IPv4 address or network, or the result of a query on it',
    'query?',
    4n,
  ),
  ipv6: filterOf(
    'ipv6',
    'an IPv6 address or network, or the result of a query on it',
    'query?',
    6n,
  ),
};
