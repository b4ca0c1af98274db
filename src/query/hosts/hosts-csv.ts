/** Hosts as CSV (RFC 4180, with LF line endings), with the same columns as the table. */
import type { HostFacts } from './host-facts.js';
import { columnReader, defaultColumns } from './hosts-table.js';

/** A header and a row for each host. Empty columns are kept, so that scripts can count on them. */
export function hostsCsv(hosts: readonly HostFacts[], columns: readonly string[]): string {
  const names = columns.length > 0 ? columns : defaultColumns;
  const readers = names.map(columnReader);
  const rows = [names, ...hosts.map((host) => readers.map((read) => read?.(host) ?? ''))];
  return rows.map((row) => `${row.map(csvField).join(',')}\n`).join('');
}

/** Text that a spreadsheet would run as a formula gets a leading apostrophe. */
function csvField(text: string): string {
  const isFormula = /^[=+\-@\t\r]/.test(text) && !Number.isFinite(Number(text));
  const field = isFormula ? `'${text}` : text;
  return /[",\r\n]/.test(field) ? `"${field.replaceAll('"', '""')}"` : field;
}
