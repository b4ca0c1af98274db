/** Faster reads for a search through thousands of files: no stamps, and one system call for a folder. */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { maxFileBytes, type System } from './system.js';
import { isUndecodable } from './undecodable.js';

interface FolderEntry {
  readonly name: string;
  /** Undefined for a link or a special file. */
  readonly kind: 'file' | 'folder' | undefined;
}

interface FileScanner {
  list(folder: string): readonly FolderEntry[] | undefined;
  /** Only for what `list` calls a file. Undefined unless it can be read, is within the size limit, and is valid UTF-8. */
  readText(path: string): string | undefined;
}

/** Undefined unless the system shows the disk as it is, and records nothing. */
export function openScanner(system: System): FileScanner | undefined {
  if (!('listsDisk' in Reflect.get(system, 'listFolder'))) return undefined;
  return {
    list(folder) {
      try {
        const entries = readdirSync(folder, { withFileTypes: true }).map((entry): FolderEntry => {
          if (entry.isFile()) return { name: entry.name, kind: 'file' };
          return { name: entry.name, kind: entry.isDirectory() ? 'folder' : undefined };
        });
        return entries.some(({ name }) => isUndecodable(name)) ? undefined : entries;
      } catch {
        return undefined;
      }
    },
    readText(path) {
      try {
        if (statSync(path).size > maxFileBytes) return undefined;
        const text = readFileSync(path, 'utf8');
        return isUndecodable(text) || /^[\ufeff\0]/.test(text) ? undefined : text;
      } catch {
        return undefined;
      }
    },
  };
}
