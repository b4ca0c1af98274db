/** Adds the variables files that an import keeps to its sources. */
import type { AnsibleSession } from '../../../ansible/ask/session.js';
import { diagnostic, type Diagnostic, type Outcome } from '../../../base/diagnostics/diagnostic.js';
import { isGitCryptText, isVaultText } from '../../../base/secrecy/vault-text.js';
import { startOf } from '../../../base/source/source.js';
import type { Playbooks } from '../play-folders.js';
import type { Sources, SourcesRequest } from '../read-sources.js';
import { isLocked, readKeptFiles, type KeptFiles } from './kept-files.js';

/** Returns the sources with their kept files. After an error, it returns only diagnostics. */
export async function keepFiles(
  session: AnsibleSession,
  request: SourcesRequest,
  sources: Sources,
  { analysis, folders }: Playbooks,
): Promise<Outcome<Sources | undefined>> {
  const playbookFolders = [sources.playbookFolder, ...folders.map(({ path }) => path)];
  const keptFiles = await readKeptFiles(analysis.files, session, sources, playbookFolders);
  const refusal = refusePassword(request, keptFiles);
  return refusal === undefined
    ? { value: { ...sources, kept: [...keptFiles.byPath.keys()], keptFiles }, diagnostics: [] }
    : { value: undefined, diagnostics: [refusal] };
}

/** The error for a password that opens no vault. That is a mistake although the import needs no password. */
function refusePassword({ vault }: SourcesRequest, { byPath }: KeptFiles): Diagnostic | undefined {
  const vaults = [...byPath.values()].filter(({ isEncrypted }) => isEncrypted);
  const source = vaults
    .map(({ vars }) => vars.source)
    .find(({ text }) => isVaultText(text) && !isGitCryptText(text));
  if (vault.length === 0 || source === undefined || !vaults.every(isLocked)) return undefined;
  const message = `\`${source.name}\` is encrypted, but the vault password is wrong`;
  return diagnostic('import/encrypted-file', startOf({ ...source, text: '' }), message);
}
