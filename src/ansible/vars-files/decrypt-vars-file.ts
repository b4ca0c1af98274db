/** Opens a file of `group_vars` or `host_vars` that is encrypted as a whole. */
import { isGitCryptText } from '../../base/secrecy/vault-text.js';
import type { VarsFile } from '../../inventory/resolve/host-files.js';
import { asDecrypted, asUnread, parseVars } from '../../inventory/vars-files/read-vars-file.js';
import type { Decrypter, Files } from '../files/files.js';

/** Positions in the result count the lines of the decrypted text, as `ansible-vault view` shows it. */
export async function decryptVarsFile(
  files: Files,
  file: VarsFile,
  keyring: Decrypter,
): Promise<VarsFile> {
  const { source } = file.vars;
  if (file.unread === undefined || !file.isEncrypted) return file;
  if (isGitCryptText(source.text) || !keyring.isConfigured) return file;
  const decrypted = await files.decrypt(source, keyring);
  if (!decrypted.ok)
    return asUnread(
      file,
      source,
      `cannot be decrypted (${decrypted.error.message})`,
      decrypted.error.help,
    );
  const vars = parseVars(files, decrypted.value);
  return vars.ok ? asDecrypted(file, vars.value) : asUnread(file, source, vars.error);
}
