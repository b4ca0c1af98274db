/**
 * The one place where bytes become text: files, pipes, responses, arguments and variables. Input
 * gives the same text as clean UTF-8, or a failure that names its encoding. It is never changed silently.
 */
import { fail, ok, type Result } from '../data/result.js';
import { isGitCrypt, unlockHelp } from './git-crypt.js';
import { firstInvalidByte } from './utf8.js';

export type Encoding = 'UTF-8' | 'UTF-16' | 'Windows-1252';

export interface DecodedText {
  /** The text, without a byte-order mark. */
  readonly text: string;
  readonly encoding: Encoding;
  readonly hasMark: boolean;
}

/** Why input is not text in an accepted encoding. */
export interface NotText {
  /** Completes "the file is …". It quotes nothing from the input, which may be a secret. */
  readonly reason: string;
  /** The first invalid byte, if the input is otherwise UTF-8. */
  readonly invalid?: InvalidByte;
  /** Set if another encoding would not help. */
  readonly help?: string;
}

export interface InvalidByte {
  /** Such as `0xE9`. */
  readonly name: string;
  /** What the byte means in Latin-1, the most likely encoding, if that is a visible character. */
  readonly latin1: string | undefined;
  /** The whole input, with U+FFFD for invalid bytes, and the offset of this byte in it. */
  readonly text: string;
  readonly offset: number;
}

/** The encodings to accept besides UTF-8. A file that is edited, or that Ansible reads, has none. */
export interface OtherEncodings {
  /** UTF-16 with a byte-order mark, as PowerShell and Excel write it. */
  readonly utf16?: boolean;
  /** Windows-1252, which includes Latin-1, for input that has no sign of being Unicode. */
  readonly windows1252?: boolean;
}

export const byteOrderMark = '\ufeff';

/** How many bytes at the start decide whether input is binary data or unmarked UTF-16. */
const sampleBytes = 8192;

export function decodeText(
  bytes: Uint8Array,
  { utf16 = false, windows1252 = false }: OtherEncodings = {},
): Result<DecodedText, NotText> {
  if (isGitCrypt(bytes)) return fail({ reason: 'encrypted with git-crypt', help: unlockHelp });
  if (startsWith(bytes, [0xff, 0xfe, 0, 0]) || startsWith(bytes, [0, 0, 0xfe, 0xff]))
    return fail({ reason: 'UTF-32, not UTF-8 text' });
  const order = markedByteOrder(bytes);
  if (order !== undefined)
    return utf16 ? decodeUtf16(bytes, order) : fail({ reason: 'UTF-16, not UTF-8 text' });
  if (bytes.subarray(0, sampleBytes).includes(0)) {
    const kind = guessByteOrder(bytes) ? 'UTF-16 without a byte-order mark' : 'binary data';
    return fail({ reason: `${kind}, not UTF-8 text` });
  }
  const hasMark = startsWith(bytes, [0xef, 0xbb, 0xbf]);
  const text = decodeStrictly(bytes, 'utf-8');
  if (text !== undefined) return ok({ text, encoding: 'UTF-8', hasMark });
  const invalid = findInvalidByte(bytes);
  // Valid UTF-8 beside an invalid byte means mixed encodings, and no reading of that is right.
  const isLegacy = windows1252 && !hasMark && !/[^\p{ASCII}\ufffd]/u.test(invalid.text);
  const legacy = isLegacy ? decodeWindows1252(bytes) : undefined;
  return legacy === undefined
    ? fail({ reason: 'not valid UTF-8 text', invalid })
    : ok({ text: legacy, encoding: 'Windows-1252', hasMark });
}

/**
 * Decodes as much as possible, with U+FFFD for the rest. For recognizing and searching files;
 * text that is stored or passed on comes from `decodeText`.
 */
export function decodeLeniently(bytes: Uint8Array): string {
  return new TextDecoder(markedByteOrder(bytes) ?? guessByteOrder(bytes) ?? 'utf-8').decode(bytes);
}

/**
 * Checks an argument or an environment variable, and removes a byte-order mark. Its bytes were
 * decoded on arrival, which turns invalid ones into U+FFFD or lone surrogates.
 */
export function decodeVariable(text: string): Result<string, NotText> {
  if (/[\ufffd\p{Cs}]/u.test(text)) return fail({ reason: 'not valid UTF-8 text' });
  return ok(text.startsWith(byteOrderMark) ? text.slice(1) : text);
}

/** Completes "the file is …" with the invalid byte, for input that is not a secret. */
export function describeNotText({ reason, invalid }: NotText): string {
  return invalid === undefined ? reason : `${reason}: unexpected byte ${invalid.name}`;
}

type ByteOrder = 'utf-16le' | 'utf-16be';

function startsWith(bytes: Uint8Array, start: readonly number[]): boolean {
  return start.every((byte, index) => bytes[index] === byte);
}

function markedByteOrder(bytes: Uint8Array): ByteOrder | undefined {
  if (startsWith(bytes, [0xff, 0xfe])) return 'utf-16le';
  return startsWith(bytes, [0xfe, 0xff]) ? 'utf-16be' : undefined;
}

/** Recognizes UTF-16 that starts with four characters of ASCII or Latin-1. */
function guessByteOrder(bytes: Uint8Array): ByteOrder | undefined {
  const zeros = Array.from(bytes.subarray(0, 8), (byte) => (byte === 0 ? '0' : 'x')).join('');
  if (zeros === 'x0x0x0x0') return 'utf-16le';
  return zeros === '0x0x0x0x' ? 'utf-16be' : undefined;
}

function decodeStrictly(bytes: Uint8Array, encoding: ByteOrder | 'utf-8'): string | undefined {
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

function decodeUtf16(bytes: Uint8Array, order: ByteOrder): Result<DecodedText, NotText> {
  const text = decodeStrictly(bytes, order);
  return text === undefined
    ? fail({ reason: 'not valid UTF-16 text, although it starts with its byte-order mark' })
    : ok({ text, encoding: 'UTF-16', hasMark: true });
}

function findInvalidByte(bytes: Uint8Array): InvalidByte {
  const index = firstInvalidByte(bytes);
  const byte = bytes[index] ?? 0;
  return {
    name: `0x${byte.toString(16).toUpperCase()}`,
    latin1: byte > 0xa0 && byte !== 0xad ? String.fromCharCode(byte) : undefined,
    text: decodeLeniently(bytes),
    offset: decodeLeniently(bytes.subarray(0, index)).length,
  };
}

/**
 * The characters of the bytes 0x80 to 0x9F, where Windows-1252 differs from Latin-1; U+FFFD for unassigned
 * ones. Some versions of Node.js ignore this difference, so `TextDecoder` cannot be used.
 */
const windowsCharacters = '€\ufffd‚ƒ„…†‡ˆ‰Š‹Œ\ufffdŽ\ufffd\ufffd‘’“”•–—˜™š›œ\ufffdžŸ';

function decodeWindows1252(bytes: Uint8Array): string | undefined {
  const text = Buffer.from(bytes)
    .toString('latin1')
    .replace(/[\x80-\x9f]/g, (byte) => windowsCharacters.charAt(byte.charCodeAt(0) - 0x80));
  return text.includes('\ufffd') ? undefined : text;
}
