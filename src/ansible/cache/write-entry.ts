/**
 * Writes an entry while its output is sent to the reader. If either write fails, the entry is
 * silently discarded.
 */
import { crc32 } from './checksum.js';
import { shortHash } from '../../base/data/short-hash.js';
import type { Disk } from './disk.js';
import { append, discardDraft, commitDraft, startDraft, type CacheDraft } from './draft.js';
import {
  encodeIndex,
  encodeTrailer,
  slotBytes,
  type Header,
  type HostRecord,
  type Trailer,
} from './layout.js';
import { closeEntry, openEntry, readUnchecked } from './read-entry.js';
import { maxEntryBytes, tidyFolder } from './tidy.js';

/** A chunk of the output. `host` is set if the chunk is exactly the `"name": {…}` of one host. */
export interface Chunk {
  readonly text: string;
  readonly host?: string;
}

/** Output that is being sent to the reader. */
export interface Delivery {
  /** The output in chunks of bytes. Each chunk is valid only until the next is read. */
  readonly output: Iterable<Uint8Array>;
  /** Call this once at the end. `isDelivered` is true if the reader received all output. */
  readonly finish: (isDelivered: boolean) => void;
}

/** Where to write an entry. */
export interface EntryLocation {
  readonly folder: string;
  readonly path: string;
}

/** The state of a body that is being written. */
interface Body {
  readonly draft: CacheDraft;
  length: number;
  crc: number;
  readonly hosts: HostRecord[];
}

const batchBytes = 256 * 1024;

/** Starts an entry for `chunks`; undefined if it cannot be written. Output that was not delivered is not cached. */
export function recordEntry(
  disk: Disk,
  location: EntryLocation,
  chunks: Iterable<Chunk>,
  header: Omit<Header, 'hosts'>,
): Delivery | undefined {
  const draft = startDraft(disk, location.path);
  if (draft === undefined) return undefined;
  const body: Body = { draft, length: 0, crc: 0, hosts: [] };
  return {
    output: bytesOf(body, chunks),
    finish(isDelivered) {
      if (!isDelivered) discardDraft(draft);
      const index = encodeIndex(body.hosts);
      append(draft, index);
      appendTail(
        draft,
        { ...header, hosts: body.hosts.length },
        {
          createdAt: header.createdAt,
          bodyLength: body.length,
          bodyCrc: body.crc,
          slots: index.length / slotBytes,
        },
      );
      if (commitDraft(draft, location.path)) tidyFolder(disk, location.folder, header.createdAt);
    },
  };
}

/**
 * Replaces the observations of the entry that was created at `createdAt`. An entry that may be damaged is not changed.
 */
export function renewEntry(
  disk: Disk,
  location: EntryLocation,
  { createdAt, observations }: Pick<Header, 'createdAt' | 'observations'>,
  currentTime: number,
): void {
  const entry = openEntry(disk, location.path, currentTime);
  if (entry === undefined) return;
  const draft =
    entry.isSealed && entry.header.createdAt === createdAt
      ? startDraft(disk, location.path)
      : undefined;
  if (draft !== undefined) {
    for (const piece of readUnchecked(disk, entry)) append(draft, piece);
    appendTail(draft, { ...entry.header, observations }, entry.trailer);
    commitDraft(draft, location.path);
  }
  closeEntry(disk, entry);
}

function* bytesOf(body: Body, chunks: Iterable<Chunk>): Generator<Uint8Array> {
  const batch = Buffer.allocUnsafeSlow(batchBytes);
  let filled = 0;
  let isComplete = false;
  try {
    for (const { text, host } of chunks) {
      // A character takes at most three bytes.
      const maxBytes = text.length * 3;
      if (filled > 0 && maxBytes > batchBytes - filled) {
        yield appendToBody(body, batch.subarray(0, filled));
        filled = 0;
      }
      const isSmall = maxBytes <= batchBytes;
      const bytes = isSmall
        ? batch.subarray(filled, filled + batch.write(text, filled))
        : Buffer.from(text);
      if (host !== undefined) {
        body.hosts.push({
          hash: shortHash(host),
          crc: crc32(bytes),
          offset: body.length + filled,
          length: bytes.length,
        });
      }
      if (isSmall) filled += bytes.length;
      else yield appendToBody(body, bytes);
    }
    if (filled > 0) yield appendToBody(body, batch.subarray(0, filled));
    isComplete = true;
  } finally {
    if (!isComplete) discardDraft(body.draft);
  }
}

/** Adds bytes to the body and returns them. */
function appendToBody(body: Body, bytes: Uint8Array): Uint8Array {
  body.crc = crc32(bytes, body.crc);
  body.length += bytes.length;
  if (body.length > maxEntryBytes) discardDraft(body.draft);
  append(body.draft, bytes);
  return bytes;
}

function appendTail(
  draft: CacheDraft,
  header: Header,
  body: Omit<Trailer, 'headerLength' | 'headerCrc'>,
): void {
  const bytes = Buffer.from(JSON.stringify(header));
  append(draft, bytes);
  append(draft, encodeTrailer({ ...body, headerLength: bytes.length, headerCrc: crc32(bytes) }));
}
