/**
 * Puts one transport on top of another. The *kind* of a transport is its `type`, and for a plugin also
 * its `connection`.
 *
 *   lower                        higher                      result
 *   {type: ssh, user: admin}     {type: ssh, port: 2222}     both fields: the same kind fills in
 *   {type: ssh, user: admin}     {type: local}               {type: local}: another kind replaces all
 *   {type: ssh, user: admin}     {user: null}                {type: ssh}: null removes a field
 *   {type: plugin, …}            {port: 5985}                the option `ansible_port`: no type joins any kind
 *   {type: plugin, …}            {proxy_jump: gate}          unchanged: only ssh has that field
 */
import { spanOf } from '../../base/source/source.js';
import { fieldsAsOptions, listNames } from '../model/transport-names.js';
import {
  hasFields,
  settingsOf,
  type FieldTransport,
  type PluginTransport,
  type Transport,
  type TransportField,
} from '../model/transport.js';
import { replacesKind } from '../resolve/transport-kinds.js';

export function stackTransports(lower: Transport | undefined, higher: Transport): Transport {
  if (lower === undefined || replacesKind(lower, higher)) return withoutNullFields(higher);
  if (higher.type === 'local') return higher;
  if (lower.type === 'local') return lower;
  if (higher.type === 'plugin') {
    const options = hasFields(lower) ? fieldsAsOptions(lower) : lower.options?.entries;
    return options === undefined
      ? higher
      : withOptions(higher, fillIn(settingsOf(higher), options));
  }
  if (lower.type === 'plugin') return joinPlugin(lower, higher);
  // The result has the place of the `type`, which is that of `ansible_connection`.
  const { type, source, start, end } = higher.type === 'untyped' ? lower : higher;
  return { type, fields: fillIn(higher.fields, lower.fields), source, start, end };
}

/** The fields of the higher layer, then those that it omits. A null only removes the lower field. */
function fillIn(
  higher: readonly TransportField[],
  lower: readonly TransportField[],
): TransportField[] {
  const fields = higher.filter(hasValue);
  for (const field of lower)
    if (hasValue(field) && !higher.some(({ key }) => key === field.key)) fields.push(field);
  return fields;
}

function hasValue({ value }: TransportField): boolean {
  return value.kind !== 'null';
}

function withoutNullFields(transport: Transport): Transport {
  return hasFields(transport) && !transport.fields.every(hasValue)
    ? { ...transport, fields: transport.fields.filter(hasValue) }
    : transport;
}

/** An option that is null and removes nothing becomes a variable that is null, unless this drops it. */
export function withoutNullOptions(transport: Transport): Transport {
  return transport.type === 'plugin' && !settingsOf(transport).every(hasValue)
    ? withOptions(transport, settingsOf(transport).filter(hasValue))
    : transport;
}

function withOptions(plugin: PluginTransport, entries: readonly TransportField[]): PluginTransport {
  return { ...plugin, options: { kind: 'map', entries, ...spanOf(plugin.options ?? plugin) } };
}

/** The fields replace the options with the same meaning: `port` also replaces `ansible_winrm_port`. */
function joinPlugin(plugin: PluginTransport, untyped: FieldTransport): PluginTransport {
  const options = fieldsAsOptions(untyped);
  const replaced = options.flatMap(({ key }) => listNames(plugin, key));
  const kept = settingsOf(plugin).filter(({ key }) => !replaced.includes(key));
  return withOptions(plugin, fillIn(options, kept));
}

/** The field or option that has the address of the host. */
export function findAddress(transport: Transport | undefined): TransportField | undefined {
  const names = transport?.type === 'plugin' ? listNames(transport, 'ansible_host') : ['host'];
  return settingsOf(transport).find((field) => names.includes(field.key) && hasValue(field));
}
