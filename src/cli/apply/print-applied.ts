/** Prints what `apply` changed in each inventory, or would change, for people and for programs. */
import { changeData } from '../../diff/output/change-json.js';
import { jsonLine } from '../../diff/output/json-text.js';
import type { Applied, ApplyResult } from '../../tools/apply/applied.js';
import { publishChanges } from '../../diff/publish/publish.js';
import { describeChange } from '../../diff/output/inventory-sections.js';
import type { Change } from '../../diff/model/model.js';
import { renderRow, type DiffPaint } from '../../diff/output/render-text.js';
import { jsonList, jsonObject, type JsonStyle } from '../../inventory/model/json.js';
import type { System } from '../../base/platform/system.js';
import { counted } from '../../base/text/counted.js';
import { displayName } from '../../base/source/display-name.js';
import { escapeControls } from '../../base/text/terminal.js';

/**
 * Formats the result for one inventory. Returns '' if it failed or was skipped, because the reason
 * goes to standard error.
 */
export function appliedText(
  system: System,
  applied: Applied,
  isDryRun: boolean,
  paint: DiffPaint,
): string {
  const { path, result, changes, unknown, ignoredOutputs, notes: extraNotes = [] } = applied;
  const name = displayName(system, path);
  if (result === 'failed' || result === 'skipped') return '';
  if (result === 'read_only')
    return `${escapeControls(`${name}: read-only, because its state belongs to Terraform or OpenTofu`)}\n`;
  const sensitive = new Set(applied.sensitive);
  const notes = [
    ...extraNotes,
    ...unknown.map(
      (exportName) =>
        `not known yet: ${exportName} (set it with --set ${exportName}=${sensitive.has(exportName) ? '-' : '…'})`,
    ),
    ...(ignoredOutputs.length === 0
      ? []
      : [`ignored, because they are not declared as exports: ${ignoredOutputs.join(', ')}`]),
  ];
  return [
    escapeControls(`${name}: ${headText(system, applied, isDryRun)}`),
    ...changeLines(changes, paint),
    ...notes.map((note) => `  ${escapeControls(note)}`),
    '',
  ].join('\n');
}

/** The changes as `diff` prints them, indented. */
function changeLines(changes: readonly Change[], paint: DiffPaint): readonly string[] {
  const rows = publishChanges(changes, 'people').others.flatMap(describeChange);
  return rows.map((row) => `  ${renderRow(row, { paint })}`);
}

function headText(
  system: System,
  { result, location = '', serial, changes, unknown }: Applied,
  isDryRun: boolean,
): string {
  const stateName = location.startsWith('/') ? displayName(system, location) : location;
  const isChanged = result === 'changed';
  const state =
    serial === undefined
      ? 'no state exists'
      : `${isDryRun && isChanged ? 'would become ' : ''}serial ${serial} in ${stateName}`;
  const count = new Set(changes.map((change) => change.name)).size;
  const exportCount = count === 0 ? 'no export' : counted(count, 'export');
  const isEmpty = count === 0 && unknown.length === 0 && serial === undefined;
  return isEmpty
    ? `nothing to publish; ${state}`
    : `${exportCount} ${isDryRun ? 'would change' : 'changed'}; ${state}`;
}

const resultWords: Readonly<Record<ApplyResult, string>> = {
  changed: 'changed',
  unchanged: 'unchanged',
  failed: 'failed',
  skipped: 'skipped',
  read_only: 'read-only',
};

/** "5 inventories: 2 changed, 3 unchanged". */
export function summaryText(results: readonly Applied[], isDryRun: boolean): string {
  const parts = Object.entries(resultWords).flatMap(([result, words]) => {
    const count = results.filter((applied) => applied.result === result).length;
    const verb = isDryRun && result === 'changed' ? 'would change' : words;
    return count === 0 ? [] : [`${count} ${verb}`];
  });
  return `${counted(results.length, 'inventory', 'inventories')}: ${parts.join(', ')}\n`;
}

const style: JsonStyle = { unit: '  ', redact: true, markTemplates: false };

/** `{"format", "dry_run", "inventories": [{"path", "result", "state", "serial", "changes", "unknown", "ignored"}]}` */
export function appliedJson(results: readonly Applied[], isDryRun: boolean): string {
  const inner = '      ';
  const inventories = results.map((applied) =>
    jsonObject(
      [
        ['path', JSON.stringify(applied.path)],
        ['result', JSON.stringify(applied.result)],
        ['state', JSON.stringify(applied.location ?? null)],
        ['serial', JSON.stringify(applied.serial ?? null)],
        [
          'changes',
          jsonList(
            publishChanges(applied.changes, 'programs').changes.map((change) =>
              jsonLine(changeData(change)),
            ),
            style,
            inner,
          ),
        ],
        ['unknown', JSON.stringify(applied.unknown)],
        ['ignored', JSON.stringify(applied.ignoredOutputs)],
      ],
      style,
      '    ',
    ),
  );
  const text = jsonObject(
    [
      ['format', '1'],
      ['dry_run', String(isDryRun)],
      ['inventories', jsonList(inventories, style, '  ')],
    ],
    style,
    '',
  );
  return `${text}\n`;
}
