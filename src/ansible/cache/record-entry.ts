/** Keeps a copy of the output while it is sent to the reader, and then stores it as an entry. */
import { dirname } from 'node:path';
import type { Disk } from './disk.js';
import { writeEntry, type Header } from './entry.js';
import { maxEntryBytes, tidyFolder } from './tidy.js';

/** A chunk of the output. `host` is set if the chunk has all variables of one host. */
export interface Chunk {
  readonly text: string;
  readonly host?: string;
}

/** Output that is being sent to the reader. */
export interface Delivery {
  readonly output: Iterable<Uint8Array>;
  /** Call this once at the end. `isDelivered` is true if the reader received all output. */
  readonly finish: (isDelivered: boolean) => void;
}

/** Chunks are joined up to this many characters, to avoid a system call for each small one. */
const batchLength = 64 * 1024;

/** Output that was not delivered, or is too large, is not stored. */
export function recordEntry(
  disk: Disk,
  path: string,
  chunks: Iterable<Chunk>,
  header: Omit<Header, 'hosts'>,
): Delivery {
  const pieces: Uint8Array[] = [];
  let size = 0;
  let hosts = 0;
  const keep = (text: string): Uint8Array => {
    const piece = Buffer.from(text);
    size += piece.length;
    if (size <= maxEntryBytes) pieces.push(piece);
    return piece;
  };
  function* batches(): Generator<Uint8Array> {
    let batch = '';
    for (const { text, host } of chunks) {
      if (host !== undefined) hosts++;
      batch += text;
      if (batch.length < batchLength) continue;
      yield keep(batch);
      batch = '';
    }
    if (batch !== '') yield keep(batch);
  }
  return {
    output: batches(),
    finish(isDelivered) {
      if (!isDelivered || size > maxEntryBytes) return;
      writeEntry(disk, path, { ...header, hosts }, pieces);
      tidyFolder(disk, dirname(path), header.createdAt);
    },
  };
}
