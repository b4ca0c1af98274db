/** An inventory with host sources in a real folder, with its own cache, for commands that run in this process. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { nodeSystem, overlay, type System } from '../../../src/base/platform/system.js';
import { temporaryFolder } from '../ansible.js';
import { runCommandLine, type CommandOutput } from '../command-line.js';

export interface Fleet {
  readonly folder: string;
  readonly cache: string;
  readonly env: Record<string, string | undefined>;
  /** Runs a command line whose words contain no blanks. */
  run(line: string): Promise<CommandOutput>;
}

export function createFleet(inventory: string, changes: Partial<System> = {}): Fleet {
  const folder = temporaryFolder('fleet');
  const cache = join(temporaryFolder('home'), 'cache');
  const env = { INVENTORY_SCRIPT_CACHE_DIR: cache };
  const system = overlay(overlay(nodeSystem, { cwd: folder, env }), changes);
  writeFileSync(join(folder, 'inventory.yaml'), inventory);
  return { folder, cache, env, run: (line) => runCommandLine(system, line.split(' ')) };
}

/** The names of the hosts in the output of `--list`, which must have succeeded. */
export function listedHosts({ exitCode, stdout, stderr }: CommandOutput): string[] {
  if (exitCode !== 0) throw new Error(stderr);
  const list = JSON.parse(stdout) as { _meta: { hostvars: object } };
  return Object.keys(list._meta.hostvars);
}
