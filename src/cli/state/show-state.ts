/** `state show`: prints the location, serial and lock of a state, and the applied exports. */
import type { Diagnostic } from '../../diagnostics/diagnostic.js';
import { loadInventory } from '../../pipeline.js';
import { holdsRedacted } from '../../secrecy/secrecy.js';
import { backendOf, lockTime } from '../../state/backend.js';
import { displayValue } from '../../state/changes.js';
import { locationOfState, type StateDeclaration } from '../../state/declaration.js';
import { describeHolder, parseRecord, staleness } from '../../state/lock-record.js';
import { describeProtection, protectionOf, withDeclaredSecrets } from '../../state/protection.js';
import { readState } from '../../state/read-state.js';
import type { SlotRead } from '../../state/slot.js';
import { sourceDigest } from '../../state/source-digest.js';
import type { AppliedExport, State } from '../../state/state.js';
import type { System } from '../../platform/system.js';
import type { CommandFor } from '../../text/own-command.js';
import { escapeControls } from '../../text/terminal.js';
import { typeToData } from '../../types/data.js';
import { typeText } from '../../types/type.js';
import { notApplied } from '../../apply/own-state.js';
import { faultOf, type StateContext } from '../../apply/state-context.js';

export async function showState(context: StateContext): Promise<string | Diagnostic> {
  const { system, path, declaration, command } = context;
  const asJson = context.options.json;
  const read = await readState(system, declaration);
  if (read.kind === 'broken') return read.diagnostic;
  const lock = await readLock(system, declaration);
  if (lock.kind === 'failed') return faultOf(declaration, lock.fault);
  if (read.kind === 'absent' && !asJson && lock.kind === 'absent')
    return notApplied(system, path, declaration, command);
  const { exports, sound } = loadInventory(system, path).value;
  const state = read.kind === 'present' ? withDeclaredSecrets(read.state, exports) : undefined;
  const source = sound ? freshness(state, sourceDigest(system, exports)) : undefined;
  return asJson
    ? showJson(system, declaration, { state, source, lock })
    : showText(system, declaration, { state, source, lock, command });
}

/** Whether the exports are declared as they were when the state was written; undefined if unknown. */
function freshness(state: State | undefined, digest: string): Freshness {
  if (state?.sourceDigest === undefined) return undefined;
  return state.sourceDigest === digest ? 'current' : 'changed';
}

async function readLock(system: System, declaration: StateDeclaration): Promise<SlotRead> {
  if (declaration.type === 'terraform') return { kind: 'absent' };
  const opened = backendOf(system, declaration);
  return 'fault' in opened
    ? { kind: 'failed', fault: opened.fault }
    : await opened.backend.lock.read();
}

type Freshness = 'current' | 'changed' | undefined;

interface StateView {
  readonly state: State | undefined;
  readonly source: Freshness;
  readonly lock: SlotRead;
  readonly command: CommandFor;
}

function showText(
  system: System,
  declaration: StateDeclaration,
  { state, source, lock, command }: StateView,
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
  rows.push(['lock', lockText(system, declaration, lock)]);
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

function lockText(system: System, declaration: StateDeclaration, lock: SlotRead): string {
  if (lock.kind !== 'present') return 'none';
  const stale = staleness(system, lock.text, lockTime(system, declaration)?.());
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

function showJson(
  system: System,
  declaration: StateDeclaration,
  { state, source, lock }: Omit<StateView, 'command'>,
): string {
  const exports = [...(state?.exports.values() ?? [])].map((applied) => [
    applied.name,
    exportData(applied),
  ]);
  const record = lock.kind === 'present' ? parseRecord(lock.text) : undefined;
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
      lock.kind === 'present'
        ? {
            owner: record?.owner ?? null,
            operation: record?.operation ?? null,
            created: record?.created ?? null,
            expires: record?.expires ?? null,
            stale: staleness(system, lock.text, lockTime(system, declaration)?.()) !== undefined,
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
