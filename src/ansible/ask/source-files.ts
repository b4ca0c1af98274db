/**
 * Applies Ansible's path rules to find the files around the sources: group and host variables, the
 * contents of inventory folders, and skipped or unused files. Looks only at each file's name and
 * first bytes, not at its variables.
 */
import { join, resolve } from 'node:path';
import { regexMatcher } from '../../inventory/expr/expressions.js';
import type { System } from '../../base/platform/system.js';
import { decodeLeniently } from '../../base/source/decode.js';
import type { AnsibleInventory } from './ansible-document.js';
import type { AnsibleSettings } from './settings.js';
import { pushAll } from '../../base/data/arrays.js';
import { memo } from '../../base/data/memo.js';
import type { VarsFolder } from '../vars-files/vars-folder.js';
import { isVaultText, vaultHeader } from '../../base/secrecy/vault-text.js';

/** The absolute paths of variables files by group or host, in ascending precedence. */
export interface VarsFiles {
  readonly byGroup: ReadonlyMap<string, readonly string[]>;
  readonly byHost: ReadonlyMap<string, readonly string[]>;
  /** Files and folders in `group_vars` and `host_vars` that belong to no group or host. */
  readonly unread: readonly UnreadFile[];
}

export interface UnreadFile {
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

export type IgnoredNames = Pick<AnsibleSettings, 'ignoredEnds' | 'ignoredPatterns'>;

/** What every version ignores by default. For use while Ansible has not been asked. */
export const defaultIgnoredNames: IgnoredNames = {
  ignoredEnds: '~ .pyc .pyo .swp .bak .rpm .md .txt .rst .orig .cfg .retry'.split(' '),
  ignoredPatterns: [],
};

export function findSourceFiles(
  system: System,
  sources: readonly string[],
  settings: IgnoredNames,
): SourceFiles {
  const [read, skipped]: [string[], string[]] = [[], []];
  const visit = (path: string): void => {
    const kind = system.kindOf(path);
    if (kind !== 'folder') {
      if (kind !== undefined) read.push(path);
      return;
    }
    for (const entry of system.listFolder(path) ?? []) {
      const inner = join(path, entry);
      if (/^(?:host_vars|group_vars|vars_plugins)$/.test(entry)) continue;
      if (!isIgnored(entry, settings)) visit(inner);
      else if (mayHoldHosts(entry)) skipped.push(inner);
    }
  };
  for (const source of sources) visit(resolve(system.cwd, source));
  const readPaths = new Set(read);
  return { read, skipped: skipped.filter((path) => !readPaths.has(path)) };
}

function isIgnored(name: string, { ignoredEnds, ignoredPatterns }: IgnoredNames): boolean {
  return (
    name.startsWith('.') ||
    ignoredEnds.some((end) => name.endsWith(end)) ||
    ignoredPatterns.some((pattern) => isFoundIn(name, pattern))
  );
}

/**
 * Whether a pattern from the user's configuration matches. Invalid patterns and patterns that take
 * too long match nothing.
 */
function isFoundIn(name: string, pattern: string): boolean {
  const matcher = regexMatcher(pattern, 'search');
  return typeof matcher === 'function' && matcher(name) === true;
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
