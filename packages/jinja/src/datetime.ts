/** Dates, times and durations without a time zone, printed and subtracted as in Python. */
import type { DateTime, Duration } from './values.js';

export function formatDateTime(value: DateTime): string {
  const iso = new Date(value.ms).toISOString();
  if (value.isDate) return iso.slice(0, 10);
  const micros = (((value.ms % 1000) + 1000) % 1000) * 1000 + value.micros;
  const fraction = micros === 0 ? '' : `.${String(micros).padStart(6, '0')}`;
  return `${iso.slice(0, 10)} ${iso.slice(11, 19)}${fraction}${value.zone ?? ''}`;
}

/** `repr(value)`; undefined for a time with a zone. */
export function reprDateTime(value: DateTime): string | undefined {
  if (value.zone !== undefined) return undefined;
  const parts = formatDateTime(value).split(/\D/).map(Number);
  if (parts.length === 6 && parts[5] === 0) parts.pop();
  return `datetime.${value.isDate ? 'date' : 'datetime'}(${parts.join(', ')})`;
}

const day = 86_400_000_000n;

export function durationParts(value: Duration): {
  days: bigint;
  seconds: bigint;
  microseconds: bigint;
} {
  const days = value.micros / day - (value.micros % day < 0n ? 1n : 0n);
  const rest = value.micros - days * day;
  return { days, seconds: rest / 1_000_000n, microseconds: rest % 1_000_000n };
}

export function formatDuration(value: Duration): string {
  const { days, seconds, microseconds } = durationParts(value);
  const twoDigits = (part: bigint): string => String(part).padStart(2, '0');
  const clock = `${seconds / 3600n}:${twoDigits((seconds / 60n) % 60n)}:${twoDigits(seconds % 60n)}`;
  const fraction = microseconds === 0n ? '' : `.${String(microseconds).padStart(6, '0')}`;
  const plural = days === 1n || days === -1n ? '' : 's';
  return `${days === 0n ? '' : `${days} day${plural}, `}${clock}${fraction}`;
}

/** `a - b`. */
export function between(a: DateTime, b: DateTime): Duration {
  return { kind: 'timedelta', micros: BigInt(a.ms - b.ms) * 1000n + BigInt(a.micros - b.micros) };
}
