/**
 * Converts a host's connection variables to a `transport` that emits exactly the same variables. A
 * transport always sets `ansible_connection`, which overrides a play's `connection`. A host
 * therefore gets a transport only if it already has that variable.
 */
import { isAbsolute, normalize } from 'node:path';
import { connectionIn } from '../../../inventory/resolve/connection-settings.js';
import type { Node } from '../../../formats/yaml/node.js';
import { isIPv6 } from '../../../base/text/address.js';
import type { Item } from '../../../formats/inventory-text/item.js';
import type { PlannedHost, PlannedVariable } from '../plan.js';
import { collectionField, wordField, type OutputField } from './field.js';
import { valueField, type ValueWriter } from './values.js';

export interface Connection {
  /** The variables that the transport emits, `ansible_connection` first. Empty if there is no transport. */
  readonly transport: readonly PlannedVariable[];
  readonly vars: readonly PlannedVariable[];
}

/**
 * Maps each variable to its ssh transport field, and to a predicate that checks whether a value
 * means the same in that field.
 */
const sshFields = new Map<string, readonly [field: string, accepts: (value: Node) => boolean]>([
  ['ansible_host', ['host', (value) => /^\w[\w.-]*$/.test(textOf(value)) || isIPv6(textOf(value))]],
  [
    'ansible_port',
    ['port', (value) => value.kind === 'int' && value.value >= 1 && value.value <= 65535],
  ],
  ['ansible_user', ['user', (value) => /^\w[\w.-]*$/.test(textOf(value))]],
  ['ansible_ssh_private_key_file', ['identity_file', (value) => isFixedPath(textOf(value))]],
  ['ansible_ssh_common_args', ['proxy_jump', (value) => /^-J \w[\w.@:,-]*$/.test(textOf(value))]],
  ['ansible_ssh_extra_args', ['extra_args', (value) => textOf(value) !== '']],
]);

/** Divides the variables of a host between its transport and its `vars`. */
export function splitConnection({ vars, effective }: PlannedHost): Connection {
  const { chosenBy: connection, variables } = connectionIn(effective);
  if (connection?.kind !== 'string' || !/^\w[\w.]*$/.test(connection.value))
    return { transport: [], vars };
  // A transport would override the alias that Ansible prefers.
  const hasAlias = (name: string): boolean =>
    Object.values(variables).some(
      (names) =>
        names.includes(name) && names.some((other) => other !== name && effective?.has(other)),
    );
  const settings = settingsOf(connection.value, vars).filter(({ name }) => !hasAlias(name));
  const isSetOnHost = vars.some(({ name }) => name === 'ansible_connection');
  if (!isSetOnHost && (connection.value !== 'ssh' || settings.length === 0))
    return { transport: [], vars };
  return {
    transport: [{ name: 'ansible_connection', value: connection }, ...settings],
    vars: vars.filter(
      (variable) => variable.name !== 'ansible_connection' && !settings.includes(variable),
    ),
  };
}

/** Writes `transport`, if there is one, with the comments and notation of the matching `items`. */
export function transportFields(
  writer: ValueWriter,
  [connection, ...settings]: readonly PlannedVariable[],
  items: readonly Item[],
): OutputField[] {
  if (connection === undefined) return [];
  const fieldOf = (label: string, { name, value }: PlannedVariable): OutputField =>
    valueField(
      writer,
      `${label}:`,
      label === 'proxy_jump' && value.kind === 'string'
        ? { ...value, value: value.value.slice('-J '.length) }
        : value,
      items.filter(({ key }) => key === name),
    );
  const isBuiltIn = ['ssh', 'local'].includes(textOf(connection.value));
  const type = fieldOf(isBuiltIn ? 'type' : 'connection', connection);
  const fields = settings.map((setting) =>
    fieldOf((isBuiltIn ? sshFields.get(setting.name)?.[0] : undefined) ?? setting.name, setting),
  );
  if (isBuiltIn) return [collectionField('transport:', [type, ...fields])];
  const options = fields.length === 0 ? [] : [collectionField('options:', fields)];
  return [collectionField('transport:', [wordField('type:', 'plugin'), type, ...options])];
}

/** Privilege escalation and the Python interpreter are not part of the connection. */
const pluginOption = /^ansible_(?!connection$|become|.*interpreter)\w+$/;

function settingsOf(connection: string, vars: readonly PlannedVariable[]): PlannedVariable[] {
  if (connection === 'local') return [];
  return vars.filter(({ name, value }) =>
    connection === 'ssh'
      ? sshFields.get(name)?.[1](value)
      : pluginOption.test(name) && !['map', 'list', 'unset', 'null'].includes(value.kind),
  );
}

function textOf(value: Node): string {
  return value.kind === 'string' ? value.value : '';
}

/** Whether a path is emitted unchanged, regardless of where the inventory is. */
function isFixedPath(path: string): boolean {
  return (
    path.startsWith('~') || (isAbsolute(path) && normalize(path) === path && !path.endsWith('/'))
  );
}
