/**
 * Ansible's filters that combine lists: sets, zips, products, flattening. Items keep the order of their first
 * occurrence.
 */
import { namedOr, type BoundArguments, type Definition, type Definitions } from '../bind.js';
import { contains, hashKey, order } from '../compare.js';
import { fail, isFatal, JinjaError } from '../error.js';
import { checkItems, limits, spend, spendVisits } from '../limits.js';
import { getItem } from '../access.js';
import { binary } from '../operators.js';
import { isIterable, items, requireDefined, requireDefinedItems, type Run } from '../run.js';
import {
  isDict,
  isInt,
  isList,
  isNumber,
  isSequence,
  isUndefined,
  list,
  tuple,
  typeName,
  type Key,
  type Value,
} from '../values.js';
import { distinct } from './lists.js';
import { expectedType } from '../problems.js';

/**
 * Converts both values to sets. Returns undefined if Python's `set` would fail, because a value is
 * not iterable or an item is not hashable.
 */
function asSets(
  run: Run,
  value: Value,
  otherList: Value,
): readonly [Map<Key, Value>, Map<Key, Value>] | undefined {
  if (!isIterable(value) || !isIterable(otherList)) return undefined;
  try {
    return [byHash(run, items(run, value)), byHash(run, items(run, otherList))];
  } catch (error) {
    if (error instanceof JinjaError && !isFatal(error)) return undefined;
    throw error;
  }
}

/** Indexes items by hash, keeping the first of any duplicates. */
function byHash(run: Run, elements: readonly Value[]): Map<Key, Value> {
  const itemsByHash = new Map<Key, Value>();
  for (const item of elements) {
    const hash = hashKey(run, item);
    if (!itemsByHash.has(hash)) itemsByHash.set(hash, item);
  }
  return itemsByHash;
}

/** Defines a set filter. Like Ansible, it compares items one by one if they cannot be hashed. */
function setFilter(
  description: string,
  bySet: (a: ReadonlyMap<Key, Value>, b: ReadonlyMap<Key, Value>) => readonly Value[],
  byItem: (run: Run, a: Value, b: Value) => readonly Value[],
): Definition {
  return {
    signature: 'other',
    description,
    run: (run, value, args) => {
      const otherList = args.value('other');
      const sets = asSets(run, value, otherList);
      return list(sets === undefined ? byItem(run, value, otherList) : bySet(...sets));
    },
  };
}

type Sets = Parameters<Parameters<typeof setFilter>[1]>;

function without(a: Sets[0], b: Sets[1]): Value[] {
  return [...a].filter(([key]) => !b.has(key)).map(([, item]) => item);
}

/** Returns the distinct items of `a` that are in `b`, or, if `isMember` is false, that are not. */
function filterByMembership(run: Run, a: Value, b: Value, isMember: boolean): readonly Value[] {
  const selected = items(run, a).filter((item) => {
    spend(run.budget, isSequence(b) ? b.items.length : 1);
    return contains(run, b, item) === isMember;
  });
  return distinct(run, selected);
}

function concatDistinct(run: Run, a: Value, b: Value): readonly Value[] {
  return distinct(run, items(run, binary(run, '+', a, b)));
}

function zip(run: Run, value: Value, args: BoundArguments, fill?: Value): Value {
  const lists = [value, ...args.rest].map((iterable) => items(run, iterable, true));
  const lengths = lists.map((list) => list.length);
  const length = lengths.reduce((a, b) => (fill === undefined ? Math.min(a, b) : Math.max(a, b)));
  spendVisits(run.budget, length * lists.length);
  // Python stops at the first list that has ended, so only those before it give one more item.
  const ended = lengths.indexOf(length);
  for (const [index, list] of lists.entries())
    for (const item of list.slice(0, index < ended ? length + 1 : length)) requireDefined(item);
  return list(
    Array.from({ length }, (_, index) =>
      tuple(lists.map((list) => (index < list.length ? (list[index] ?? null) : (fill ?? null)))),
    ),
  );
}

function product(run: Run, value: Value, args: BoundArguments): Value {
  const unexpected = [...args.named.keys()].find((key) => key !== 'repeat');
  if (unexpected !== undefined)
    return fail('type', `unknown argument \`${unexpected}\` for \`product\``);
  const lists = Array.from({ length: repeatCount(args) }, () =>
    [value, ...args.rest].map((iterable) => items(run, iterable)),
  ).flat();
  const total = lists.reduce((count, { length }) => count * BigInt(length), 1n);
  checkItems(total);
  spend(run.budget, Number(total) * lists.length);
  if (total === 0n) return list([]);
  // Each factor copies the rows.
  spendVisits(run.budget, Math.floor((Number(total) * lists.length ** 2) / 16));
  let rows: Value[][] = [[]];
  for (const factor of lists) rows = rows.flatMap((row) => factor.map((item) => [...row, item]));
  return list(rows.map((row) => tuple(row)));
}

function repeatCount(args: BoundArguments): number {
  const repeat = namedOr(args, 'repeat', 1n);
  if (!isInt(repeat)) return fail('type', 'argument `repeat` must be an int');
  const count = Number(repeat);
  return count < 0 || count > 100
    ? fail('value', 'argument `repeat` must be between 0 and 100')
    : count;
}

/** Returns all permutations (if `ordered`) or combinations of `size` items. */
function arrangements(run: Run, elements: readonly Value[], size: number, ordered: boolean): Value {
  if (size > elements.length) return list([]);
  const count = arrangementCount(elements.length, size, ordered);
  if (count > limits.items)
    fail('limit', `there are more than ${limits.items} ways to arrange these items`);
  spend(run.budget, count * (size + 1));
  const rows: Value[] = [];
  const indexes: number[] = [];
  const usedIndexes = new Set<number>();
  let next = 0;
  for (;;) {
    while (ordered && usedIndexes.has(next)) next += 1;
    const end = ordered ? elements.length : elements.length - (size - indexes.length) + 1;
    if (indexes.length < size && next < end) {
      indexes.push(next);
      usedIndexes.add(next);
      next = ordered ? 0 : next + 1;
      continue;
    }
    if (indexes.length === size) rows.push(tuple(indexes.map((index) => elements[index] ?? null)));
    const last = indexes.pop();
    if (last === undefined) return list(rows);
    usedIndexes.delete(last);
    next = last + 1;
  }
}

/** Counts the permutations or combinations, stopping early once the item limit is exceeded. */
function arrangementCount(length: number, size: number, ordered: boolean): number {
  const factors = ordered ? size : Math.min(size, length - size);
  let count = 1;
  for (let index = 0; index < factors && count <= limits.items; index += 1)
    count = (count * (length - index)) / (ordered ? 1 : index + 1);
  return Math.round(count);
}

function arrangementFilter(ordered: boolean, needsSize: boolean): Definition {
  return {
    signature: needsSize ? 'r' : 'r?',
    description: `all ${ordered ? 'permutations' : 'combinations'} of a given length`,
    run: (run, value, args) => {
      const elements = items(run, value);
      const size =
        args.passed('r') === undefined || args.passed('r') === null
          ? elements.length
          : Number(args.int('r'));
      return size < 0
        ? fail('value', 'r must be non-negative')
        : arrangements(run, elements, Math.min(size, elements.length + 1), ordered);
    },
  };
}

function flatten(run: Run, value: Value, args: BoundArguments): Value {
  const levels = args.value('levels');
  const skipNulls = args.flag('skip_nulls', true);
  return list(flat(run, items(run, value), levels, skipNulls));
}

/** Flattens nested lists down to the given number of levels; all levels if `levels` is null. */
export function flat(
  run: Run,
  elements: readonly Value[],
  levels: Value,
  skipNulls: boolean,
): Value[] {
  return elements.flatMap((item) => {
    if (skipNulls && (item === null || item === 'None' || item === 'null')) return [];
    if (skipNulls && isDict(item)) requireDefinedItems(run, item);
    if (!isSequence(item)) return [item];
    if (levels === null) return flat(run, items(run, item), null, skipNulls);
    if (order(run, levels, 1n, '>=') < 0) return [item];
    const remainingLevels = isNumber(levels) ? BigInt(Math.trunc(Number(levels))) - 1n : 0n;
    return flat(run, items(run, item), remainingLevels, skipNulls);
  });
}

function subelements(run: Run, value: Value, args: BoundArguments): Value {
  if (!isDict(value) && !isList(value))
    return fail('value', 'obj must be a list of dicts or a nested dict');
  const elements = isDict(value)
    ? items(run, list([...value.entries.values()].map((entry) => entry.value)))
    : items(run, value);
  const path = args.value('subelement_obj');
  const steps = subelementPath(run, path);
  const rows = elements.flatMap((element) => {
    let target: Value = element;
    for (const step of steps) {
      if (!isDict(target))
        return fail(
          'type',
          `the key ${typeof step === 'string' ? `\`${step}\`` : ''} should point to a dictionary, got ${typeName(target)}`,
        );
      const child = getItem(run, target, step);
      if (isUndefined(child) || !isDict(target)) {
        if (args.flag('skip_missing')) return [];
        return fail(
          'value',
          `could not find the key \`${typeof step === 'string' ? step : typeName(step)}\` in an item`,
        );
      }
      target = requireDefined(child);
    }
    if (!isList(target))
      return fail('type', `subelements must lead to a list, got ${typeName(target)}`, {
        problem: expectedType('a list', target),
      });
    return items(run, target).map((subelement) => tuple([element, subelement]));
  });
  return list(rows);
}

/** The keys to follow in each element: a dotted string or a list. */
function subelementPath(run: Run, path: Value): readonly Value[] {
  if (typeof path === 'string') return path.split('.');
  return isList(path)
    ? items(run, path)
    : fail('type', `subelements must be a list or a string, got ${typeName(path)}`);
}

export const combinationFilters: Definitions = {
  union: setFilter(
    'the items of both lists, without duplicates',
    (a, b) => [...a.values(), ...without(b, a)],
    concatDistinct,
  ),
  intersect: setFilter(
    'the items that are in both lists',
    (a, b) => [...a].filter(([key]) => b.has(key)).map(([, item]) => item),
    (run, a, b) => filterByMembership(run, a, b, true),
  ),
  difference: setFilter('the items that are not in the other list', without, (run, a, b) =>
    filterByMembership(run, a, b, false),
  ),
  symmetric_difference: setFilter(
    'the items that are in exactly one of the lists',
    (a, b) => [...without(a, b), ...without(b, a)],
    (run, a, b) => {
      const common = list(filterByMembership(run, a, b, true));
      return concatDistinct(run, a, b).filter((item) => !contains(run, common, item));
    },
  ),
  zip: {
    signature: '*',
    description: 'lists of the first items, the second items, …',
    run: (run, value, args) => zip(run, value, args),
  },
  zip_longest: {
    signature: '* **',
    description: 'like `zip`, with a fill value for missing items',
    run: (run, value, args) => {
      const unexpected = [...args.named.keys()].find((key) => key !== 'fillvalue');
      return unexpected === undefined
        ? zip(run, value, args, namedOr(args, 'fillvalue', null))
        : fail('type', `unknown argument \`${unexpected}\` for \`zip_longest\``);
    },
  },
  product: {
    signature: '* **',
    description: 'all combinations of one item from each list',
    run: product,
  },
  combinations: arrangementFilter(false, true),
  permutations: arrangementFilter(true, false),
  flatten: {
    signature: 'levels? skip_nulls?',
    description: 'a flat list of the items of nested lists',
    run: flatten,
  },
  subelements: {
    signature: 'subelement_obj skip_missing?',
    description: 'pairs of an element and an item of a list in that element',
    run: subelements,
  },
};
