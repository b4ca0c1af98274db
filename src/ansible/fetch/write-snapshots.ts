/** Replaces snapshots atomically. All are written in full before the first one is replaced. */
import { basename, dirname, join } from 'node:path';
import { isUsableFolder, nodeDisk } from '../cache/disk.js';
import { fail, type Result } from '../../base/data/result.js';
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { findLiveFolder } from '../../inventory/host-sources/live-snapshots.js';
import type { HostSource } from '../../inventory/model/host-source.js';
import type { System, WriteFailure } from '../../base/platform/system.js';
import { stageFile, type StagedFile } from '../../base/platform/write-whole.js';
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
  const copies: { readonly file: Source; readonly staged: StagedFile }[] = [];
  const giveUp = (file: Source, { detail }: WriteFailure): Diagnostic => {
    for (const { staged } of copies) staged.discard();
    return diagnostic('source/not-written', nowhere, `cannot write \`${file.name}\`: ${detail}`);
  };
  for (const snapshot of snapshots) {
    const staged = stageSnapshot(system, snapshot);
    if (!staged.ok) return giveUp(snapshot.file, staged.error);
    copies.push({ file: snapshot.file, staged: staged.value });
  }
  for (const { file, staged } of copies) {
    const failure = staged.commit();
    if (failure !== undefined) return giveUp(file, failure);
    system.machine().syncFolder(dirname(staged.scratch));
  }
  return undefined;
}

function stageSnapshot(
  system: System,
  { hostSource, file }: NewSnapshot,
): Result<StagedFile, WriteFailure> {
  const machine = system.machine();
  const path = system.realPath(file.path);
  const scratch = join(dirname(path), `.${basename(path)}.${machine.randomId()}.tmp`);
  const copy = { path, content: file.text, scratch };
  if (hostSource.maxAgeMilliseconds !== undefined)
    return makePrivateFolder(dirname(path))
      ? stageFile(machine, { ...copy, mode: 0o600 })
      : fail({ failure: 'forbidden', detail: 'its folder cannot be created, or is not private' });
  // An empty file shows which permissions the user's umask allows.
  const probeFailure = system.makeFolder(dirname(path)) ?? system.createFile(scratch, '', 0o666);
  const mode = machine.modeOf(path) ?? machine.modeOf(scratch) ?? 0o600;
  const failure = probeFailure ?? machine.remove(scratch);
  return failure === undefined ? stageFile(machine, { ...copy, mode }) : fail(failure);
}
