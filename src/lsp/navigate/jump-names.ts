/** Finds the hosts that a `proxy_jump` names in the syntax of `ssh -J`. */
import { spanWithin } from '../../base/source/span-within.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Name } from '../../inventory/model/inventory.js';

/** `outer` and `inner` in `admin@outer:2222,inner`. */
const hop = /(?<=^|[,@])[^\s,@:[]+(?=(?::\d+)?(?:,|$))/g;

export function listJumpNames(jump: Node | undefined): readonly Name[] {
  if (jump?.kind !== 'string' || jump.value.includes('{')) return [];
  const text = { value: jump.value, span: jump };
  return [...jump.value.matchAll(hop)].map(({ 0: name, index }) => ({
    ...spanWithin(text, { start: index, end: index + name.length }),
    name,
  }));
}
