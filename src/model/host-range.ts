/**
 * Ansible's host ranges: `web[01:12]`, `db[a:f]`, `n[0:20:5]`, several in one name (the first varies slowest).
 * Zero padding is kept; both ends are included. See "adding ranges of hosts" in Ansible's inventory guide.
 */

/** The expanded names, or the reason why a pattern cannot be expanded. */
export type Expansion = { readonly names: readonly string[] } | { readonly fault: string };

/** The maximum number of hosts that one name may expand to. */
const maxHostsOfRange = 1_000_000;

const letters = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';

/** Whether a name contains a bracket, and so may expand to several hosts. */
export function hasRange(pattern: string): boolean {
  return pattern.includes('[') || pattern.includes(']');
}

/** Expands every range in `pattern`. A pattern without ranges expands to itself. */
export function expandRange(pattern: string): Expansion {
  if (!hasRange(pattern)) return { names: [pattern] };
  const parts = pattern.split(/(\[[^[\]]*\])/);
  let names: readonly string[] = [''];
  for (const [index, part] of parts.entries()) {
    const values = index % 2 === 0 ? [part] : rangeValues(part.slice(1, -1));
    if (typeof values === 'string') return { fault: values };
    if (index % 2 === 0 && /[[\]]/.test(part)) return { fault: 'unmatched bracket' };
    if (names.length * values.length > maxHostsOfRange)
      return { fault: `it expands to more than ${maxHostsOfRange} hosts` };
    const longer: string[] = [];
    for (const name of names) for (const value of values) longer.push(name + value);
    names = longer;
  }
  return { names };
}

/** Returns the values of `begin:end[:step]`, or an error message. */
function rangeValues(range: string): string[] | string {
  const [begin = '', end = '', step = '1', ...extra] = range.split(':');
  if (!range.includes(':') || extra.length > 0)
    return `\`[${range}]\` is not a range: write \`[begin:end]\` or \`[begin:end:step]\``;
  if (end === '') return `the range \`[${range}]\` does not have an end`;
  if (!/^[0-9]+$/.test(step) || Number(step) === 0)
    return `the step of the range \`[${range}]\` is not a positive number`;
  if (/^[A-Za-z]$/.test(begin) && /^[A-Za-z]$/.test(end))
    return letterValues(range, begin, end, Number(step));
  const first = begin === '' ? '0' : begin;
  if (!/^[0-9]{1,15}$/.test(first) || !/^[0-9]{1,15}$/.test(end))
    return `both ends of the range \`[${range}]\` must be numbers or single letters`;
  return numberValues(range, first, end, Number(step));
}

function letterValues(range: string, begin: string, end: string, step: number): string[] | string {
  const from = letters.indexOf(begin);
  const to = letters.indexOf(end);
  if (from > to) return `the range \`[${range}]\` is empty`;
  return Array.from(letters.slice(from, to + 1)).filter((_, index) => index % step === 0);
}

function numberValues(range: string, begin: string, end: string, step: number): string[] | string {
  const padded = begin.length > 1 && begin.startsWith('0');
  if (padded && begin.length !== end.length)
    return `both ends of the zero-padded range \`[${range}]\` must have the same length`;
  const from = Number(begin);
  const to = Number(end);
  if (from > to) return `the range \`[${range}]\` is empty`;
  if ((to - from) / step >= maxHostsOfRange)
    return `it expands to more than ${maxHostsOfRange} hosts`;
  const values: string[] = [];
  for (let value = from; value <= to; value += step)
    values.push(padded ? String(value).padStart(begin.length, '0') : String(value));
  return values;
}
