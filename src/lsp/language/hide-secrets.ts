/** Hides in the editor what the text of `diff` hides. */
import { hidePlainSecrets } from '../../base/secrecy/hide-plain-secrets.js';
import { asSensitive } from '../../base/secrecy/secrecy.js';
import type { Node } from '../../formats/yaml/node.js';
import { mayBeSecret, mirrorSecrets } from '../../diff/publish/mirror-secrets.js';

/** `keys` lead to the value. It is as secret as the `others` that stand in its place. */
export function hideSecrets(
  node: Node,
  keys: readonly (string | number)[],
  others: readonly (Node | undefined)[] = [],
): Node {
  if (others.some((other) => mayBeSecret(node, other))) return asSensitive(node);
  return hidePlainSecrets(others.reduce(mirrorSecrets, node), keys);
}
