/**
 * Checksums for cache files. They detect damage, not tampering: an attacker who can write to the
 * user's private folder already has the user's access. zlib is used only for large data, since
 * loading it takes longer than the rest of a run.
 */
import { shortHash } from '../../base/data/short-hash.js';

/** Returns the CRC-32 of `bytes`. To continue a checksum, pass the previous result as `start`. */
export function crc32(bytes: Uint8Array, start = 0): number {
  if (native === undefined && bytes.length <= maxPlainBytes) return plainCrc32(bytes, start);
  native ??= process.getBuiltinModule('node:zlib').crc32;
  return native(bytes, start);
}

/** Up to this size, computing a checksum in JavaScript is faster than loading zlib. */
const maxPlainBytes = 64 * 1024;

let native: ((bytes: Uint8Array, start?: number) => number) | undefined;
let table: Int32Array | undefined;

/** Like `crc32`, but uses a lookup table instead of zlib. */
export function plainCrc32(bytes: Uint8Array, start = 0): number {
  table ??= crcTable();
  let crc = ~start;
  for (const byte of bytes) crc = (table[(crc ^ byte) & 0xff] ?? 0) ^ (crc >>> 8);
  return ~crc >>> 0;
}

function crcTable(): Int32Array {
  return Int32Array.from({ length: 256 }, (_, byte) => {
    let crc = byte;
    for (let bit = 0; bit < 8; bit++) crc = (crc & 1) === 0 ? crc >>> 1 : (crc >>> 1) ^ 0xedb88320;
    return crc;
  });
}

/** Hashes a string to 16 hexadecimal digits, for file names. */
export function shortDigest(text: string): string {
  return [shortHash(text), shortHash(text, 0x9e3779b9)]
    .map((hash) => hash.toString(16).padStart(8, '0'))
    .join('');
}
