/**
 * Folds consecutive hosts that differ only in a number into a range such as
 * `web[01:12].example.org`. A range expands to exactly the hosts that it replaces, in the same
 * order.
 */

/** A host to fold. Only hosts with the same `signature` can share a range. */
export interface Foldable {
  readonly name: string;
  readonly signature: string;
}

/** A single host, or a range with the hosts that it covers. */
interface Folded<T> {
  readonly name: string;
  readonly members: readonly T[];
}

export function foldRanges<T extends Foldable>(hosts: readonly T[]): Folded<T>[] {
  const folded: Folded<T>[] = [];
  for (let index = 0; index < hosts.length;) {
    const run = longestRun(hosts, index);
    const members = hosts.slice(index, index + run.length);
    const [first] = members;
    if (first === undefined) break;
    folded.push({ name: run.length === 1 ? first.name : rangeName(run), members });
    index += run.length;
  }
  return folded;
}

/** A sequence of numbers in a name: `before` 01, 03, 05 … `after`. */
interface NameRun {
  readonly before: string;
  readonly after: string;
  readonly from: string;
  readonly to: string;
  readonly step: number;
  readonly length: number;
}

function longestRun(hosts: readonly Foldable[], index: number): NameRun {
  const [first, second] = [hosts[index], hosts[index + 1]];
  const alone: NameRun = {
    before: first?.name ?? '',
    after: '',
    from: '',
    to: '',
    step: 1,
    length: 1,
  };
  if (first === undefined || second?.signature !== first.signature) return alone;
  const frame = commonFrame(first.name, second.name);
  if (frame === undefined) return alone;
  const { before, after, from, to: secondNumber } = frame;
  const step = Number(secondNumber) - Number(from);
  let last = secondNumber;
  let length = 2;
  for (
    let host = hosts[index + length];
    host?.signature === first.signature;
    host = hosts[index + length]
  ) {
    const expected = numberLike(from, Number(last) + step);
    if (host.name !== before + expected + after || !fits(from, expected)) break;
    last = expected;
    length++;
  }
  if (length === 2 && step !== 1) return alone;
  return { before, after, from, to: last, step, length };
}

/**
 * Splits two names around the one number in which they differ; undefined if they cannot form a
 * range.
 */
function commonFrame(
  left: string,
  right: string,
):
  | { readonly before: string; readonly after: string; readonly from: string; readonly to: string }
  | undefined {
  let start = 0;
  while (start < left.length && left[start] === right[start]) start++;
  let end = 0;
  while (
    end < left.length - start &&
    end < right.length - start &&
    left.at(-1 - end) === right.at(-1 - end)
  )
    end++;
  while (start > 0 && isDigit(left[start - 1])) start--;
  while (end > 0 && isDigit(left.at(-end))) end--;
  const from = left.slice(start, left.length - end);
  const to = right.slice(start, right.length - end);
  if (!/^[0-9]{1,9}$/.test(from) || !/^[0-9]{1,9}$/.test(to) || Number(from) >= Number(to))
    return undefined;
  if (to !== numberLike(from, Number(to)) || !fits(from, to)) return undefined;
  return { before: left.slice(0, start), after: left.slice(left.length - end), from, to };
}

/** Formats a number with the same zero padding as `from`. */
function numberLike(from: string, number: number): string {
  return from.startsWith('0') && from.length > 1
    ? String(number).padStart(from.length, '0')
    : String(number);
}

/** Both ends of a zero-padded range must have the same length. */
function fits(from: string, to: string): boolean {
  return !from.startsWith('0') || from.length === 1 || from.length === to.length;
}

function isDigit(character: string | undefined): boolean {
  return character !== undefined && character >= '0' && character <= '9';
}

function rangeName({ before, after, from, to, step }: NameRun): string {
  return `${before}[${from}:${to}${step === 1 ? '' : `:${step}`}]${after}`;
}

/** Host names with ranges folded: at most `maxNames` of them, and a count of the rest. */
export function namesText(names: readonly string[], maxNames = 6): string {
  const folded = foldRanges(names.map((name) => ({ name, signature: '' })));
  const visibleRanges = folded.slice(0, folded.length === maxNames + 1 ? maxNames + 1 : maxNames);
  const rest = names.length - visibleRanges.reduce((sum, { members }) => sum + members.length, 0);
  return visibleRanges.map(({ name }) => name).join(', ') + (rest === 0 ? '' : ` and ${rest} more`);
}
