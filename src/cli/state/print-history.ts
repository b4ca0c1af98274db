/** Prints the versions of a state, and those that `state purge` removed. */
import type { ExportAction, Purged, StateVersion } from '../../tools/apply/versions.js';
import { maxOf } from '../../base/data/arrays.js';
import { plural } from '../../base/text/counted.js';
import { escapeControls } from '../../base/text/terminal.js';

const signs: Readonly<Record<ExportAction, string>> = { added: '+', removed: '-', changed: '~' };

export function historyText(location: string, versions: readonly StateVersion[]): string {
  if (versions.length === 0) return `${escapeControls(location)}: nothing has been applied yet\n`;
  const lineage = versions.find(({ isCurrent }) => isCurrent)?.state?.lineage;
  const rows = versions.map(({ serial, state, isCurrent, changes }) => [
    String(serial),
    state === undefined ? 'damaged' : (state.time ?? ''),
    state?.user ?? '',
    [
      ...(changes ?? []).map(({ name, action }) => `${signs[action]}${name}`),
      ...(isCurrent ? ['(current)'] : []),
      ...(state && lineage !== undefined && state.lineage !== lineage ? ['(other lineage)'] : []),
    ].join(' '),
  ]);
  const widths = [0, 1, 2].map((column) => maxOf(rows.map((row) => row[column]?.length ?? 0)));
  return rows
    .map((row) =>
      row
        .map((cell, column) => cell.padEnd(widths[column] ?? 0))
        .join('  ')
        .trimEnd(),
    )
    .map((line) => `${escapeControls(line)}\n`)
    .join('');
}

/** `{"place", "versions": [{"serial", "current", "time", "user", "tool", "lineage", "changes"}]}`, the newest first. */
export function historyJson(location: string, versions: readonly StateVersion[]): string {
  const data = versions.map(({ serial, isCurrent, state, changes }) => ({
    serial,
    current: isCurrent,
    time: state?.time ?? null,
    user: state?.user ?? null,
    tool: state?.tool ?? null,
    lineage: state?.lineage ?? null,
    changes: changes ?? null,
  }));
  return `${JSON.stringify({ place: location, versions: data }, undefined, 2)}\n`;
}

export function purgedText({ location, serials }: Purged, isDryRun: boolean): string {
  const subject = `earlier ${plural(serials.length, 'version')} of ${location}`;
  const amount =
    serials.length === 0
      ? `no ${subject}`
      : `${serials.length} ${subject} (serial ${serials.join(', ')})`;
  return `${isDryRun ? 'would remove' : 'removed'} ${escapeControls(amount)}\n`;
}
