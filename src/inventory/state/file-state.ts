/**
 * A state in a local file. The new text is written completely to a temporary file, which then replaces the old one, so
 * that readers and crashes see either the old or the new text. The owner and links of the file are kept
 * (`base/platform/write-files.ts`). Only the holder of the lock writes. A symbolic link is followed, not replaced.
 */
import { basename, dirname, join, resolve } from 'node:path';
import { maxLinks } from '../../base/platform/max-links.js';
import { fail, ok } from '../../base/data/result.js';
import { isReadOnly } from '../../base/platform/replace-file.js';
import type { System, WriteFailure } from '../../base/platform/system.js';
import { writeFiles } from '../../base/platform/write-files.js';
import { removeLeftovers } from '../../base/platform/write-whole.js';
import { decodeState, maxStateBytes } from './decode-state.js';
import { fileHistory } from './file-history.js';
import { fileLock, tidyLock } from './file-lock.js';
import { shellWord } from '../../base/text/shell-word.js';
import type { Backend, StateFault, Slot, SlotRead, SlotWrite } from './slot.js';

/** The backend of the state file at `path` (absolute). */
export function fileBackend(system: System, path: string): Backend {
  return {
    location: path,
    maxBytes: maxStateBytes,
    state: (isPrivate) => stateFile(system, path, isPrivate),
    lock: fileLock(system, lockPath(system, path)),
    history: fileHistory(system, finalPath(system, path)),
  };
}

/** The lock is next to the real file, so that all links to a state share one lock. */
export function lockPath(system: System, path: string): string {
  return `${finalPath(system, path)}.lock`;
}

/** Follows all links in a path, even if the final target does not exist yet. */
function finalPath(system: System, path: string): string {
  let final = path;
  for (let links = 0; links < maxLinks; links++) {
    const target = system.machine().linkTarget(final);
    if (target === undefined) break;
    final = resolve(dirname(final), target);
  }
  return join(system.realPath(dirname(final)), basename(final));
}

function stateFile(system: System, path: string, isPrivate: boolean): Slot {
  const put = async (expected: string | undefined, text: string): Promise<SlotWrite> => {
    const current = readStateFile(system, path);
    if (current.kind === 'failed') return fail(current.fault);
    if ((current.kind === 'present' ? current.version : undefined) !== expected)
      return ok('overtaken');
    return await write(system, finalPath(system, path), text, isPrivate);
  };
  return {
    read: () => Promise.resolve(readStateFile(system, path)),
    create: (text) => put(undefined, text),
    replace: put,
    remove: () => Promise.reject(new Error('a state is never removed')),
  };
}

export function readStateFile(system: System, path: string): SlotRead {
  const file = system.readFile(path);
  if ('failure' in file) {
    if (file.failure === 'missing') return { kind: 'absent' };
    return {
      kind: 'failed',
      fault: {
        code: 'state/unreadable',
        message: `the state \`${path}\` cannot be read: ${file.detail}`,
      },
    };
  }
  return decodeState(path, file.bytes);
}

async function write(
  system: System,
  path: string,
  text: string,
  isPrivate: boolean,
): Promise<SlotWrite> {
  const machine = system.machine();
  const folder = dirname(path);
  // No other process writes, since we hold the lock.
  removeLeftovers(system, folder, (name) => name === basename(path));
  tidyLock(system, `${path}.lock`);
  const scratch = `${path}.${machine.randomId()}.new`;
  const failure = await writeFiles(system, [{ path, text, scratch, isPrivate, replaces: true }]);
  if (failure !== undefined) return fail(cannotWrite(system, path, failure));
  return ok('done');
}

function cannotWrite(
  system: System,
  path: string,
  { failure, detail, isTorn = false }: WriteFailure,
): StateFault {
  const remedy = isReadOnly(system, path)
    ? `run \`chmod u+w ${shellWord(path)}\``
    : `make \`${dirname(path)}\` writable`;
  return {
    code: 'state/unwritable',
    message: `the state \`${path}\` cannot be written: ${detail}${isTorn ? '' : '; the state is unchanged'}`,
    help:
      failure === 'forbidden'
        ? `${remedy}, or move the state with \`state: {type: file, file: …}\``
        : undefined,
  };
}
