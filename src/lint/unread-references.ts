/**
 * Finds text that looks like an upstream reference but is printed unchanged, because the inventory
 * does not declare `upstreams`. `${HOME}` and `$${…}` do not count. Reports one finding per
 * upstream name and file.
 */
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Node, StringNode } from '../formats/yaml/node.js';
import { spanInScalar } from '../inventory/upstream/span-in-scalar.js';
import {
  mayHoldReferences,
  parseReferences,
  referenceName,
  type Reference,
} from '../inventory/upstream/reference-text.js';
import {
  scannedInInventory,
  scannedInService,
  type Scanned,
} from '../inventory/schema/reference-fields.js';
import { plain, type Finding } from './finding.js';
import { filesOf, type Linted } from './linted.js';

interface UnreadReference {
  readonly node: StringNode;
  readonly reference: Reference;
  count: number;
}

export function findUnreadReferences(linted: Linted): Finding[] {
  const { workspace } = linted.resolution.loaded;
  if (workspace.upstreams !== undefined) return [];
  const defining = new Set(filesOf(linted).map(({ path }) => path));
  const sourceNames = new Set(
    filesOf(linted).flatMap((file) => file.hostSources.map(({ key }) => key)),
  );
  const readElsewhere = pathsWithUpstreams(linted);
  return workspace.documents.flatMap(({ source, root }) => {
    if (root?.kind !== 'map' || !source.text.includes('${')) return [];
    if (readElsewhere.has(linted.realPath(source.path))) return [];
    const unread = new Map<string, UnreadReference>();
    visit(root, defining.has(source.path) ? scannedInInventory : scannedInService, unread);
    return [...unread.values()]
      .filter(({ reference }) => !sourceNames.has(reference.upstream.name))
      .map(report);
  });
}

/**
 * Returns the files read by neighbours that declare upstreams. References do work in those
 * inventories.
 */
function pathsWithUpstreams({ neighbours, realPath }: Linted): ReadonlySet<string> {
  return new Set(
    neighbours.resolutions
      .map(({ loaded }) => loaded.workspace)
      .filter(({ upstreams }) => upstreams !== undefined)
      .flatMap(({ documents }) => documents.map(({ source }) => realPath(source.path))),
  );
}

function visit(node: Node, scanned: Scanned, unread: Map<string, UnreadReference>): void {
  const scannedAt = (key: string): Scanned | undefined => {
    if (scanned === 'deep') return 'deep';
    return scanned === 'field' ? undefined : (scanned.get(key) ?? scanned.get('*'));
  };
  if (node.kind === 'string' && (scanned === 'deep' || scanned === 'field')) add(node, unread);
  if (node.kind === 'list') {
    const childScan = scannedAt('*');
    if (childScan === undefined) return;
    for (const item of node.items) visit(item, childScan, unread);
  }
  if (node.kind !== 'map') return;
  for (const entry of node.entries) {
    const childScan = scannedAt(entry.key);
    // Content from a merge key or an alias is checked where it is written.
    if (childScan !== undefined && entry.start >= node.start) visit(entry.value, childScan, unread);
  }
}

function add(node: StringNode, unread: Map<string, UnreadReference>): void {
  if (!mayHoldReferences(node.value)) return;
  for (const piece of parseReferences(node.value).pieces) {
    if (piece.kind !== 'reference') continue;
    const recorded = unread.get(piece.upstream.name);
    if (recorded === undefined)
      unread.set(piece.upstream.name, { node, reference: piece, count: 1 });
    else recorded.count++;
  }
}

function report({ node, reference, count }: UnreadReference): Finding {
  const { start, end, upstream } = reference;
  const suffix =
    count === 1
      ? ''
      : ` (along with ${count - 1} more ${count === 2 ? 'reference' : 'references'} to \`${upstream.name}\`)`;
  return plain(
    diagnostic(
      'lint/literal-reference',
      spanInScalar(node, start, start, end),
      `\`\${${referenceName(reference)}}\` is treated as plain text${suffix}: the inventory does not declare \`upstreams\``,
      {
        help: `to use a value from another inventory, declare \`${upstream.name}\` in \`upstreams\``,
      },
    ),
  );
}
