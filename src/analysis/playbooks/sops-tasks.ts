/**
 * The module `community.sops.load_vars` loads variables from a file that SOPS has encrypted. We treat it like
 * `include_vars`, except where it sets facts.
 */
import type { MapNode } from '../../formats/yaml/node.js';
import { stringAt } from './fields.js';
import { readCall } from './written-call.js';

export const sopsLoader = 'community.sops.load_vars';

/**
 * Whether a task uses this module and sets its values as facts, which lose to the variables of a play. It does so with
 * `return_method: facts-only`, and always before ansible-core 2.21. An unknown version counts as a new one.
 */
export function loadsFacts(
  { node, args }: { readonly node: MapNode; readonly args: MapNode },
  coreVersion = '',
): boolean {
  const wantsFacts =
    /^2\.(?:1\d|20)\./.test(coreVersion) || stringAt(args, 'return_method') === 'facts-only';
  return wantsFacts && readCall(node).module === sopsLoader;
}
