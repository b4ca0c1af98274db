/**
 * The stored versions of a state: reads one, lists them (`state history`), or removes them (`state
 * purge`).
 */
import { fail, ok, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../base/diagnostics/diagnostic.js';
import { newestFirst } from '../../inventory/state/change-state.js';
import { changesBetween } from '../../inventory/state/changes.js';
import { locationOfState } from '../../inventory/state/declaration.js';
import { readEnvelope } from '../../inventory/state/envelope.js';
import { readState } from '../../inventory/state/read-state.js';
import { reportFault, type Backend, type History } from '../../inventory/state/slot.js';
import type { State } from '../../inventory/state/state.js';
import { failed, underLock, interrupted } from '../../inventory/state/under-lock.js';
import { openBackend, type StateContext } from './state-context.js';
import { actionOf } from '../../diff/model/model.js';

/** The version with this serial, or the reason why it cannot be read. */
export async function readVersion(
  { declaration }: StateContext,
  history: History,
  serial: number,
): Promise<Result<State, Diagnostic>> {
  const versionRead = await history.read(serial);
  if (versionRead.kind === 'failed') return fail(reportFault(declaration, versionRead.fault));
  if (versionRead.kind === 'present') {
    const name = `serial ${serial} in ${history.location}`;
    return readEnvelope({ path: name, name, text: versionRead.text });
  }
  const listed = await history.list();
  const serials = listed.ok ? listed.value.join(', ') : '';
  return fail(
    diagnostic(
      'state/no-version',
      declaration,
      `the state \`${locationOfState(declaration)}\` has no earlier version with serial ${serial}`,
      { help: serials === '' ? 'no earlier versions are stored' : `stored serials: ${serials}` },
    ),
  );
}

/** One version; its changes are known if the previous version is stored. */
export interface StateVersion {
  readonly serial: number;
  readonly isCurrent: boolean;
  /** Undefined if its text is damaged. */
  readonly state: State | undefined;
  readonly changes: readonly { readonly name: string; readonly action: ExportAction }[] | undefined;
}

export type ExportAction = 'added' | 'removed' | 'changed';

interface StateHistory {
  readonly location: string;
  /** The newest first. */
  readonly versions: readonly StateVersion[];
}

export async function readHistory(
  context: StateContext,
): Promise<Result<StateHistory, Diagnostic>> {
  const { system, declaration } = context;
  const opened = openBackend(context);
  if (!opened.ok) return opened;
  const { history, location } = opened.value;
  const read = await readState(system, declaration);
  if (read.kind === 'broken' && read.diagnostic.code !== 'state/invalid')
    return fail(read.diagnostic);
  const current = read.kind === 'present' ? read.state : undefined;
  const listed = await history.list();
  if (!listed.ok) return fail(reportFault(declaration, listed.error));
  const states: { serial: number; state: State | undefined }[] =
    current === undefined ? [] : [{ serial: current.serial, state: current }];
  for (const serial of newestFirst(listed.value, current?.serial ?? Infinity)) {
    if (serial === current?.serial) continue;
    const version = await readVersion(context, history, serial);
    states.push({ serial, state: version.ok ? version.value : undefined });
  }
  const versions = states.map(({ serial, state }, index): StateVersion => ({
    serial,
    state,
    isCurrent: state !== undefined && state === current,
    changes: changesSince(states[index + 1]?.state, state),
  }));
  return ok({ location, versions });
}

function changesSince(
  earlier: State | undefined,
  after: State | undefined,
): StateVersion['changes'] {
  if (after === undefined) return undefined;
  const before = earlier !== undefined && earlier.serial < after.serial ? earlier : undefined;
  if (before === undefined && after.serial !== 1) return undefined;
  return changesBetween(before?.exports ?? new Map(), after.exports).map((change) => ({
    name: change.name,
    action: actionOf(change.before, change.after),
  }));
}

export interface Purged {
  readonly location: string;
  readonly serials: readonly number[];
}

/** Removes all earlier versions, e.g. after a secret has leaked. The current version is kept. */
export async function purgeHistory(context: StateContext): Promise<Outcome<Purged | undefined>> {
  const { system, declaration, command, options } = context;
  const opened = openBackend(context);
  if (!opened.ok) return { value: undefined, diagnostics: [opened.error] };
  const backend = opened.value;
  if (options.isDryRun) return await removeVersions(context, backend);
  return await underLock(
    system,
    { declaration, operation: 'state purge', patience: options.lockTimeout * 1000, command },
    backend,
    (_, hasSignal) => removeVersions(context, backend, hasSignal),
  );
}

async function removeVersions(
  { declaration, options: { isDryRun } }: StateContext,
  { history, location }: Backend,
  hasSignal = (): boolean => false,
): Promise<Outcome<Purged | undefined>> {
  const listed = await history.list();
  if (!listed.ok) return failed({ declaration }, listed.error);
  const serials = listed.value;
  if (!isDryRun) history.tidy();
  for (const serial of isDryRun ? [] : serials) {
    const fault = hasSignal() ? interrupted : await history.remove(serial);
    if (fault !== undefined) return failed({ declaration }, fault);
  }
  const warning = diagnostic(
    'state/copies-kept',
    declaration,
    `the bucket of ${location} has versioning, so it keeps copies of earlier values`,
    {
      help: 'delete the noncurrent versions of the state and of the objects below its `.history/` (`aws s3api list-object-versions` lists them), or let a lifecycle rule expire them',
    },
  );
  return {
    value: { location, serials },
    diagnostics: (await history.keepsCopies?.()) === true ? [warning] : [],
  };
}
