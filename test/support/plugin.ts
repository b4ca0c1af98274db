/** Lets a real Ansible read inventories through the inventory plugin. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { nodeSystem, overlay } from '../../src/base/platform/system.js';
import { installCollection } from '../../src/ansible/plugin-setup/install-collection.js';
import { collectionFolder } from '../../src/ansible/plugin-setup/locations.js';
import { pluginName } from '../../src/base/text/collection-names.js';
import { projectRoot, quietly, temporaryFolder, type Ansible } from './ansible.js';
import { runCommandLine, type CommandOutput } from './command-line.js';

export interface ReadRequest {
  readonly sources: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** By the names of `ansible.constants`. */
  readonly settings?: Readonly<Record<string, unknown>>;
}

/** What `read-inventories.py` reports. */
export interface ReadInventory {
  readonly groups: readonly { readonly name: string }[];
  readonly hosts: readonly {
    readonly name: string;
    readonly variables: readonly (readonly [string, unknown])[];
  }[];
  /** Standard error, on one line. */
  readonly messages: string;
}

const collections = temporaryFolder('collections');
const installed = await installCollection(nodeSystem, collectionFolder(collections));
if (!installed.ok) throw new Error(installed.error);

/** The environment in which Ansible finds the collection. */
export const withCollection = { ANSIBLE_COLLECTIONS_PATH: collections };

export const enabledPlugins = [pluginName, 'host_list', 'script', 'auto', 'yaml', 'ini', 'toml'];

export const pluginConfig = `plugin: ${pluginName}\n`;

/** Reads all requests in one process. */
export async function readInventories(
  ansible: Ansible,
  requests: readonly ReadRequest[],
): Promise<readonly ReadInventory[]> {
  const script = join(projectRoot, 'test', 'support', 'read-inventories.py');
  const options = { env: withCollection, input: JSON.stringify(requests) };
  return JSON.parse(await quietly(ansible, 'python', [script], options)) as ReadInventory[];
}

/** A new folder with these files. Those whose name ends in `*` are executable. */
export function writeFolder(files: Readonly<Record<string, string>>): string {
  const folder = temporaryFolder('plugin');
  for (const [name, text] of Object.entries(files)) {
    const path = join(folder, name.replace(/\*$/, ''));
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text, { mode: name.endsWith('*') ? 0o755 : 0o644 });
  }
  return folder;
}

/** Runs a command line in this process, with the folder `home` in `cwd` as the home folder. */
export function runIn(cwd: string, line: string, env = {}): Promise<CommandOutput> {
  const system = overlay(nodeSystem, { cwd, env: { HOME: join(cwd, 'home'), ...env } });
  return runCommandLine(system, line.split(' '));
}
