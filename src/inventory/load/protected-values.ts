/**
 * Hides what a file of a typed inventory holds if git-crypt protects it. Its variables, inline templates and exported
 * values are as secret as those of a vault. Names and the other fields stay visible, because they make the hosts.
 * Loads late: only such files need it.
 */
import type { Secrets } from '../../base/diagnostics/conceal.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import type { Document, MapNode, Node } from '../../formats/yaml/node.js';
import { mapParts } from '../../formats/yaml/walk.js';
import { buildDefinitions } from '../model/build.js';
import type { FileDefinitions } from '../model/inventory.js';
import { roleAt, rootRoles, type FieldRole } from '../schema/field-roles.js';

const fields = (roles: Readonly<Record<string, FieldRole>>): FieldRole =>
  new Map(Object.entries(roles));

const ofFile = fields({ template: fields({ inline: 'text' }) });

const ofService = fields({
  configs: fields({ '*': ofFile }),
  processes: fields({ '*': fields({ unit_file: ofFile, overrides: fields({ '*': ofFile }) }) }),
  roles: fields({ '*': fields({ vars: 'variables' }) }),
});

/** The definitions of a protected file. The options of its transports are sensitive too. */
export function buildProtected(path: string, root: MapNode): FileDefinitions {
  const marked = mark(mark(root, rootRoles), fields({ services: fields({ '*': ofService }) }));
  const definitions = buildDefinitions(path, marked as MapNode);
  const exports = definitions.exports.map((exported) =>
    exported.value === undefined ? exported : { ...exported, sensitive: true, isProtected: true },
  );
  return { ...definitions, exports, isProtected: true };
}

/** A copy of the tree of a service file, in which the inline templates and the variables of roles are sensitive. */
export function markComponents(root: MapNode): MapNode {
  return mark(root, ofService) as MapNode;
}

function mark(node: Node, role: FieldRole | undefined): Node {
  if (role === 'text') return asSensitive(node);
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
