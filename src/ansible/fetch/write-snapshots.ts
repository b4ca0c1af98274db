/** Replaces snapshots atomically. All are written in full before the first one is replaced. */
import { basename, dirname, join } from 'node:path';
import { isUsableFolder, nodeDisk } from '../cache/disk.js';
import { fail, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { findLiveFolder } from '../../inventory/host-sources/live-snapshots.js';
import type { HostSource } from '../../inventory/model/host-source.js';
import type { System, WriteFailure } from '../../base/platform/system.js';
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

/** An attempt fails if another run creates one of the parents at the same moment. */
function makePrivateFolder(path: string): boolean {
  for (let attempt = 0; attempt < 5 && !isUsableFolder(nodeDisk, path); attempt++)
    nodeDisk.makeFolder(path);
  return isUsableFolder(nodeDisk, path);
}

/** Returns why a file could not be written; undefined on success. */
export function writeSnapshots(
  system: System,
  snapshots: readonly NewSnapshot[],
): Diagnostic | undefined {
  const machine = system.machine();
  const copies = snapshots.map(({ hostSource, file }) => {
    const target = system.realPath(file.path);
    return {
      file,
      isLive: hostSource.maxAgeMilliseconds !== undefined,
      target,
      scratch: join(dirname(target), `.${basename(target)}.${machine.randomId()}.tmp`),
    };
  });
  const prepare = ({
    file,
    isLive,
    target,
    scratch,
  }: (typeof copies)[number]): WriteFailure | undefined => {
    if (isLive)
      return makePrivateFolder(dirname(target))
        ? machine.createDurably(scratch, file.text, 0o600)
        : { failure: 'forbidden', detail: 'its folder cannot be created, or is not private' };
    // An empty file shows which permissions the user's umask allows.
    const failure = system.makeFolder(dirname(target)) ?? system.createFile(scratch, '', 0o666);
    const mode = machine.modeOf(target) ?? machine.modeOf(scratch) ?? 0o600;
    return failure ?? machine.remove(scratch) ?? machine.createDurably(scratch, file.text, mode);
  };
  const commit = ({ target, scratch }: (typeof copies)[number]): WriteFailure | undefined => {
    const failure = machine.rename(scratch, target);
    machine.syncFolder(dirname(target));
    return failure;
  };
  for (const step of [prepare, commit])
    for (const copy of copies) {
      const failure = step(copy);
      if (failure === undefined) continue;
      for (const { scratch } of copies) machine.remove(scratch);
      return diagnostic(
        'source/not-written',
        nowhere,
        `cannot write \`${copy.file.name}\`: ${failure.detail}`,
      );
    }
  return undefined;
}
