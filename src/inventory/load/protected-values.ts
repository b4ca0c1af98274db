/**
 * Hides what a file of a typed inventory holds if git-crypt protects it. Its variables are as secret as those of a vault.
 * Names and the other fields stay visible, because they make the hosts.
 * Loads late: only such files need it.
 */
import type { Secrets } from '../../base/diagnostics/conceal.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import type { Document, MapNode, Node } from '../../formats/yaml/node.js';
import { mapParts } from '../../formats/yaml/walk.js';
import { roleAt, rootRoles, type FieldRole } from '../schema/field-roles.js';

/** A copy of the file's tree, in which all variables and options of transports are sensitive. */
export function markVariables(root: MapNode): MapNode {
  return mark(root, rootRoles) as MapNode;
}

function mark(node: Node, role: FieldRole | undefined): Node {
  if (role === 'variables' || role === 'options') return mapParts(node, asSensitive);
  if (typeof role !== 'object') return node;
  return mapParts(node, (part, index) =>
    mark(part, roleAt(role, node.kind === 'map' ? (node.entries[index]?.key ?? '') : '*')),
  );
}

/** Adds these files to the secrets of an inventory, so that no excerpt shows them. */
export function withProtectedFiles(secrets: Secrets, documents: readonly Document[]): Secrets {
  const spans = documents.map(({ source }) => ({ source, start: 0, end: source.text.length }));
  return { ...secrets, spans: [...secrets.spans, ...spans] };
}
