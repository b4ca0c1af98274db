/**
 * Paths and arguments must be UTF-8. Node replaces each invalid byte with U+FFFD, so a path with that character may not
 * lead to the file that was meant. Such a file is unreadable rather than missing, and nothing is created at such a path.
 */

export const undecodablePath = 'its path is not valid UTF-8';

export function isUndecodable(text: string): boolean {
  return text.includes('\ufffd');
}

/** Throws an error like those of `node:fs`. Call it before creating a file or folder, which would get another name. */
export function refuseUndecodable(path: string): void {
  if (isUndecodable(path)) throw Object.assign(new Error(undecodablePath), { code: 'EILSEQ' });
}
