/** `community.sops.load_vars`, which counts as `include_vars` of a file that SOPS has encrypted. */
import { nodeAt } from '../../formats/yaml/look-up.js';
import type { MapNode } from '../../formats/yaml/node.js';
import { textOf } from './fields.js';
import { findModule, readCall } from './written-call.js';

export const sopsLoader = 'community.sops.load_vars';

/**
 * Whether a task is of this module and sets facts, which lose to the variables of a play. It does so on request, and
 * always before ansible-core 2.21. An unknown version counts as a new one.
 */
export function loadsFacts(
  { node, args }: { readonly node: MapNode; readonly args: MapNode },
  coreVersion = '',
): boolean {
  const wantsFacts =
    /^2\.(?:1\d|20)\./.test(coreVersion) || textOf(nodeAt(args, 'return_method')) === 'facts-only';
  return wantsFacts && readCall(node, findModule(node)).module === sopsLoader;
}
