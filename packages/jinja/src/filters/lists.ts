/** Jinja2's filters over the items of any iterable. */
import type { BoundArguments, Definition, Definitions } from '../bind.js';
import { equals, hashKey, order, sorted, truthy } from '../compare.js';
import { fail, failWithSafeMessage, isFatal, JinjaError } from '../error.js';
import { checkItems, checkText, spend, spendVisits } from '../limits.js';
import { binary } from '../operators.js';
import { str } from '../repr.js';
import {
  characters,
  force,
  items,
  pair,
  rangeLength,
  textLength,
  requireDefined,
  vaultErrorMessage,
  type Run,
} from '../run.js';
import {
  isBlank,
  isDict,
  isObject,
  isSequence,
  list,
  typeName,
  undefinedValue,
  type Value,
} from '../values.js';
import { comparisonKey, foldCase, getter, sortKey } from './attributes.js';
import { typeInWords } from '../problems.js';

function length(_run: Run, value: Value): Value {
  if (typeof value === 'string') return BigInt(textLength(value));
  if (isSequence(value)) return BigInt(value.items.length);
  if (isDict(value)) return BigInt(value.entries.size);
  if (isBlank(value)) return 0n;
  if (isObject(value) && value.kind === 'range') return rangeLength(value);
  if (isObject(value) && value.kind === 'vault')
    return failWithSafeMessage('unsupported', vaultErrorMessage);
  return failWithSafeMessage('type', `object of type '${typeName(value)}' has no len()`, {
    problem: `${typeInWords(value)} has no length`,
  });
}

function first(run: Run, value: Value): Value {
  const [item] = items(run, value, true);
  return item === undefined
    ? undefinedValue('No first item, sequence was empty.', {
        isSafeToShow: true,
        problem: 'the list is empty',
      })
    : item;
}

function last(run: Run, value: Value): Value {
  const item = items(run, value, true).at(-1);
  return item === undefined
    ? undefinedValue('No last item, sequence was empty.', {
        isSafeToShow: true,
        problem: 'the list is empty',
      })
    : item;
}

function reverse(run: Run, value: Value): Value {
  return typeof value === 'string'
    ? characters(value).reverse().join('')
    : list([...items(run, value)].reverse());
}

function join(run: Run, value: Value, args: BoundArguments): Value {
  const attribute = args.passed('attribute');
  const get = attribute === undefined ? (item: Value): Value => item : getter(run, attribute);
  const parts = items(run, value).map((item) => str(run, requireDefined(get(item))));
  const separator = args.asText('d', '');
  checkText(parts.reduce((sum, part) => sum + part.length + separator.length, 0));
  return parts.join(separator);
}

function sort(run: Run, value: Value, args: BoundArguments): Value {
  const key = sortKey(run, args.passed('attribute'), args.flag('case_sensitive'));
  return list(sorted(run, items(run, value), key, args.flag('reverse')));
}

function extreme(sign: 1 | -1): Definition['run'] {
  return (run, value, args) => {
    const elements = items(run, value);
    const [start] = elements;
    if (start === undefined)
      return undefinedValue('No aggregated item, sequence was empty.', {
        isSafeToShow: true,
        problem: 'the list is empty',
      });
    const key = comparisonKey(run, args.passed('attribute'), args.flag('case_sensitive'));
    key(start);
    return elements
      .slice(1)
      .reduce(
        (best, item) =>
          order(run, key(item), key(best), sign < 0 ? '<' : '>') * sign > 0 ? item : best,
        start,
      );
  };
}

/** Removes duplicates. Like Ansible, it falls back to equality if the items are not hashable. */
function unique(run: Run, value: Value, args: BoundArguments): Value {
  const elements = items(run, value);
  const attribute = args.passed('attribute');
  const key = comparisonKey(run, attribute, args.flag('case_sensitive'));
  try {
    const hashes = new Set<unknown>();
    return list(
      elements.filter((item) => {
        const hash = hashKey(run, key(item));
        if (hashes.has(hash)) return false;
        hashes.add(hash);
        return true;
      }),
    );
  } catch (error) {
    if (!(error instanceof JinjaError) || isFatal(error)) throw error;
    if (args.passed('case_sensitive') === false || (attribute !== undefined && truthy(attribute)))
      return fail('value', error.message, error.help);
    return list(distinct(run, elements));
  }
}

export function distinct(run: Run, elements: readonly Value[]): Value[] {
  const uniqueItems: Value[] = [];
  for (const item of elements)
    if (!uniqueItems.some((uniqueItem) => equals(run, uniqueItem, item))) uniqueItems.push(item);
  return uniqueItems;
}

function sum(run: Run, value: Value, args: BoundArguments): Value {
  const attribute = args.passed('attribute');
  const get =
    attribute === undefined || attribute === null
      ? (item: Value): Value => item
      : getter(run, attribute);
  const start = args.or('start', 0n);
  if (typeof start === 'string')
    return failWithSafeMessage('type', "sum() can't sum strings [use ''.join(seq) instead]");
  return addAll(
    run,
    items(run, value).map((item) => requireDefined(get(item))),
    start,
  );
}

/** Floats are added with compensated summation, as in Python since 3.12. */
function addAll(run: Run, values: readonly Value[], start: Value): Value {
  let total = start;
  let compensation = 0;
  for (const value of values) {
    const subtotal = total;
    total = binary(run, '+', total, value);
    if (typeof subtotal === 'number' && typeof value === 'number' && typeof total === 'number') {
      compensation +=
        Math.abs(subtotal) >= Math.abs(value) ? subtotal - total + value : value - total + subtotal;
    }
  }
  return typeof total === 'number' && compensation !== 0 && Number.isFinite(compensation)
    ? total + compensation
    : total;
}

function batch(run: Run, value: Value, args: BoundArguments): Value {
  const size = Number(args.int('linecount'));
  const elements = items(run, value);
  checkItems(size);
  const fill = args.or('fill_with', null);
  const groups: Value[][] = [];
  let group: Value[] = [];
  for (const item of elements) {
    if (group.length === size) {
      groups.push(group);
      group = [];
    }
    group.push(item);
  }
  if (group.length > 0) groups.push(group);
  if (fill !== null) spendVisits(run.budget, Math.max(0, size));
  while (fill !== null && group.length > 0 && group.length < size) group.push(fill);
  return list(groups.map((group) => list(group)));
}

function slice(run: Run, value: Value, args: BoundArguments): Value {
  const count = Number(args.int('slices'));
  const elements = items(run, value);
  if (count === 0) return failWithSafeMessage('value', 'integer division or modulo by zero');
  checkItems(count);
  spend(run.budget, Math.max(0, count));
  const fill = args.or('fill_with', null);
  const size = Math.floor(elements.length / count);
  const extra = elements.length - size * count;
  const groups: Value[] = [];
  let start = 0;
  for (let index = 0; index < count; index += 1) {
    const end = start + size + (index < extra ? 1 : 0);
    const group = elements.slice(start, end);
    if (fill !== null && index >= extra) group.push(fill);
    groups.push(list(group));
    start = end;
  }
  return list(groups);
}

function dictSort(run: Run, value: Value, args: BoundArguments): Value {
  if (!isDict(value))
    return failWithSafeMessage('type', `'${typeName(value)}' object has no attribute 'items'`);
  const by = args.text('by', 'key');
  if (by !== 'key' && by !== 'value')
    return failWithSafeMessage('value', 'You can only sort by either "key" or "value"');
  const key = (item: { key: Value; value: Value }): Value => {
    const sortValue = item[by];
    return args.flag('case_sensitive') ? sortValue : foldCase(run, sortValue);
  };
  const pairs = [...value.entries.values()].map((entry) => ({
    key: entry.key,
    value: requireDefined(force(run, entry.value)),
  }));
  return list(
    sorted(run, pairs, key, args.flag('reverse')).map((pair) => ({
      kind: 'tuple',
      items: [pair.key, pair.value],
    })),
  );
}

function itemPairs(run: Run, value: Value): Value {
  if (isBlank(value)) return list([]);
  if (!isDict(value)) return failWithSafeMessage('type', 'Can only get item pairs from a mapping.');
  return list(
    [...value.entries.values()].map((entry) =>
      pair(entry.key, requireDefined(force(run, entry.value))),
    ),
  );
}

export const listFilters: Definitions = {
  length: { signature: '', description: 'the number of items or characters', run: length },
  count: { signature: '', description: 'the number of items or characters', run: length },
  first: { signature: '', description: 'the first item', run: first },
  last: { signature: '', description: 'the last item', run: last },
  list: {
    signature: '',
    description: 'a list of the items or characters',
    run: (run, value) => list(items(run, value)),
  },
  reverse: { signature: '', description: 'the items in reverse order', run: reverse },
  join: { signature: 'd? attribute?', description: 'the items joined into one string', run: join },
  sort: {
    signature: 'reverse? case_sensitive? attribute?',
    description: 'the sorted items',
    run: sort,
  },
  min: {
    signature: 'case_sensitive? attribute?',
    description: 'the smallest item',
    run: extreme(-1),
  },
  max: {
    signature: 'case_sensitive? attribute?',
    description: 'the largest item',
    run: extreme(1),
  },
  unique: {
    signature: 'case_sensitive? attribute?',
    description: 'the items without duplicates',
    run: unique,
  },
  sum: { signature: 'attribute? start?', description: 'the sum of the items', run: sum },
  batch: { signature: 'linecount fill_with?', description: 'lists of a given length', run: batch },
  slice: { signature: 'slices fill_with?', description: 'a given number of lists', run: slice },
  dictsort: {
    signature: 'case_sensitive? by? reverse?',
    description: 'the sorted pairs of a dict',
    run: dictSort,
  },
  items: { signature: '', description: 'the pairs of a dict', run: itemPairs },
};
