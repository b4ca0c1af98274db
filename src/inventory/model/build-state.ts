/** Builds the `state` section of a file. Skips invalid fields, like `build.ts`. */
import { findEntry, type MapNode } from '../../formats/yaml/node.js';
import type { StateDefinition } from './inventory.js';
import { boolOf, nonEmptyTextAt, textOf } from './read.js';

/**
 * Returns undefined if there is no section, or if it lacks a required field (`inventory/schema/` reports
 * that).
 */
export function buildState(map: MapNode | undefined): StateDefinition | undefined {
  if (map === undefined) return undefined;
  const { source, start, end } = map;
  const file = nonEmptyTextAt(map, 'file');
  switch (textOf(findEntry(map, 'type')?.value)) {
    case 'file':
      return { type: 'file', file, history: historyOf(map), source, start, end };
    case 'terraform':
      return (
        file && {
          type: 'terraform',
          file,
          allowSensitive: boolOf(findEntry(map, 'allow_sensitive')?.value) ?? false,
          source,
          start,
          end,
        }
      );
    case 's3': {
      const bucket = nonEmptyTextAt(map, 'bucket');
      const key = nonEmptyTextAt(map, 'key');
      if (bucket === undefined || key === undefined) return undefined;
      return {
        type: 's3',
        bucket,
        key,
        region: nonEmptyTextAt(map, 'region')?.value,
        endpoint: nonEmptyTextAt(map, 'endpoint'),
        pathStyle: boolOf(findEntry(map, 'path_style')?.value),
        profile: nonEmptyTextAt(map, 'profile')?.value,
        kmsKeyId: nonEmptyTextAt(map, 'kms_key_id')?.value,
        history: historyOf(map),
        source,
        start,
        end,
      };
    }
    default:
      return undefined;
  }
}

function historyOf(map: MapNode): number | undefined {
  const node = findEntry(map, 'history')?.value;
  return node?.kind === 'int' ? Number(node.value) : undefined;
}
