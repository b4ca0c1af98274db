/** Finds the item of a tag's `hosts` that names a host. Only messages and explanations need it. */
import { oncePerObject } from '../../base/data/memo.js';
import { expandRange } from './host-range.js';
import type { Name, NameList, Tag } from './inventory.js';

/** The first item that stands for the host; undefined if the tag does not list it. */
export function findListItem({ hosts }: Tag, host: string): Name | undefined {
  return hosts && indexItems(hosts).get(host);
}

const indexItems = /* @__PURE__ */ oncePerObject((list: NameList): ReadonlyMap<string, Name> => {
  const items = new Map<string, Name>();
  for (const item of list.withSpans()) {
    const expansion = expandRange(item.name);
    for (const name of expansion.ok ? expansion.value : [])
      if (!items.has(name)) items.set(name, item);
  }
  return items;
});
