/** The folders that the tests open in VS Code. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions } from '../../../../test/support/ansible.js';
import { projectRoot } from './launch.js';

/**
 * The ordinary project, with Ansible in its `.venv`. The Ansible and the Git on the `PATH` only
 * create the file `started` beside it.
 */
export async function createShop(folder: string): Promise<void> {
  cpSync(new URL('../fixtures/shop', import.meta.url), folder, { recursive: true });
  const home = dirname(folder);
  const ansible = (await ansibleVersions()).at(-1) ?? expect.fail('no Ansible');
  for (const name of ['.venv', '.vscode', '.git', '../bin']) mkdirSync(join(folder, name));
  symlinkSync(ansible.programs, join(folder, '.venv/bin'));
  writeFileSync(
    join(folder, '.vscode/settings.json'),
    '{"inventoryScript.ansiblePath": ".venv/bin"}',
  );
  for (const name of ['ansible-inventory', 'git'])
    writeFileSync(join(home, 'bin', name), `#!/bin/sh\ntouch '${home}/started'\nexit 1\n`, {
      mode: 0o755,
    });
}

/**
 * A Git repository with the fixture, and a program in its `node_modules` that writes its command to
 * the file `started`.
 */
export function createFleet(folder: string): void {
  cpSync(new URL('../fixtures/fleet', import.meta.url), folder, { recursive: true });
  const identity = ['-c', 'user.name=Test', '-c', 'user.email=test@example.org'];
  for (const words of [['init'], ['add', '.'], ['commit', '-m', 'Add the fleet']])
    execFileSync('git', [...identity, ...words], {
      cwd: folder,
      env: { PATH: process.env.PATH },
      stdio: 'pipe',
    });
  const program = join(folder, 'node_modules/inventory-script/bin/inventory-script');
  mkdirSync(dirname(program), { recursive: true });
  writeFileSync(
    program,
    `require('fs').writeFileSync(${JSON.stringify(join(folder, 'started'))}, process.argv[2]);
    require(${JSON.stringify(join(projectRoot, 'bin/inventory-script'))});`,
  );
}
