/**
 * Applies Ansible's path rules to find the files around the sources: group and host variables, the
 * contents of inventory folders, and skipped or unused files. Looks only at each file's name and
 * first bytes, not at its variables.
 */
import { dirname, extname, join, resolve } from 'node:path';
import { regexMatcher } from '../expr/expressions.js';
import type { System } from '../platform/system.js';
import { decodeLeniently } from '../source/decode.js';
import type { AnsibleInventory } from './ansible-document.js';
import type { AnsibleSettings } from './ansible/settings.js';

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

/**
 * Returns the folders that may contain `group_vars` and `host_vars`: first the source folders, then
 * the playbook folder.
 */
export function varsFolders(
  system: System,
  sources: readonly string[],
  playbookDir: string | undefined,
): readonly string[] {
  const folders = sources.flatMap((source) => {
    const path = resolve(system.cwd, source);
    const kind = system.kindOf(path);
    if (kind === undefined && source.includes(',')) return [];
    return [kind === 'folder' ? path : dirname(path)];
  });
  return [...new Set([...folders, resolve(system.cwd, playbookDir ?? '.')])];
}

export function findVarsFiles(
  system: System,
  folders: readonly string[],
  { groups, hosts }: Pick<AnsibleInventory, 'groups' | 'hosts'>,
  settings: AnsibleSettings,
): VarsFiles {
  const unread: UnreadFile[] = [];
  const find = (
    of: UnreadFile['of'],
    names: ReadonlySet<string>,
  ): ReadonlyMap<string, readonly string[]> => {
    const filesByName = new Map<string, string[]>();
    for (const folder of folders.map((folder) => join(folder, `${of}_vars`))) {
      const entries = system.listFolder(folder);
      if (entries === undefined) continue;
      const entryNames = new Set(entries);
      const read = new Set<string>();
      for (const name of namesIn(entries, names, settings)) {
        const entry = entryOf(name, entryNames, settings);
        if (entry === undefined) continue;
        read.add(entry);
        filesByName.set(name, [
          ...(filesByName.get(name) ?? []),
          ...filesAt(system, join(folder, entry), settings),
        ]);
      }
      for (const entry of entries)
        if (!read.has(entry) && !entry.startsWith('.'))
          unread.push({ path: join(folder, entry), of, name: nameOf(entry, settings) });
    }
    return filesByName;
  };
  return {
    byGroup: find('group', new Set(groups.keys())),
    byHost: find('host', new Set(hosts)),
    unread,
  };
}

/** Returns the names that have a matching directory entry, so that only these are looked up. */
function namesIn(
  entries: readonly string[],
  names: ReadonlySet<string>,
  settings: AnsibleSettings,
): readonly string[] {
  return [...new Set(entries.flatMap((entry) => [entry, nameOf(entry, settings)]))].filter((name) =>
    names.has(name),
  );
}

function nameOf(entry: string, { varsExtensions }: AnsibleSettings): string {
  const end = varsExtensions.find(
    (extension) => entry.endsWith(extension) && entry.length > extension.length,
  );
  return end === undefined ? entry : entry.slice(0, -end.length);
}

/**
 * Returns the first existing entry among `name`, `name.yml` and so on. Ansible ignores the rest.
 */
function entryOf(
  name: string,
  entries: ReadonlySet<string>,
  { varsExtensions }: AnsibleSettings,
): string | undefined {
  return ['', ...varsExtensions].map((end) => name + end).find((entry) => entries.has(entry));
}

function filesAt(system: System, path: string, settings: AnsibleSettings): readonly string[] {
  if (system.kindOf(path) !== 'folder') return [path];
  return (system.listFolder(path) ?? []).flatMap((entry) => {
    if (entry.startsWith('.') || entry.endsWith('~')) return [];
    const inner = join(path, entry);
    const end = extname(entry);
    if (system.kindOf(inner) === 'folder')
      return end === '' ? filesAt(system, inner, settings) : [];
    return end === '' || settings.varsExtensions.includes(end) ? [inner] : [];
  });
}

/** The files that belong to the sources, and the files in inventory folders that Ansible ignores. */
export interface SourceFiles {
  readonly read: readonly string[];
  readonly skipped: readonly string[];
}

export function findSourceFiles(
  system: System,
  sources: readonly string[],
  settings: AnsibleSettings,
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

function isIgnored(name: string, { ignoredEnds, ignoredPatterns }: AnsibleSettings): boolean {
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

const vaultMark = '$ANSIBLE_VAULT;';

/** The files that are fully encrypted. */
export function vaultedFiles(system: System, paths: Iterable<string>): readonly string[] {
  return [...new Set(paths)].filter((path) => {
    const read = system.readFile(path);
    return (
      'bytes' in read && decodeLeniently(read.bytes.subarray(0, vaultMark.length)) === vaultMark
    );
  });
}

/**
 * Lists every file under `group_vars` and `host_vars` in these folders, whether or not Ansible
 * reads it.
 */
export function allVarsFiles(system: System, folders: readonly string[]): readonly string[] {
  const filesBelow = (path: string): readonly string[] =>
    system.kindOf(path) === 'folder'
      ? (system.listFolder(path) ?? []).flatMap((entry) => filesBelow(join(path, entry)))
      : [path];
  return folders.flatMap((folder) =>
    ['group_vars', 'host_vars']
      .map((name) => join(folder, name))
      .filter((path) => system.kindOf(path) === 'folder')
      .flatMap(filesBelow),
  );
}
