/** Hosts as CSV (RFC 4180, with LF line endings), with the same columns as the table. */
import Papa from 'papaparse';
import type { HostFacts } from './host-facts.js';
import { defaultColumns, listCells } from './hosts-table.js';

/** Text that a spreadsheet would run as a formula gets a leading apostrophe. A signed number does not. */
const formula = /^(?![+-](?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$)[=+\-@\t\r]/i;

/** A header and a row for each host. Empty columns are kept, so that scripts can count on them. */
export function hostsCsv(
  hosts: readonly HostFacts[],
  columns: readonly string[],
  required: readonly string[],
): string {
  const { names, rows } = listCells(hosts, columns.length > 0 ? columns : defaultColumns, required);
  return `${Papa.unparse([names, ...rows], { newline: '\n', escapeFormulae: formula })}\n`;
}
