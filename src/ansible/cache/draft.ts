/**
 * A cache file that is being written. It has a temporary name until it is complete, and is then
 * renamed into place. Failures are silent and leave no file behind.
 */
import type { Disk } from './disk.js';
import { seal } from './seal.js';
import { partPath } from './tidy.js';

export interface CacheDraft {
  readonly disk: Disk;
  readonly path: string;
  /** Undefined after the draft was discarded or renamed into place. */
  descriptor: number | undefined;
}

/** Starts the file that will be at `target`; undefined if no file can be created. */
export function startDraft(disk: Disk, target: string): CacheDraft | undefined {
  const path = partPath(target);
  const descriptor = disk.create(path);
  return descriptor === undefined ? undefined : { disk, path, descriptor };
}

export function append(draft: CacheDraft, bytes: Uint8Array): void {
  if (draft.descriptor !== undefined && !draft.disk.write(draft.descriptor, bytes))
    discardDraft(draft);
}

/** Moves the draft to `target` and seals it; false if it was discarded. */
export function commitDraft(draft: CacheDraft, target: string): boolean {
  const { disk, path, descriptor } = draft;
  if (descriptor === undefined) return false;
  if (!disk.rename(path, target)) {
    discardDraft(draft);
    return false;
  }
  // The rename comes first: it changes the ctime, and takes long if it replaces a large file.
  seal(disk, descriptor);
  disk.close(descriptor);
  draft.descriptor = undefined;
  return true;
}

export function discardDraft(draft: CacheDraft): void {
  if (draft.descriptor === undefined) return;
  draft.disk.close(draft.descriptor);
  draft.descriptor = undefined;
  draft.disk.remove(draft.path);
}
