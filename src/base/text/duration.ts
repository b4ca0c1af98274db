/**
 * Parses durations like Go's `time.ParseDuration`, in linear time: `5s`, `+1h2m3.5s`, `-300ms`,
 * `0`.
 */

const units: Readonly<Record<string, bigint>> = {
  ns: 1n,
  us: 1_000n,
  µs: 1_000n,
  μs: 1_000n,
  ms: 1_000_000n,
  s: 1_000_000_000n,
  m: 60_000_000_000n,
  h: 3_600_000_000_000n,
};

const wholeDuration =
  /^[+-]?(?:0|(?:(?:[0-9]+(?:\.[0-9]*)?|\.[0-9]+)(?:ns|us|\u00b5s|\u03bcs|ms|s|m|h))+)$/;

/** Go stores durations as signed 64-bit integers. */
const limit = 1n << 63n;

/** The longest duration, formatted for messages. */
export const maxDuration = '2562047h47m16.854775807s';

/** Converts a duration to whole nanoseconds; undefined if it is invalid or overflows. */
export function nanosecondsOf(text: string): bigint | undefined {
  if (!isDurationText(text)) return undefined;
  let sum = 0n;
  for (const [, integerPart = '', fraction = '', unit = ''] of text.matchAll(
    /([0-9]*)(?:\.([0-9]*))?([a-z\u00b5\u03bc]+)/g,
  )) {
    const digits = integerPart.replace(/^0+/, '');
    const unitLength = units[unit] ?? 1n;
    if (digits.length > 19) return undefined;
    sum += BigInt(digits) * unitLength + fractionOf(fraction, unitLength);
    if (sum > limit) return undefined;
  }
  if (text.startsWith('-')) return -sum;
  return sum === limit ? undefined : sum;
}

/** Whether a string has the syntax of a duration, even if it overflows. */
export function isDurationText(text: string): boolean {
  return wholeDuration.test(text);
}

/** A fraction of a unit, in floating point as Go computes it: digits beyond 64 bits are dropped. */
function fractionOf(digits: string, unit: bigint): bigint {
  let value = 0n;
  let scale = 1;
  for (const digit of digits) {
    const nextValue = value * 10n + BigInt(digit);
    if (value > (limit - 1n) / 10n || nextValue > limit) break;
    value = nextValue;
    scale *= 10;
  }
  return BigInt(Math.trunc(Number(value) * (Number(unit) / scale)));
}
