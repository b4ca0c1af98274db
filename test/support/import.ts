/** Runs `import` in the process of the tests, with the real Ansible behind a server. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { System } from '../../src/base/platform/system.js';
import { startAnsible, type AnsibleServer } from './ansible-server.js';
import { ansibleVersions, temporaryFolder, tool } from './ansible.js';
import { runCommandLine, type CommandOutput } from './command-line.js';
import { fixtureFolder } from './golden.js';

/** Servers of the first `count` cores, the oldest first. They stop after the tests of the calling file. */
export async function importServers(count?: number): Promise<[AnsibleServer, ...AnsibleServer[]]> {
  const versions = (await ansibleVersions()).slice(0, count);
  const [oldest, ...newer] = await Promise.all(versions.map(startAnsible));
  if (oldest === undefined) throw new Error('no Ansible');
  after(() => {
    for (const server of [oldest, ...newer]) server.stop();
  });
  return [oldest, ...newer];
}

/** Runs `import` with these arguments. */
export function importIn(system: System, ...args: readonly string[]): Promise<CommandOutput> {
  return runCommandLine(system, ['import', ...args], tool);
}

/** A temporary folder with the sources of a fixture. */
export function copyOfSources(fixture: string): string {
  const folder = temporaryFolder('import');
  cpSync(join(fixtureFolder('import', fixture), 'source'), folder, { recursive: true });
  return folder;
}
