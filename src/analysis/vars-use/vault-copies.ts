/**
 * After `import`, a secret can exist twice: in the old encrypted variables file, and as a `!vault` value in the typed
 * inventory. `lint` has decrypted the file, so the two would look different. This replaces each string of such a file with
 * the `!vault` value of the inventory that has the same plain text at the same path, so that they compare as equal.
 */
import { groupedBy } from '../../base/data/grouped-by.js';
import { memo, once, oncePerKey } from '../../base/data/memo.js';
import type { Node } from '../../formats/yaml/node.js';
import type { Inventory } from '../../inventory/model/inventory.js';
import { variableName } from '../../inventory/model/safe-name.js';
import type { VarsFile } from '../../inventory/resolve/host-files.js';
import { withValue } from '../../inventory/resolve/overlay.js';
import type { Decrypter } from '../../ansible/files/files.js';
import { mapLeaves } from '../../ansible/ask/leaves.js';
import { entriesOf } from '../../formats/yaml/look-up.js';

/** Returns a function that replaces the strings of one file. Only the variables that a file sets are decrypted, each once. */
export function openVaultCopies(
  { vars, tags, hosts, ansible }: Inventory,
  keyring: Decrypter,
): (file: VarsFile) => Promise<VarsFile> {
  const definitions = once(() => {
    const owners = [...tags.values(), ...new Set(hosts.map(({ definition }) => definition))];
    const entries = [...vars, ...owners.map((owner) => owner.vars)].flatMap(entriesOf);
    return groupedBy(entries, ({ key }) => variableName(key, ansible));
  });
  /** Maps the path and plain text of each secret in a variable to its vault text. */
  const decrypt = oncePerKey(async (name): Promise<ReadonlyMap<string, string>> => {
    const texts = new Map<string, string>();
    const secrets = (definitions().get(name) ?? []).flatMap(({ value }) => listVaultTexts(value));
    for (const [text, places] of groupedBy(secrets, (secret) => secret.text)) {
      const opened = await keyring.decrypt(text);
      if (!opened.ok) continue;
      for (const { path } of places) memo(texts, `${path}\n${opened.value.plaintext}`, () => text);
    }
    return texts;
  });
  return async (file) => {
    const entries = [];
    for (const entry of file.vars.entries) {
      const texts = await decrypt(entry.key);
      const value = mapLeaves(entry.value, '', (leaf, path) => {
        if (leaf.kind !== 'string' && leaf.kind !== 'unsafe') return leaf;
        const text = texts.get(`${path}\n${leaf.value}`);
        return text === undefined ? leaf : { ...leaf, kind: 'vault', value: text };
      });
      entries.push(withValue(entry, value));
    }
    return { ...file, vars: { ...file.vars, entries } };
  };
}

interface VaultText {
  /** Such as `.users[0]`; empty for the value itself. */
  readonly path: string;
  readonly text: string;
}

function listVaultTexts(value: Node): readonly VaultText[] {
  const texts: VaultText[] = [];
  mapLeaves(value, '', (leaf, path) => {
    if (leaf.kind === 'vault') texts.push({ path, text: leaf.value });
    return leaf;
  });
  return texts;
}
