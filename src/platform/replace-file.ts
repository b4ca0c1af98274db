/**
 * Replaces the content of a user's file as an editor would, keeping its owner, group, permissions,
 * hard links, access control lists and extended attributes. A complete copy is written to disk
 * first. If the copy can get the same owner and the file has no other hard links, the copy is
 * renamed over it. Otherwise, the file is overwritten in place, and the copy is kept until that is
 * done. Either way, a crash or a full disk loses no data.
 */
import type { System, WriteFailure } from './system.js';

export interface Replacement {
  /** The file to replace, with links already resolved. */
  readonly path: string;
  readonly text: string;
  /** The path of the temporary copy, in the same folder. */
  readonly scratch: string;
  /** True to make the file accessible only to its owner. */
  readonly isPrivate?: boolean;
}

/** A complete copy on disk. `commit` replaces the file with it, and `discard` removes it. */
export interface PreparedReplacement {
  readonly commit: () => WriteFailure | undefined;
  readonly discard: () => void;
}

export async function replaceFile(
  system: System,
  replacement: Replacement,
): Promise<WriteFailure | undefined> {
  const prepared = await prepareReplacement(system, replacement);
  return 'failure' in prepared ? prepared : prepared.commit();
}

export async function prepareReplacement(
  system: System,
  replacement: Replacement,
): Promise<PreparedReplacement | WriteFailure> {
  const machine = system.machine();
  const { path, text, scratch, isPrivate = false } = replacement;
  const metadata = machine.metadataOf(path);
  if (metadata === undefined) return { failure: 'missing', detail: 'no such file' };
  if (isReadOnly(system, path)) return { failure: 'forbidden', detail: 'it is read-only' };
  const mode = isPrivate ? 0o600 : metadata.mode;
  // The copy may start out with a different group, so keep it private unless the file is open to
  // everyone.
  const failure = machine.createDurably(
    scratch,
    text,
    mode & ((mode & 0o007) === 0 ? 0o700 : 0o777),
  );
  if (failure !== undefined) return failure;
  const discard = (): void => {
    machine.remove(scratch);
  };
  const canRename =
    metadata.links === 1 && machine.setOwnership(scratch, { ...metadata, mode }) === undefined;
  if (canRename && !isPrivate) await copyAttributes(system, path, scratch);
  return {
    discard,
    commit: () =>
      canRename
        ? replaceByRename(system, replacement)
        : replaceByOverwrite(system, replacement, mode),
  };
}

/** Whether a file has no write permission bits, even though a superuser could still write to it. */
export function isReadOnly(system: System, path: string): boolean {
  const mode = system.machine().modeOf(path);
  return mode !== undefined && (mode & 0o222) === 0;
}

function replaceByRename(
  system: System,
  { path, scratch }: Pick<Replacement, 'path' | 'scratch'>,
): WriteFailure | undefined {
  const failure = system.machine().rename(scratch, path);
  if (failure !== undefined) system.machine().remove(scratch);
  return failure;
}

/**
 * Overwrites the file in place. If that leaves it partly written, the copy is kept for recovery.
 */
function replaceByOverwrite(
  system: System,
  { path, text, scratch, isPrivate = false }: Replacement,
  mode: number,
): WriteFailure | undefined {
  const machine = system.machine();
  const chmodFailure = isPrivate ? machine.setMode(path, mode) : undefined;
  const failure = chmodFailure ?? machine.overwrite(path, text);
  // Writing to a file may clear its setuid and setgid bits.
  if (machine.metadataOf(path)?.mode !== mode) machine.setMode(path, mode);
  if (failure?.isTorn === true)
    return {
      ...failure,
      detail: `${failure.detail}; the file is incomplete, but the full content is in \`${scratch}\``,
    };
  machine.remove(scratch);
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
