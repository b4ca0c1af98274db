/**
 * Ansible's host ranges: `web[01:12]`, `db[a:f]`, `n[0:20:5]`, several in one name (the first varies slowest).
 * Zero padding is kept; both ends are included. See "adding ranges of hosts" in Ansible's inventory guide.
 */
import { fail, ok, type Result } from '../../base/data/result.js';

/** The maximum number of hosts that one name may expand to. */
export const maxHostsOfRange = 1_000_000;

/** The maximum number of hosts that all ranges of an inventory may expand to. */
export const maxHostsOfRanges = 5_000_000;

const letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** Whether a name contains a bracket, and so may expand to several hosts. */
export function hasRange(pattern: string): boolean {
  return pattern.includes('[') || pattern.includes(']');
}

/** Expands every range in `pattern`. A pattern without ranges expands to itself. */
export function expandRange(pattern: string): Result<readonly string[]> {
  if (!hasRange(pattern)) return ok([pattern]);
  const parts = pattern.split(/(\[[^[\]]*\])/);
  let names: readonly string[] = [''];
  for (const [index, part] of parts.entries()) {
    const range = index % 2 === 0 ? ok([part]) : rangeValues(part.slice(1, -1));
    if (!range.ok) return range;
    const values = range.value;
    if (index % 2 === 0 && /[[\]]/.test(part)) return fail('unmatched bracket');
    if (names.length * values.length > maxHostsOfRange)
      return fail(`it expands to more than ${maxHostsOfRange} hosts`);
    const longer: string[] = [];
    for (const name of names) for (const value of values) longer.push(name + value);
    names = longer;
  }
  return ok(names);
}

/** How many names a pattern stands for, without building them. A faulty pattern counts as one. */
export function countRange(pattern: string): number {
  const count = measureRange(pattern);
  return count >= 1 && count <= maxHostsOfRange ? count : 1;
}

/** Like `countRange`, but without a limit. For a faulty pattern, the result means nothing. */
export function measureRange(pattern: string): number {
  let count = 1;
  for (const [, begin = '', end = '', step = '1'] of pattern.matchAll(
    /\[(\w*):(\w+)(?::(\d+))?\]/g,
  )) {
    const place = (bound: string): number =>
      /^\d*$/.test(bound) ? Number(bound) : letters.indexOf(bound);
    count *= Math.floor((place(end) - place(begin)) / Number(step)) + 1;
  }
  return count;
}

/** Returns the values of `begin:end[:step]`. */
function rangeValues(range: string): Result<string[]> {
  const [begin = '', end = '', step = '1', ...extra] = range.split(':');
  if (!range.includes(':') || extra.length > 0)
    return fail(`\`[${range}]\` is not a range: write \`[begin:end]\` or \`[begin:end:step]\``);
  if (end === '') return fail(`the range \`[${range}]\` does not have an end`);
  if (!/^[0-9]+$/.test(step) || Number(step) === 0)
    return fail(`the step of the range \`[${range}]\` is not a positive number`);
  if (/^[A-Za-z]$/.test(begin) && /^[A-Za-z]$/.test(end))
    return letterValues(range, begin, end, Number(step));
  const first = begin === '' ? '0' : begin;
  if (!/^[0-9]{1,15}$/.test(first) || !/^[0-9]{1,15}$/.test(end))
    return fail(`both ends of the range \`[${range}]\` must be numbers or single letters`);
  return numberValues(range, first, end, Number(step));
}

function letterValues(range: string, begin: string, end: string, step: number): Result<string[]> {
  const from = letters.indexOf(begin);
  const to = letters.indexOf(end);
  if (from > to) return fail(`the range \`[${range}]\` is empty`);
  return ok(Array.from(letters.slice(from, to + 1)).filter((_, index) => index % step === 0));
}

function numberValues(range: string, begin: string, end: string, step: number): Result<string[]> {
  const padded = begin.length > 1 && begin.startsWith('0');
  if (padded && begin.length !== end.length)
    return fail(`both ends of the zero-padded range \`[${range}]\` must have the same length`);
  const from = Number(begin);
  const to = Number(end);
  if (from > to) return fail(`the range \`[${range}]\` is empty`);
  if ((to - from) / step >= maxHostsOfRange)
    return fail(`it expands to more than ${maxHostsOfRange} hosts`);
  const values: string[] = [];
  for (let value = from; value <= to; value += step)
    values.push(padded ? String(value).padStart(begin.length, '0') : String(value));
  return ok(values);
}
