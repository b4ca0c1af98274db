/**
 * The stored versions of a state: reads one, lists them (`state history`), or removes them (`state
 * purge`).
 */
import { diagnostic, type Diagnostic, type Outcome } from '../diagnostics/diagnostic.js';
import { backendOf } from '../state/backend.js';
import { changesBetween, type ExportChange } from '../state/changes.js';
import { locationOfState } from '../state/declaration.js';
import { readEnvelope } from '../state/envelope.js';
import { readState } from '../state/read-state.js';
import type { Backend, History } from '../state/slot.js';
import type { State } from '../state/state.js';
import { underLock } from '../state/under-lock.js';
import { maxOf } from '../collections/arrays.js';
import { plural } from '../text/counted.js';
import { escapeControls } from '../text/terminal.js';
import { faultOf, type StateContext } from './state-context.js';

/** The version with this serial, or the reason why it cannot be read. */
export async function readVersion(
  { declaration }: StateContext,
  history: History,
  serial: number,
): Promise<{ readonly state: State } | { readonly fault: Diagnostic }> {
  const versionRead = await history.read(serial);
  if (versionRead.kind === 'failed') return { fault: faultOf(declaration, versionRead.fault) };
  if (versionRead.kind === 'present') {
    const name = `serial ${serial} in ${history.location}`;
    return readEnvelope({ path: name, name, text: versionRead.text });
  }
  const listed = await history.list();
  const serials = 'serials' in listed ? listed.serials.join(', ') : '';
  return {
    fault: diagnostic(
      'state/no-version',
      declaration,
      `the state \`${locationOfState(declaration)}\` has no earlier version with serial ${serial}`,
      { help: serials === '' ? 'no earlier versions are stored' : `stored serials: ${serials}` },
    ),
  };
}

/** One version; its changes are known if the previous version is stored. */
interface StateVersion {
  readonly serial: number;
  readonly isCurrent: boolean;
  /** Undefined if its text is damaged. */
  readonly state: State | undefined;
  readonly changes: readonly { readonly name: string; readonly action: ExportAction }[] | undefined;
}

type ExportAction = 'added' | 'removed' | 'changed';

const signs: Readonly<Record<ExportAction, string>> = { added: '+', removed: '-', changed: '~' };

export async function showHistory(context: StateContext): Promise<string | Diagnostic> {
  const { system, declaration, options } = context;
  const opened = backendOf(system, declaration);
  if ('fault' in opened) return faultOf(declaration, opened.fault);
  const { history, location } = opened.backend;
  const read = await readState(system, declaration);
  if (read.kind === 'broken' && read.diagnostic.code !== 'state/invalid') return read.diagnostic;
  const current = read.kind === 'present' ? read.state : undefined;
  const listed = await history.list();
  if ('fault' in listed) return faultOf(declaration, listed.fault);
  const states: { serial: number; state: State | undefined }[] =
    current === undefined ? [] : [{ serial: current.serial, state: current }];
  for (const serial of listed.serials) {
    if (serial === current?.serial) continue;
    const version = await readVersion(context, history, serial);
    states.push({ serial, state: 'state' in version ? version.state : undefined });
  }
  const versions = states.map(({ serial, state }, index): StateVersion => ({
    serial,
    state,
    isCurrent: state !== undefined && state === current,
    changes: changesSince(states[index + 1]?.state, state),
  }));
  return options.json ? historyJson(location, versions) : historyText(location, versions);
}

function changesSince(
  before: State | undefined,
  after: State | undefined,
): StateVersion['changes'] {
  if (after === undefined || (before === undefined && after.serial !== 1)) return undefined;
  return changesBetween(before?.exports ?? new Map(), after.exports).map((change) => ({
    name: change.name,
    action: actionOf(change),
  }));
}

function actionOf({ before, after }: ExportChange): ExportAction {
  if (before === undefined) return 'added';
  return after === undefined ? 'removed' : 'changed';
}

function historyText(location: string, versions: readonly StateVersion[]): string {
  if (versions.length === 0) return `${escapeControls(location)}: nothing has been applied yet\n`;
  const rows = versions.map(({ serial, state, isCurrent, changes }) => [
    String(serial),
    state === undefined ? 'damaged' : (state.time ?? ''),
    state?.user ?? '',
    [
      ...(changes ?? []).map(({ name, action }) => `${signs[action]}${name}`),
      ...(isCurrent ? ['(current)'] : []),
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
function historyJson(location: string, versions: readonly StateVersion[]): string {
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

/** Removes all earlier versions, e.g. after a secret has leaked. The current version is kept. */
export async function purgeHistory(context: StateContext): Promise<Outcome<string | undefined>> {
  const { system, declaration, command, options } = context;
  const opened = backendOf(system, declaration);
  if ('fault' in opened)
    return { value: undefined, diagnostics: [faultOf(declaration, opened.fault)] };
  const { backend } = opened;
  if (options.isDryRun) return await removeVersions(context, backend);
  return await underLock(
    system,
    { declaration, operation: 'state purge', patience: options.lockTimeout * 1000, command },
    backend,
    () => removeVersions(context, backend),
  );
}

async function removeVersions(
  { declaration, options: { isDryRun } }: StateContext,
  { history, location }: Backend,
): Promise<Outcome<string | undefined>> {
  const listed = await history.list();
  if ('fault' in listed)
    return { value: undefined, diagnostics: [faultOf(declaration, listed.fault)] };
  const { serials } = listed;
  if (!isDryRun) history.tidy();
  for (const serial of isDryRun ? [] : serials) {
    const fault = await history.remove(serial);
    if (fault !== undefined)
      return { value: undefined, diagnostics: [faultOf(declaration, fault)] };
  }
  const subject = `earlier ${plural(serials.length, 'version')} of ${location}`;
  const names = serials.length === 0 ? '' : ` (serial ${serials.join(', ')})`;
  return {
    value: `${escapeControls(`${isDryRun ? 'would remove' : 'removed'} ${serials.length === 0 ? 'no' : serials.length} ${subject}${names}`)}\n`,
    diagnostics: [],
  };
}
