/** Which Ansible variables a transport sets (`docs/format.md`, "Hosts"). */
import type { Span } from '../../base/source/source.js';
import { connectionPlugins, findAliases, identifyPlugin } from './connection.js';
import { textOf } from './read.js';
import {
  hasFields,
  type FieldTransport,
  type PluginTransport,
  type Transport,
  type TransportField,
} from './transport.js';

/** Field of an ssh transport → the variable it becomes. */
export const sshVariables: ReadonlyMap<string, string> = new Map([
  ['host', 'ansible_host'],
  ['port', 'ansible_port'],
  ['user', 'ansible_user'],
  ['identity_file', 'ansible_ssh_private_key_file'],
  ['proxy_jump', 'ansible_ssh_common_args'],
  ['extra_args', 'ansible_ssh_extra_args'],
]);

/** Turns `host`, `port` and `user` into the options `ansible_host`, `ansible_port` and `ansible_user`. */
export function fieldsAsOptions({ fields }: FieldTransport): TransportField[] {
  return fields
    .filter(fitsPlugins)
    .map((field) => ({ ...field, key: sshVariables.get(field.key) ?? field.key }));
}

/** False for the fields that only ssh has. */
export function fitsPlugins({ key }: TransportField): boolean {
  return key === 'host' || key === 'port' || key === 'user';
}

/** All names under which a plugin reads `ansible_host`, `ansible_port` or `ansible_user`. */
export function listNames({ connection }: PluginTransport, variable: string): readonly string[] {
  const name = textOf(connection) ?? '';
  const plugin = identifyPlugin(name);
  if (plugin !== 'other')
    return [variable, ...findAliases(connectionPlugins[plugin], variable).stronger];
  // The plugins of collections follow a habit: `community.docker.docker` reads `ansible_docker_user`.
  return [variable, variable.replace('_', () => `_${name.split('.').at(-1) ?? ''}_`)];
}

/** The variables that `transport` sets, each with the span of its field. */
export function transportNames(transport: Transport): ReadonlyMap<string, Span> {
  const names = new Map<string, Span>();
  if (transport.type !== 'untyped') names.set('ansible_connection', transport);
  if (hasFields(transport)) {
    for (const field of transport.fields) {
      const name = sshVariables.get(field.key);
      if (name !== undefined) names.set(name, field);
    }
  } else if (transport.type === 'plugin') {
    for (const entry of transport.options?.entries ?? []) names.set(entry.key, entry);
  }
  return names;
}

/** The field of an ssh transport that sets a variable, or else the variable itself. */
export function sshFieldOf(variable: string): string {
  return [...sshVariables].find(([, name]) => name === variable)?.[0] ?? variable;
}

/** Says how a host does without the inherited field that sets `variable` in its `transport`. */
export function disableDefaultHelp(transport: Transport | undefined, variable: string): string {
  if (variable === 'ansible_connection') return 'write `transport: null` on the host';
  const field = sshFieldOf(variable);
  if (hasFields(transport))
    return `set \`${field}: null\` in the host's transport, as in \`transport: {${field}: null}\``;
  return `give the host a transport with the same \`type\` and \`connection\`, and \`options: {${variable}: null}\``;
}
