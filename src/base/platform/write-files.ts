/**
 * Creates and replaces a user's files, all or none. Every file is first written in full as a hidden copy, so a full disk
 * changes nothing and no reader sees half a file. Signals wait until the work is done. After a failure, only what this call
 * has made is removed. `file-copies.ts` clears up after SIGKILL.
 */
import { dirname } from 'node:path';
import { fail, ok, type Result } from '../data/result.js';
import { pathAndParents } from '../source/path-and-parents.js';
import { someNames } from '../text/some-names.js';
import { listAbandoned, nameCopy } from './file-copies.js';
import { prepareReplacement, type StagedCopy } from './replace-file.js';
import { withSignalsHeld } from './signals.js';
import type { System, WriteFailure } from './system.js';

export interface FileWrite {
  readonly path: string;
  readonly text: string;
  /** True to replace the file if it exists. A link is followed. */
  readonly replaces?: boolean;
  /** True to remove the file instead. It needs `before`. */
  readonly removes?: boolean;
  /** The content that the file must still have. It is put back if a later file fails. */
  readonly before?: Uint8Array | undefined;
  /** The permissions of a new file, before the umask; by default 0644. */
  readonly mode?: number;
  /** The only group that may read a new file. */
  readonly group?: number | undefined;
  /** The permission bits that a replaced file may keep; by default all. */
  readonly allowedMode?: number;
  /** True to make the file accessible only to its owner. */
  readonly isPrivate?: boolean;
  /** True to create missing folders. */
  readonly makesFolders?: boolean;
  /** The path of the copy, for a caller that holds a lock and removes leftovers itself. */
  readonly scratch?: string;
}

export interface FailedWrite<File> extends WriteFailure {
  readonly file: File;
  /** True if an earlier file could not be put back. `detail` names it. */
  readonly isPartial?: boolean;
}

interface Staged<File> extends StagedCopy {
  readonly file: File;
  /** The path of the file, with links resolved if it is replaced. */
  readonly path: string;
}

/**
 * The files appear in the given order. `confirm` runs once all copies are on disk; if it returns false, nothing is written.
 * Returns undefined unless a file cannot be written.
 */
export async function writeFiles<File extends FileWrite>(
  system: System,
  files: readonly File[],
  confirm: () => boolean = () => true,
): Promise<FailedWrite<File> | undefined> {
  return await withSignalsHeld(system.machine(), async (hasSignal) => {
    const staged: Staged<File>[] = [];
    const newFolders: string[] = [];
    let failed: FailedWrite<File> | undefined;
    // The copy of the last file is made first and removed last, so it marks an unfinished set.
    for (const file of files.toReversed()) {
      const copy = await stage(system, file, newFolders);
      if (copy.ok) staged.push(copy.value);
      if (copy.ok && !hasSignal()) continue;
      failed = { ...(copy.ok ? interrupted : copy.error), file };
      break;
    }
    staged.reverse();
    const isConfirmed = failed === undefined && confirm();
    if (isConfirmed) failed = await commitAll(system, staged);
    for (const copy of staged) if (copy.file !== failed?.file || !failed.isTorn) copy.discard();
    const machine = system.machine();
    const paths = staged.map(({ path }) => path);
    const isWritten = failed === undefined && isConfirmed;
    if (isWritten || mayBeOfKilledRun(failed, files))
      for (const copy of listAbandoned(system, paths)) machine.remove(copy.path);
    if (!isWritten) {
      for (const folder of newFolders.toReversed()) machine.removeEmptyFolder(folder);
      return failed;
    }
    for (const folder of new Set(paths.map((path) => dirname(path)))) machine.syncFolder(folder);
    return undefined;
  });
}

/** A killed run may have created a single file, and left its copy. The copies of a set are kept, to undo it. */
function mayBeOfKilledRun(failed: WriteFailure | undefined, files: readonly FileWrite[]): boolean {
  return failed?.failure === 'exists' && files.length === 1;
}

const interrupted: WriteFailure = { failure: 'io-error', detail: 'the command was interrupted' };

const overtaken: WriteFailure = { failure: 'io-error', detail: 'it was changed in the meantime' };

/** Adds the folders that it creates to `newFolders`, the outermost first. */
async function stage<File extends FileWrite>(
  system: System,
  file: File,
  newFolders: string[],
): Promise<Result<Staged<File>, WriteFailure>> {
  if (file.removes === true) {
    const commit = (): WriteFailure | undefined => system.machine().remove(file.path);
    return ok({
      file: { mode: system.modeOf(file.path), ...file },
      path: file.path,
      commit,
      discard: () => undefined,
    });
  }
  const isNew = file.replaces !== true || system.kindOf(file.path) === undefined;
  const path = isNew ? file.path : system.realPath(file.path);
  if (file.makesFolders === true && system.kindOf(dirname(path)) !== 'folder') {
    for (const parent of [...pathAndParents(dirname(path))].reverse())
      if (system.kindOf(parent) === undefined) newFolders.push(parent);
    const failure = system.makeFolder(dirname(path));
    if (failure !== undefined) return fail(failure);
  }
  const scratch = file.scratch ?? nameCopy(system, path, file.text);
  const copy = isNew
    ? prepareCreation(system, file, scratch)
    : await prepareReplacement(system, { ...file, path, scratch });
  return copy.ok ? ok({ ...copy.value, file, path }) : copy;
}

function prepareCreation(
  system: System,
  { path, text, mode = 0o644, group, isPrivate, replaces }: FileWrite,
  scratch: string,
): Result<StagedCopy, WriteFailure> {
  const machine = system.machine();
  const creationFailure = system.createFile(scratch, '', isPrivate === true ? 0o600 : mode);
  if (creationFailure !== undefined) return fail(creationFailure);
  const discard = (): void => {
    machine.remove(scratch);
  };
  const commit = (): WriteFailure | undefined =>
    replaces === true ? machine.rename(scratch, path) : machine.addName(scratch, path);
  const failure = restrictToGroup(system, scratch, group) ?? machine.overwrite(scratch, text);
  if (failure === undefined) return ok({ commit, discard });
  discard();
  return fail({ failure: failure.failure, detail: failure.detail });
}

/** Assigns the file to `group`. If that fails, removes the file's group permissions. */
function restrictToGroup(system: System, path: string, group?: number): WriteFailure | undefined {
  const machine = system.machine();
  const metadata = machine.metadataOf(path);
  if (group === undefined || metadata === undefined || metadata.group === group) return undefined;
  return machine.setOwnership(path, { ...metadata, group }) === undefined
    ? undefined
    : machine.setMode(path, metadata.mode & ~0o070);
}

async function commitAll<File extends FileWrite>(
  system: System,
  staged: readonly Staged<File>[],
): Promise<FailedWrite<File> | undefined> {
  // A second run of the same command may have written the same text, which is no conflict.
  const isOvertaken = ({ path, file: { before, text } }: Staged<File>): boolean =>
    before !== undefined && !holds(system, path, before) && !holds(system, path, text);
  const edited = staged.find(isOvertaken);
  if (edited !== undefined) return { ...overtaken, file: edited.file };
  for (const [index, { commit, file }] of staged.entries()) {
    const failure = commit();
    if (failure === undefined) continue;
    const changed: string[] = [];
    for (const done of staged.slice(0, index).reverse())
      if (await undo(system, done)) changed.push(done.path);
    if (changed.length === 0) return { ...failure, file };
    const detail = `${failure.detail}; ${someNames(changed)} had changed by then, and cannot be put back`;
    return { ...failure, detail, file, isPartial: true };
  }
  return undefined;
}

async function undo(
  system: System,
  { path, file }: Staged<FileWrite>,
): Promise<WriteFailure | undefined> {
  const { before, replaces, removes, mode = 0o644 } = file;
  if (removes !== true && !holds(system, path, file.text)) return undefined;
  if (before !== undefined)
    return await writeFiles(system, [
      { path, mode, text: Buffer.from(before).toString(), replaces: true },
    ]);
  // Where a file may be replaced, the same text may be that of another run.
  return replaces === true ? undefined : system.machine().remove(path);
}

function holds(system: System, path: string, content: string | Uint8Array): boolean {
  const read = system.readFile(path);
  return 'bytes' in read && Buffer.from(content).equals(read.bytes);
}
