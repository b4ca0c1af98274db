/** The one place where bytes become text. No encoding is guessed: text is UTF-8, unless a byte-order mark or the user names another. */
import { getBOMEncoding } from '@exodus/bytes/encoding-lite.js';
import { fail, ok, type Result } from '../data/result.js';
import { createDecoder } from './code-pages.js';
import { isGitCrypt, unlockHelp } from './git-crypt.js';

interface DecodedText {
  /** The text, without a byte-order mark. */
  readonly text: string;
  /** A byte-order mark breaks a shebang, and Ansible misreads it in an INI file. */
  readonly hasMark: boolean;
}

/** Why input is not text. */
export interface NotText {
  /** Completes "the file is …". It quotes nothing from the input, which may be a secret. */
  readonly reason: string;
  /** Set if only some bytes are invalid: the text with U+FFFD in their place. */
  readonly damagedText?: string;
  /** Set if another encoding would not help. */
  readonly help?: string;
}

export const byteOrderMark = '\ufeff';

/** Decodes a file that we edit or that Ansible reads, which must be UTF-8. */
export function decodeText(bytes: Uint8Array): Result<DecodedText, NotText> {
  return getBOMEncoding(bytes)?.startsWith('utf-16') === true
    ? fail({ reason: 'UTF-16, not UTF-8 text' })
    : decodeData(bytes);
}

/** Decodes what another program has written, such as a table or a state. A byte-order mark overrides `encoding`. */
export function decodeData(bytes: Uint8Array, encoding?: string): Result<DecodedText, NotText> {
  if (isGitCrypt(bytes)) return fail({ reason: 'encrypted with git-crypt', help: unlockHelp });
  const marked = getBOMEncoding(bytes);
  const name = marked ?? encoding ?? 'utf-8';
  const decode = (fatal: boolean): string =>
    (name === encoding ? createDecoder(name, fatal) : new TextDecoder(name, { fatal })).decode(
      bytes,
    );
  const text = decode(false);
  if (text.slice(0, binarySampleLength).includes('\0'))
    return fail({ reason: `binary data, not ${name.toUpperCase()} text` });
  try {
    // The input itself may hold U+FFFD.
    return ok({ text: text.includes('\ufffd') ? decode(true) : text, hasMark: marked !== null });
  } catch {
    return fail({ reason: `not valid ${name.toUpperCase()} text`, damagedText: text });
  }
}

/** As for Git, a file is binary if it has a NUL near its start. */
const binarySampleLength = 8192;

/** Decodes with U+FFFD for invalid bytes, for recognizing and searching files. Such text is never stored or passed on. */
export function decodeLeniently(bytes: Uint8Array): string {
  return new TextDecoder(getBOMEncoding(bytes) ?? 'utf-8').decode(bytes);
}

/** Checks an argument or an environment variable, whose invalid bytes have become U+FFFD or lone surrogates. */
export function decodeVariable(text: string): Result<string, NotText> {
  if (/[\ufffd\p{Cs}]/u.test(text)) return fail({ reason: 'not valid UTF-8 text' });
  return ok(text.startsWith(byteOrderMark) ? text.slice(1) : text);
}
