/** Tells the first line of a script from a comment that happens to start with `#!`. */

/** Whether a text starts with `#!` and the path of an interpreter. */
export function hasShebang(text: string): boolean {
  return /^#![ \t]*[^\s!]*\/\S/.test(text);
}
