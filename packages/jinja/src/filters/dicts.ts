/** Ansible's filters on dicts. */
import { getItem, subscript } from '../access.js';
import { namedOr, type BoundArguments, type Definitions } from '../bind.js';
import { dictFrom, equals, hashKey, truthy } from '../compare.js';
import { fail } from '../error.js';
import { spendEntries, spendVisits } from '../limits.js';
import { deeper, repr } from '../repr.js';
import { force, isIterable, items, requireDefined, requireDefinedItems, type Run } from '../run.js';
import {
  isDict,
  isList,
  isObject,
  isSequence,
  isUndefined,
  list,
  typeName,
  type Dict,
  type Entry,
  type Key,
  type Raw,
  type Value,
} from '../values.js';
import { flat } from './combinations.js';
import { typeInWords, expectedType } from '../problems.js';

type ListMerge = 'replace' | 'keep' | 'append' | 'prepend' | 'append_rp' | 'prepend_rp';
const listMerges: readonly string[] = [
  'replace',
  'keep',
  'append',
  'prepend',
  'append_rp',
  'prepend_rp',
];

/** Controls how nested dicts and lists are merged if both sides have the same key. */
interface MergeOptions {
  readonly recursive: boolean;
  readonly listMerge: ListMerge;
}

function isListMerge(text: string): text is ListMerge {
  return listMerges.includes(text);
}

function combine(run: Run, value: Value, args: BoundArguments): Value {
  const unexpected = [...args.named.keys()].find(
    (key) => key !== 'recursive' && key !== 'list_merge',
  );
  if (unexpected !== undefined)
    return fail('type', "'recursive' and 'list_merge' are the only valid keyword arguments");
  const recursive = truthy(namedOr(args, 'recursive', false));
  const listMerge = namedOr(args, 'list_merge', 'replace');
  const dicts = flat(run, [value, ...args.rest].map(requireDefined), 1n, true);
  const [only] = dicts;
  if (only === undefined) return dictFrom(run, []);
  if (dicts.length === 1) return only;
  if (typeof listMerge !== 'string' || !isListMerge(listMerge))
    return fail('value', `'list_merge' must be one of ${listMerges.join(', ')}`);
  const options: MergeOptions = { recursive, listMerge };
  return dicts.reduceRight((high, low) => mergeDicts(run, low, high, options));
}

function mergeDicts(run: Run, low: Value, high: Value, options: MergeOptions): Dict {
  if (!isDict(low) || !isDict(high)) {
    return fail(
      'type',
      `failed to combine variables, expected dicts but got a '${typeName(low)}' and a '${typeName(high)}'`,
      { problem: 'only maps can be combined' },
    );
  }
  compareAsAnsible(run, low, high);
  const replaces = !options.recursive && options.listMerge === 'replace';
  const entries = new Map<Key, Entry>(low.entries);
  for (const [key, entry] of high.entries) {
    const lowEntry = entries.get(key);
    const mergedValue =
      lowEntry === undefined || replaces
        ? entry.value
        : mergeWithHoles(run, lowEntry.value, entry.value, options);
    entries.set(key, { key: lowEntry?.key ?? entry.key, value: mergedValue });
  }
  spendEntries(run.budget, 4 + entries.size);
  return { kind: 'dict', entries };
}

/**
 * Ansible compares two dicts before it merges them, and fails on the undefined values that it meets.
 * Follows that comparison until it finds a difference or a template, and returns false then.
 */
function compareAsAnsible(run: Run, low: Raw, high: Raw): boolean {
  if (low === high) return true;
  for (const raw of [low, high]) if (isDict(raw) || isList(raw)) requireDefinedItems(run, raw);
  if (!isDict(low) || !isDict(high) || low.entries.size !== high.entries.size) return false;
  return [...low.entries].every(([key, { value }]) => {
    const other = high.entries.get(key);
    return other !== undefined && deeper(run, () => compareAsAnsible(run, value, other.value));
  });
}

/** If results may have holes, a key with an unknown value becomes one, and the other keys stay known. */
function mergeWithHoles(run: Run, low: Raw, high: Raw, options: MergeOptions): Raw {
  const hole = run.holes?.ofValues([low, high, JSON.stringify(options)]);
  if (hole === undefined) return mergeValues(run, low, high, options);
  const isReplaced = run.holes?.ofValues([high]) === undefined && !isObject(force(run, high));
  return isReplaced ? high : hole;
}

function mergeValues(run: Run, lowRaw: Raw, highRaw: Raw, options: MergeOptions): Raw {
  const low = requireDefined(force(run, lowRaw));
  const high = requireDefined(force(run, highRaw));
  if (isDict(low) && isDict(high))
    return options.recursive ? deeper(run, () => mergeDicts(run, low, high, options)) : high;
  if (!isList(low) || !isList(high)) return high;
  spendVisits(run.budget, low.items.length + high.items.length);
  const lowOnly = (): readonly Raw[] => {
    const highItems = items(run, high);
    return items(run, low).filter(
      (item) => !highItems.some((highItem) => equals(run, highItem, item)),
    );
  };
  switch (options.listMerge) {
    case 'replace':
      return high;
    case 'keep':
      return low;
    case 'append':
      return list([...low.items, ...high.items]);
    case 'prepend':
      return list([...high.items, ...low.items]);
    case 'append_rp':
      return list([...lowOnly(), ...high.items]);
    case 'prepend_rp':
      return list([...high.items, ...lowOnly()]);
  }
}

function dictToItems(run: Run, value: Value, args: BoundArguments): Value {
  if (!isDict(value))
    return fail('type', `dict2items requires a dictionary, got ${typeName(value)} instead.`, {
      problem: expectedType('a map', value),
    });
  const key = args.or('key_name', 'key');
  const name = args.or('value_name', 'value');
  return list(
    [...value.entries.values()].map((entry) =>
      dictFrom(run, [
        [key, entry.key],
        [name, requireDefined(force(run, entry.value))],
      ]),
    ),
  );
}

function itemsToDict(run: Run, value: Value, args: BoundArguments): Value {
  if (!isSequence(value) && !(isObject(value) && value.kind === 'range'))
    return fail('type', `items2dict requires a list, got ${typeName(value)} instead.`, {
      problem: expectedType('a list', value),
    });
  const keyName = args.or('key_name', 'key');
  const valueName = args.or('value_name', 'value');
  return dictFrom(
    run,
    items(run, value).map((item) => {
      const key = subscript(run, item, keyName);
      const inner = subscript(run, item, valueName);
      if (key !== undefined && inner !== undefined) return [requireDefined(key), inner] as const;
      return isDict(item)
        ? fail(
            'type',
            `items2dict requires each dictionary in the list to contain the keys ${repr(run, keyName)} and ${repr(run, valueName)}`,
          )
        : fail('type', `items2dict requires a list of dictionaries, got ${typeName(item)} in it.`, {
            problem: `an item is ${typeInWords(item)}, not a map`,
          });
    }),
  );
}

function extract(run: Run, value: Value, args: BoundArguments): Value {
  const keys = [value, ...furtherKeys(run, args.or('morekeys', null))];
  return keys.reduce(
    (container, key) => (isUndefined(container) ? container : getItem(run, container, key)),
    args.value('container'),
  );
}

/** Normalizes the `morekeys` argument, which may be None, a single key or a list of keys. */
function furtherKeys(run: Run, keys: Value): readonly Value[] {
  if (keys === null) return [];
  return isList(keys) ? items(run, keys) : [keys];
}

function rekey(run: Run, value: Value, args: BoundArguments): Value {
  const duplicates = args.asText('duplicates', 'error');
  if (duplicates !== 'error' && duplicates !== 'overwrite')
    return fail(
      'value',
      `duplicates parameter to rekey_on_member has unknown value \`${duplicates}\``,
    );
  if (typeof value === 'string' || !isIterable(value))
    return fail('type', 'Type is not a valid list, set, or dict');
  const elements = isDict(value)
    ? items(run, list([...value.entries.values()].map((entry) => entry.value)))
    : items(run, value);
  const usedKeys = new Set<unknown>();
  return dictFrom(
    run,
    elements.map((item) => {
      if (!isDict(item)) return fail('type', 'List item is not a valid dict');
      const entry = item.entries.get(hashKey(run, args.value('key')));
      if (entry === undefined)
        return fail('value', `Key ${repr(run, args.value('key'))} was not found.`);
      const key = requireDefined(force(run, entry.value));
      const hash = hashKey(run, key);
      if (usedKeys.has(hash) && duplicates === 'error')
        return fail('value', `Key ${repr(run, key)} is not unique, cannot convert to dict.`);
      usedKeys.add(hash);
      return [key, item] as const;
    }),
  );
}

export const dictFilters: Definitions = {
  combine: { signature: '* **', description: 'merged dicts; the last one wins', run: combine },
  dict2items: {
    signature: 'key_name? value_name?',
    description: 'a list of dicts, each with a key and its value',
    run: dictToItems,
  },
  items2dict: {
    signature: 'key_name? value_name?',
    description: 'a dict made from a list of dicts with a key and a value',
    run: itemsToDict,
  },
  extract: {
    signature: 'container morekeys?',
    description: 'the value of this key in a container',
    run: extract,
  },
  rekey_on_member: {
    signature: 'key duplicates?',
    description: 'a dict of dicts, keyed by one of their values',
    run: rekey,
  },
};
