/**
 * Reads an entry: its header, its whole body, or one host. The result is undefined for damaged, truncated or foreign
 * entries, as if there were no entry. Checksums detect damage; for a large body, they are checked only if the seal is
 * broken. Only one chunk of the body is in memory at a time.
 */
import { crc32 } from './checksum.js';
import { shortHash } from '../../base/data/short-hash.js';
import type { Disk, OpenFile } from './disk.js';
import {
  decodeSlot,
  decodeTrailer,
  isTrailerIntact,
  slotBytes,
  trailerBytes,
  type Header,
  type HostRecord,
  type Trailer,
} from './layout.js';
import { isSealed, seal } from './seal.js';

export interface CacheEntry {
  readonly header: Header;
  readonly file: OpenFile;
  readonly trailer: Trailer;
  /** True if the file cannot have been changed since it was sealed. */
  readonly isSealed: boolean;
}

/** The size of a chunk. Much larger ones do not fit into the processor's cache. */
const pieceBytes = 256 * 1024;

/** Above this size, the body's checksum is verified only if the seal is broken. */
const maxCheckedBytes = 64 * 1024;

/** No valid index needs more steps than this. */
const maxProbes = 256;

/** Opens the entry at `path`. Close it with `closeEntry`. */
export function openEntry(disk: Disk, path: string, currentTime: number): CacheEntry | undefined {
  const file = disk.open(path);
  if (file === undefined) return undefined;
  const entry = readEntry(disk, file, currentTime);
  if (entry === undefined) disk.close(file.descriptor);
  return entry;
}

export function closeEntry(disk: Disk, { file }: CacheEntry): void {
  disk.close(file.descriptor);
}

/**
 * Returns the body in chunks, or undefined if it is damaged. Each chunk is valid only until the
 * next is read. Closes the entry at the end.
 */
export function readBody(disk: Disk, entry: CacheEntry): Iterable<Uint8Array> | undefined {
  const { bodyLength } = entry.trailer;
  if (bodyLength <= maxCheckedBytes) return readSmallBody(disk, entry);
  if (!entry.isSealed) {
    if (!isBodyIntact(disk, entry)) return undefined;
    // Otherwise every hit after a restart or a copy would read the body twice.
    const { descriptor, changedAt } = entry.file;
    if (disk.changedAt(descriptor) === changedAt) seal(disk, descriptor);
  }
  return closingAfter(disk, entry, piecesOf(disk, entry, bodyLength));
}

function readSmallBody(disk: Disk, entry: CacheEntry): readonly Uint8Array[] | undefined {
  const { bodyLength, bodyCrc } = entry.trailer;
  const body = Buffer.alloc(bodyLength);
  if (!disk.readAt(entry.file.descriptor, body, 0) || crc32(body) !== bodyCrc) return undefined;
  closeEntry(disk, entry);
  return [body];
}

/** Reads the body and the index in chunks, without verifying checksums. */
export function readUnchecked(disk: Disk, entry: CacheEntry): Iterable<Uint8Array> {
  return piecesOf(disk, entry, entry.trailer.bodyLength + entry.trailer.slots * slotBytes);
}

/** The bytes `{…}` of a host in the body; undefined if the host is not in the index, or the entry is damaged. */
export function readHost(disk: Disk, entry: CacheEntry, name: string): Buffer | undefined {
  const { bodyLength, slots } = entry.trailer;
  const hash = shortHash(name);
  const slot = Buffer.alloc(slotBytes);
  for (let probe = 0; probe < Math.min(slots, maxProbes); probe++) {
    if (
      !disk.readAt(entry.file.descriptor, slot, bodyLength + ((hash + probe) % slots) * slotBytes)
    )
      return undefined;
    const record = decodeSlot(slot);
    if (record === undefined) return undefined;
    const bytes = record.hash === hash ? readRecord(disk, entry, record, name) : undefined;
    if (bytes !== undefined) return bytes;
  }
  return undefined;
}

function readEntry(disk: Disk, file: OpenFile, currentTime: number): CacheEntry | undefined {
  const { descriptor, size } = file;
  const bytes = Buffer.alloc(trailerBytes);
  const trailer =
    size >= trailerBytes && disk.readAt(descriptor, bytes, size - trailerBytes)
      ? decodeTrailer(bytes, size)
      : undefined;
  if (trailer === undefined) return undefined;
  if (!isTrailerIntact(bytes)) return undefined;
  const header = Buffer.alloc(trailer.headerLength);
  if (!disk.readAt(descriptor, header, size - trailerBytes - header.length)) return undefined;
  if (crc32(header) !== trailer.headerCrc) return undefined;
  return {
    header: JSON.parse(header.toString()) as Header,
    file,
    trailer,
    isSealed: isSealed(disk, file, currentTime),
  };
}

function readRecord(
  disk: Disk,
  { file, trailer }: CacheEntry,
  { offset, length, crc }: HostRecord,
  name: string,
): Buffer | undefined {
  const start = Buffer.from(`${JSON.stringify(name)}: `);
  if (!(offset >= 0 && length > start.length && offset + length <= trailer.bodyLength))
    return undefined;
  const bytes = Buffer.alloc(length);
  if (!disk.readAt(file.descriptor, bytes, offset) || crc32(bytes) !== crc) return undefined;
  return bytes.subarray(0, start.length).equals(start) ? bytes.subarray(start.length) : undefined;
}

function isBodyIntact(disk: Disk, entry: CacheEntry): boolean {
  const { bodyLength, bodyCrc } = entry.trailer;
  const memory = alignedBuffer(Math.min(pieceBytes, bodyLength));
  let crc = 0;
  for (let offset = 0; offset < bodyLength; offset += memory.length) {
    const piece = memory.subarray(0, Math.min(memory.length, bodyLength - offset));
    if (!disk.readAt(entry.file.descriptor, piece, offset)) return false;
    crc = crc32(piece, crc);
  }
  return crc === bodyCrc;
}

function* piecesOf(disk: Disk, { file }: CacheEntry, length: number): Generator<Uint8Array> {
  const memory = alignedBuffer(Math.min(pieceBytes, length));
  for (let offset = 0; offset < length; offset += memory.length) {
    const piece = memory.subarray(0, Math.min(memory.length, length - offset));
    if (!disk.readAt(file.descriptor, piece, offset))
      throw new Error('a cache entry was truncated while it was read');
    yield piece;
  }
}

function* closingAfter(
  disk: Disk,
  entry: CacheEntry,
  pieces: Iterable<Uint8Array>,
): Generator<Uint8Array> {
  try {
    yield* pieces;
  } finally {
    closeEntry(disk, entry);
  }
}

/**
 * Allocates a buffer that the kernel can fill at full speed. By default, a large buffer starts 16
 * bytes into a page, which makes copying up to four times slower on some processors.
 */
function alignedBuffer(length: number): Buffer {
  return Buffer.allocUnsafeSlow(length + 64).subarray(64);
}
