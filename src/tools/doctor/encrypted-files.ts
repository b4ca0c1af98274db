/** Opens the encrypted variables files of a typed inventory, and names the files that stay unchecked. */
import { openVaultCopies } from '../../ansible/file-use/vault-copies.js';
import type { Decrypter, Files } from '../../ansible/files/files.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import { decryptVarsFile } from '../../ansible/vars-files/read-vars-file.js';
import { listAllFiles } from '../../inventory/resolve/host-files.js';
import type { ResolvedInventory } from '../../inventory/resolve/resolved-host.js';
import type { CheckResult } from './finding.js';
import { subjectOf } from './repeated-vars.js';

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
  const matchCopies = openVaultCopies(resolved.inventory, keyring);
  for (const file of encrypted) {
    const decrypted = await decryptVarsFile(inventory.files, file, keyring);
    inventory.varsFiles.set(file.vars.source.path, await matchCopies(decrypted));
  }
  return viewAsPlay(inventory, resolved).value;
}

/** A missing password is no fault of the set-up, so these are notes. A file that cannot be opened has an error already. */
export function inspectUnchecked(files: Files, view: ResolvedInventory): readonly CheckResult[] {
  return listAllFiles(view.hosts).flatMap((file): CheckResult | [] => {
    if (file.unread === undefined) return [];
    const read = files.read(file.vars.source.path);
    if (!read.ok && read.error.failure !== 'not-text') return [];
    const { message, help } = file.unread;
    return {
      subject: subjectOf(file),
      level: 'note',
      message: `${message}; it was not checked whether the inventory sets its variables too`,
      ...(help === undefined ? {} : { remedy: help }),
    };
  });
}
