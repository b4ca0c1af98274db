/**
 * Writes one of the program's own files (lock, history, cache) so that readers and crashes see either its old content or
 * all of the new. A complete copy is created exclusively, flushed to disk, and renamed over the file. A failure leaves no
 * copy behind. Commands write users' files with `write-files.ts`.
 */
import { join } from 'node:path';
import { fail, ok, type Result } from '../data/result.js';
import type { FileContent, Machine, WriteFailure } from './machine.js';
import type { System } from './system.js';

interface WholeFile {
  readonly path: string;
  readonly content: FileContent;
  readonly mode: number;
  /** The path of the copy, in the same folder; by default `PATH.UUID.new`. */
  readonly scratch?: string;
}

/** A complete copy on disk. `commit` renames it over the file, and `discard` removes it. */
interface StagedFile {
  readonly scratch: string;
  readonly commit: () => WriteFailure | undefined;
  readonly discard: () => void;
}

export function writeWhole(machine: Machine, file: WholeFile): WriteFailure | undefined {
  const staged = stageFile(machine, file);
  return staged.ok ? staged.value.commit() : staged.error;
}

/** The first half of `writeWhole`, for a caller that has work to do before the rename. */
export function stageFile(
  machine: Machine,
  { path, content, mode, scratch = `${path}.${machine.randomId()}.new` }: WholeFile,
): Result<StagedFile, WriteFailure> {
  const failure = machine.createDurably(scratch, content, mode);
  if (failure !== undefined) return fail(failure);
  const discard = (): void => {
    machine.remove(scratch);
  };
  const commit = (): WriteFailure | undefined => {
    const renameFailure = machine.rename(scratch, path);
    if (renameFailure !== undefined) discard();
    return renameFailure;
  };
  return ok({ scratch, commit, discard });
}

/** Removes the copies that killed processes have left in a folder. `isOwn` gets a copy's name without `.UUID.new`. */
export function removeLeftovers(
  system: System,
  folder: string,
  isOwn: (name: string) => boolean,
): void {
  for (const name of system.listFolder(folder) ?? []) {
    const original = /^(.+)\.[0-9a-f-]{36}\.new$/s.exec(name)?.[1];
    if (original !== undefined && isOwn(original)) system.machine().remove(join(folder, name));
  }
}
