/** `state show`: prints the location, serial and lock of a state, and the applied exports. */
import { holdsRedacted } from '../../base/secrecy/secrecy.js';
import { displayValue } from '../../inventory/state/changes.js';
import { locationOfState, type StateDeclaration } from '../../inventory/state/declaration.js';
import { describeHolder, parseRecord } from '../../inventory/state/lock-record.js';
import { describeProtection, protectionOf } from '../../inventory/state/protection.js';
import type { AppliedExport, State } from '../../inventory/state/state.js';
import { escapeControls } from '../../base/text/terminal.js';
import { typeToData } from '../../inventory/types/data.js';
import { typeText } from '../../inventory/types/type.js';
import type { StateView } from '../../tools/apply/inspect-state.js';
import type { StateContext } from '../../tools/apply/state-context.js';

export function stateText(
  { declaration, command }: StateContext,
  { state, source, lock }: StateView,
): string {
  const rows: [string, string][] = [['state', locationOfState(declaration)]];
  if (state === undefined) rows.push(['serial', 'none: nothing has been applied yet']);
  else {
    rows.push(
      ['lineage', state.lineage],
      ['serial', String(state.serial)],
      ['written', writtenText(state)],
    );
    if (source !== undefined)
      rows.push([
        'source',
        source === 'current'
          ? 'unchanged since it was applied'
          : `changed since it was applied: run \`${command('apply')}\``,
      ]);
  }
  rows.push(['lock', lockText(lock)]);
  const exports = [...(state?.exports.values() ?? [])].map((applied) =>
    exportLine(applied, declaration),
  );
  rows.push([
    'exports',
    state === undefined || exports.length === 0 ? 'none' : String(exports.length),
  ]);
  return [
    ...rows.map(([key, text]) => `${key.padEnd(9)}${escapeControls(text)}`),
    ...exports.map(escapeControls),
    '',
  ].join('\n');
}

function exportLine(applied: AppliedExport, declaration: StateDeclaration): string {
  const isSupplied = applied.origin === 'given' && declaration.type !== 'terraform';
  const notes = [...(isSupplied ? ['given'] : []), ...describeProtection(applied.value)].join(', ');
  return `  ${applied.name}: ${typeText(applied.type)} = ${displayValue(applied)}${notes === '' ? '' : ` (${notes})`}`;
}

function exportData({ type, sensitive, origin, value }: AppliedExport): object {
  const { vaultIds, isDamaged, isUnencrypted } = protectionOf(value);
  const secrets = { vault_ids: vaultIds, damaged: isDamaged, unencrypted: isUnencrypted };
  return { type: typeToData(type), sensitive, origin, ...(holdsRedacted(value) && secrets) };
}

function lockText(lock: StateView['lock']): string {
  if (lock === undefined) return 'none';
  const { stale } = lock;
  const holder = describeHolder(lock.text);
  return stale === undefined
    ? holder
    : `${holder}; ${staleReasons[stale]}, so the next apply will take over the lock`;
}

const staleReasons = {
  dead: 'the process no longer exists',
  expired: 'the lock has expired',
  garbled: 'the lock record is unreadable',
} as const;

export function stateJson(
  { declaration }: StateContext,
  { state, source, lock }: StateView,
): string {
  const exports = [...(state?.exports.values() ?? [])].map((applied) => [
    applied.name,
    exportData(applied),
  ]);
  const record = lock && parseRecord(lock.text);
  const document = {
    place: locationOfState(declaration),
    type: declaration.type,
    applied: state !== undefined,
    ...(state === undefined
      ? {}
      : {
          lineage: state.lineage,
          serial: state.serial,
          time: state.time ?? null,
          user: state.user ?? null,
          tool: state.tool,
          source: source ?? 'unknown',
        }),
    lock:
      lock !== undefined
        ? {
            owner: record?.owner ?? null,
            operation: record?.operation ?? null,
            created: record?.created ?? null,
            expires: record?.expires ?? null,
            stale: lock.stale !== undefined,
          }
        : null,
    exports: Object.fromEntries(exports) as object,
  };
  return `${JSON.stringify(document, undefined, 2)}\n`;
}

/**
 * Formats "2026-08-01T12:00:00Z by anna@build1 with inventory-script 0.1.0", omitting what the
 * state does not record.
 */
function writtenText({ time, user, tool }: State): string {
  return [time, user === undefined ? undefined : `by ${user}`, `with ${tool}`]
    .filter((part) => part !== undefined)
    .join(' ');
}
