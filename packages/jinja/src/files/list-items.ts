/** The items of `with_items` and its relatives, which are lookups too. They stay lazy, so that one secret does not hide a list. */
import { getAttribute } from '../access.js';
import { fail, failWithSafeMessage } from '../error.js';
import { checkItems, spend } from '../limits.js';
import { deeper } from '../repr.js';
import { force, requireDefined } from '../run.js';
import { dictOf, isDict, isSequence, isUndefined, list, type Raw, type Value } from '../values.js';
import { attempt, type Context } from './capture.js';
import { listSequence } from './sequence.js';

type Tools = Pick<Context, 'run' | 'host'>;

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
    case 'file':
      return terms.map(read).map((term) => readFile(tools, term));
    case 'fileglob':
      return terms
        .map(read)
        .flatMap((term) =>
          typeof term === 'string' ? tools.host.glob(term) : fail('type', 'expected a pattern'),
        );
    default:
      return undefined;
  }
}

export function asItems(value: Value): readonly Raw[] {
  return isSequence(value) ? value.items : [value];
}

/** An item that is not known is taken to be no list. */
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
    if (!isSequence(inner)) return [term];
    host.inputs().push(inputs);
    return isDeep ? deeper(run, () => flatten(tools, inner.items, true)) : inner.items;
  });
}

function readFile({ host }: Tools, name: Value): string {
  const file = typeof name === 'string' ? host.load('file', name) : undefined;
  return (
    file?.text.trimEnd() ?? failWithSafeMessage('value', 'the lookup `file` does not find its file')
  );
}

function listEntries(value: Value): readonly Raw[] {
  if (!isDict(value)) return fail('type', 'the lookup `dict` expects a dict');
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
    return skips ? [] : fail('value', 'an item of `subelements` lacks its list');
  });
}
