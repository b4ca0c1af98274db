/**
 * Changes a state atomically. If anything would change, it takes the lock, reads the state again,
 * saves the current version in the history, and replaces the state. Nothing is written if there is
 * an error or no change. The old state stays in place until the new one is complete.
 */
import { hasErrors, type Outcome } from '../../base/diagnostics/diagnostic.js';
import type { System } from '../../base/platform/system.js';
import { backendOf } from './backend.js';
import { changesBetween, type ExportChange } from './changes.js';
import { envelopeText, type ExportContent, type StateContent } from './envelope.js';
import { isStillHeld, type Lock } from './lock.js';
import { timeText } from './lock-record.js';
import { exposesSecrets } from './protection.js';
import type { PublishableExport } from './publish.js';
import { interpret } from './read-state.js';
import type { Backend, SlotRead, StateFault } from './slot.js';
import { hasSourceChanged, sourceDigest } from './source-digest.js';
import type { State } from './state.js';
import { failed, underLock, type LockedWork, interrupted } from './under-lock.js';

/** The intended content of the state. */
export interface StatePlan {
  readonly exports: ReadonlyMap<string, ExportContent>;
  /** The whole content, if it is not simply the next version of the current state. */
  readonly content?: StateContent | undefined;
}

export interface ChangeRequest<T> extends LockedWork {
  readonly tool: string;
  /** The exports that the inventory declares. */
  readonly declared: readonly PublishableExport[];
  /** The version to continue from if the state is missing, or is damaged and may be replaced. */
  readonly base?: State | undefined;
  /** True to replace a damaged state. */
  readonly replacesDamaged?: boolean;
  /** Computes the new content from the current state; may be called twice. */
  readonly plan: (
    previous: State | undefined,
  ) => Outcome<StatePlan & T> | Promise<Outcome<StatePlan & T>>;
}

export interface StateChange<T> {
  readonly plan: T;
  readonly location: string;
  readonly changes: readonly ExportChange[];
  /** Undefined if no state exists and none is created. */
  readonly serial: number | undefined;
  /** The new state; undefined if nothing changes. */
  readonly content: StateContent | undefined;
}

/** The text that is replaced, with its serial if it is readable. */
interface ReplacedState {
  readonly text: string;
  readonly version: string;
  readonly serial: number | undefined;
}

interface StateDraft<T> extends StateChange<T> {
  /** Undefined if there is no state yet. */
  readonly replaced: ReplacedState | undefined;
}

/** Applies the change. If there are errors, nothing is written and the value is undefined. */
export async function changeState<T>(
  system: System,
  request: ChangeRequest<T>,
): Promise<Outcome<StateChange<T> | undefined>> {
  const opened = backendOf(system, request.declaration);
  if (!opened.ok) return failed(request, opened.error);
  const backend = opened.value;
  const first = await draft(system, backend, request);
  if (first.value?.content === undefined || hasErrors(first.diagnostics)) return first;
  return await underLock(system, request, backend, async (lock, hasSignal) => {
    const second = await draft(system, backend, request);
    if (second.value?.content === undefined || hasErrors(second.diagnostics)) return second;
    const { declaration, command } = request;
    const fault = await write(
      system,
      { declaration, command, backend, lock, hasSignal },
      second.value,
    );
    return fault === undefined ? second : failed(request, fault);
  });
}

/** The change that `changeState` would make. Takes no lock and writes nothing. */
export async function planChange<T>(
  system: System,
  request: ChangeRequest<T>,
): Promise<Outcome<StateChange<T> | undefined>> {
  const opened = backendOf(system, request.declaration);
  return opened.ok ? await draft(system, opened.value, request) : failed(request, opened.error);
}

async function draft<T>(
  system: System,
  backend: Backend,
  request: ChangeRequest<T>,
): Promise<Outcome<StateDraft<T> | undefined>> {
  const current = await backend.state(false).read();
  const read = interpret(system, request.declaration, current);
  const isDamaged = read.kind === 'broken';
  const mayReplace = request.replacesDamaged === true && current.kind === 'present';
  if (isDamaged && !(mayReplace && read.diagnostic.code === 'state/invalid'))
    return { value: undefined, diagnostics: [read.diagnostic] };
  const present = read.kind === 'present' ? read.state : undefined;
  const previous = present ?? request.base;
  const { value: plan, diagnostics } = await request.plan(previous);
  if (hasErrors(diagnostics)) return { value: undefined, diagnostics };
  const changes = changesBetween(
    present?.exports ?? new Map<string, ExportContent>(),
    plan.exports,
  );
  const isChanged =
    isDamaged ||
    changes.length > 0 ||
    (present !== undefined && changesMetadata(system, request, plan, present));
  const content = isChanged
    ? (plan.content ??
      nextContent(system, request, await findPredecessor(backend, previous), plan.exports))
    : undefined;
  const oversize = checkSize(backend, content);
  if (oversize !== undefined) return failed(request, oversize);
  return {
    value: {
      plan,
      location: backend.location,
      changes,
      serial: content?.serial ?? present?.serial,
      content,
      replaced: describeReplaced(current, present),
    },
    diagnostics,
  };
}

function describeReplaced(
  current: SlotRead,
  present: State | undefined,
): ReplacedState | undefined {
  return current.kind === 'present'
    ? { text: current.text, version: current.version, serial: present?.serial }
    : undefined;
}

/** Refuses a state that could not be read back. */
function checkSize(
  { location, maxBytes }: Backend,
  content: StateContent | undefined,
): StateFault | undefined {
  const bytes = content === undefined ? 0 : Buffer.byteLength(envelopeText(content));
  if (bytes <= maxBytes) return undefined;
  return {
    code: 'state/unwritable',
    message: `the state \`${location}\` would have ${bytes} bytes, but the limit is ${maxBytes}; the state is unchanged`,
    help: 'store large data elsewhere, and export its location',
  };
}

/** Whether the plan changes the metadata of a state, even if the exports are equal. */
function changesMetadata(
  system: System,
  { declared }: ChangeRequest<unknown>,
  { content }: StatePlan,
  present: State,
): boolean {
  return content === undefined
    ? hasSourceChanged(system, present, declared) !== false
    : content.lineage !== present.lineage || content.serial !== present.serial;
}

type Predecessor = Pick<State, 'serial'> & Partial<Pick<State, 'lineage'>>;

/** A new state continues the serials of a removed one, so that it replaces none of its versions. */
async function findPredecessor(
  { history }: Backend,
  previous: State | undefined,
): Promise<Predecessor> {
  if (previous !== undefined) return previous;
  const listed = await history.list();
  const newest = listed.ok ? listed.value[0] : undefined;
  return { serial: newest === undefined ? 0 : newest + 1 };
}

function nextContent(
  system: System,
  { tool, declared }: Pick<ChangeRequest<unknown>, 'tool' | 'declared'>,
  previous: Predecessor,
  exports: ReadonlyMap<string, ExportContent>,
): StateContent {
  const machine = system.machine();
  return {
    lineage: previous.lineage ?? machine.randomId(),
    serial: previous.serial + 1,
    time: timeText(system.now()),
    user: `${machine.user}@${machine.host}`,
    tool,
    sourceDigest: sourceDigest(system, declared),
    exports,
  };
}

interface Target extends Pick<LockedWork, 'declaration' | 'command'> {
  readonly backend: Backend;
  readonly lock: Lock;
  readonly hasSignal: () => boolean;
}

async function write(
  system: System,
  { declaration, command, backend, lock, hasSignal }: Target,
  { content, replaced }: StateDraft<unknown>,
): Promise<StateFault | undefined> {
  if (content === undefined) return undefined;
  const isPrivate = exposesSecrets(content.exports.values());
  const slot = backend.state(isPrivate);
  const maxKept = declaration.type === 'terraform' ? 0 : declaration.history;
  const historyFault =
    replaced?.serial === undefined || maxKept === 0
      ? undefined
      : await backend.history.keep(replaced.serial, replaced.text);
  if (historyFault !== undefined) return historyFault;
  if (!(await isStillHeld(system, lock))) {
    const read = await lock.slot.read();
    if (read.kind === 'failed')
      return { ...read.fault, message: `${read.fault.message}; nothing was changed` };
    return {
      code: 'state/locked',
      message: `the lock on \`${backend.location}\` was lost before the state was written; nothing was changed`,
      help: 'run the same command again',
    };
  }
  if (hasSignal()) return interrupted;
  const text = envelopeText(content);
  const result =
    replaced === undefined ? await slot.create(text) : await slot.replace(replaced.version, text);
  if (!result.ok && result.error.isUncertain === true)
    return {
      code: result.error.code,
      message: `it is not known whether the new state was written: ${result.error.message}`,
      help: `run \`${command('state show')}\`: the new state has the serial ${content.serial} and the time ${content.time}`,
    };
  if (!result.ok) return result.error;
  if (result.value === 'done') {
    await removeOldest(backend, content.serial, maxKept);
    return undefined;
  }
  return {
    code: 'state/locked',
    message: `another process changed \`${backend.location}\` in the meantime; this run changed nothing`,
    help: 'run the same command again',
  };
}

/**
 * Deletes the oldest versions until `maxKept` are left. A version that cannot be removed now is removed after the next
 * change. If the versions cannot be listed, only the one that has just become too old is removed.
 */
async function removeOldest({ history }: Backend, serial: number, maxKept: number): Promise<void> {
  const listed = await history.list();
  const surplus = listed.ok
    ? newestFirst(listed.value, serial).slice(maxKept)
    : [serial - maxKept - 1];
  for (const oldSerial of surplus) if (oldSerial > 0) await history.remove(oldSerial);
}

/** Orders serials by age. Those that the current state has not reached are from a state before it. */
export function newestFirst(descending: readonly number[], current: number): readonly number[] {
  return [
    ...descending.filter((serial) => serial < current),
    ...descending.filter((serial) => serial >= current),
  ];
}
