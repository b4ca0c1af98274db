/**
 * Chooses the proxy and the certificate authorities for a URL from the environment, by the
 * conventions that curl and Python share.
 */
import { fail, ok, type Result } from '../data/result.js';
import type { Route } from './http-request.js';
import type { System } from './system.js';

/** The parts of a `URL` that count. The library's types must compile without those of Node.js. */
interface Server {
  readonly protocol: string;
  readonly hostname: string;
  readonly port: string;
}

const bundleVariables = ['REQUESTS_CA_BUNDLE', 'CURL_CA_BUNDLE', 'SSL_CERT_FILE'];

/** `bundles` names the variables that can hold the path of a file of authorities, the strongest first. */
export function findRoute(
  system: System,
  url: Server,
  bundles: readonly string[] = bundleVariables,
): Result<Route> {
  const proxy = findProxy(system, url);
  if (!proxy.ok) return proxy;
  const bundle = bundles.find((name) => system.env[name]);
  if (bundle === undefined || url.protocol !== 'https:') return ok({ proxy: proxy.value });
  const own = readAuthorities(system, bundle);
  if (!own.ok) return own;
  // Node.js ignores its own variable once authorities are given.
  const extra = system.env.NODE_EXTRA_CA_CERTS && readAuthorities(system, 'NODE_EXTRA_CA_CERTS');
  const authorities = extra && extra.ok ? [...own.value, ...extra.value] : own.value;
  return ok({ proxy: proxy.value, authorities });
}

function readAuthorities(system: System, variable: string): Result<string[]> {
  const path = system.env[variable] ?? '';
  const files = system
    .listFolder(path)
    ?.map((name) => `${path}/${name}`)
    .filter((file) => system.kindOf(file) === 'file') ?? [path];
  const texts: string[] = [];
  for (const file of files) {
    const read = system.readFile(file);
    if ('failure' in read) return fail(`cannot read \`${file}\` (${variable}): ${read.detail}`);
    texts.push(Buffer.from(read.bytes).toString('latin1'));
  }
  return ok(texts);
}

function findProxy({ env }: System, url: Server): Result<string | undefined> {
  const variable = [`${url.protocol.slice(0, -1)}_proxy`, 'all_proxy']
    .flatMap((name) => [name, name.toUpperCase()])
    .find((name) => env[name]);
  const exceptions = (env.no_proxy ?? env.NO_PROXY ?? '').toLowerCase().split(/[\s,]+/);
  if (variable === undefined || exceptions.some((rule) => isExcepted(url, rule)))
    return ok(undefined);
  const value = env[variable] ?? '';
  const proxy = value.includes('://') ? value : `http://${value}`;
  // The value is not quoted, since it may hold a password.
  return /^https?:/i.test(proxy) && URL.canParse(proxy)
    ? ok(proxy)
    : fail(`${variable} is not the URL of an HTTP or HTTPS proxy`);
}

/** A rule is `*`, a range of addresses, or a host or domain with an optional port. */
function isExcepted({ hostname, port, protocol }: Server, rule: string): boolean {
  const host = hostname.replace(/^\[|\]$/g, '');
  const [, network, prefix] = /^(.+)\/(\d{1,3})$/.exec(rule) ?? [];
  if (network !== undefined) return isInRange(host, network, Number(prefix));
  const [, name = rule, rulePort] = /^(\[.*\]|[^:]*):(\d+)$/.exec(rule) ?? [];
  if (rulePort !== undefined && rulePort !== (port || (protocol === 'https:' ? '443' : '80')))
    return false;
  const domain = name.replace(/^\*?\.|^\[|\]$/g, '');
  return domain === '*' || (domain !== '' && `.${host}`.endsWith(`.${domain}`));
}

function isInRange(address: string, network: string, prefix: number): boolean {
  const { BlockList, isIP } = process.getBuiltinModule('node:net');
  const version = isIP(address);
  if (version === 0 || isIP(network) !== version || prefix > (version === 4 ? 32 : 128))
    return false;
  const family = version === 4 ? 'ipv4' : 'ipv6';
  const range = new BlockList();
  range.addSubnet(network, prefix, family);
  return range.check(address, family);
}
