/**
 * Finds text that looks like a reference to an upstream, such as `${network.subnet}`, but reaches Ansible unchanged
 * because the inventory does not declare `upstreams`. `${HOME}` and `$${…}` do not count. Reports one finding per
 * upstream name and file.
 */
import { diagnostic } from '../base/diagnostics/diagnostic.js';
import type { Node, StringNode } from '../formats/yaml/node.js';
import { spanInScalar } from '../inventory/upstream/span-in-scalar.js';
import { referenceName, type Reference } from '../inventory/upstream/reference-text.js';
import {
  scannedInInventory,
  scannedInService,
  type Scanned,
} from '../inventory/schema/reference-fields.js';
import { plain, type Finding } from './finding.js';
import { filesOf, type Linted, listRealPaths, listRoots } from './linted.js';
import { groupedBy } from '../base/data/grouped-by.js';
import { listReferences } from './texts.js';
import { entriesOf, itemsOf } from '../formats/yaml/look-up.js';
import { counted } from '../base/text/counted.js';

interface UnreadReference {
  readonly node: StringNode;
  readonly reference: Reference;
}

export function findUnreadReferences(linted: Linted): Finding[] {
  if (linted.resolution.loaded.workspace.upstreams !== undefined) return [];
  const sourceNames = new Set(
    filesOf(linted).flatMap((file) => file.hostSources.map(({ key }) => key)),
  );
  const readElsewhere = pathsWithUpstreams(linted);
  return listRoots(linted).flatMap(({ root, isServiceFile }) => {
    const { source } = root;
    if (!source.text.includes('${')) return [];
    if (readElsewhere.has(linted.realPath(source.path))) return [];
    const references: UnreadReference[] = [];
    visit(root, isServiceFile ? scannedInService : scannedInInventory, references);
    // The fields of a host source's records are written in the same way, and do get replaced.
    const unread = references.filter(({ reference }) => !sourceNames.has(reference.upstream.name));
    return Array.from(
      groupedBy(unread, ({ reference }) => reference.upstream.name).values(),
      report,
    );
  });
}

/**
 * Returns the files read by neighbours that declare upstreams. References do work in those
 * inventories.
 */
function pathsWithUpstreams({ neighbours, realPath }: Linted): ReadonlySet<string> {
  return new Set(
    neighbours.resolutions
      .filter(({ loaded }) => loaded.workspace.upstreams !== undefined)
      .flatMap((neighbour) => listRealPaths(neighbour, realPath)),
  );
}

/**
 * Adds the references below `node` to `references`. `scanned` says where references work: in all strings below (`deep`),
 * only in `node` itself (`field`), or below the keys of a map, in which `*` stands for any key or item.
 */
function visit(node: Node, scanned: Scanned | undefined, references: UnreadReference[]): void {
  if (scanned === undefined) return;
  const scannedAt = (key: string): Scanned | undefined => {
    if (scanned === 'deep') return 'deep';
    return scanned === 'field' ? undefined : (scanned.get(key) ?? scanned.get('*'));
  };
  if (node.kind === 'string' && (scanned === 'deep' || scanned === 'field'))
    for (const reference of listReferences(node.value)) references.push({ node, reference });
  for (const item of itemsOf(node)) visit(item, scannedAt('*'), references);
  for (const entry of entriesOf(node))
    // Content from a merge key or an alias is checked where it is written.
    if (entry.start >= node.start) visit(entry.value, scannedAt(entry.key), references);
}

/** Reports the first of the references to one upstream, and counts the rest. */
function report([{ node, reference }, ...rest]: readonly [
  UnreadReference,
  ...UnreadReference[],
]): Finding {
  const { start, end, upstream } = reference;
  const suffix =
    rest.length === 0
      ? ''
      : ` (along with ${counted(rest.length, 'more reference')} to \`${upstream.name}\`)`;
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
