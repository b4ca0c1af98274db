/**
 * Where a transport meets variables that set the same thing. The transport wins: an alias that
 * Ansible would prefer gets the transport's value. An alias is never added, because it would also
 * win over `-e ansible_user=…`. Warns wherever a value is lost that somebody probably wanted.
 */
import { holdsTemplate } from '@inventory-script/jinja/template-markers';
import { findAliases, httpapiPort, type Setting } from '../model/connection.js';
import {
  describeTransportOwner,
  findTransportLayer,
  isWrittenBy,
  listTransportLayers,
} from '../model/host-owner.js';
import type { Host, HostDefinition } from '../model/inventory.js';
import { findField, hasFields } from '../model/transport.js';
import { disableDefaultHelp, sshFieldOf } from '../model/transport-names.js';
import type { Span } from '../../base/source/source.js';
import { findOption, isRoute } from '../../base/text/ssh-options.js';
import {
  describeOwner,
  publicText,
  writtenOptions,
  type WrittenConnection,
  type WrittenVariable,
} from './connection-settings.js';
import type { HostWarning, Warn } from './host-warnings.js';
import type { TransportVariable } from './transport.js';
import { identical } from './unify.js';
import type { Node } from '../../formats/yaml/node.js';

/** A variable that Ansible prefers to one of the transport. */
interface Alias {
  readonly name: string;
  readonly of: WrittenVariable;
}

/** The aliases that would win over a host's transport if they were set. */
export function strongerAliases(connection: WrittenConnection): Alias[] {
  const aliases: Alias[] = [];
  for (const { name: variable, value } of connection.transport) {
    const { stronger } = findAliases(connection.variables, variable);
    const of = stronger.length === 0 ? undefined : connection.inTransport(variable);
    if (of === undefined || stronger.some((name) => connection.inTransport(name))) continue;
    // A template may compute the value from the alias, which must then not refer to itself.
    const template = value.kind === 'string' && holdsTemplate(value.value) ? value.value : '';
    for (const name of stronger) if (!template.includes(name)) aliases.push({ name, of });
  }
  return aliases;
}

/** Returns the aliases that the layers set, with the values of the transport. */
export function overrideAliases(
  host: Host,
  connection: WrittenConnection,
  warn: Warn,
): TransportVariable[] {
  const overridden: TransportVariable[] = [];
  for (const alias of strongerAliases(connection)) {
    const written = connection.inLayers(alias.name);
    if (written === undefined) continue;
    const differs = !identical(written.value, alias.of.value);
    if (written.layer === 'defaults') {
      if (differs) warn(host, aliasError(host, alias, written.span));
      continue;
    }
    if (differs) warn(host, aliasWarning(host, alias, written.span, describeOwner(written)));
    overridden.push({ name: alias.name, value: alias.of.value });
  }
  return overridden;
}

/**
 * Gives the field `port` to `httpapi` under the name that it reads. A variable of that name stays if the
 * host itself sets it, or if the port is only inherited.
 */
export function passPortToHttpapi(host: Host, connection: WrittenConnection): TransportVariable[] {
  const isHttpapi = connection.variables.port?.[0] === httpapiPort;
  const value = isHttpapi ? connection.inTransport('ansible_port')?.value : undefined;
  if (value === undefined) return [];
  const isField = listTransportLayers(host.definition).some(
    ({ transport }) => findField(transport, 'port')?.value === value,
  );
  const rival = connection.inLayers(httpapiPort);
  const wins =
    rival === undefined ||
    rival.layer === 'defaults' ||
    (rival.layer !== 'host' && isWrittenBy(host.definition, value));
  return isField && wins ? [{ name: httpapiPort, value }] : [];
}

/** The warning for an alias that `owner` sets at `span`. */
export function aliasWarning(
  { definition }: Host,
  { name, of }: Alias,
  span: Span,
  owner: string,
): HostWarning {
  const isDefault = !isWrittenBy(definition, of.span);
  return {
    code: 'resolve/transport-alias',
    span,
    message: (hosts) =>
      `\`${name}\` of ${owner} is another name for \`${of.name}\`, and gets the value of the transport on ${hosts}`,
    related: [place(definition, of.span)],
    help: isDefault
      ? `remove it; or, to use its value, ${disableDefaultHelp(definition.transport, of.name)}`
      : `remove one of them; in a tag or in the inventory's \`vars\`, you can rename it to \`${of.name}\` instead`,
  };
}

/** An alias in `defaults` cannot get the value of the transport, because that would also override it in `group_vars`. */
function aliasError({ definition }: Host, { name, of }: Alias, span: Span): HostWarning {
  return {
    code: 'resolve/alias-in-defaults',
    span,
    message: (hosts) =>
      `\`${name}\` in \`defaults\` is another name for \`${of.name}\`, and would override the transport on ${hosts}`,
    related: [place(definition, of.span)],
    help: `rename it to \`${of.name}\``,
  };
}

function place(definition: HostDefinition, span: Span): HostWarning['related'][number] {
  return { span, message: `${describeTransportOwner(definition, span)} sets it here` };
}

/** Warns about values of tags that an inherited transport overrides, and arguments that a jump drops. */
export function reportLostValues(host: Host, connection: WrittenConnection, warn: Warn): void {
  const { definition } = host;
  for (const { name, value } of connection.transport) {
    const lost = findRival(name, connection);
    if (lost === undefined || lost.layer === 'host' || identical(lost.value, value)) continue;
    const isDefault = !isWrittenBy(definition, value);
    const dropsArguments =
      name === 'ansible_ssh_common_args' &&
      hasFields(definition.transport) &&
      !writtenOptions(lost.value).some(isRoute) &&
      writtenOptions(lost.value).length > 0;
    if (!dropsArguments && !(isDefault && typeof lost.layer === 'object')) continue;
    const layer = findTransportLayer(definition, value);
    const isOfTag = layer?.owner === 'tag';
    // The author has ranked the variable above the transport that beats it.
    const isAgainstOrder =
      typeof lost.layer === 'object' && (!isOfTag || lost.layer.order > (layer.order ?? 0));
    const winner = isOfTag ? describeTransportOwner(definition, value) : 'the default transport';
    warn(host, {
      code: 'resolve/transport-wins',
      span: lost.span,
      message: (hosts) =>
        `\`${lost.name}\` of ${describeOwner(lost)} has no effect on ${hosts}: ${dropsArguments ? '`proxy_jump` replaces it' : `${winner} overrides it`}`,
      related: [place(definition, value)],
      help: dropsArguments
        ? "to keep both, move the arguments to `ansible_ssh_args`, after Ansible's default `-C -o ControlMaster=auto -o ControlPersist=60s`"
        : adviseTagTransport(lost, name, definition),
      isLikelyMistake: isDefault && isAgainstOrder && !dropsArguments,
    });
    // Another connection replaces the whole transport, and with it the other losses.
    if (name === 'ansible_connection') return;
  }
}

/** Says how the value of a tag's variable moves to the tag's transport, where it can win. */
function adviseTagTransport(
  { value }: WrittenVariable,
  variable: string,
  { transport }: HostDefinition,
): string {
  const lead = "to use the tag's value, move it to the tag's `transport`";
  if (variable === 'ansible_connection') {
    const name = publicText(value) ?? '…';
    const kind = name === 'ssh' || name === 'local' ? name : `plugin, connection: ${name}`;
    return `${lead}: \`{type: ${kind}}\``;
  }
  return hasFields(transport)
    ? `${lead}: \`{${sshFieldOf(variable)}: …}\``
    : `${lead}, with the same \`type\` and \`connection\`, and \`options: {${variable}: …}\``;
}

/** The variable of the layers that the transport's `name` overrides: itself, or a weaker alias. */
function findRival(name: string, connection: WrittenConnection): WrittenVariable | undefined {
  let rival: WrittenVariable | undefined;
  for (const alias of findAliases(connection.variables, name).weaker)
    rival = connection.inLayers(alias) ?? rival;
  return connection.inLayers(name) ?? rival;
}

const keywords: readonly (readonly [Setting, readonly string[]])[] = [
  ['address', ['HostName']],
  ['port', ['Port']],
  ['user', ['User']],
  ['commonArgs', ['ProxyJump', 'ProxyCommand']],
];

/** Warns about options in `ansible_ssh_args`, which ssh gets first and therefore prefers. */
export function reportEarlierOptions(host: Host, connection: WrittenConnection, warn: Warn): void {
  const args = connection.plugin === 'ssh' ? connection.get('sshArgs') : undefined;
  if (args === undefined) return;
  for (const [setting, names] of keywords) {
    const beaten = connection.get(setting);
    const keyword = names.find((name) => findOption(writtenOptions(args.value), name));
    if (beaten?.layer !== 'transport' || keyword === undefined) continue;
    warn(host, {
      code: 'resolve/transport-alias',
      span: args.span,
      message: (hosts) =>
        `\`${keyword}\` in \`${args.name}\` of ${describeOwner(args)} wins over the transport on ${hosts}`,
      related: [place(host.definition, beaten.span)],
      help: 'remove one of them: ssh takes the first value of an option, and gets these arguments first',
      isLikelyMistake: differs(findOption(writtenOptions(args.value), keyword), beaten.value),
    });
  }
}

/** Whether an option of ssh says something else than the variable of a transport, which may hold that option itself. */
function differs(option: string | undefined, variable: Node): boolean {
  const text = 'value' in variable ? String(variable.value) : '';
  return text !== option && !writtenOptions(variable).some(({ value }) => value === option);
}
