/**
 * Hosts as a table. Columns are the properties of hosts, or `vars.PATH` for a variable. By default, columns without any value
 * are omitted.
 */
import { withoutUnsafe } from '../../inventory/state/nodes.js';
import { isRedacted, isSensitive, redacted } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { tableText } from '../../base/text/columns.js';
import { parsePath } from '../../base/text/path-text.js';
import { findReason, isDisabled } from '../../inventory/model/disabled-hosts.js';
import { displayValue, type HostFacts } from './host-facts.js';
import { displayVariables } from '../show/display-variables.js';
import { nodeAt } from '../../formats/yaml/look-up.js';
import { oneLineJson } from '../explain/one-line-json.js';
import type { Setting } from '../../inventory/model/connection.js';

function settingColumn(part: Setting | 'connection'): (host: HostFacts) => string {
  return (host) => displayValue(host.connection(part)) ?? '';
}

const columns = {
  host: (host) => host.name,
  address: settingColumn('address'),
  port: settingColumn('port'),
  user: settingColumn('user'),
  connection: settingColumn('connection'),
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

/** The names of the columns, and a row of cells for each host. The `required` columns come first, unless they are among `chosen`. */
export function listCells(
  hosts: readonly HostFacts[],
  chosen: readonly string[],
  required: readonly string[],
): { readonly names: readonly string[]; readonly rows: readonly (readonly string[])[] } {
  const names = [...required.filter((name) => !chosen.includes(name)), ...chosen];
  const readers = names.map(columnReader);
  return { names, rows: hosts.map((host) => readers.map((read) => read?.(host) ?? '')) };
}

/** The table, with lines of at most `width` columns. */
export function hostsTable(
  hosts: readonly HostFacts[],
  requestedColumns: readonly string[],
  width: number | undefined,
  required: readonly string[],
): string {
  const chosen =
    requestedColumns.length > 0
      ? requestedColumns
      : [...defaultColumns, 'disabled' as const].filter(
          (name) => name === 'host' || hosts.some((host) => columns[name](host) !== ''),
        );
  const { names, rows } = listCells(hosts, chosen, required);
  return tableText([names.map((name) => variablePath(name) ?? name.toUpperCase()), ...rows], width);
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
  return plain.kind === 'string' ? plain.value : oneLineJson(plain, true);
}
