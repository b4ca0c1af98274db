/**
 * `apply --all`: applies an inventory and all its direct and indirect upstreams in the order of
 * their dependencies. If one fails, its dependents are skipped and all others are still applied.
 * Read-only states are skipped.
 */
import type { FileStore } from '../../inventory/load/file-store.js';
import { readDeclarations, peerReader } from '../../inventory/load/read-declarations.js';
import { openGraph, type Peer } from '../../inventory/upstream/graph.js';
import { withoutChanges, type Applied } from './applied.js';

/** An inventory, with the paths of the upstreams that must be applied before it. */
interface ApplyStep {
  readonly path: string;
  readonly needs: readonly string[];
  readonly isReadOnly: boolean;
}

/** If an inventory was skipped, `cause` is the path of the upstream that was not applied. */
export type AppliedStep = Applied & { readonly cause?: string };

/** The result for each inventory, in the order in which they were applied. */
export async function applyAll(
  store: FileStore,
  path: string,
  apply: (path: string) => Promise<Applied>,
): Promise<readonly AppliedStep[]> {
  const failed = new Set<string>();
  const results: AppliedStep[] = [];
  for (const { path: inventoryPath, needs, isReadOnly } of inDependencyOrder(store, path)) {
    const cause = needs.find((need) => failed.has(need));
    const applied = isReadOnly ? withoutChanges(inventoryPath, 'read_only') : undefined;
    const result =
      cause === undefined
        ? (applied ?? (await apply(inventoryPath)))
        : { ...withoutChanges(inventoryPath, 'skipped'), cause };
    if (result.result === 'failed' || result.result === 'skipped') failed.add(inventoryPath);
    results.push(result);
  }
  return results;
}

/**
 * Lists every inventory once, dependencies first. A cycle is reported later, when its inventories
 * are applied.
 */
function inDependencyOrder(store: FileStore, path: string): readonly ApplyStep[] {
  const [entry, ...otherFiles] = readDeclarations(store, path).value;
  if (entry === undefined) return [{ path, needs: [], isReadOnly: false }];
  const steps: ApplyStep[] = [];
  const visited = new Set<Peer>();
  const visit = (peer: Peer): void => {
    if (visited.has(peer)) return;
    visited.add(peer);
    const upstreams = [...peer.upstreams.values()].filter((upstream) => upstream !== undefined);
    upstreams.forEach(visit);
    steps.push({
      path: peer.path,
      needs: upstreams.map((upstream) => upstream.path),
      isReadOnly: peer.files[0]?.state?.type === 'terraform',
    });
  };
  visit(openGraph(peerReader(store), [entry, ...otherFiles]).value);
  return steps;
}
