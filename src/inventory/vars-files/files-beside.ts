/**
 * The files of `group_vars` and `host_vars` beside an inventory, each read when it is first asked for. Nothing here depends on
 * the working directory, on the environment or on a key, so the inventory means the same on every machine.
 */
import { dirname, join } from 'node:path';
import { memo, once } from '../../base/data/memo.js';
import { ok } from '../../base/data/result.js';
import { createGitCryptTest } from '../../base/git/unlocked-files.js';
import { overlay, type System } from '../../base/platform/system.js';
import { gitCryptMark } from '../../base/secrecy/vault-text.js';
import { displayName } from '../../base/source/display-name.js';
import { pathAndParents } from '../../base/source/path-and-parents.js';
import type { Source } from '../../base/source/source.js';
import { readSettingsFile } from '../../formats/ansible-config/read-config.js';
import type { VarsFile } from '../resolve/host-files.js';
import type { VarsKind } from '../resolve/layer.js';
import { textOfFile, createAnsibleParser } from './file-text.js';
import { readFolderSettings, type FolderSettings } from './folder-settings.js';
import { readVarsFile, type VarsReader } from './read-vars-file.js';
import { openVarsFolders, type VarsFolder } from './vars-folder.js';

export interface FilesBeside {
  /** The files of a group or host, highest precedence first. */
  filesOf(kind: VarsKind, owner: string): readonly VarsFile[];
  /** The files of every name in the folders. */
  listAll(): readonly VarsFile[];
  /** The same folders with only the files whose text passes a test. It reads every file, but parses none. */
  narrow(isWanted: (text: string) => boolean): FilesBeside | undefined;
  /** Whether `narrow` has rejected the file, and nothing else has asked for it. */
  isOnlySearched(path: string): boolean;
  mergesMaps(): boolean;
  hasRead(source: Source): boolean;
}

export function openFilesBeside(system: System, inventory: string): FilesBeside {
  const parent = dirname(inventory);
  const settings = once(() => readProjectSettings(system, parent));
  const folders = once(() => {
    const { readsVarsFiles, sops, extensions } = settings();
    return readsVarsFiles || sops ? openVarsFolders(system, [parent], extensions, sops) : [];
  });
  const sources = new Set<Source>();
  const reader = createReader(system, sources);
  const listOwners = (): readonly (readonly [VarsFolder, string])[] =>
    folders().flatMap((folder) =>
      folder.entries.map((entry) => [folder, folder.findOwner(entry)] as const),
    );
  const rejected = new Set<string>();
  const parsed = new Map<string, VarsFile>();
  /** Without `wanted`, it has all files. */
  const open = (wanted?: ReadonlySet<string>): FilesBeside => {
    const byOwner = new Map<string, readonly VarsFile[]>();
    const filesOf: FilesBeside['filesOf'] = (kind, owner) =>
      memo(byOwner, `${kind} ${owner}`, () =>
        folders()
          .flatMap((folder) => (folder.kind === kind ? folder.findFiles(owner) : []))
          .filter((path) => wanted?.has(path) !== false)
          .map((path) => memo(parsed, path, () => readVarsFile(reader, { kind, owner, path })))
          .reverse(),
      );
    return {
      filesOf,
      listAll: () => listOwners().flatMap(([{ kind }, owner]) => filesOf(kind, owner)),
      narrow(isWanted) {
        const passing = new Set<string>();
        for (const path of listOwners().flatMap(([folder, owner]) => folder.findFiles(owner))) {
          const text = textOfFile(system.readFile(path));
          if (text.ok && isWanted(text.value)) passing.add(path);
          else rejected.add(path);
        }
        return passing.size === 0 ? undefined : open(passing);
      },
      isOnlySearched: (path) => rejected.has(path) && !parsed.has(path),
      mergesMaps: () => settings().mergesMaps,
      hasRead: (source) => sources.has(source),
    };
  };
  return open();
}

/** The settings of the nearest `ansible.cfg` at or above `folder`, within its repository. */
export function readProjectSettings(system: System, folder: string): FolderSettings {
  const has = (parent: string, name: string): boolean =>
    system.kindOf(join(parent, name)) !== undefined;
  const home = pathAndParents(folder).find((each) => has(each, 'ansible.cfg') || has(each, '.git'));
  const path = join(home ?? folder, 'ansible.cfg');
  return readFolderSettings(readSettingsFile(overlay(system, { env: {} }), path));
}

/** A file of git-crypt reads as locked even if it is not, so that its values reach neither a message nor the cache. */
function createReader(system: System, sources: Set<Source>): VarsReader {
  const isOfGitCrypt = createGitCryptTest(system);
  return {
    system,
    read(path) {
      const text = isOfGitCrypt(path) ? ok(gitCryptMark) : textOfFile(system.readFile(path));
      if (!text.ok) return text;
      const source = { path, name: displayName(system, path), text: text.value };
      sources.add(source);
      return ok(source);
    },
    parse: createAnsibleParser(),
    isUnlocked: () => false,
  };
}
