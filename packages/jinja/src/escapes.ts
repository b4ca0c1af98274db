/** Python's escapes in a string literal, as the `unicode-escape` codec reads them. */

const simpleEscapes: Readonly<Record<string, string>> = {
  n: '\n',
  t: '\t',
  r: '\r',
  a: '\x07',
  b: '\b',
  f: '\f',
  v: '\v',
  '\\': '\\',
  "'": "'",
  '"': '"',
  '\n': '',
};
const escape = /\\(?:([0-7]{1,3})|(x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U[0-9a-fA-F]{8})|([^]))/gu;

/**
 * Replaces the escape sequences in a string literal. Returns undefined if one is invalid (`\x1`) or
 * names a character (`\N{…}`). With `keepDigits`, a backslash before a digit is literal.
 */
export function unescapePython(body: string, keepDigits = false): string | undefined {
  const malformed: string[] = [];
  const value = body.replace(escape, (fullMatch, octal?: string, hex?: string, char?: string) => {
    if (octal !== undefined)
      return keepDigits ? fullMatch : String.fromCodePoint(parseInt(octal, 8));
    if (hex !== undefined) {
      const code = parseInt(hex.slice(1), 16);
      if (code <= 0x10ffff) return String.fromCodePoint(code);
      malformed.push(fullMatch);
      return '';
    }
    if (char === undefined) return fullMatch;
    if (char === 'x' || char === 'u' || char === 'U' || char === 'N') malformed.push(fullMatch);
    return simpleEscapes[char] ?? unrecognizedEscape(char);
  });
  return malformed.length > 0 || /(?:^|[^\\])(?:\\\\)*\\$/.test(body) ? undefined : value;
}

/** A backslash before a non-ASCII character is kept, and Jinja2 writes the character as an escape. */
function unrecognizedEscape(char: string): string {
  const code = char.codePointAt(0) ?? 0;
  if (code < 0x80) return `\\${char}`;
  if (code < 0x100) return `\\x${code.toString(16).padStart(2, '0')}`;
  return code < 0x10000
    ? `\\u${code.toString(16).padStart(4, '0')}`
    : `\\U${code.toString(16).padStart(8, '0')}`;
}
