/** Reads a word such as `1`, `yes` or `Off` as a boolean; undefined for any other text. */
export function parseYesNo(value = ''): boolean | undefined {
  const word = value.toLowerCase();
  if (['1', 'true', 'yes', 'on'].includes(word)) return true;
  return ['0', 'false', 'no', 'off'].includes(word) ? false : undefined;
}
