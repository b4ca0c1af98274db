/** Builds the `upstreams` and `exports` of a file. Skips invalid fields, like `build.ts`. */
import { findEntry, type Entry, type MapNode } from '../../formats/yaml/node.js';
import type { Export, Upstream } from './inventory.js';
import { boolOf, entriesOf, nonEmptyTextAt } from './read.js';

export function buildUpstreams(root: MapNode): Upstream[] {
  return entriesOf(root, 'upstreams').map(({ key: name, value, source, start, end }) => ({
    name,
    directory: value.kind === 'map' ? nonEmptyTextAt(value, 'source') : undefined,
    source,
    start,
    end,
  }));
}

export function buildExports(root: MapNode): Export[] {
  return entriesOf(root, 'exports').flatMap(buildExport);
}

const exportFields = ['type', 'value', 'sensitive', 'description'];

/** Skips an export that is not a map, which is reported elsewhere. */
function buildExport({ key: name, value: map, source, start, end }: Entry): Export[] {
  if (map.kind !== 'map') return [];
  const sensitive = findEntry(map, 'sensitive');
  return [
    {
      name,
      type: findEntry(map, 'type')?.value,
      value: findEntry(map, 'value')?.value,
      // An invalid value, such as a quoted "true", counts as true so that the secret stays hidden.
      sensitive: sensitive !== undefined && boolOf(sensitive.value) !== false,
      complete: map.entries.every(({ key }) => exportFields.includes(key)),
      possibleValues: map.entries.flatMap(({ key, value }) =>
        key === 'value' || !exportFields.includes(key) ? [value] : [],
      ),
      source,
      start,
      end,
    },
  ];
}
