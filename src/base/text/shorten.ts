/** Truncates a string to `max` characters, ending it with `…` if it was longer. */
export function shorten(text: string, max: number): string {
  return text.length <= max ? text : `${text.slice(0, max - 1)}…`;
}

/** Joins the lines of a value with `⏎`, without their indentation. A value of blanks alone is put in quotes. */
export function onOneLine(text: string): string {
  const lines = text.split('\n').map((line) => line.trim());
  return lines.filter(Boolean).join(' ⏎ ') || JSON.stringify(text);
}
