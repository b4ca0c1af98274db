/**
 * Checks the `defaults` of the inventory and of its tags, as they are written.
 * Loads late: only inventories with `defaults` need it.
 */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { findEntry, markerOf, type MapNode, type Node } from '../../formats/yaml/node.js';
import type { FileDefinitions, Inventory } from '../model/inventory.js';
import { defaultsLayers } from '../model/variable-layers.js';

export function checkDefaults(
  inventory: Inventory,
  files: readonly FileDefinitions[],
): Diagnostic[] {
  const layers = defaultsLayers(files);
  return [
    ...layers.flatMap(({ entries }) => entries.flatMap(({ value }) => checkMarkers(value))),
    ...layers.flatMap(checkPriority),
    ...(inventory.ansible.variables === 'groups' ? layers.slice(0, 1).map(reportCarriers) : []),
  ];
}

/** `markers.ts` reports those inside lists. */
function checkMarkers(node: Node): Diagnostic[] {
  const marker = markerOf(node);
  if (marker === undefined)
    return node.kind === 'map' ? node.entries.flatMap(({ value }) => checkMarkers(value)) : [];
  const message = `\`${marker}\` is not valid in \`defaults\`, which Ansible does not merge`;
  const help = 'write the whole value, or move all definitions of the variable to `vars`';
  return [diagnostic('check/misplaced-marker', node, message, { help })];
}

/** Ansible would take the variable for the priority of the group. */
function checkPriority(defaults: MapNode): Diagnostic[] {
  const entry = findEntry(defaults, 'ansible_group_priority');
  if (entry === undefined) return [];
  return [
    diagnostic('check/reserved-variable', entry, `\`${entry.key}\` cannot stand in \`defaults\``, {
      help: 'set the `priority` of the tag instead',
    }),
  ];
}

function reportCarriers(defaults: MapNode): Diagnostic {
  return diagnostic(
    'check/group-variables',
    defaults.entries[0] ?? defaults,
    '`defaults` cannot be combined with `variables: groups`',
    {
      help: 'remove `variables: groups`: a default could override the merged values on other groups',
    },
  );
}
