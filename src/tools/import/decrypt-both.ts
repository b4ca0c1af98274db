/** Lets two readings of Ansible be compared by the plaintext of their vault values. */
import type { Variables } from '../../ansible/ask/ansible-document.js';
import { mapAllLeaves } from '../../ansible/ask/leaves.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Proof } from './proof.js';

type ByOwner = ReadonlyMap<string, Variables>;

/**
 * Returns both readings with the plaintext in each vault value. The value keeps the kind `vault`, so that no message
 * shows it.
 */
export async function decryptBoth(
  { session }: Proof,
  left: ByOwner,
  right: ByOwner,
): Promise<readonly [ByOwner, ByOwner]> {
  const texts = new Set<string>();
  for (const owners of [left, right])
    mapAllLeaves(owners, (leaf) => {
      if (leaf.kind === 'vault') texts.add(leaf.value);
      return leaf;
    });
  if (texts.size === 0) return [left, right];
  const { result } = await session.decrypt([...texts]);
  const contents = new Map([...texts].map((text, index) => [text, result?.[index]]));
  const decrypt = (leaf: Node): Node =>
    leaf.kind === 'vault' ? { ...leaf, value: contents.get(leaf.value) ?? leaf.value } : leaf;
  return [mapAllLeaves(left, decrypt), mapAllLeaves(right, decrypt)];
}
