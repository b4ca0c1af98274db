/** Looks into the values that `eject` places. */
import { oncePerObject } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import { nodeToJson } from '../../inventory/model/json.js';

/** A text that only equal values with the same order of keys share. It has their secrets, so it must never be shown. */
export const valueKey: (value: Node) => string = oncePerObject((value: Node) =>
  nodeToJson(value, { unit: '', redact: false, markTemplates: false }, ''),
);

/** The scalars in a value. */
export function listLeaves(value: Node): readonly Node[] {
  if (value.kind === 'list') return value.items.flatMap(listLeaves);
  return value.kind === 'map' ? value.entries.flatMap((entry) => listLeaves(entry.value)) : [value];
}

/** The strings in a value, except for encrypted ones. */
export function listTexts(value: Node): readonly string[] {
  return listLeaves(value).flatMap((leaf) =>
    leaf.kind === 'string' || leaf.kind === 'unsafe' ? leaf.value : [],
  );
}
