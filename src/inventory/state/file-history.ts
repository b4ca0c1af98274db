/**
 * Earlier versions of a state file, in a folder beside it: `.inventory.state.history/7.json` for
 * `.inventory.state.json`. The name starts with a dot, so that Ansible never reads the folder as
 * inventory. Each version is written in full, then renamed into place.
 */
import { basename, dirname, join } from 'node:path';
import { ok } from '../../base/data/result.js';
import type { System, WriteFailure } from '../../base/platform/system.js';
import { removeLeftovers, stageFile } from '../../base/platform/write-whole.js';
import { decodeLeniently } from '../../base/source/decode.js';
import type { StateFault, History, SlotRead } from './slot.js';

/** Returns the history folder for the state at `path`. */
export function historyFolder(path: string): string {
  const name = basename(path);
  const stem = /^\.(.+)\.json$/.exec(name)?.[1] ?? name;
  return join(dirname(path), `.${stem}.history`);
}

/** The history of the state file at `path`; links are followed. */
export function fileHistory(system: System, path: string): History {
  const folder = historyFolder(path);
  const fileOf = (serial: number): string => join(folder, `${serial}.json`);
  return {
    location: folder,
    list: () => Promise.resolve(ok(serialsIn(system, folder))),
    read: (serial) => Promise.resolve(read(system, fileOf(serial))),
    keep: (serial, text) => Promise.resolve(keep(system, path, fileOf(serial), text)),
    remove: (serial) => Promise.resolve(remove(system, fileOf(serial))),
    tidy: () => {
      tidy(system, folder);
    },
  };
}

function serialsIn(system: System, folder: string): readonly number[] {
  return (system.listFolder(folder) ?? [])
    .flatMap((name) => /^(\d{1,15})\.json$/.exec(name)?.[1] ?? [])
    .map(Number)
    .sort((a, b) => b - a);
}

function read(system: System, path: string): SlotRead {
  const fileRead = system.readFile(path);
  if (!('failure' in fileRead)) {
    const text = decodeLeniently(fileRead.bytes);
    return { kind: 'present', text, version: text };
  }
  if (fileRead.failure === 'missing') return { kind: 'absent' };
  return {
    kind: 'failed',
    fault: {
      code: 'state/unreadable',
      message: `the earlier version \`${path}\` cannot be read: ${fileRead.detail}`,
    },
  };
}

function keep(system: System, state: string, path: string, text: string): StateFault | undefined {
  const existing = read(system, path);
  if (existing.kind === 'present' && existing.text === text) return undefined;
  const machine = system.machine();
  const folder = dirname(path);
  const facts = machine.metadataOf(state);
  const mode = facts?.mode ?? 0o600;
  const isNew = system.kindOf(folder) === undefined;
  const folderFailure = system.makeFolder(folder);
  if (folderFailure !== undefined) return cannotKeep(state, folder, folderFailure);
  // Keep the history writable for the state's owner, whichever user runs `apply` first.
  const parentFacts = isNew ? machine.metadataOf(dirname(folder)) : undefined;
  if (parentFacts !== undefined) machine.setOwnership(folder, parentFacts);
  tidy(system, folder);
  const staged = stageFile(machine, { path, content: text, mode: mode & 0o700 });
  if (!staged.ok) return cannotKeep(state, folder, staged.error);
  const { scratch, commit } = staged.value;
  if (facts !== undefined && machine.setOwnership(scratch, facts) !== undefined)
    machine.setMode(scratch, mode & 0o700);
  const failure = commit();
  if (failure !== undefined) return cannotKeep(state, folder, failure);
  machine.syncFolder(folder);
  return undefined;
}

/** Removes temporary files left by processes that were killed while saving a version. */
function tidy(system: System, folder: string): void {
  removeLeftovers(system, folder, (name) => /^\d+\.json$/.test(name));
}

function remove(system: System, path: string): StateFault | undefined {
  const failure = system.machine().remove(path);
  if (failure === undefined) return undefined;
  return {
    code: 'state/unwritable',
    message: `the earlier version \`${path}\` cannot be removed: ${failure.detail}`,
    help: failure.failure === 'forbidden' ? `make \`${dirname(path)}\` writable` : undefined,
  };
}

function cannotKeep(state: string, folder: string, { failure, detail }: WriteFailure): StateFault {
  return {
    code: 'state/unwritable',
    message: `the state \`${state}\` cannot be written, because its current version cannot be saved in \`${folder}\`: ${detail}; the state is unchanged`,
    help:
      failure === 'forbidden'
        ? `make \`${folder}\` writable, or set \`history: 0\` in \`state\` to keep no earlier versions`
        : undefined,
  };
}
