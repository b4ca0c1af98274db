/** Reads the files of a `group_vars` or `host_vars` folder as Ansible does, by group or host. */
import { basename, extname, join } from 'node:path';
import { readSource } from '../load/read-source.js';
import type { Node } from '../syntax/node.js';
import { parseDocument } from '../syntax/read/parse.js';
import { displayName } from '../source/display-name.js';
import type { System } from '../platform/system.js';
import { positionAt } from '../source/position.js';

/** A variable in a file. */
export interface VarsEntry {
  readonly name: string;
  readonly value: Node;
  /** Absolute path of the file. */
  readonly file: string;
  /** The position for messages, as `file:line`. */
  readonly position: string;
}

export interface VarsFolder {
  /** The variables of each group or host, from the file or folder with its name. */
  readonly owners: ReadonlyMap<string, readonly VarsEntry[]>;
  /** One message for each file or folder that cannot be read. */
  readonly unreadable: readonly string[];
}

/** Empty if the folder does not exist. */
export function readVarsFolder(system: System, folder: string): VarsFolder {
  const owners = new Map<string, readonly VarsEntry[]>();
  const unreadable: string[] = [];
  for (const name of namesIn(system, folder, unreadable)) {
    const path = join(folder, name);
    const isFolder = system.kindOf(path) === 'folder';
    if (name.startsWith('.') || name.endsWith('~') || !(isFolder || isVarsFile(name))) continue;
    const owner = isFolder ? name : basename(name, extname(name));
    const files = isFolder ? filesBelow(system, path, unreadable) : [path];
    owners.set(owner, [
      ...(owners.get(owner) ?? []),
      ...files.flatMap((file) => variablesIn(system, file, unreadable)),
    ]);
  }
  return { owners, unreadable };
}

function namesIn(system: System, folder: string, unreadable: string[]): readonly string[] {
  const names = system.listFolder(folder);
  if (names === undefined && system.kindOf(folder) === 'folder')
    unreadable.push(`\`${displayName(system.cwd, folder)}\` cannot be listed: permission denied`);
  return names ?? [];
}

function isVarsFile(name: string): boolean {
  return ['', '.yml', '.yaml', '.json'].includes(extname(name));
}

function filesBelow(
  system: System,
  folder: string,
  unreadable: string[],
  depth = 10,
): readonly string[] {
  return namesIn(system, folder, unreadable).flatMap((name) => {
    const path = join(folder, name);
    if (name.startsWith('.') || name.endsWith('~')) return [];
    if (system.kindOf(path) === 'folder')
      return depth === 0 ? [] : filesBelow(system, path, unreadable, depth - 1);
    return isVarsFile(name) ? [path] : [];
  });
}

/**
 * Reads the top-level variables of a file. Encrypted or invalid files yield none and are left to
 * Ansible.
 */
function variablesIn(system: System, path: string, unreadable: string[]): readonly VarsEntry[] {
  const { value: source, diagnostics } = readSource(system, path);
  for (const { code, message } of diagnostics)
    if (code === 'load/unreadable') unreadable.push(message);
  const root = source && parseDocument(source).value.root;
  if (root?.kind !== 'map') return [];
  return root.entries.map((entry) => ({
    name: entry.key,
    value: entry.value,
    file: path,
    position: `${displayName(system.cwd, path)}:${positionAt(entry.source, entry.start).line}`,
  }));
}
