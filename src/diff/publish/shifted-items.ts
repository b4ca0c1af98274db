/**
 * Lines up the items of the lists that two values have read, so that one added or removed item does not seem to change
 * all those behind it. An *input* is one scalar that a value has read, with a name such as `users[1].shell`.
 *
 *     old: users[0].name = ann, users[1].name = bob
 *     new: users[0].name = bob
 *
 * Here only the old side has `users[0]`, and its `users[1].name` is the new `users[0].name`.
 */
import { diffArrays } from 'diff';
import type { Input } from '../../analysis/questions/host-files/model.js';
import { itemAt, pushAll } from '../../base/data/arrays.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { mapBoth, otherOf, type Both } from '../model/both.js';
import type { SideKey } from '../model/model.js';

/** An item that only one side has. */
export interface LoneItem {
  readonly key: SideKey;
  readonly name: string;
  readonly inputs: readonly Input[];
}

export interface AlignedItems {
  readonly lone: readonly LoneItem[];
  /** The name under which a change of an input is reported. Undefined if the input only has another index. */
  readonly nameChange: (input: Input, key: SideKey) => string | undefined;
}

/** An input, with the part of its name that follows the item around it. */
interface Leaf {
  readonly input: Input;
  readonly rest: string;
}

interface Item {
  readonly index: number;
  readonly name: string;
  readonly leaves: readonly Leaf[];
  /** One text for each leaf, without the indexes of inner lists. */
  readonly contents: ReadonlySet<string>;
  /** Equal for equal items. */
  readonly text: string;
}

interface Result {
  readonly lone: LoneItem[];
  /** Maps the name of an input to that for its change. */
  readonly names: Both<Map<string, string | undefined>>;
}

/** Beyond this many added and removed items, a list is compared by its indexes. */
const maxEditLength = 200;

export function alignItems(inputs: Both<readonly Input[]>): AlignedItems {
  const result: Result = { lone: [], names: { old: new Map(), new: new Map() } };
  const leaves = mapBoth(inputs, (ofSide) =>
    ofSide
      .filter(({ kind }) => kind === 'string' || kind === 'scalar')
      .map((input) => ({ input, rest: input.name })),
  );
  alignLists({ old: '', new: '' }, leaves, result);
  return {
    lone: result.lone,
    nameChange: ({ name }, key) =>
      result.names[key].has(name) ? result.names[key].get(name) : name,
  };
}

/** Aligns each list that both sides have below `owners`. */
function alignLists(owners: Both<string>, leaves: Both<readonly Leaf[]>, result: Result): void {
  const lists = mapBoth(leaves, (ofSide) =>
    groupedBy(ofSide, ({ rest }) => /^(.*?)\[\d+\]/.exec(rest)?.[1]),
  );
  for (const [path, current] of lists.new) {
    const old = lists.old.get(path);
    if (old === undefined) continue;
    const items = mapBoth({ old, new: current }, (ofSide, key) =>
      listItems(owners[key], path, ofSide),
    );
    alignList(items, result);
  }
}

function listItems(owner: string, path: string, leaves: readonly Leaf[]): readonly Item[] {
  const byIndex = groupedBy(leaves, ({ rest }) => Number.parseInt(rest.slice(path.length + 1), 10));
  return [...byIndex]
    .sort(([left], [right]) => left - right)
    .map(([index, ofItem]) => {
      const start = `${path}[${index}]`;
      const inner = ofItem.map(({ input, rest }) => ({ input, rest: rest.slice(start.length) }));
      const texts = [...new Set(inner.map(({ input, rest }) => `${rest}\0${input.text}`))].sort();
      const contents = new Set(texts.map((text) => text.replace(/^[^\0]*/, withoutIndexes)));
      return { index, name: owner + start, leaves: inner, contents, text: texts.join('\0') };
    });
}

function withoutIndexes(name: string): string {
  return name.replaceAll(/\[\d+\]/g, '[]');
}

/** Pairs the equal items, then the similar ones, and then those at the same index. An item that only moves keeps its names. */
function alignList(items: Both<readonly Item[]>, result: Result): void {
  const equal = pairInOrder(items, (old, current) => old.text === current.text);
  if (equal === undefined) return;
  const texts = mapBoth(equal.rest, (ofSide) => new Set(ofSide.map(({ text }) => text)));
  const edited = mapBoth(equal.rest, (ofSide, key) =>
    ofSide.filter(({ text }) => !texts[otherOf(key)].has(text)),
  );
  const alike = pairInOrder(edited, areAlike);
  const inPlace = alike && pairInOrder(alike.rest, (old, current) => old.index === current.index);
  if (alike === undefined || inPlace === undefined) return;
  for (const pair of [...equal.pairs, ...alike.pairs, ...inPlace.pairs]) alignPair(pair, result);
  for (const key of ['old', 'new'] as const)
    for (const { name, leaves } of inPlace.rest[key]) {
      result.lone.push({ key, name, inputs: leaves.map(({ input }) => input) });
      for (const { input } of leaves) result.names[key].set(input.name, name);
    }
}

/** Whether at least half of the smaller item is in the other. */
function areAlike(old: Item, current: Item): boolean {
  const shared = [...old.contents].filter((text) => current.contents.has(text));
  return shared.length * 2 >= Math.min(old.contents.size, current.contents.size);
}

/** An edit gets the name that it has on the new side. */
function alignPair(pair: Both<Item>, result: Result): void {
  const names = mapBoth(pair, ({ name }) => name);
  const texts = mapBoth(
    pair,
    ({ leaves }) => new Set(leaves.map(({ input, rest }) => `${rest}\0${input.text}`)),
  );
  for (const key of ['old', 'new'] as const)
    for (const { input, rest } of pair[key].leaves) {
      const isSame = texts[otherOf(key)].has(`${rest}\0${input.text}`);
      result.names[key].set(input.name, isSame ? undefined : names.new + rest);
    }
  if (pair.old.text !== pair.new.text)
    alignLists(
      names,
      mapBoth(pair, ({ leaves }) => leaves),
      result,
    );
}

/** Undefined if the lists differ too much. */
function pairInOrder(
  items: Both<readonly Item[]>,
  comparator: (old: Item, current: Item) => boolean,
): { readonly pairs: readonly Both<Item>[]; readonly rest: Both<readonly Item[]> } | undefined {
  const parts = diffArrays([...items.old], [...items.new], { comparator, maxEditLength });
  if (parts === undefined) return undefined;
  const pairs: Both<Item>[] = [];
  const rest: Both<Item[]> = { old: [], new: [] };
  for (const { added, removed, value } of parts) {
    if (added || removed) pushAll(rest[added ? 'new' : 'old'], value);
    else
      for (const current of value)
        pairs.push({ old: itemAt(items.old, pairs.length + rest.old.length), new: current });
  }
  return { pairs, rest };
}
