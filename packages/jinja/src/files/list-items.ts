/** The items of `with_items` and its relatives, which are lookups too. They stay lazy, so that one secret does not hide a list. */
import { getAttribute } from '../access.js';
import { fail, failWithSafeMessage } from '../error.js';
import { checkItems, spend } from '../limits.js';
import { deeper } from '../repr.js';
import { force, requireDefined } from '../run.js';
import {
  dictOf,
  isDict,
  isSequence,
  isUndefined,
  list,
  isObject,
  type Raw,
  type Value,
} from '../values.js';
import { attempt, type Context } from './capture.js';
import type { Finder } from './segments.js';
import { listSequence } from './sequence.js';
import { expectedType } from '../problems.js';

type Tools = Pick<Context, 'run' | 'host' | 'finder'>;

/** Undefined for a plugin that only Ansible can run. */
export function listItems(
  tools: Tools,
  plugin: string,
  terms: readonly Raw[],
): readonly Raw[] | undefined {
  const read = (term: Raw): Value => requireDefined(force(tools.run, term));
  const lists = (): readonly (readonly Raw[])[] => terms.map((term) => asItems(read(term)));
  switch (plugin) {
    case 'list':
      return terms;
    case 'items':
      return flatten(tools, terms, false);
    case 'flattened':
    case 'community.general.flattened':
      return flatten(tools, terms, true);
    case 'indexed_items':
      return flatten(tools, terms, false).map((item, index) => list([BigInt(index), item]));
    case 'dict':
      return terms.flatMap((term) => listEntries(read(term)));
    case 'nested':
      return lists()
        .reduce(combine, [[]])
        .map((row) => list(flatten(tools, row, false)));
    case 'subelements':
      return listSubelements(tools, terms);
    case 'sequence':
      return listSequence(terms.map(read));
    case 'together':
      return zip(lists()).map((row) => list(flatten(tools, row, false)));
    default:
      return (
        tools.finder &&
        listFound(tools.finder, plugin.replace(/^community\.general\./, ''), () => terms.map(read))
      );
  }
}

function listFound(
  finder: Finder,
  plugin: string,
  readTerms: () => readonly Value[],
): readonly Raw[] | undefined {
  const listTexts = (): readonly string[] =>
    readTerms().map((term) =>
      typeof term === 'string' ? term : fail('unsupported', 'the term of the lookup is no text'),
    );
  if (plugin === 'file') return listTexts().map((name) => readFile(finder, name));
  if (plugin === 'fileglob') return listTexts().flatMap((term) => finder.list(plugin, term));
  if (plugin === 'inventory_hostnames') return finder.list(plugin, listTexts().join());
  const [folder, other] = plugin === 'filetree' ? listTexts() : [];
  return folder === undefined || other !== undefined ? undefined : finder.list('filetree', folder);
}

/** Shorter lists are filled with null. */
function zip(lists: readonly (readonly Raw[])[]): readonly (readonly Raw[])[] {
  const length = lists.reduce((longest, items) => Math.max(longest, items.length), 0);
  checkItems(length * lists.length);
  return Array.from({ length }, (_, index) => lists.map((items) => items[index] ?? null));
}

/** The items that `with_items` would have flattened if they were lists, which is not known. */
export const possibleLists = new WeakSet<object>();

const oneExpression = /^\{[{%](?!.*\}\}.).*[%}]\}$/s;

function markPossibleList(term: Raw): Raw {
  const mayBeList = isObject(term) && (term.kind !== 'template' || oneExpression.test(term.text));
  const copy = mayBeList ? { ...term } : undefined;
  if (copy !== undefined) possibleLists.add(copy);
  return copy ?? term;
}

export function asItems(value: Value): readonly Raw[] {
  return isSequence(value) ? value.items : [value];
}

function flatten(tools: Tools, terms: readonly Raw[], isDeep: boolean): readonly Raw[] {
  const { run, host } = tools;
  return terms.flatMap((term) => {
    spend(run.budget);
    let value: Value = null;
    const inputs = host.watch(() => {
      const outcome = attempt(tools, () => force(run, term));
      value = outcome.unknown ?? outcome.value;
    });
    const inner = value as Value;
    if (isObject(inner) && inner.kind === 'unknown') return [markPossibleList(term)];
    if (!isSequence(inner)) return [term];
    host.inputs().push(inputs);
    return isDeep ? deeper(run, () => flatten(tools, inner.items, true)) : inner.items;
  });
}

function readFile({ load }: Finder, name: string): string {
  const file = load('file', name);
  return (
    file?.text.trimEnd() ?? failWithSafeMessage('value', 'the lookup `file` does not find its file')
  );
}

function listEntries(value: Value): readonly Raw[] {
  if (!isDict(value))
    return fail('type', 'the lookup `dict` expects a dict', {
      problem: expectedType('a map', value),
    });
  return Array.from(value.entries.values(), (entry) => dictOf(Object.entries(entry)));
}

function combine(rows: readonly (readonly Raw[])[], items: readonly Raw[]): (readonly Raw[])[] {
  checkItems(rows.length * items.length);
  return rows.flatMap((row) => items.map((item) => [...row, item]));
}

function listSubelements({ run }: Tools, terms: readonly Raw[]): readonly Raw[] {
  const [owners = null, path, flags = null] = terms.map((term) => requireDefined(force(run, term)));
  if (typeof path !== 'string' || path.includes('.'))
    return fail('unsupported', 'the lookup `subelements` is only supported with one key');
  const skips = isDict(flags) && getAttribute(run, flags, 'skip_missing') === true;
  const all = isDict(owners)
    ? Array.from(owners.entries.values(), ({ value }) => value)
    : asItems(owners);
  return all.flatMap((raw) => {
    const owner = requireDefined(force(run, raw));
    const own = isDict(owner) ? owner.entries.get(path)?.value : undefined;
    const items = own === undefined ? null : force(run, own);
    if (isUndefined(items)) requireDefined(items);
    if (isDict(owner) && isSequence(items)) {
      const rest = {
        ...owner,
        entries: new Map([...owner.entries].filter(([key]) => key !== path)),
      };
      return items.items.map((item) => list([rest, item]));
    }
    return skips ? [] : failWithSafeMessage('value', 'an item of `subelements` lacks its list');
  });
}
