/**
 * Tells the entries that fail which name they lack, and whether they fail newly and certainly. Some failures have no such
 * entry, as that of a `when` or of a file's `mode`. They get one if a name is lost, or if the gate needs it.
 */
import { keyOfSpan } from '../../../ansible/analysis/answers/join-answers.js';
import { findReceiver } from '../../../ansible/analysis/catalog/files-of-hosts.js';
import { isGuest } from '../../../ansible/analysis/plays/steps.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { memo } from '../../../base/data/memo.js';
import { showCondition } from '../../render/show-content.js';
import type { Both } from '../both.js';
import type { FileChange } from '../file-changes.js';
import { inHostOrder, readInventory, type PlaySide } from '../plays/play-side.js';
import { publishGuards } from '../publish/publish-conditions.js';
import { toUnreadChange, type CallChange } from '../task-changes.js';
import { nameOfCall } from '../tasks/describe-calls.js';
import type { FailingCall } from '../tasks/failing-calls.js';
import { namePlaybook } from '../tasks/list-changes.js';
import { judgeCall, type Failure } from './judge-call.js';
import { displayName } from '../../../base/source/display-name.js';
import type { Extent } from '../tasks/edits.js';

interface Entries {
  readonly files: readonly FileChange[];
  readonly tasks: readonly CallChange[];
}

interface JudgedCall extends FailingCall, Failure {
  readonly playbook: string;
}

export function markFailures(
  sides: Both<PlaySide>,
  entries: Entries,
  failing: readonly FailingCall[],
  { extent, isGate }: { readonly extent: Extent; readonly isGate: boolean },
): Entries {
  const judged = failing.flatMap((failingCall): JudgedCall | [] => {
    const failure = judgeCall(sides, failingCall);
    const playbook = namePlaybook(sides, failingCall.call.step.run);
    return failure ? { ...failingCall, ...failure, playbook } : [];
  });
  const listCalls = indexCalls(sides.new, judged);
  const unshown = new Set(judged.filter((call) => extent === 'tasks' && needsEntry(call, isGate)));
  for (const entry of [...entries.files, ...entries.tasks])
    for (const host of entry.status === 'fails' ? entry.hosts : [])
      for (const call of listCalls(entry, host)) unshown.delete(call);
  const files = entries.files.flatMap((file) =>
    file.status === 'fails'
      ? splitByFailure(file, (host) => listCalls(file, host), withFailure)
      : file,
  );
  const tasks = entries.tasks.flatMap((task) => {
    if (task.status === 'fails') {
      // What Ansible refuses has no judged call, and depends only on the conditions.
      const isNewFailure = task.conditions.length === 0 && task.onlyWith === undefined;
      return splitByFailure<CallChange>(
        { ...task, isNewFailure },
        (host) => listCalls(task, host),
        withFailure,
      );
    }
    if (unshown.size === 0 || task.status === 'no longer run') return task;
    const takeUnshown = (host: string): readonly JudgedCall[] =>
      listCalls(task, host).filter((call) => unshown.delete(call));
    return splitByFailure(task, takeUnshown, asFailing);
  });
  return { files, tasks: [...tasks, ...describeCalls(sides.new, [...unshown])] };
}

/** A made-up host for a group that no play names (a guest) gets none, since no real host may have its combination of groups. */
function needsEntry(
  { call, host, missingName, isNewFailure }: JudgedCall,
  isGate: boolean,
): boolean {
  return isNewFailure && (isGate || missingName?.wasAt !== undefined) && !isGuest(call.step, host);
}

/** Returns a function that gives the calls behind an entry on one of its hosts. */
function indexCalls(
  side: PlaySide,
  judged: readonly JudgedCall[],
): (entry: FileChange | CallChange, host: string) => readonly JudgedCall[] {
  const byTask = groupedBy(judged, ({ call, host }) => `${host}\n${keyOfSpan(call.span)}`);
  const byFile = new Map<string, JudgedCall[]>();
  for (const judgedCall of judged)
    for (const write of judgedCall.call.files) {
      const receiver = findReceiver(readInventory(side).hosts, judgedCall.host, write);
      memo(byFile, `${receiver}\n${keyOfSpan(write.span)}`, () => []).push(judgedCall);
    }
  return (entry, host) => {
    const key = `${host}\n${keyOfSpan(entry.span)}`;
    if ('path' in entry)
      return (byFile.get(key) ?? []).filter(({ call }) => hasSource(side, call, entry));
    return (byTask.get(key) ?? []).filter(
      ({ playbook }) => playbook === '' || entry.playbooks.includes(playbook),
    );
  };
}

/** The items of a loop have one place, but each of their templates may lack another name. */
function hasSource(
  { inventory }: PlaySide,
  { files }: FailingCall['call'],
  entry: FileChange,
): boolean {
  return files.some(
    ({ source }) => (source && displayName(inventory.files.system, source)) === entry.source,
  );
}

/** Gives one entry for each set of hosts that fail alike. Of several calls on a host, a new failure counts. */
function splitByFailure<Entry extends FileChange | CallChange>(
  entry: Entry,
  listCalls: (host: string) => readonly JudgedCall[],
  mark: (entry: Entry, failure: Failure) => Entry,
): readonly Entry[] {
  if (entry.hosts.length === 0) return [entry];
  const results = entry.hosts.map((host) => {
    const calls = listCalls(host);
    return { host, failure: calls.find(({ isNewFailure }) => isNewFailure) ?? calls[0] };
  });
  const alike = groupedBy(results, ({ failure }) => (failure ? keyOfFailure(failure) : ''));
  return Array.from(alike.values(), (group) => {
    const [{ failure }] = group;
    const part = { ...entry, hosts: group.map(({ host }) => host) };
    return failure ? mark(part, failure) : part;
  });
}

/** Hosts that have each lost a definition of their own share an entry, which names that of the first. */
function keyOfFailure({ missingName, isNewFailure }: Failure): string {
  return JSON.stringify([
    isNewFailure,
    { ...missingName, wasAt: missingName?.wasAt !== undefined },
  ]);
}

function withFailure<Entry>(entry: Entry, { missingName, isNewFailure }: Failure): Entry {
  return { ...entry, missingName, isNewFailure };
}

function asFailing(task: CallChange, failure: Failure): CallChange {
  return {
    ...withFailure(task, failure),
    status: 'fails',
    reason: failure.reason,
    isOfRole: false,
  };
}

function describeCalls(side: PlaySide, calls: readonly JudgedCall[]): readonly CallChange[] {
  const alike = groupedBy(calls, (judged) => keyOfSpan(judged.call.span) + keyOfFailure(judged));
  return Array.from(alike.values(), (group) => {
    const [{ call, reason }] = group;
    const hosts = inHostOrder(
      side,
      group.map(({ host }) => host),
    );
    const task: CallChange = {
      ...toUnreadChange({ span: call.span, name: nameOfCall(call), reason, hosts }),
      module: call.module,
      role: call.role,
      playbooks: [...new Set(group.map(({ playbook }) => playbook))].filter(Boolean),
      conditions: call.conditions.map(({ written }) => showCondition(written)),
      ...publishGuards(call.conditions),
      isHandler: call.step.isHandler,
    };
    return asFailing(task, group[0]);
  });
}
