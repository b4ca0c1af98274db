/**
 * The step of `write-files.ts` that replaces a file as an editor would, keeping its owner, group, permissions,
 * hard links, access control lists and extended attributes. A complete copy is written to disk
 * first. If the copy can get the same owner and the file has no other hard links, the copy is
 * renamed over it. Otherwise, the file is overwritten in place, and the copy is kept until that is
 * done. Either way, a crash or a full disk loses no data, and a signal leaves no copy behind.
 */
import { fail, ok, type Result } from '../data/result.js';
import type { System, WriteFailure } from './system.js';
import { stageFile } from './write-whole.js';

interface Replacement {
  /** The file to replace, with links already resolved. */
  readonly path: string;
  readonly text: string;
  /** The path of the temporary copy, in the same folder. */
  readonly scratch: string;
  /** The permission bits that the file may keep; by default all. */
  readonly allowedMode?: number;
  /** True to make the file accessible only to its owner. */
  readonly isPrivate?: boolean;
}

/** A complete copy on disk. `commit` puts it in place, and `discard` removes it. */
export interface StagedCopy {
  readonly commit: () => WriteFailure | undefined;
  readonly discard: () => void;
}

export async function prepareReplacement(
  system: System,
  replacement: Replacement,
): Promise<Result<StagedCopy, WriteFailure>> {
  const machine = system.machine();
  const { path, text, scratch, isPrivate = false, allowedMode = 0o7777 } = replacement;
  const metadata = machine.metadataOf(path);
  if (metadata === undefined) return fail({ failure: 'missing', detail: 'no such file' });
  if (isReadOnly(system, path)) return fail({ failure: 'forbidden', detail: 'it is read-only' });
  const mode = isPrivate ? 0o600 : metadata.mode & allowedMode;
  const isRestricted = isPrivate || mode !== metadata.mode;
  // The copy may start out with a different group, so keep it private unless the file is open to
  // everyone.
  const firstMode = mode & ((mode & 0o007) === 0 ? 0o700 : 0o777);
  const staged = stageFile(machine, { path, content: text, mode: firstMode, scratch });
  if (!staged.ok) return staged;
  const canRename =
    metadata.links === 1 && machine.setOwnership(scratch, { ...metadata, mode }) === undefined;
  if (canRename && !isRestricted) await copyAttributes(system, path, scratch);
  const commit = (): WriteFailure | undefined =>
    canRename
      ? staged.value.commit()
      : replaceByOverwrite(system, { path, text, scratch, isRestricted }, mode);
  return ok({ discard: staged.value.discard, commit });
}

/** Whether a file has no write permission bits, even though a superuser could still write to it. */
export function isReadOnly(system: System, path: string): boolean {
  const mode = system.modeOf(path);
  return mode !== undefined && (mode & 0o222) === 0;
}

/**
 * Overwrites the file in place. If that leaves it partly written, the copy is kept for recovery.
 */
function replaceByOverwrite(
  system: System,
  {
    path,
    text,
    scratch,
    isRestricted,
  }: Record<'path' | 'text' | 'scratch', string> & { readonly isRestricted: boolean },
  mode: number,
): WriteFailure | undefined {
  const machine = system.machine();
  const chmodFailure = isRestricted ? machine.setMode(path, mode) : undefined;
  const failure = chmodFailure ?? machine.overwrite(path, text);
  // Writing to a file may clear its setuid and setgid bits.
  if (machine.metadataOf(path)?.mode !== mode) machine.setMode(path, mode);
  if (failure?.isTorn === true)
    return {
      ...failure,
      detail: `${failure.detail}; the file is incomplete, but the full content is in \`${scratch}\``,
    };
  return failure;
}

/**
 * Copies access control lists and extended attributes if the system's `cp` supports that. Node has
 * no API for them.
 */
async function copyAttributes(system: System, from: string, to: string): Promise<void> {
  await system.run('cp', [
    '--attributes-only',
    '--preserve=all',
    '--no-preserve=timestamps',
    '--',
    from,
    to,
  ]);
}
