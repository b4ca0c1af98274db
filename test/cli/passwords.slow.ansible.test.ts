/** Which vault passwords of Ansible's settings the commands use, and what they say about the others. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { overlay } from '../../src/base/platform/system.js';
import { encrypt } from '../../src/formats/vault/cipher.js';
import { runCommandLine } from '../support/command-line.js';
import { importServers } from '../support/import.js';
import { testRepository } from '../support/repository.js';

const [server] = await importServers(1);

const vault = (text: string): string =>
  encrypt(text, { label: 'default', bytes: Buffer.from('example') });

const inventories = {
  ordinary: (hosts: readonly string[]) => hosts.join('\n'),
  typed: (hosts: readonly string[]) =>
    `plugin: inventory-script\nhosts: [${hosts.map((host) => `{name: ${host}}`).join()}]`,
};

/** Runs a command after an edit that adds a host, and a name to each of two encrypted files, and changes a value that a task reads. */
async function run(
  kind: keyof typeof inventories,
  passwordFile: string,
  line: string,
): Promise<string> {
  const name = kind === 'typed' ? 'inventory.yaml' : 'hosts';
  const { root, write } = testRepository({
    'ansible.cfg': `[defaults]\ninventory = ${name}\nvault_password_file = ${passwordFile}\n`,
    'pass.txt': 'example\n',
    'pass.sh': '#!/bin/sh\necho example\n',
    [name]: inventories[kind](['web1']),
    'group_vars/all/vault.yml': vault('first: a'),
    'secrets.yml': vault('second: b'),
    'site.yml': '- {hosts: all, vars_files: [secrets.yml], tasks: [command: "run {{ second }}"]}',
  });
  chmodSync(join(root, 'pass.sh'), 0o755);
  write({
    [name]: inventories[kind](['web1', 'web2']),
    'group_vars/all/vault.yml': vault('{first: a, of_group: c}'),
    'secrets.yml': vault('{second: d, of_play: d}'),
  });
  const real = server.systemIn(root);
  const system = overlay(real, { env: { ...real.env, ANSIBLE_CONFIG: join(root, 'ansible.cfg') } });
  const { stdout, stderr } = await runCommandLine(system, line.split(' '));
  return stdout + stderr;
}

const forOrdinary =
  'the vault password that `ansible.cfg` names is ignored for an ordinary inventory';

describe('a vault password in ansible.cfg', () => {
  const ignoring = [
    ['ordinary', 'pass.txt', 'diff', forOrdinary],
    ['ordinary', 'pass.txt', 'diff --tasks', forOrdinary],
    ['ordinary', 'pass.txt', 'explain web1 --playbook site.yml', forOrdinary],
    ['ordinary', 'pass.txt', 'explain web1 first', forOrdinary],
    ['ordinary', 'pass.txt', 'hosts --json --playbook site.yml', forOrdinary],
    ['typed', 'pass.sh', 'diff', 'is ignored, because it comes from a program'],
    ['ordinary', 'pass.txt', 'tasks web1', forOrdinary],
    ['ordinary', 'pass.txt', 'render web1', forOrdinary],
    ['typed', 'pass.txt', 'lint', 'is ignored by this command'],
  ] as const;
  for (const [kind, file, line, reason] of ignoring)
    it(`is ignored by ${line}, with ${file} and the ${kind} inventory`, async () => {
      expect(await run(kind, file, line))
        .to.include(reason)
        .and.not.match(/of_group|of_play|second changed/);
    });

  const using = [
    ['typed', 'pass.txt', 'diff --all-playbooks'],
    ['ordinary', 'missing.txt', 'diff --all-playbooks --vault-password-file pass.txt'],
  ] as const;
  for (const [kind, file, line] of using)
    it(`leaves nothing unread in ${line}, with ${file} and the ${kind} inventory`, async () => {
      const output = await run(kind, file, line);
      expect(output)
        .to.include('of_group')
        .and.include('from second')
        .and.not.match(/encrypted|ignored/);
    });
});
