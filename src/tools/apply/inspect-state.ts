/** Reads what `state show` prints: the state, whether it is up to date, and its lock. */
import { fail, ok, type Result } from '../../base/data/result.js';
import type { Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { loadInventory } from '../../inventory/pipeline.js';
import { lockTime } from '../../inventory/state/backend.js';
import { staleness } from '../../inventory/state/lock-record.js';
import { withDeclaredSecrets } from '../../inventory/state/protection.js';
import { readState } from '../../inventory/state/read-state.js';
import { reportFault } from '../../inventory/state/slot.js';
import { hasSourceChanged } from '../../inventory/state/source-digest.js';
import type { State } from '../../inventory/state/state.js';
import { openBackend, type StateContext } from './state-context.js';

export interface StateView {
  /** Undefined if nothing has been applied. */
  readonly state: State | undefined;
  /** Whether the exports are declared as they were when the state was written; undefined if unknown. */
  readonly source: 'current' | 'changed' | undefined;
  readonly lock: HeldLock | undefined;
}

interface HeldLock {
  readonly text: string;
  readonly stale: ReturnType<typeof staleness>;
}

export async function inspectState(context: StateContext): Promise<Result<StateView, Diagnostic>> {
  const { system, path, declaration } = context;
  const read = await readState(system, declaration);
  if (read.kind === 'broken') return fail(read.diagnostic);
  const lock = await readLock(context);
  if (!lock.ok) return lock;
  if (read.kind === 'absent') return ok({ state: undefined, source: undefined, lock: lock.value });
  const { exports, sound } = loadInventory(system, path).value;
  const state = withDeclaredSecrets(read.state, exports);
  const isChanged = sound ? hasSourceChanged(system, state, exports) : undefined;
  if (isChanged === undefined) return ok({ state, source: undefined, lock: lock.value });
  return ok({ state, source: isChanged ? 'changed' : 'current', lock: lock.value });
}

async function readLock(context: StateContext): Promise<Result<HeldLock | undefined, Diagnostic>> {
  const { system, declaration } = context;
  if (declaration.type === 'terraform') return ok(undefined);
  const opened = openBackend(context);
  if (!opened.ok) return opened;
  const read = await opened.value.lock.read();
  if (read.kind === 'failed') return fail(reportFault(declaration, read.fault));
  if (read.kind === 'absent') return ok(undefined);
  return ok({
    text: read.text,
    stale: staleness(system, read.text, lockTime(system, declaration)?.()),
  });
}
