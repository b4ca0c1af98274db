/** Writes snapshots, all or none. Those of live sources are private. */
import { dirname } from 'node:path';
import { isUsableFolder, nodeDisk } from '../cache/disk.js';
import { fail, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { findLiveFolder } from '../../inventory/host-sources/live-snapshots.js';
import type { HostSource } from '../../inventory/model/host-source.js';
import type { System } from '../../base/platform/system.js';
import { writeFiles } from '../../base/platform/write-files.js';
import { nowhere, type Source } from '../../base/source/source.js';

export interface NewSnapshot {
  readonly hostSource: HostSource;
  readonly file: Source;
}

/** Creates the private folder for the snapshots of an inventory's live sources. */
export function makeLiveFolder(system: System, inventory: string): Result<string> {
  const folder = findLiveFolder(system, inventory);
  return !folder.ok || makePrivateFolder(folder.value)
    ? folder
    : fail(`cannot create the private folder \`${folder.value}\``);
}

function makePrivateFolder(path: string): boolean {
  nodeDisk.makeFolder(path);
  return isUsableFolder(nodeDisk, path);
}

/** Returns why a file could not be written; undefined on success. */
export async function writeSnapshots(
  system: System,
  snapshots: readonly NewSnapshot[],
): Promise<Diagnostic | undefined> {
  const files = snapshots.map(({ hostSource, file }) => ({
    name: file.name,
    path: file.path,
    text: file.text,
    isPrivate: hostSource.maxAgeMilliseconds !== undefined,
    mode: 0o666,
    replaces: true,
    makesFolders: true,
  }));
  const exposed = files.find(
    ({ path, isPrivate }) => isPrivate && !makePrivateFolder(dirname(system.realPath(path))),
  );
  const failed =
    exposed === undefined
      ? await writeFiles(system, files)
      : { file: exposed, detail: 'its folder cannot be created, or is not private' };
  return (
    failed &&
    diagnostic(
      'source/not-written',
      nowhere,
      `cannot write \`${failed.file.name}\`: ${failed.detail}`,
    )
  );
}
