/** Reads fields from a syntax tree. A value of the wrong type is treated as absent. */
import {
  findEntry,
  type Entry,
  type ListNode,
  type MapNode,
  type Node,
} from '../../formats/yaml/node.js';
import type { Spanned } from '../../base/source/source.js';
import type { Name, NameList } from './inventory.js';
import type { SettingNode } from './transport.js';

export function textOf(node: Node | undefined): string | undefined {
  return node?.kind === 'string' || node?.kind === 'unsafe' ? node.value : undefined;
}

export function boolOf(node: Node | undefined): boolean | undefined {
  return node?.kind === 'bool' ? node.value : undefined;
}

/** Returns a plain, unsafe, encrypted or unknown string. Other values are reported elsewhere. */
export function settingOf(node: Node | undefined): SettingNode | undefined {
  switch (node?.kind) {
    case 'string':
    case 'unsafe':
    case 'vault':
    case 'unknown':
      return node;
    default:
      return undefined;
  }
}

/** Converts a string node to a name with its span. */
export function nameOf(node: Node): Name | undefined {
  const name = textOf(node);
  return name === undefined
    ? undefined
    : { name, source: node.source, start: node.start, end: node.end };
}

/** The strings of the list at `key`. */
export function namesOf(map: MapNode, key: string): Name[] {
  return itemsOf(map, key).flatMap((item) => nameOf(item) ?? []);
}

/** The strings of a list. */
export function nameListOf(list: ListNode): NameList {
  return new ListedNames(list);
}

/**
 * A class rather than a closure, because every host has one and an instance needs only a third of
 * the memory.
 */
class ListedNames implements NameList {
  readonly names: readonly string[];

  constructor(private readonly list: ListNode) {
    const names: string[] = [];
    for (const item of list.items) {
      const name = textOf(item);
      if (name !== undefined) names.push(name);
    }
    // Copying drops the array's spare capacity.
    this.names = names.slice();
  }

  withSpans(): readonly Name[] {
    return this.list.items.flatMap((item) => nameOf(item) ?? []);
  }
}

export const noNames: NameList = { names: [], withSpans: () => [] };

export function itemsOf(map: MapNode, key: string): readonly Node[] {
  const value = findEntry(map, key)?.value;
  return value?.kind === 'list' ? value.items : [];
}

export function entriesOf(map: MapNode, key: string): readonly Entry[] {
  return childMap(map, key)?.entries ?? [];
}

export function childMap(map: MapNode, key: string): MapNode | undefined {
  const value = findEntry(map, key)?.value;
  return value?.kind === 'map' ? value : undefined;
}

/** The string at `key` with its span. */
export function textAt(map: MapNode | undefined, key: string): Spanned<string> | undefined {
  const value = map && findEntry(map, key)?.value;
  const text = textOf(value);
  return value === undefined || text === undefined ? undefined : { value: text, span: value };
}

/** The string at `key`; an empty one, which is reported elsewhere, counts as absent. */
export function nonEmptyTextAt(map: MapNode | undefined, key: string): Spanned<string> | undefined {
  const text = textAt(map, key);
  return text?.value === '' ? undefined : text;
}

/** The names of all lists in their order, with any repetitions. */
export function joinNameLists(lists: readonly NameList[]): NameList {
  return {
    names: lists.flatMap(({ names }) => names),
    withSpans: () => lists.flatMap((list) => list.withSpans()),
  };
}
