/** Locates invalid UTF-8, which `TextDecoder` only detects. */

/** Returns the index of the first invalid sequence, or the length if there is none. */
export function firstInvalidByte(bytes: Uint8Array): number {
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
