/** The one place where bytes become text. All text is UTF-8. */
import { fail, ok, type Result } from '../data/result.js';
import { isGitCrypt, unlockHelp } from './git-crypt.js';

export interface DecodedText {
  /** The text, without a byte-order mark. */
  readonly text: string;
  /** A byte-order mark breaks a shebang, and Ansible misreads it in an INI file. */
  readonly hasMark: boolean;
}

/** Why input is not text. */
export interface NotText {
  /** Completes "the file is …". It quotes nothing from the input, which may be a secret. */
  readonly reason: string;
  /** Set if another encoding would not help. */
  readonly help?: string;
}

export const byteOrderMark = '\ufeff';

export function decodeText(bytes: Uint8Array): Result<DecodedText, NotText> {
  if (isGitCrypt(bytes)) return fail({ reason: 'encrypted with git-crypt', help: unlockHelp });
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return ok({ text, hasMark: bytes[0] === 0xef && bytes[1] === 0xbb && bytes[2] === 0xbf });
  } catch {
    return fail({ reason: 'not valid UTF-8 text' });
  }
}

/** Decodes with U+FFFD for invalid bytes, for searching. Text that is stored or passed on comes from `decodeText`. */
export function decodeLeniently(bytes: Uint8Array): string {
  return new TextDecoder().decode(bytes);
}

/** Checks an argument or an environment variable, whose invalid bytes have become U+FFFD or lone surrogates. */
export function decodeVariable(text: string): Result<string, NotText> {
  if (/[\ufffd\p{Cs}]/u.test(text)) return fail({ reason: 'not valid UTF-8 text' });
  return ok(text.startsWith(byteOrderMark) ? text.slice(1) : text);
}
