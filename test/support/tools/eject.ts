/** Runs `eject` with a real Ansible, and asks a play what it sees of an inventory. */
import { expect } from 'chai';
import {
  chmodSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import type { System } from '../../../src/base/platform/system.js';
import { temporaryFolder, tool, type Ansible } from '../ansible.js';
import { runCommandLine, type CommandOutput } from '../command-line.js';
import { importServers } from '../import.js';

type Files = Readonly<Record<string, string>>;

export const shebang = '#!/usr/bin/env inventory-script\nplugin: inventory-script\n';

/** A new folder with these files. Those with a shebang are executable. */
export function projectWith(files: Files): string {
  const folder = temporaryFolder('eject');
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text);
    if (text.startsWith('#!')) chmodSync(join(folder, name), 0o755);
  }
  return folder;
}

/** Ejects to the folder `plain`. */
export function ejectIn(system: System, ...args: readonly string[]): Promise<CommandOutput> {
  return runCommandLine(system, ['eject', '--output', 'plain', ...args], tool);
}

/** The texts of all files below a folder, by their relative paths. */
export function readTree(folder: string): Record<string, string> {
  const names = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort();
  return Object.fromEntries(
    names
      .filter((name) => statSync(join(folder, name)).isFile())
      .map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  );
}

/** The typed inventory is in `fleet`, and the playbooks are above it. */
export function fleet(inventory: string, others: Files = {}): Files {
  return { 'fleet/inventory.yaml': inventory, ...others };
}

/** Starts the newest Ansible. `ejected` expects files and returns them, and `refusal` expects none and returns the messages. */
export async function openEject() {
  const servers = await importServers();
  const server = servers.at(-1) ?? servers[0];

  async function eject(files: Files, ...args: string[]) {
    const cwd = projectWith(files);
    const system = 'ansible.cfg' in files ? server.realSystemIn(cwd) : server.systemIn(cwd);
    const output = await ejectIn(system, 'fleet', ...args);
    const folder = join(cwd, 'plain');
    return { ...output, cwd, written: existsSync(folder) ? readTree(folder) : undefined };
  }

  async function ejected(files: Files, ...args: string[]): Promise<Files> {
    const { exitCode, stderr, written = {} } = await eject(files, ...args);
    expect(exitCode, stderr).to.equal(0);
    return written;
  }

  async function refusal(files: Files, ...args: string[]): Promise<string> {
    const { exitCode, stderr, written } = await eject(files, ...args);
    expect({ exitCode, written }, stderr).to.deep.equal({ exitCode: 1, written: undefined });
    return stderr;
  }

  return { server, eject, ejected, refusal };
}

const play = `- hosts: localhost
  gather_facts: false
  tasks:
    - copy:
        dest: "{{ result }}"
        content: |
          {% for group in groups | sort %}
          group {{ group }} {{ groups[group] | join(' ') }}
          {% endfor %}
          {% for host in groups.all %}{% for name in hostvars[host] | sort if name is not match(ignored) %}
          host {{ host }} {{ name }} {{ hostvars[host][name] | to_json }}
          {% endfor %}{% endfor %}
      vars: {ansible_connection: local}
`;

/** What depends on the run or on the place of the inventory, and those of our variables that a project may not need. */
const ignored =
  '(inventory_(dir|file|tags|services)|ansible_inventory_sources|omit|groups|result|ignored)$';

export interface PlayOptions {
  readonly args?: readonly string[];
  /** The groups with grandchildren, whose order Ansible leaves to chance. */
  readonly unordered?: readonly string[];
}

/** One line for each group and for each variable of each host, with templates evaluated. Empty arguments for ssh count as none. */
export async function seenInPlay(
  ansible: Ansible,
  cwd: string,
  inventory: string,
  { args = [], unordered = [] }: PlayOptions = {},
): Promise<string[]> {
  const result = join(temporaryFolder('play'), 'result');
  writeFileSync(join(cwd, 'probe.yml'), play);
  const extra = JSON.stringify({ result, ignored });
  const words = ['-i', inventory, 'probe.yml', '-e', extra, ...args];
  const { code, stdout, stderr } = await ansible.run('ansible-playbook', words, { cwd });
  expect(code, stdout + stderr).to.equal(0);
  return readFileSync(result, 'utf8')
    .split('\n')
    .filter((line) => !line.endsWith(' ansible_ssh_common_args ""'))
    .map((line) => {
      const [kind, name = '', ...hosts] = line.split(' ');
      const isSorted = kind === 'group' && unordered.includes(name);
      return isSorted ? [kind, name, ...hosts.sort()].join(' ') : line;
    });
}
