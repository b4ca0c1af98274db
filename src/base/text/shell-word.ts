/** Quotes strings for a POSIX shell, only if necessary. */
import { isUnsafe } from './terminal.js';

/**
 * Quotes one argument. Characters that are unsafe in a terminal are generated with `printf`, so the
 * result is safe to print.
 */
export function shellWord(text: string): string {
  if (isUnsafe(text)) return `"$(printf '${formatOf(text)}')"`;
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", `'\\''`)}'`;
}

/** Quotes a file name, adding `./` if it could be mistaken for a flag. */
export function fileWord(name: string): string {
  return shellWord(name.startsWith('-') ? `./${name}` : name);
}

/** Returns a `printf` format that prints `text`, with octal escapes for unsafe characters. */
function formatOf(text: string): string {
  return text
    .replace(/[\\%]/g, (character) => character + character)
    .replaceAll("'", `'\\''`)
    .replace(/^-/, '\\055')
    .replace(/\P{ASCII}|\p{Cc}/gu, (character) =>
      isUnsafe(character)
        ? [...Buffer.from(character)]
            .map((byte) => `\\${byte.toString(8).padStart(3, '0')}`)
            .join('')
        : character,
    );
}
