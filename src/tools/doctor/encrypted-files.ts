/** Opens the encrypted variables files of a typed inventory, and names the files that stay unchecked. */
import { openVaultCopies } from '../../analysis/vars-use/vault-copies.js';
import type { Decrypter, Files } from '../../ansible/files/files.js';
import type { OpenInventory } from '../../ansible/layers/open-inventory.js';
import { viewAsPlay } from '../../ansible/layers/play-view.js';
import { decryptVarsFile } from '../../ansible/vars-files/decrypt-vars-file.js';
import { groupedBy } from '../../base/data/grouped-by.js';
import { someNames } from '../../base/text/some-names.js';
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

/**
 * A missing password is no fault of the set-up, so these are notes, and one covers all files with the same remedy.
 * A file that cannot be opened has an error already.
 */
export function inspectUnchecked(files: Files, view: ResolvedInventory): readonly CheckResult[] {
  const unchecked = listAllFiles(view.hosts).flatMap((file) => {
    if (file.unread === undefined) return [];
    const read = files.read(file.vars.source.path);
    return read.ok || read.error.failure === 'not-text' ? { ...file, unread: file.unread } : [];
  });
  const alike = groupedBy(unchecked, ({ isEncrypted, unread, vars }) =>
    isEncrypted ? unread.help : vars.source,
  );
  return [...alike.values()].map((group) => {
    const [first] = group;
    const { message, help } = first.unread;
    const names = group.map(({ vars }) => vars.source.name);
    return {
      subject: subjectOf(first),
      level: 'note',
      message:
        names.length === 1
          ? `${message}; it was not checked whether the inventory sets its variables too`
          : `${someNames(names)} are encrypted; it was not checked whether the inventory sets their variables too`,
      ...(help === undefined ? {} : { remedy: help }),
    };
  });
}
