/** IP address checks. `node:net` is slow to load, so it is loaded on first use. */

/** Whether a string is an IPv4 or IPv6 address, without brackets. */
export function isAddress(text: string): boolean {
  return process.getBuiltinModule('node:net').isIP(text) !== 0;
}

export function isIPv4(text: string): boolean {
  return process.getBuiltinModule('node:net').isIPv4(text);
}

export function isIPv6(text: string): boolean {
  return process.getBuiltinModule('node:net').isIPv6(text);
}

/**
 * Whether the C library treats a string as an IPv4 address rather than a name. Besides `10.0.0.1`,
 * that includes `10.1`, `1` and `0x7f.1`.
 */
export function isNumericAddress(text: string): boolean {
  const parts = text.split('.');
  if (parts.length > 4 || !parts.every((part) => numberForm.test(part))) return false;
  const numbers = parts.map(numberOf);
  const last = numbers.pop() ?? 0;
  return numbers.every((number) => number < 256) && last < 256 ** (4 - numbers.length);
}

const octet = '(?:25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])';
const paddedOctet = '(?:25[0-5]|2[0-4][0-9]|[01][0-9][0-9])';
const quadWithoutDots = new RegExp(`^${octet}${paddedOctet}{3}$`);

/**
 * Whether a string is what a spreadsheet makes of an IPv4 address that it takes for a number:
 * `198051100200`, `198.051.100.200`, `198,051,100,200` or `1.98051E+11`.
 */
export function isDamagedAddress(text: string): boolean {
  return quadWithoutDots.test(text) || (/^\d+[.,][\d.,]+(?:E\+\d+)?$/i.test(text) && !isIPv4(text));
}

/** A number as C reads it: hexadecimal, octal or decimal. */
const numberForm = /^(?:0x[0-9a-f]+|0[0-7]*|[1-9][0-9]*)$/i;

function numberOf(text: string): number {
  return /^0[0-7]/.test(text) ? parseInt(text, 8) : Number(text);
}
