/** Scratch folders for tests. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

let temporaryRoot: string | undefined;
let counter = 0;

/** A new empty folder, outside the checkout, removed when the process ends; its path has no links. */
export function temporaryFolder(name = 'folder'): string {
  if (temporaryRoot === undefined) {
    const root = realpathSync(mkdtempSync(join(tmpdir(), 'inventory-script-test-')));
    temporaryRoot = root;
    process.on('exit', () => {
      removeTree(root);
    });
  }
  counter += 1;
  const folder = join(temporaryRoot, `${name}-${counter}`);
  mkdirSync(folder);
  return folder;
}

/** Starts again if a program that is about to exit adds a file; `maxRetries` would not see it. */
function removeTree(root: string, retriesLeft = 5): void {
  try {
    rmSync(root, { recursive: true, force: true });
  } catch (error) {
    if (retriesLeft === 0 || (error as NodeJS.ErrnoException).code !== 'ENOTEMPTY') throw error;
    removeTree(root, retriesLeft - 1);
  }
}
