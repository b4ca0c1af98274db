/**
 * The `group_vars` and `host_vars` that `import` leaves in place: those beside the sources, and those
 * beside each folder of playbooks. They are read only to learn which variables they set.
 */
import { resolve } from 'node:path';
import type { AnsibleSession } from '../../../ansible/ask/session.js';
import type { Decrypter, Files } from '../../../ansible/files/files.js';
import { readPlaySettings } from '../../../ansible/vars-files/play-settings.js';
import { openPlayFolders, type PlayFolders } from '../../../ansible/vars-files/precedence.js';
import { decryptVarsFile } from '../../../ansible/vars-files/decrypt-vars-file.js';
import {
  passwordHelp,
  readVarsFile,
  type VarsPath,
} from '../../../inventory/vars-files/read-vars-file.js';
import { groupedBy } from '../../../base/data/grouped-by.js';
import { fail, ok } from '../../../base/data/result.js';
import type { VarsFile } from '../../../inventory/resolve/host-files.js';

/** What the plays of one folder read. */
interface FolderOfPlays {
  /** An absolute path. */
  readonly path: string;
  readonly varsFolders: PlayFolders;
}

export interface KeptFiles {
  /** Maps the absolute path of each kept file to that file. */
  readonly byPath: ReadonlyMap<string, VarsFile>;
  /** The folders of playbooks. One stands for all that read the same variables files. */
  readonly folders: readonly FolderOfPlays[];
  /** True with `hash_behaviour = merge`. */
  readonly mergesMaps: boolean;
}

/** Reads the kept files, and decrypts those for which Ansible has a password. `playbookFolders` are absolute paths. */
export async function readKeptFiles(
  files: Files,
  session: AnsibleSession,
  { sourceFolders }: { readonly sourceFolders: readonly string[] },
  playbookFolders: readonly string[],
): Promise<KeptFiles> {
  const { system } = files;
  const settings = { ...readPlaySettings(system, []), inventoryFolders: sourceFolders };
  const openFolder = (path: string): FolderOfPlays => ({
    path: resolve(system.cwd, path),
    varsFolders: openPlayFolders(system, { ...settings, playbookFolder: path }),
  });
  const allFolders = playbookFolders.map(openFolder);
  const alike = groupedBy(allFolders, ({ varsFolders }) =>
    varsFolders.all.map(({ path }) => system.realPath(path)).join('\n'),
  );
  const keyring = askAnsible(session);
  const byPath = new Map<string, VarsFile>();
  for (const file of allFolders.flatMap(listFiles))
    if (!byPath.has(file.path))
      byPath.set(file.path, await decryptVarsFile(files, readVarsFile(files, file), keyring));
  const folders = [...alike.values()].map(([first]) => first);
  return { byPath, folders, mergesMaps: settings.mergesMaps };
}

/** Whether a file is encrypted, and there is no password or key for it. */
export function isLocked({ isEncrypted, unread }: VarsFile): boolean {
  return isEncrypted && unread !== undefined;
}

/** The absolute paths of the locked files. Ansible takes them for empty during the import. */
export function listLocked(kept: KeptFiles | undefined): readonly string[] {
  return [...(kept?.byPath ?? [])].filter(([, file]) => isLocked(file)).map(([path]) => path);
}

/**
 * All variables files that the plays of a folder may read. Those of groups and hosts that the sources lack count too,
 * since a play may add them.
 */
function listFiles({ varsFolders }: FolderOfPlays): readonly VarsPath[] {
  return varsFolders.all.flatMap((folder) => {
    const owners = new Set(folder.entries.map((entry) => folder.findOwner(entry)));
    return [...owners].flatMap((owner) =>
      folder.findFiles(owner).map((path) => ({ kind: folder.kind, owner, path })),
    );
  });
}

/** Returns a decrypter that asks Ansible, which has already read or asked for the passwords. */
function askAnsible(session: AnsibleSession): Decrypter {
  return {
    isConfigured: true,
    async decrypt(text) {
      const plaintext = (await session.decrypt([text])).result?.[0];
      return typeof plaintext === 'string'
        ? ok({ plaintext })
        : fail({ message: 'no vault password opens it', help: passwordHelp });
    },
  };
}
