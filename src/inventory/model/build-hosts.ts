/**
 * Builds the list of hosts in file order: expands ranges, and checks that names are valid and
 * unique. If both the name and the address are ranges, they are paired by position.
 */
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { writeName } from '../../formats/yaml/advice.js';
import { iniHostHelp } from '../schema/ini-host.js';
import { isIPv6 } from '../../base/text/address.js';
import { findExcessHosts } from './excess-hosts.js';
import { expandRange, hasRange } from './host-range.js';
import type { Document } from '../../formats/yaml/node.js';
import type { Host, HostDefinition, Name } from './inventory.js';
import { findField, type TextNode, type Transport } from './transport.js';
import { counted } from '../../base/text/counted.js';
import { unicodePattern } from '../../base/text/unicode-pattern.js';
import { ok } from '../../base/data/result.js';

const dnsName = /^[A-Za-z0-9][A-Za-z0-9_-]*(?:\.[A-Za-z0-9][A-Za-z0-9_-]*)*$/;

/** Like `dnsName`, but with letters, marks and digits of any script. */
const nameOfAnyScript = unicodePattern(
  String.raw`^[\p{L}\p{Nd}][\p{L}\p{M}\p{Nd}_-]*(?:\.[\p{L}\p{Nd}][\p{L}\p{M}\p{Nd}_-]*)*$`,
);

/** Expands definitions to hosts. Skips hosts without a name, and reports and skips duplicates. `documents` are the files of the inventory. */
export function expandHosts(
  definitions: readonly HostDefinition[],
  documents: readonly Document[],
): Outcome<Host[]> {
  const excess = findExcessHosts(definitions, documents);
  const diagnostics: Diagnostic[] = excess === undefined ? [] : [excess];
  const first = new Map<string, Name>();
  const hosts: Host[] = [];
  const add = (host: Host, name: Name): boolean => {
    const before = first.get(host.name);
    if (before === undefined) {
      first.set(host.name, name);
      hosts.push(host);
    } else diagnostics.push(duplicateHost(host.name, name, before));
    return before === undefined;
  };
  for (const definition of definitions) {
    const { name } = definition;
    if (name.name === '') continue;
    if (excess !== undefined || isPlainHost(definition))
      add({ name: name.name, definition, address: undefined }, name);
    else for (const host of hostsOf(definition, diagnostics)) if (!add(host, name)) break;
  }
  return { value: hosts, diagnostics };
}

/** The common case: a single host with a valid name and no range in its address. */
function isPlainHost(definition: HostDefinition): boolean {
  return dnsName.test(definition.name.name) && !hasAddressRange(definition);
}

export function hasAddressRange({ transport }: HostDefinition): boolean {
  const address = addressOf(transport);
  return address !== undefined && address.kind !== 'vault' && isAddressRange(address.value);
}

/**
 * Expands one definition. Invalid hosts are reported but kept, so that their other errors are
 * found.
 */
function hostsOf(definition: HostDefinition, diagnostics: Diagnostic[]): Host[] {
  const { name } = definition;
  const expansion = expandRange(name.name);
  if (!expansion.ok) {
    diagnostics.push(
      diagnostic(
        'check/host-range',
        name,
        `\`${name.name}\` cannot be expanded: ${expansion.error}`,
      ),
    );
    return [{ name: name.name, definition, address: undefined }];
  }
  const names = expansion.value;
  const addresses = expandAddresses(definition, names.length, diagnostics);
  const fault = names.find((name) => !isHostName(name));
  if (fault !== undefined) diagnostics.push(badHostName(name, fault));
  return names.map((name, index) => ({ name, definition, address: addresses?.[index] }));
}

/**
 * Whether `name` is a valid host name: an IP address or a DNS name. Letters from any script are
 * allowed in NFC form.
 */
export function isHostName(name: string): boolean {
  return (
    dnsName.test(name) ||
    (nameOfAnyScript.test(name) && name === name.normalize('NFC')) ||
    (name.includes(':') && !name.includes('%') && isIPv6(name))
  );
}

function badHostName(span: Name, name: string): Diagnostic {
  const port = /^(.+):([0-9]+)$/.exec(name);
  const composed = name.normalize('NFC');
  if (composed !== name && isHostName(composed))
    return diagnostic(
      'schema/invalid-name',
      span,
      `\`${name}\` is not in Unicode's composed form (NFC), so it may not match a name that looks identical`,
      { help: writeName(name, composed, { isCertain: true }) },
    );
  return diagnostic('schema/invalid-name', span, `\`${name}\` is not a host name`, {
    help:
      port !== null && isHostName(port[1] ?? '')
        ? `name the host \`${port[1] ?? ''}\` and put the port into \`vars: {ansible_port: ${port[2] ?? ''}}\``
        : (iniHostHelp(name) ??
          'start with a letter or digit and use only letters, digits, `-` and `_`, with single dots between labels; or write an IP address'),
  });
}

function duplicateHost(name: string, span: Name, before: Name): Diagnostic {
  return diagnostic('check/duplicate-host', span, `two hosts are named \`${name}\``, {
    related: [{ span: before, message: 'first defined here' }],
    help: `to change ${hasRange(before.name) ? 'this one host of the range' : 'the first one'}, add \`amends: true\` to this entry; otherwise, rename or remove one of them`,
  });
}

/**
 * Whether an address contains a range. An IPv6 address in brackets does not; it gets its own error.
 */
export function isAddressRange(address: string): boolean {
  return hasRange(address) && !isIPv6(/^\[(.*)\](?::\d+)?$/.exec(address)?.[1] ?? '');
}

/** Expands the address range of a definition. Returns undefined if it has none or it is invalid. */
export function expandAddresses(
  definition: HostDefinition,
  count: number,
  diagnostics: Diagnostic[],
): readonly string[] | undefined {
  const address = addressOf(definition.transport);
  if (address === undefined || (count === 1 && !hasAddressRange(definition))) return undefined;
  const expansion = address.kind === 'vault' ? ok(['']) : expandRange(address.value);
  if (expansion.ok && expansion.value.length === count) return expansion.value;
  const message = !expansion.ok
    ? `\`${address.value}\` cannot be expanded: ${expansion.error}`
    : `the address expands to ${counted(expansion.value.length, 'host')}, but the name expands to ${count}`;
  diagnostics.push(
    diagnostic('check/host-range', address, message, {
      related: [{ span: definition.name, message: `\`${definition.name.name}\`` }],
      help: 'use a range of the same length in the address, or omit the address',
    }),
  );
  return undefined;
}

/** The `host` field of a transport, if it is a string or a vault value. */
function addressOf(transport: Transport | undefined): TextNode | undefined {
  const value = findField(transport, 'host')?.value;
  return value?.kind === 'string' || value?.kind === 'unsafe' || value?.kind === 'vault'
    ? value
    : undefined;
}
