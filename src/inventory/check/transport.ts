/**
 * Checks transports. Addresses must be usable, options must be `ansible_*` variables, and nothing
 * may clash with the host's `vars`.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import type { FileDefinitions, HostDefinition, Inventory } from '../model/inventory.js';
import {
  findField,
  hasFields,
  settingsOf,
  type Transport,
  type TransportField,
} from '../model/transport.js';
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { textOf } from '../model/read.js';
import { safeName } from '../model/safe-name.js';
import { connectionPlugins } from '../model/connection.js';
import { disableDefaultHelp, sshFieldOf, transportNames } from '../model/transport-names.js';
import { suggestName } from '../../formats/yaml/advice.js';
import type { Entry, MapNode } from '../../formats/yaml/node.js';
import { isIPv6 } from '../../base/text/address.js';
import { pushAll } from '../../base/data/arrays.js';
import { memo } from '../../base/data/memo.js';
import type { Span } from '../../base/source/source.js';
import { isReservedKey } from '../../base/text/reserved-keys.js';
import { faultOfAccount } from './accounts.js';
import {
  asWritten,
  describeHost,
  describeTransportOwner,
  isAmendment,
  isWrittenBy,
} from '../model/host-owner.js';
import { listTagTransports } from '../model/tag-entries.js';

/** Checks the transports of the entries of `hosts`, of tags and of `host_defaults`. */
export function checkTransports(
  entries: readonly HostDefinition[],
  files: readonly FileDefinitions[],
  { hosts, tags }: Inventory,
): Diagnostic[] {
  const shared = [
    ...files.flatMap((file) => file.hostDefaults ?? []),
    ...[...tags.values()].flatMap(listTagTransports),
  ];
  const diagnostics = shared.flatMap(({ transport }) => checkTransport(transport, true));
  const clashes = new Map<string, Diagnostic>();
  const addClashes = (definition: HostDefinition): void => {
    if (definition.vars === undefined) return;
    for (const clash of findClashes(definition))
      memo(clashes, `${clash.span.start} ${clash.span.source.path}`, () => clash);
  };
  for (const entry of entries) {
    const written = asWritten(entry);
    const { transport, optOut } = written;
    const allowsNull = shared.length > 0 || isAmendment(entry);
    if (optOut?.transport !== undefined && !allowsNull)
      diagnostics.push(missingValue('transport', optOut.transport));
    if (transport === undefined) continue;
    pushAll(diagnostics, checkTransport(transport, allowsNull));
    const address = findField(transport, 'host');
    if (address?.value.kind === 'null' && !isAmendment(entry))
      diagnostics.push(missingAddress(address));
    addClashes(written);
  }
  for (const { definition } of hosts)
    if ((definition.written ?? definition.amended) !== undefined) addClashes(definition);
  return [...diagnostics, ...clashes.values()];
}

export function checkTransport(
  transport: Transport | undefined,
  allowsNull: boolean,
): Diagnostic[] {
  if (transport?.type === 'plugin') return checkOptions(transport.options);
  const diagnostics: Diagnostic[] = [];
  if (hasFields(transport)) checkFields(transport.fields, allowsNull, diagnostics);
  return diagnostics;
}

/** Null removes an inherited value. If there can be none, the user has probably forgotten the value. */
function missingValue(name: string, span: Span): Diagnostic {
  return diagnostic('schema/wrong-type', span, `\`${name}\` has no value`, {
    help: `write a value or remove \`${name}\`: null is only allowed to remove a value of \`host_defaults\` or of a tag`,
  });
}

function missingAddress(span: Span): Diagnostic {
  return diagnostic('schema/wrong-type', span, '`host` has no value', {
    help: "write the address, or remove `host` to connect to the host's name",
  });
}

function checkFields(
  fields: readonly TransportField[],
  allowsNull: boolean,
  diagnostics: Diagnostic[],
): void {
  for (const field of fields) {
    const { key, value } = field;
    if (value.kind === 'null') {
      if (!allowsNull && key !== 'host') diagnostics.push(missingValue(key, field));
      continue;
    }
    if (key === 'user') pushAll(diagnostics, checkUser(value));
    const address = key === 'host' || key === 'proxy_jump' ? textOf(value) : undefined;
    if (address === undefined) continue;
    // A string from an upstream is never a template, whatever it looks like.
    const isTemplate = value.kind !== 'unsafe' && holdsTemplate(address);
    const fault = isTemplate
      ? optionFault(withoutTemplates(address), address)
      : (faultOf(address) ?? (key === 'host' ? partsFault(address) : undefined));
    if (fault !== undefined)
      diagnostics.push(
        diagnostic('check/transport-host', value, `\`${key}\`: ${fault.message}`, {
          help: fault.help,
        }),
      );
  }
}

/** Rejects only user names that no system accepts; many allow `user@domain` or `DOMAIN\user`. */
function checkUser(value: TransportField['value']): Diagnostic[] {
  const user = textOf(value) ?? '';
  const fault = faultOfAccount(user);
  return fault === undefined
    ? []
    : [diagnostic('check/transport-user', value, `\`user\`: \`${user}\` ${fault}`)];
}

/** An error in an address, and how to fix it. */
interface AddressFault {
  readonly message: string;
  readonly help?: string;
}

/** Replaces each template in a string with a placeholder word. */
function withoutTemplates(text: string): string {
  return text.replace(/\{\{[^]*?\}\}|\{%[^]*?%\}|\{#[^]*?#\}/g, 'x').trim();
}

/** Detects an address that ssh would read as an option or as several words. */
function optionFault(address: string, original = address): AddressFault | undefined {
  if (address.startsWith('-'))
    return { message: `\`${original}\` starts with \`-\`: ssh would read it as an option` };
  return /\s/.test(address) ? { message: `\`${original}\` contains spaces` } : undefined;
}

const addressVariables: ReadonlySet<string> = new Set(connectionPlugins.ssh.address);

/** True for a variable whose value Ansible hands to ssh as the host. */
export function isAddressVariable(name: string): boolean {
  return addressVariables.has(name);
}

/** Checks an address that is set as a variable, which `ssh` receives unchanged. */
export function addressVariableFault({ key, value }: Entry): Diagnostic | undefined {
  const address = textOf(value)?.trim();
  return address?.startsWith('-') === true
    ? diagnostic(
        'check/transport-host',
        value,
        `\`${key}\`: ${optionFault(address)?.message ?? ''}`,
      )
    : undefined;
}

function faultOf(address: string): AddressFault | undefined {
  if (address === '') return { message: 'the address is empty, so Ansible cannot connect' };
  const fault = optionFault(address);
  if (fault !== undefined) return fault;
  // OpenSSH rejects these in host names; older versions pass them to a shell.
  return /['"`$;&<>|(){}]/.test(address)
    ? { message: `\`${address}\` contains characters that a shell would interpret` }
    : undefined;
}

/**
 * Detects an address that contains a scheme, user, port or brackets, and suggests separate fields.
 */
function partsFault(address: string): AddressFault | undefined {
  if (!/[@:/]/.test(address)) return undefined;
  const [, scheme, user, bracketed, plain = '', port] =
    /^([a-z][a-z0-9+.-]*:\/\/)?(?:([^@]*)@)?(?:\[([^[\]]*:[^[\]]*:[^[\]]*)\]|(.*?))(?::(\d+))?\/?$/is.exec(
      address,
    ) ?? [];
  const host = bracketed ?? plain.replace(/\/.*$/s, '');
  if (bracketed !== undefined && !isIPv6(bracketed)) return undefined;
  const isBare = scheme === undefined && user === undefined && bracketed === undefined;
  if (isBare && (port === undefined || isIPv6(address))) return undefined;
  const fields = [
    ...(user === undefined || user === '' ? [] : [`user: ${user}`]),
    `host: ${host.includes(':') ? JSON.stringify(host) : host}`,
    ...(port === undefined ? [] : [`port: ${port}`]),
  ];
  const [problem = 'has brackets, which are only needed before a port'] = [
    scheme && 'is a URL, not an address',
    user !== undefined && 'contains a user',
    port && 'contains a port',
  ].filter((reason) => typeof reason === 'string');
  return { message: `\`${address}\` ${problem}`, help: `write \`${fields.join(', ')}\`` };
}

function checkOptions(options: MapNode | undefined): Diagnostic[] {
  return (options?.entries ?? []).flatMap((entry) => {
    if (entry.key === 'ansible_connection') {
      return [
        diagnostic(
          'check/transport-option',
          entry,
          '`ansible_connection` is already set by `connection`',
        ),
      ];
    }
    if (isAddressVariable(entry.key)) return addressVariableFault(entry) ?? [];
    // Ansible's reserved marker keys are reported by a separate check, wherever they occur.
    if (/^ansible_[A-Za-z0-9_]+$/.test(entry.key) || isReservedKey(entry.key)) return [];
    return [
      diagnostic(
        'check/transport-option',
        entry,
        `\`${entry.key}\` is not an \`ansible_*\` variable`,
        {
          help: /^[A-Za-z0-9_]+$/.test(entry.key)
            ? suggestName(entry.key, `ansible_${entry.key}`)
            : undefined,
        },
      ),
    ];
  });
}

/** Finds variables that both the `vars` and the transport of a host set. */
function findClashes(definition: HostDefinition): Diagnostic[] {
  const { transport, vars } = definition;
  if (transport === undefined || !vars?.entries.some((entry) => entry.key.startsWith('ansible')))
    return [];
  const set = transportNames(transport);
  const nulls = new Set<Span>(settingsOf(transport).filter(({ value }) => value.kind === 'null'));
  return vars.entries.flatMap((entry) => {
    const transportSpan = set.get(safeName(entry.key));
    if (transportSpan === undefined || nulls.has(transportSpan)) return [];
    const isDefault = !isWrittenBy(definition, transportSpan);
    return [
      diagnostic(
        'check/transport-and-vars',
        entry,
        `${describeHost(definition)} sets \`${entry.key}\` both in its \`vars\` and in its transport`,
        {
          related: [
            {
              span: transportSpan,
              message: `${describeTransportOwner(definition, transportSpan)} sets it here`,
            },
          ],
          help: isDefault ? adviseOverride(transport, safeName(entry.key)) : 'keep one of them',
        },
      ),
    ];
  });
}

/** Says how a host gets its own value for a variable that an inherited transport sets. */
function adviseOverride(transport: Transport, variable: string): string {
  return variable === 'ansible_user' || variable === 'ansible_port'
    ? `move it to the host's transport: \`transport: {${sshFieldOf(variable)}: …}\``
    : `remove the variable; or, to use its value, ${disableDefaultHelp(transport, variable)}`;
}
