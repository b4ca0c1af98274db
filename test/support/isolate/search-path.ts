/** The PATH of the tests: the user's, without Ansible and without an installed release of this program. */
import { chmodSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { foldersOnPath, programOnPath } from '../../../scripts/tools/on-path.mjs';
import { temporaryFolder } from '../temporary-folder.js';

export function isHiddenProgram(name: string): boolean {
  return /^(?:ansible|inventory-script)(?:$|-)/.test(name);
}

/** Its `node` is the one that runs the tests, and its `git` ignores `/etc` in any environment. */
export function createSearchPath(): string {
  const first = temporaryFolder('first');
  symlinkSync(process.execPath, join(first, 'node'));
  const git = programOnPath('git');
  if (git !== undefined) {
    const script = `#!/bin/sh\nGIT_CONFIG_NOSYSTEM=1 GIT_ATTR_NOSYSTEM=1 exec '${git}' "$@"\n`;
    writeFileSync(join(first, 'git'), script, { mode: 0o755 });
  }
  return [first, ...foldersOnPath().map(withoutHiddenPrograms)].join(delimiter);
}

/** The folder itself, or a new one with links to its other programs. */
function withoutHiddenPrograms(folder: string): string {
  const names = listPrograms(folder);
  if (!names.some(isHiddenProgram)) return folder;
  const links = publicFolder();
  for (const name of names)
    if (!isHiddenProgram(name)) symlinkSync(join(folder, name), join(links, name));
  return links;
}

/** apt runs its helpers as another user, who must find them too. */
function publicFolder(): string {
  const folder = mkdtempSync(join(tmpdir(), 'inventory-script-bin-'));
  chmodSync(folder, 0o755);
  process.on('exit', () => {
    rmSync(folder, { recursive: true, force: true });
  });
  return folder;
}

function listPrograms(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
