/**
 * Installs the collection that the build embeds in the program. An earlier installation is replaced
 * only after the new one is complete.
 *
 * Loads late: it contains the text of the whole collection.
 */
import { dirname, join } from 'node:path';
import { fail, ok, type Result } from '../../base/data/result.js';
import { listAbandoned, nameCopy } from '../../base/platform/file-copies.js';
import { withSignalsHeld } from '../../base/platform/signals.js';
import type { System, WriteFailure } from '../../base/platform/system.js';
import { version } from '../../base/platform/version.js';
import { collectionFiles } from './files.generated.js';

/** `ansible-galaxy` replaces the first with the second when it installs a collection. */
const manifests = ['galaxy.yml', 'MANIFEST.json'];

/** Whether the collection in `folder` has the same files as the program. */
export function isCurrent(system: System, folder: string): boolean {
  return collectionFiles.every(([name, text]) => {
    const read = system.readFile(join(folder, name));
    return 'bytes' in read ? Buffer.from(text).equals(read.bytes) : manifests.includes(name);
  });
}

/** The version of the collection in `folder`, if it is newer than the one in the program. */
export function findNewerVersion(system: System, folder: string): string | undefined {
  const [installed] = manifests.flatMap((name) => {
    const read = system.readFile(join(folder, name));
    const text = 'bytes' in read ? Buffer.from(read.bytes).toString() : '';
    return /\bversion"?:\s*["']?(\d+\.\d+\.\d+)/.exec(text)?.[1] ?? [];
  });
  return (installed ?? '').localeCompare(version, 'en', { numeric: true }) > 0
    ? installed
    : undefined;
}

/** Makes `folder` the collection, and returns whether that changed anything. */
export async function installCollection(system: System, folder: string): Promise<Result<boolean>> {
  for (const { path } of listAbandoned(system, [folder])) system.removeFolder(path);
  if (isCurrent(system, folder)) return ok(false);
  const obstacle = findObstacle(system, folder);
  if (obstacle !== undefined) return fail(`${obstacle}; move it away, or choose another folder`);
  const scratch = nameCopy(system, folder);
  return await withSignalsHeld(system.machine(), () => {
    const failure = fill(system, join(scratch, 'new')) ?? swapIn(system, scratch, folder);
    system.removeFolder(scratch);
    // A second run may have installed the same files in the meantime.
    return failure === undefined || isCurrent(system, folder) ? ok(true) : fail(failure.detail);
  });
}

/** Describes what is at `folder` if it may be the user's own work. */
function findObstacle(system: System, folder: string): string | undefined {
  if (system.machine().linkTarget(folder) !== undefined) return 'it is a symbolic link';
  const kind = system.kindOf(folder);
  if (kind === undefined) return undefined;
  if (kind !== 'folder') return 'it is not a folder';
  const names = system.listFolder(folder) ?? [];
  if (names.includes('.git')) return 'it is a Git checkout';
  return names.length === 0 || names.some((name) => manifests.includes(name))
    ? undefined
    : 'it contains files, but not a collection';
}

function fill(system: System, folder: string): WriteFailure | undefined {
  for (const [name, text] of collectionFiles) {
    const path = join(folder, name);
    const failure = system.makeFolder(dirname(path)) ?? system.createFile(path, text, 0o644);
    if (failure !== undefined) return failure;
  }
  return undefined;
}

function swapIn(system: System, scratch: string, folder: string): WriteFailure | undefined {
  const machine = system.machine();
  const [fresh, old] = [join(scratch, 'new'), join(scratch, 'old')];
  if (system.kindOf(folder) === undefined) return machine.rename(fresh, folder);
  const failure = machine.rename(folder, old) ?? machine.rename(fresh, folder);
  if (failure !== undefined) machine.rename(old, folder);
  return failure;
}
