/** Finds merge markers that have no lower value to act on. Requires all hosts to be resolved. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { withDisabled } from '../model/disabled-hosts.js';
import type { FileDefinitions, Inventory } from '../model/inventory.js';
import { variableLayers } from '../model/variable-layers.js';
import { markerOf, type Node } from '../../formats/yaml/node.js';
import { findOverlappingEntries } from './overlapping-entries.js';
import type { ResolvedInventory } from './resolve.js';

/** One warning for each `!replace`, `!append` or `!unset` without effect. With host sources there is none: the next record may have the lower value. */
export function findIdleMarkers(
  files: readonly FileDefinitions[],
  { effective, inventory }: ResolvedInventory,
): Diagnostic[] {
  if (files.some((file) => file.hostSources.length > 0)) return [];
  const diagnostics: Diagnostic[] = [];
  const amended = findAmendedValues(inventory);
  const visit = (node: Node): void => {
    const marker = markerOf(node);
    if (marker !== undefined && !effective.has(node) && !amended.has(node)) {
      diagnostics.push(
        diagnostic(
          'resolve/marker-no-effect',
          node,
          `\`${marker}\` has no effect: no host inherits this key from a lower layer`,
          {
            help: `remove \`${marker}\`, or give the tag a higher order than the layer that it should change`,
          },
        ),
      );
    }
    if (node.kind === 'map') for (const entry of node.entries) visit(entry.value);
  };
  for (const layer of variableLayers(files)) for (const entry of layer.entries) visit(entry.value);
  return diagnostics;
}

/** The values that were merged with those of an amendment, before any host was resolved. */
function findAmendedValues(inventory: Inventory): ReadonlySet<Node> {
  const { tags, hosts } = withDisabled(inventory);
  const owners = [...tags.values(), ...hosts.map(({ definition }) => definition)];
  const entries = owners.flatMap(({ amended }) =>
    amended === undefined
      ? []
      : findOverlappingEntries([amended.original, ...amended.by].flatMap(({ vars }) => vars ?? [])),
  );
  return new Set(entries.map(({ value }) => value));
}
