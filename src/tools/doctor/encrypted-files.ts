/** Opens the encrypted variables files of a typed inventory, which may have the settings of a connection. */
import type { Decrypter } from '../../ansible/files/files.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import { decryptVarsFile } from '../../ansible/vars-files/decrypt-vars-file.js';
import { listAllFiles } from '../../inventory/resolve/host-files.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';

/** What a play sees. The keyring is opened only for an encrypted file. */
export async function viewDecrypted(
  inventory: OpenInventory,
  resolved: ResolvedInventory,
  openKeyring: (() => Decrypter) | undefined,
): Promise<ResolvedInventory> {
  const view = viewAsPlay(inventory, resolved).value;
  const encrypted = listAllFiles(view.hosts).filter(({ isEncrypted }) => isEncrypted);
  const keyring = encrypted.length === 0 ? undefined : openKeyring?.();
  if (keyring?.isConfigured !== true) return view;

  for (const file of encrypted) {
    const decrypted = await decryptVarsFile(inventory.files, file, keyring);
    inventory.varsFiles.set(file.vars.source.path, decrypted);
  }
  return viewAsPlay(inventory, resolved).value;
}
