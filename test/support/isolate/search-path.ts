/** The PATH of the tests: the user's, without Ansible and without an installed release of this program. */
import { readdirSync, symlinkSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { foldersOnPath } from '../../../scripts/tools/on-path.mjs';
import { temporaryFolder } from '../temporary-folder.js';

export function isHiddenProgram(name: string): boolean {
  return /^(?:ansible|inventory-script)(?:$|-)/.test(name);
}

/** Its `node` is the one that runs the tests. */
export function createSearchPath(): string {
  const first = temporaryFolder('node');
  symlinkSync(process.execPath, join(first, 'node'));
  return [first, ...foldersOnPath().map(withoutHiddenPrograms)].join(delimiter);
}

/** The folder itself, or a new one with links to its other programs. */
function withoutHiddenPrograms(folder: string): string {
  const names = listPrograms(folder);
  if (!names.some(isHiddenProgram)) return folder;
  const links = temporaryFolder('bin');
  for (const name of names)
    if (!isHiddenProgram(name)) symlinkSync(join(folder, name), join(links, name));
  return links;
}

function listPrograms(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
