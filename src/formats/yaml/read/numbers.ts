/**
 * Parses numbers exactly as PyYAML's constructor does. Used for numeric plain scalars, and for
 * values tagged `!!int` or `!!float`, which follow Python's `int()` and `float()`.
 */

/** Python refuses to read or write integers with more decimal digits than this. */
export const maxDigits = 4300;

/** The reason why Ansible cannot use a string as a number. */
export type NumberFailure = 'malformed' | 'too-large' | 'not-finite';

const digitsPerBit = Math.log10(2);
const decimalDigits = /^[+-]?[0-9]+$/;
const floatText = /^[+-]?(?:[0-9]+\.?[0-9]*|\.[0-9]+)(?:e[+-]?[0-9]+)?$/;
const notFinite = /^[+-]?(?:\.?inf|infinity|\.?nan)$/;

/**
 * Parses a decimal, binary (`0b`), octal (`0`, `0o`), hex (`0x`) or base-60 integer, ignoring
 * underscores. Returns a bigint only if necessary.
 */
export function parseInteger(text: string): number | bigint | NumberFailure {
  if (text.length < 16 && /^[1-9][0-9]*$/.test(text)) return Number(text);
  const signed = text.replaceAll('_', '');
  const digits = /^[+-]/.test(signed) ? signed.slice(1) : signed;
  const size = magnitude(digits);
  if (typeof size !== 'bigint') return size;
  const value = signed.startsWith('-') ? -size : size;
  return value >= Number.MIN_SAFE_INTEGER && value <= Number.MAX_SAFE_INTEGER
    ? Number(value)
    : value;
}

/** Parses a finite decimal or base-60 float, ignoring underscores. */
export function parseFloatingPoint(text: string): number | NumberFailure {
  const signed = text.replaceAll('_', '').toLowerCase().trim();
  if (notFinite.test(signed)) return 'not-finite';
  const sign = signed.startsWith('-') ? -1 : 1;
  const digits = /^[+-]/.test(signed) ? signed.slice(1) : signed;
  const decimal = floatText.test(digits) ? Number(digits) : undefined;
  const value = digits.includes(':') ? sexagesimalFloat(digits) : decimal;
  if (value === undefined) return 'malformed';
  return Number.isFinite(value) ? sign * value : 'too-large';
}

function magnitude(digits: string): bigint | NumberFailure {
  if (digits.startsWith('0b')) return inBase('0b', digits.slice(2), /^[01]+$/, 1);
  if (digits.startsWith('0x')) return inBase('0x', digits.slice(2), /^[0-9a-fA-F]+$/, 4);
  if (digits.startsWith('0'))
    return inBase('0o', digits.trimEnd().replace(/^0[oO](?=[0-7])/, ''), /^[0-7]+$/, 3);
  if (digits.includes(':')) return sexagesimal(digits.split(':'));
  return inDecimal(digits);
}

function inBase(
  prefix: string,
  digits: string,
  allowed: RegExp,
  bits: number,
): bigint | NumberFailure {
  if (!allowed.test(digits)) return 'malformed';
  const significant = digits.replace(/^0+(?=.)/, '');
  if ((significant.length - 1) * bits * digitsPerBit > maxDigits) return 'too-large';
  return withinLimit(BigInt(prefix + significant), significant.length * bits * digitsPerBit);
}

/**
 * Enforces `maxDigits`. Skips the costly comparison if the estimated digit count is within the
 * limit.
 */
function withinLimit(value: bigint, digitsAtMost: number): bigint | NumberFailure {
  return digitsAtMost > maxDigits && value >= 10n ** BigInt(maxDigits) ? 'too-large' : value;
}

function inDecimal(text: string): bigint | NumberFailure {
  const digits = text.trim();
  if (!decimalDigits.test(digits)) return 'malformed';
  if (digits.replace(/^[+-]/, '').length > maxDigits) return 'too-large';
  return digits.startsWith('+') ? BigInt(digits.slice(1)) : BigInt(digits);
}

function sexagesimal(parts: readonly string[]): bigint | NumberFailure {
  if (parts.length > maxDigits) return 'too-large';
  let value = 0n;
  for (const part of parts) {
    const digit = inDecimal(part);
    if (typeof digit !== 'bigint') return digit;
    value = value * 60n + digit;
  }
  return withinLimit(value, parts.join('').length);
}

/** Adds from the right as PyYAML does, since the order of float additions shows in the last digit. */
function sexagesimalFloat(digits: string): number | undefined {
  let value = 0;
  let base = 1;
  for (const part of digits.split(':').reverse()) {
    if (!floatText.test(part.trim())) return undefined;
    value += Number(part) * base;
    base *= 60;
  }
  return Number.isNaN(value) ? Infinity : value;
}
