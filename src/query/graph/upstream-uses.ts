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
  const tags = new Map<string, Set<string>>();
  const services = new Map<string, Set<string>>();
  const hosts = new Map<string, Set<string>>();
  const inventoryUses = new Set<string>();
  const upstreamNames = new Set(inventory.upstreams.map((upstream) => upstream.name));
  for (const { root, source } of documents) {
    if (root?.kind !== 'map') continue;
    const files = servicesIn(inventory.services, source.path);
    for (const name of files) gather(root, upstreamNames, setOf(services, name));
    if (files.length > 0) continue;
    for (const { key, value } of root.entries) {
      if (key === 'tags')
        for (const entry of entriesOf(value))
          gather(entry.value, upstreamNames, setOf(tags, entry.key));
      else if (key === 'services')
        for (const entry of entriesOf(value))
          gather(entry.value, upstreamNames, setOf(services, entry.key));
      else if (key === 'hosts')
        for (const item of itemsOf(value)) gather(item, upstreamNames, setOf(hosts, nameOf(item)));
      else if (['vars', 'defaults', 'exports', 'host_defaults'].includes(key))
        gather(value, upstreamNames, inventoryUses);
    }
  }
  return { tags, services, hosts, inventory: inventoryUses };
}

function setOf(map: Map<string, Set<string>>, key: string): Set<string> {
  return memo(map, key, () => new Set());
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
