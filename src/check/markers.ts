/** `!replace`, `!append` and `!unset` stand only inside variables, and not inside lists. */
import { diagnostic, type Diagnostic } from '../diagnostics/diagnostic.js';
import { roleAt, rootRoles, type FieldRole } from '../schema/field-roles.js';
import { markerOf, type Document, type Node } from '../syntax/node.js';

/** All misplaced markers of one file. */
export function checkMarkerPlaces({ root, usesMarkers }: Document): Diagnostic[] {
  if (!usesMarkers || root === undefined) return [];
  const diagnostics: Diagnostic[] = [];
  outside(root, rootRoles, diagnostics);
  return diagnostics;
}

function outside(node: Node, region: FieldRole | undefined, diagnostics: Diagnostic[]): void {
  if (region === 'variables') {
    complain(node, 'is only valid on a variable, not on `vars` as a whole', diagnostics);
    inside(node, diagnostics);
    return;
  }
  complain(node, 'is only valid on variables', diagnostics);
  if (node.kind === 'list')
    for (const item of node.items) outside(item, roleAt(region, '*'), diagnostics);
  if (node.kind === 'map')
    for (const { key, value } of node.entries) outside(value, roleAt(region, key), diagnostics);
}

function inside(node: Node, diagnostics: Diagnostic[]): void {
  if (node.kind === 'map') for (const entry of node.entries) inside(entry.value, diagnostics);
  if (node.kind === 'list') for (const item of node.items) inList(item, diagnostics);
}

function inList(node: Node, diagnostics: Diagnostic[]): void {
  complain(
    node,
    'is not valid inside a list, because lists are not merged item by item',
    diagnostics,
  );
  if (node.kind === 'list') for (const item of node.items) inList(item, diagnostics);
  if (node.kind === 'map') for (const entry of node.entries) inList(entry.value, diagnostics);
}

function complain(node: Node, problem: string, diagnostics: Diagnostic[]): void {
  const marker = markerOf(node);
  if (marker !== undefined)
    diagnostics.push(
      diagnostic('check/misplaced-marker', node, `\`${marker}\` ${problem}`, {
        help: 'put it on a variable or on a key below one',
      }),
    );
}
