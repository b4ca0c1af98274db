/** Decodes UTF-8, and locates the first invalid byte if that fails. */

/** A decoding failure. */
export interface NotText {
  /** The decoded text, with U+FFFD for invalid bytes and no byte-order mark. */
  readonly text: string;
  /** The offset of the first invalid byte in `text`. */
  readonly offset: number;
  /** The first invalid byte. */
  readonly byte: number;
}

/** Decodes bytes or describes the failure. Strips a byte-order mark unless `keepsMark` is set. */
export function decodeUtf8(bytes: Uint8Array, keepsMark = false): string | NotText {
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: keepsMark }).decode(bytes);
  } catch {
    const invalidIndex = firstInvalidByte(bytes);
    const decoder = new TextDecoder();
    return {
      text: decoder.decode(bytes),
      offset: decoder.decode(bytes.subarray(0, invalidIndex)).length,
      byte: bytes[invalidIndex] ?? 0,
    };
  }
}

/** Formats a byte as "0xE9", with its character in Latin-1, the most likely actual encoding. */
export function describeByte(byte: number): { readonly name: string; readonly latin1?: string } {
  const name = `0x${byte.toString(16).toUpperCase().padStart(2, '0')}`;
  return byte > 0xa0 && byte !== 0xad ? { name, latin1: String.fromCharCode(byte) } : { name };
}

/** Returns the index of the first invalid sequence. */
function firstInvalidByte(bytes: Uint8Array): number {
  let offset = 0;
  while (offset < bytes.length) {
    const length = sequenceAt(bytes, offset);
    if (length === 0) return offset;
    offset += length;
  }
  return offset;
}

/** Returns the length of the UTF-8 sequence at `offset`, or 0 if it is invalid. */
function sequenceAt(bytes: Uint8Array, offset: number): number {
  const [first = 0, second = 0] = [bytes[offset], bytes[offset + 1]];
  if (first < 0x80) return 1;
  const length = lengthOf(first);
  if (length === 0) return 0;
  for (let index = 1; index < length; index++)
    if (((bytes[offset + index] ?? 0) & 0xc0) !== 0x80) return 0;
  const isOutOfRange =
    (first === 0xe0 && second < 0xa0) ||
    (first === 0xed && second > 0x9f) ||
    (first === 0xf0 && second < 0x90) ||
    (first === 0xf4 && second > 0x8f);
  return isOutOfRange ? 0 : length;
}

function lengthOf(first: number): number {
  if (first >= 0xc2 && first <= 0xdf) return 2;
  if (first >= 0xe0 && first <= 0xef) return 3;
  return first >= 0xf0 && first <= 0xf4 ? 4 : 0;
}
