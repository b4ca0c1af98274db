/** Runs `import` in the process of the tests, with the real Ansible behind a server. */
import { cpSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import type { System } from '../../src/base/platform/system.js';
import { startAnsible, type AnsibleServer } from './ansible-server.js';
import { ansibleVersions, temporaryFolder, tool, type Ansible } from './ansible.js';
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

/** Starts this core for the enclosing suite, and returns a function that runs `import`. A folder with `ansible.cfg` gets the real programs. */
export function useImport(ansible: Ansible): (cwd: string, line: string) => Promise<CommandOutput> {
  let server: AnsibleServer;
  before(async () => {
    server = await startAnsible(ansible);
  });
  after(() => {
    server.stop();
  });
  return (cwd, line) =>
    importIn(
      existsSync(join(cwd, 'ansible.cfg')) ? server.realSystemIn(cwd) : server.systemIn(cwd),
      ...line.split(' '),
    );
}

/** A temporary folder with the sources of a fixture. */
export function copyOfSources(fixture: string): string {
  const folder = temporaryFolder('import');
  cpSync(join(fixtureFolder('import', fixture), 'source'), folder, { recursive: true });
  return folder;
}
