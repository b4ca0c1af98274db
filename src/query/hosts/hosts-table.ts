/**
 * Hosts as a table. Columns are the properties of hosts, or `vars.PATH` for a variable. By default, columns without any value
 * are omitted.
 */
import { nodeToJson, type JsonStyle } from '../../inventory/model/json.js';
import { withoutUnsafe } from '../../inventory/state/nodes.js';
import { isRedacted, isSensitive, redacted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { tableText } from '../../base/text/columns.js';
import { parsePath } from '../../base/text/path-text.js';
import { findReason, isDisabled } from '../../inventory/model/disabled-hosts.js';
import { displayValue, type HostFacts } from './host-facts.js';
import { displayVariables } from '../show/display-variables.js';
import { nodeAt } from '../../formats/yaml/look-up.js';

const style: JsonStyle = { unit: '', redact: true, inWords: true, markTemplates: false };

const columns = {
  host: (host) => host.name,
  address: (host) => displayValue(host.connection('address')) ?? '',
  port: (host) => displayValue(host.connection('port')) ?? '',
  user: (host) => displayValue(host.connection('user')) ?? '',
  connection: (host) => displayValue(host.connection('connection')) ?? '',
  tags: (host) => host.tags.join(','),
  groups: (host) => host.groups().join(','),
  services: (host) =>
    host.services.map(({ name, state }) => (state === 'absent' ? `!${name}` : name)).join(','),
  disabled: ({ resolved: { host } }) => findReason(host) ?? (isDisabled(host) ? 'true' : ''),
  environment: (host) => host.environment ?? '',
} as const satisfies Readonly<Record<string, (host: HostFacts) => string>>;

/** The named columns. */
export const columnNames: readonly string[] = Object.keys(columns);

/** The columns that are shown unless `--columns` is given. */
export const defaultColumns = ['host', 'address', 'tags', 'services'] as const;

/** Returns the function that reads a column; undefined for an unknown column. */
export function columnReader(name: string): ((host: HostFacts) => string) | undefined {
  if (Object.hasOwn(columns, name)) return columns[name as keyof typeof columns];
  const path = variablePath(name);
  const keys = path === undefined ? undefined : parsePath(path);
  return keys === undefined || keys.length === 0 ? undefined : (host) => variableText(host, keys);
}

/** Extracts the variable path from a column name such as `vars.PATH` or `vars["a key"].PATH`. */
function variablePath(name: string): string | undefined {
  if (name.startsWith('vars.')) return name.slice('vars.'.length);
  return name.startsWith('vars[') ? name.slice('vars'.length) : undefined;
}

/** Puts the `required` columns first, unless they are among `names`. */
export function withRequired(
  names: readonly string[],
  required: readonly string[],
): readonly string[] {
  return [...required.filter((name) => !names.includes(name)), ...names];
}

/** The table, with lines of at most `width` columns. */
export function hostsTable(
  hosts: readonly HostFacts[],
  requestedColumns: readonly string[],
  width: number | undefined,
  required: readonly string[] = [],
): string {
  const chosen =
    requestedColumns.length > 0
      ? requestedColumns
      : [...defaultColumns, 'disabled' as const].filter(
          (name) => name === 'host' || hosts.some((host) => columns[name](host) !== ''),
        );
  const names = withRequired(chosen, required);
  const readers = names.map((name) => columnReader(name) ?? (() => ''));
  const rows = [
    names.map((name) => variablePath(name) ?? name.toUpperCase()),
    ...hosts.map((host) => readers.map((read) => read(host))),
  ];
  return tableText(rows, width);
}

function variableText({ resolved }: HostFacts, keys: readonly string[]): string {
  const [first, ...innerKeys] = keys;
  let node: Node | undefined = displayVariables(resolved).find(({ name }) => name === first)?.value;
  // If the path leads into an unknown or secret value, show that value's placeholder.
  let opaqueParent: Node | undefined;
  for (const key of innerKeys) {
    if (node !== undefined && (node.kind === 'unknown' || isSensitive(node))) opaqueParent = node;
    node = nodeAt(node, key);
  }
  const cell = node ?? opaqueParent;
  if (cell === undefined) return '';
  if (isRedacted(cell)) return redacted;
  const plain = withoutUnsafe(cell);
  return plain.kind === 'string' ? plain.value : nodeToJson(plain, style, '');
}
