/**
 * Decides which hosts a default `proxy_jump` applies to. A host cannot be reached through itself,
 * so the default applies neither to the jump host nor to the hosts on the route to it.
 */
import { findEntry } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { expandRange } from './host-range.js';
import type {
  FileDefinitions,
  HostDefaults,
  HostDefinition,
  Name,
  TransportField,
} from './inventory.js';
import { nameOf, textOf } from './read.js';

/** Decides where the default `proxy_jump` settings apply in one inventory. */
export interface JumpIndex {
  /** Whether a default `proxy_jump` applies to a host. */
  applies(jump: TransportField, host: HostDefinition): boolean;
}

/**
 * The host that `proxy_jump: {host: NAME}` names; undefined for a string, which is passed to ssh.
 */
export function jumpHostOf({ value }: Pick<TransportField, 'value'>): Name | undefined {
  const host = value.kind === 'map' ? findEntry(value, 'host')?.value : undefined;
  return host && nameOf(host);
}

/** The `proxy_jump` field of a transport, even if its value is null. */
export function ownJump({
  transport,
}: Pick<HostDefinition, 'transport'>): TransportField | undefined {
  return transport?.type === 'ssh'
    ? transport.fields.find(({ key }) => key === 'proxy_jump')
    : undefined;
}

/**
 * Whether a host uses another inventory host as its jump host. Must be fast: it is called for every
 * host.
 */
export function jumpsThroughHost({ transport }: Pick<HostDefinition, 'transport'>): boolean {
  if (transport?.type !== 'ssh') return false;
  for (const { value } of transport.fields) if (value.kind === 'map') return true;
  return false;
}

/**
 * Indexes the hosts before defaults are applied. The index is built only if there is a default
 * jump.
 */
export function createJumpIndex(
  files: readonly FileDefinitions[],
  defaultsOf: (file: FileDefinitions) => readonly HostDefaults[],
): JumpIndex {
  let index: ReadonlyMap<string, HostWithDefaults> | undefined;
  const exempt = new Map<TransportField, ReadonlySet<HostDefinition>>();
  const exemptFrom = (jump: TransportField): ReadonlySet<HostDefinition> => {
    index ??= indexHosts(files, defaultsOf);
    const name = jumpHostOf(jump)?.name;
    return name === undefined
      ? hopsOf(textOf(jump.value) ?? '', index)
      : chainFrom(name, jump, index);
  };
  return {
    applies(jump, host) {
      const hosts = memo(exempt, jump, () => exemptFrom(jump));
      return !hosts.has(host);
    },
  };
}

/** A host's own definition, and the defaults of its file. */
interface HostWithDefaults {
  readonly host: HostDefinition;
  readonly defaults: readonly HostDefaults[];
}

/** Indexes hosts by name and by their own address. */
function indexHosts(
  files: readonly FileDefinitions[],
  defaultsOf: (file: FileDefinitions) => readonly HostDefaults[],
): ReadonlyMap<string, HostWithDefaults> {
  const index = new Map<string, HostWithDefaults>();
  const addresses = new Map<string, HostWithDefaults>();
  const add = (
    target: Map<string, HostWithDefaults>,
    pattern: string,
    entry: HostWithDefaults,
  ): void => {
    const expansion = expandRange(pattern);
    for (const name of expansion.ok ? expansion.value : [])
      if (!target.has(name)) target.set(name, entry);
  };
  for (const file of files) {
    const defaults = defaultsOf(file);
    for (const host of file.hosts) {
      const entry = { host, defaults };
      add(index, host.name.name, entry);
      const address =
        host.transport?.type === 'ssh'
          ? host.transport.fields.find(({ key }) => key === 'host')
          : undefined;
      const text = textOf(address?.value);
      if (text !== undefined && text !== '') add(addresses, text, entry);
    }
  }
  for (const [address, entry] of addresses) if (!index.has(address)) index.set(address, entry);
  return index;
}

/** Finds the hosts in a value for `ssh -J`, which is a comma-separated list of `user@host:port`. */
function hopsOf(
  text: string,
  index: ReadonlyMap<string, HostWithDefaults>,
): ReadonlySet<HostDefinition> {
  const hosts = text.split(',').flatMap((hop) => {
    const [, bracketed, plain] =
      /^(?:ssh:\/\/)?(?:.*@)?(?:\[(.*)\]|([^:]*))(?::\d+)?$/.exec(hop) ?? [];
    return index.get(bracketed ?? plain ?? '')?.host ?? [];
  });
  return new Set(hosts);
}

/** Returns the jump host and the hosts on the route to it. */
function chainFrom(
  name: string,
  jump: TransportField,
  index: ReadonlyMap<string, HostWithDefaults>,
): ReadonlySet<HostDefinition> {
  const chain = new Set<HostDefinition>();
  for (let next = index.get(name); next !== undefined && !chain.has(next.host);) {
    const { host, defaults } = next;
    chain.add(host);
    const jumps = ownJump(host) === undefined ? defaultJumps(defaults) : [ownJump(host)];
    const jumpHost = jumps
      .flatMap((candidate) =>
        candidate === undefined || candidate === jump ? [] : (jumpHostOf(candidate)?.name ?? []),
      )
      .map((hostName) => index.get(hostName))
      .find((entry) => entry !== undefined && !chain.has(entry.host));
    next = jumpHost;
  }
  return chain;
}

function defaultJumps(defaults: readonly HostDefaults[]): TransportField[] {
  return defaults.flatMap((section) => ownJump(section) ?? []);
}
