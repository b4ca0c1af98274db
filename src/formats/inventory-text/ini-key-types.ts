/**
 * Finds the keys that are no strings in a value of an INI inventory, which Ansible reads as a Python literal:
 *
 *     [switches:vars]
 *     vlans={10: 'users', '20': 'voice'}
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { shellWords } from '../../base/text/shell-words.js';
import { withKeyType, type Entry, type Node } from '../yaml/node.js';

/** A quoted string or a bare word, and the colon that makes it a key. */
const token = /("(?:[^"\\]|\\.)*"?|'(?:[^'\\]|\\.)*'?|[-+\w.]+)(\s*:)?/g;

/** A key as JSON spells it, and its type unless it is a string. */
type WrittenKey = Pick<Entry, 'key' | 'keyType'>;

/** Adds the types of the keys to `value`, which Ansible has printed as JSON. `written` is the text after `=`. */
export function withIniKeyTypes(value: Node, written: string): Node {
  if (value.kind !== 'map' && value.kind !== 'list') return value;
  const keys = listIniKeys(written);
  if (keys.every(({ keyType }) => keyType === undefined)) return value;
  // Equal keys of different maps come in the same order in the text and in the value.
  const stacks = new Map(
    [...groupedBy(keys, ({ key }) => key)].map(([key, equal]) => [key, equal.toReversed()]),
  );
  const addTypes = (node: Node): Node => {
    if (node.kind === 'list') return { ...node, items: node.items.map(addTypes) };
    if (node.kind !== 'map') return node;
    const entries = node.entries.map((entry): Entry => {
      const keyType = stacks.get(entry.key)?.pop()?.keyType;
      return withKeyType({ ...entry, value: addTypes(entry.value) }, keyType);
    });
    return { ...node, entries };
  };
  return addTypes(value);
}

/** The keys of all maps in the text of a value, in their order. */
export function listIniKeys(written: string): readonly WrittenKey[] {
  const literal = /^\s*["']/.test(written) ? (shellWords(written)?.[0] ?? '') : written;
  return [...literal.matchAll(token)].flatMap(([, word = '', colon]) =>
    colon === undefined ? [] : readKey(word),
  );
}

function readKey(word: string): WrittenKey {
  if (/^["']/.test(word)) return { key: word.slice(1, -1) };
  if (word === 'None') return { key: 'null', keyType: 'null' };
  if (word === 'True' || word === 'False') return { key: word.toLowerCase(), keyType: 'bool' };
  return { key: word, keyType: word.includes('.') ? 'float' : 'int' };
}
