/**
 * Applies Ansible's path rules to find the files around the sources: group and host variables, the
 * contents of inventory folders, and skipped or unused files. Looks only at each file's name and
 * first bytes, not at its variables.
 */
import { basename, join, resolve } from 'node:path';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import type { AnsibleInventory } from './ansible-document.js';
import { listSourceFiles, type IgnoredNames } from '../environments/source-folders.js';
import { pushAll } from '../../base/data/arrays.js';
import { memo } from '../../base/data/memo.js';
import type { VarsFolder } from '../../inventory/vars-files/vars-folder.js';
import { isVaultText, vaultHeader } from '../../base/secrecy/vault-text.js';

/** The absolute paths of variables files by group or host, in ascending precedence. */
export interface VarsFiles {
  readonly byGroup: ReadonlyMap<string, readonly string[]>;
  readonly byHost: ReadonlyMap<string, readonly string[]>;
  /** Files and folders in `group_vars` and `host_vars` that belong to no group or host. */
  readonly unread: readonly UnreadFile[];
}

interface UnreadFile {
  readonly path: string;
  readonly of: 'group' | 'host';
  /** The name of the group or host that would use it. */
  readonly name: string;
}

export function findVarsFiles(
  folders: readonly VarsFolder[],
  { groups, hosts }: Pick<AnsibleInventory, 'groups' | 'hosts'>,
): VarsFiles {
  const owners = { group: new Set(groups.keys()), host: new Set(hosts) };
  const files = { group: new Map<string, string[]>(), host: new Map<string, string[]>() };
  const unread: UnreadFile[] = [];
  for (const folder of folders) {
    const of = folder.kind === 'group_vars' ? 'group' : 'host';
    for (const entry of folder.entries) {
      const name = folder.findOwner(entry);
      const readers = [...new Set([entry, name])].filter(
        (owner) => owners[of].has(owner) && folder.findEntry(owner) === entry,
      );
      for (const owner of readers)
        pushAll(
          memo(files[of], owner, () => []),
          folder.findFiles(owner),
        );
      if (readers.length === 0) unread.push({ path: join(folder.path, entry), of, name });
    }
  }
  return {
    byGroup: files.group,
    byHost: files.host,
    unread: (['group', 'host'] as const).flatMap((of) => unread.filter((file) => file.of === of)),
  };
}

/** The files that belong to the sources, and the files in inventory folders that Ansible ignores. */
export interface SourceFiles {
  readonly read: readonly string[];
  readonly skipped: readonly string[];
}

export function findSourceFiles(
  system: System,
  sources: readonly string[],
  settings: IgnoredNames,
): SourceFiles {
  const skipped: string[] = [];
  const paths = sources.map((source) => resolve(system.cwd, source));
  const read = listSourceFiles(system, paths, settings, (path) => {
    if (mayHoldHosts(basename(path))) skipped.push(path);
  }).filter((path) => system.kindOf(path) !== undefined);
  const readPaths = new Set(read);
  return { read, skipped: skipped.filter((path) => !readPaths.has(path)) };
}

/** Excludes version control, editor and documentation files, which are never inventories. */
function mayHoldHosts(name: string): boolean {
  return !/^\.(?:git|hg|svn|keep|placeholder|DS_Store|editorconfig|yamllint|ansible-lint|vscode|idea)|\.(?:md|rst|txt|pyc|pyo|swp|rpm|state\.json)$/.test(
    name,
  );
}

/** The files that are fully encrypted. */
export function vaultedFiles(system: System, paths: Iterable<string>): readonly string[] {
  return [...new Set(paths)].filter((path) => {
    const read = system.readFile(path);
    return (
      'bytes' in read && isVaultText(decodeLeniently(read.bytes.subarray(0, vaultHeader.length)))
    );
  });
}

/** Lists the files that any group or host would read from these folders. */
export function allVarsFiles(folders: readonly VarsFolder[]): readonly string[] {
  return folders.flatMap((folder) => folder.entries.flatMap((entry) => folder.findFiles(entry)));
}
