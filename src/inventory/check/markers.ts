/** `!replace`, `!append` and `!unset` are allowed only in variables, and never inside lists. */
import { diagnostic, type Diagnostic } from '../../base/diagnostics/diagnostic.js';
import { roleAt, rootRoles, type FieldRole } from '../schema/field-roles.js';
import { markerOf, type Document, type Node } from '../../formats/yaml/node.js';
import { walkNodes } from '../../formats/yaml/walk.js';

/** All misplaced markers of one file. */
export function checkMarkerPlacement({ root, usesMarkers }: Document): Diagnostic[] {
  if (!usesMarkers || root === undefined) return [];
  const diagnostics: Diagnostic[] = [];
  checkOutsideVariables(root, rootRoles, diagnostics);
  return diagnostics;
}

function checkOutsideVariables(
  node: Node,
  region: FieldRole | undefined,
  diagnostics: Diagnostic[],
  section = '',
): void {
  if (region === 'variables') {
    rejectMarker(
      node,
      `is only valid on a variable, not on \`${section}\` as a whole`,
      diagnostics,
    );
    checkInVariables(node, diagnostics);
    return;
  }
  rejectMarker(node, 'is only valid on variables', diagnostics);
  if (node.kind === 'list')
    for (const item of node.items) checkOutsideVariables(item, roleAt(region, '*'), diagnostics);
  if (node.kind === 'map')
    for (const { key, value } of node.entries)
      checkOutsideVariables(value, roleAt(region, key), diagnostics, key);
}

function checkInVariables(node: Node, diagnostics: Diagnostic[]): void {
  if (node.kind === 'map')
    for (const entry of node.entries) checkInVariables(entry.value, diagnostics);
  if (node.kind === 'list') for (const item of node.items) checkInList(item, diagnostics);
}

function checkInList(item: Node, diagnostics: Diagnostic[]): void {
  const problem = 'is not valid inside a list, because lists are not merged item by item';
  walkNodes(item, (node) => {
    rejectMarker(node, problem, diagnostics);
  });
}

function rejectMarker(node: Node, problem: string, diagnostics: Diagnostic[]): void {
  const marker = markerOf(node);
  if (marker !== undefined)
    diagnostics.push(
      diagnostic('check/misplaced-marker', node, `\`${marker}\` ${problem}`, {
        help: 'put it on a variable, or on a key inside a variable',
      }),
    );
}
