/** Finds which upstreams are used by each tag, service and host, and by the inventory itself. */
import type { Inventory } from '../../inventory/model/inventory.js';
import type { Document, Node } from '../../formats/yaml/node.js';
import { memo } from '../../base/data/memo.js';
import { mayHoldReferences, parseReferences } from '../../inventory/upstream/reference-text.js';
import { walkNodes } from '../../formats/yaml/walk.js';
import { entriesOf, itemsOf, nodeAt } from '../../formats/yaml/look-up.js';
import { servicesIn } from '../explain/uses.js';

export interface UpstreamUses {
  readonly tags: ReadonlyMap<string, ReadonlySet<string>>;
  readonly services: ReadonlyMap<string, ReadonlySet<string>>;
  /** Keyed by the name in the file, which may be a range. */
  readonly hosts: ReadonlyMap<string, ReadonlySet<string>>;
  /** The upstreams used by `vars`, `host_defaults` and `exports`. */
  readonly inventory: ReadonlySet<string>;
}

/** Scans `documents`, which must be the inventory's files before references are replaced. */
export function upstreamUses(documents: readonly Document[], inventory: Inventory): UpstreamUses {
  const uses = {
    tags: new Map<string, Set<string>>(),
    services: new Map<string, Set<string>>(),
    hosts: new Map<string, Set<string>>(),
    inventory: new Set<string>(),
  };
  const upstreamNames = new Set(inventory.upstreams.map((upstream) => upstream.name));
  const add = (section: 'tags' | 'services' | 'hosts', name: string, node: Node): void => {
    gather(
      node,
      upstreamNames,
      memo(uses[section], name, () => new Set()),
    );
  };
  for (const { root, source } of documents) {
    if (root?.kind !== 'map') continue;
    const servicesOfFile = servicesIn(inventory.services, source.path);
    for (const name of servicesOfFile) add('services', name, root);
    if (servicesOfFile.length > 0) continue;
    for (const { key, value } of root.entries) {
      if (key === 'tags' || key === 'services')
        for (const entry of entriesOf(value)) add(key, entry.key, entry.value);
      else if (key === 'hosts') for (const item of itemsOf(value)) add(key, nameOf(item), item);
      else if (['vars', 'defaults', 'exports', 'host_defaults'].includes(key))
        gather(value, upstreamNames, uses.inventory);
    }
  }
  return uses;
}

function nameOf(host: Node): string {
  const name = nodeAt(host, 'name');
  return name?.kind === 'string' ? name.value : '';
}

/** Adds the upstreams that strings below `root` refer to. */
function gather(root: Node, upstreamNames: ReadonlySet<string>, uses: Set<string>): void {
  walkNodes(root, (node) => {
    if (node.kind !== 'string' || !mayHoldReferences(node.value)) return;
    for (const piece of parseReferences(node.value).pieces)
      if (piece.kind === 'reference' && upstreamNames.has(piece.upstream.name))
        uses.add(piece.upstream.name);
  });
}
