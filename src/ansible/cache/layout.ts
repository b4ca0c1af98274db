/**
 * The layout of a cache entry. It is one file with four parts:
 *   body     the bytes of standard output, exactly
 *   index    a hash table of the hosts' positions in the body: 2^n slots of `slotBytes` each
 *   header   JSON: the request, and the conditions under which the entry is valid
 *   trailer  `trailerBytes`: lengths, checksums, and a marker that identifies the layout
 * The trailer is written last, and then the file is sealed. Numbers are little-endian.
 */
import { crc32 } from './checksum.js';
import type { Observation } from './observe.js';
import type { FetchPlace } from '../../inventory/host-sources/fetch-environment.js';

/** The options that the output of `--list` depends on. */
export interface ListOptions {
  /** Absolute path of the inventory. */
  readonly path: string;
  readonly compact: boolean;
  readonly tags: readonly string[];
  readonly services: readonly string[];
  readonly includeDisabled?: boolean | undefined;
  /** Set if the output is for the inventory plugin. */
  readonly plugin?: PluginOptions | undefined;
}

export interface PluginOptions {
  /** Set if Ansible's settings enable the cache: the lifetime of an entry in seconds, or 0 for no limit. */
  readonly cacheTimeout: number | undefined;
}

/** The request that an entry was recorded for, and the conditions under which it is valid. */
export interface Header {
  /**
   * Everything that the output depends on, except for the results of `System` calls. See
   * `entryKey`.
   */
  readonly key: string;
  /** The part of the key that the user chose. */
  readonly options: ListOptions;
  /** Milliseconds since 1970; also in the trailer. */
  readonly createdAt: number;
  /** The entry's lifetime in seconds. If null, it stays valid until an observation changes. */
  readonly timeout: number | null;
  /**
   * What enabled the cache. An `environment` entry is used only while the environment still enables
   * the cache.
   */
  readonly enabledBy: 'inventory' | 'environment';
  readonly hosts: number;
  readonly observations: readonly Observation[];
  /** One for each live source. The entry is used only where a fetch would have the same digest. */
  readonly environments?: readonly FetchEnvironment[] | undefined;
}

export interface FetchEnvironment extends FetchPlace {
  readonly digest: string | undefined;
}

export interface Trailer {
  readonly createdAt: number;
  readonly bodyLength: number;
  readonly bodyCrc: number;
  readonly slots: number;
  readonly headerLength: number;
  readonly headerCrc: number;
}

/** The position of a host in the body, as `"name": {…}`. */
export interface HostRecord {
  /** `shortHash` of the host name. */
  readonly hash: number;
  /** CRC-32 of the bytes at this position. */
  readonly crc: number;
  readonly offset: number;
  readonly length: number;
}

export const slotBytes = 20;
export const trailerBytes = 44;

/** Must be changed whenever the layout or the meaning of the header changes. */
const magic = 'invcache';

export function encodeTrailer(trailer: Trailer): Uint8Array {
  const bytes = Buffer.alloc(trailerBytes);
  bytes.write(magic, 'latin1');
  bytes.writeDoubleLE(trailer.bodyLength, 8);
  bytes.writeDoubleLE(trailer.createdAt, 16);
  bytes.writeUInt32LE(trailer.bodyCrc, 24);
  bytes.writeUInt32LE(trailer.slots, 28);
  bytes.writeUInt32LE(trailer.headerLength, 32);
  bytes.writeUInt32LE(trailer.headerCrc, 36);
  bytes.writeUInt32LE(crc32(bytes.subarray(0, 40)), 40);
  return bytes;
}

/** Whether a trailer is undamaged. */
export function isTrailerIntact(bytes: Buffer): boolean {
  return bytes.readUInt32LE(40) === crc32(bytes.subarray(0, 40));
}

/** The trailer of a file of this size; undefined if it is not valid. */
export function decodeTrailer(bytes: Buffer, fileSize: number): Trailer | undefined {
  if (bytes.toString('latin1', 0, 8) !== magic) return undefined;
  const trailer = {
    bodyLength: bytes.readDoubleLE(8),
    createdAt: bytes.readDoubleLE(16),
    bodyCrc: bytes.readUInt32LE(24),
    slots: bytes.readUInt32LE(28),
    headerLength: bytes.readUInt32LE(32),
    headerCrc: bytes.readUInt32LE(36),
  };
  const size = trailer.bodyLength + trailer.slots * slotBytes + trailer.headerLength + trailerBytes;
  return size === fileSize ? trailer : undefined;
}

/**
 * Builds the hash table of hosts. At most half of its slots are used, so that lookups take only a
 * few steps.
 */
export function encodeIndex(records: readonly HostRecord[]): Uint8Array {
  const slots = records.length === 0 ? 0 : 2 ** Math.ceil(Math.log2(records.length * 2));
  const bytes = Buffer.alloc(slots * slotBytes);
  for (const record of records) {
    let slot = record.hash % slots;
    while (bytes.readUInt32LE(slot * slotBytes + 8) !== 0) slot = (slot + 1) % slots;
    const offset = slot * slotBytes;
    bytes.writeUInt32LE(record.hash, offset);
    bytes.writeUInt32LE(record.crc, offset + 4);
    bytes.writeUInt32LE(record.length, offset + 8);
    bytes.writeDoubleLE(record.offset, offset + 12);
  }
  return bytes;
}

/** Decodes the host record in a slot; undefined if the slot is empty. */
export function decodeSlot(bytes: Buffer): HostRecord | undefined {
  const length = bytes.readUInt32LE(8);
  if (length === 0) return undefined;
  return {
    hash: bytes.readUInt32LE(0),
    crc: bytes.readUInt32LE(4),
    length,
    offset: bytes.readDoubleLE(12),
  };
}
