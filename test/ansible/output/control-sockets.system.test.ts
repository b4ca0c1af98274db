/** The sockets that plays give to hosts behind a jump. Nothing connects: `ssh -G` only prints its settings. */
import { expect } from 'chai';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { findOpenSsh } from '../../../scripts/tools/openssh.mjs';
import { nodeSystem, overlay } from '../../../src/base/platform/system.js';
import {
  ansibleVersions,
  isAtLeast,
  temporaryFolder,
  type Ansible,
} from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { enabledPlugins, withCollection } from '../../support/plugin.js';
import { writeFiles } from '../../support/repository.js';
import { writeInventory } from '../../support/tool.js';
import { vaultText } from '../../support/vault.js';

const ssh = join(await findOpenSsh(), 'usr/bin/ssh');
const longUser = 'first.middle.lastname@department.example.org';

const hostsWith = (secretGate: string) => `
vars: {gate: gate.test}
host_defaults: {transport: {type: ssh, proxy_jump: "{{ gate }}"}}
hosts:
  - {name: web, transport: {host: ${'w'.repeat(60)}.test}}
  - {name: "bare[1:2]"}
  - {name: named, transport: {user: ${longUser}}}
  - {name: vault-gate, transport: {host: &secret !vault ${JSON.stringify(vaultText(secretGate, 'secret'))}}}
  - {name: hidden1, transport: {proxy_jump: {host: vault-gate}}}
  - {name: hidden2, vars: {secret-gate: *secret, route: "ann@{{ secret_gate }}"}, transport: {proxy_jump: "{{ route }}"}}
`;

/** Each play changes one part of a login. */
const changingPlays = `
- {hosts: "web,named", gather_facts: false, tasks: [{raw: x}]}
- {hosts: web, gather_facts: false, remote_user: ann, tasks: [{raw: x}]}
- hosts: web
  gather_facts: false
  tasks:
    - {raw: x, delegate_to: "{{ item }}", loop: [bare1, bare2]}
    - {raw: x, vars: {ansible_host: other.test}}
    - {raw: x, vars: {ansible_ssh_host: alias.test}}
    - {raw: x, vars: {ansible_port: 65022}}
    - {raw: x, vars: {ansible_ssh_common_args: -J second.test}}
    - {raw: x, vars: {ansible_ssh_common_args: "", ansible_ssh_extra_args: -J third.test}}
    - {raw: x, vars: {ansible_ssh_common_args: "", ansible_ssh_extra_args: -J fourth.test}}
- hosts: named
  gather_facts: false
  tasks: [{raw: x, vars: {ansible_ssh_user: bob}}]
`;

interface Call {
  /** Address, port, user and route. */
  readonly login: string;
  readonly user: string;
  readonly socket: string;
}

function createProject(): string {
  const folder = temporaryFolder();
  writeInventory(folder, hostsWith('one.test'));
  writeFiles(folder, { password: 'secret', 'changing.yml': changingPlays });
  const script = `#!/bin/sh\n'${ssh}' -G -F /dev/null "$@" | grep -E '^(hostname|port|user|proxy[a-z]*|controlpath) ' | paste -s >>calls\n`;
  writeFileSync(join(folder, 'ssh'), script, { mode: 0o755 });
  return folder;
}

async function listCalls(
  ansible: Ansible,
  folder: string,
  args: readonly string[],
  env: Readonly<Record<string, string>> = {},
): Promise<readonly Call[]> {
  writeFileSync(join(folder, 'calls'), '');
  const { code, stdout, stderr } = await ansible.run(
    'ansible-playbook',
    ['-i', 'inventory.yaml', '-f', '1', '--vault-password-file=password', ...args],
    { cwd: folder, env: { ...env, ANSIBLE_SSH_EXECUTABLE: join(folder, 'ssh') } },
  );
  expect(code, stdout + stderr).to.equal(0);
  return readFileSync(join(folder, 'calls'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => ({
      login: line.replace(/controlpath \S+/, ''),
      user: /\buser (\S+)/.exec(line)?.[1] ?? expect.fail(line),
      socket: basename(/controlpath (\S+)/.exec(line)?.[1] ?? expect.fail(line)),
    }));
}

function writePlay(folder: string, hosts: string, tasks = '{raw: x}'): string {
  writeFileSync(
    join(folder, 'play.yml'),
    `[{hosts: ${hosts}, gather_facts: false, tasks: [${tasks}]}]`,
  );
  return 'play.yml';
}

const plugin = { ...withCollection, ANSIBLE_INVENTORY_ENABLED: enabledPlugins[0] ?? '' };

for (const ansible of await ansibleVersions())
  describe(`the socket of a host behind a jump with a template, with ${ansible.label},`, () => {
    for (const [reader, env] of Object.entries({ script: {}, plugin }))
      it(`is short, and differs for each route, address, port and user, through the ${reader}`, async () => {
        const folder = createProject();
        const calls = [...(await listCalls(ansible, folder, ['changing.yml'], env))];
        const play = writePlay(folder, 'web');
        calls.push(
          ...(await listCalls(
            ansible,
            folder,
            [play, '-e', 'ansible_host=extra.test', '-u', 'eve'],
            env,
          )),
        );
        mkdirSync(join(folder, 'host_vars'));
        writeFileSync(join(folder, 'host_vars/web.yml'), 'ansible_ssh_common_args: -J file.test');
        calls.push(...(await listCalls(ansible, folder, [play], env)));
        expect(new Set(calls.map(({ login }) => login)).size).to.equal(14);
        expect(new Set(calls.map(({ socket }) => socket)).size).to.equal(14);
        // Linux allows 107 bytes, of which ssh needs 17 while it creates the socket.
        const room = 107 - 17 - '/.ansible/cp/'.length - 58;
        for (const { socket, user } of calls)
          expect(socket.length, socket).to.be.at.most(
            user === longUser ? room : room + user.length,
          );
      });

    it('does not depend on a secret route', async () => {
      const folder = createProject();
      const play = writePlay(folder, 'hidden*');
      const first = await listCalls(ansible, folder, [play]);
      writeInventory(folder, hostsWith('two.test'));
      const second = await listCalls(ansible, folder, [play]);
      expect(first.filter(({ login }) => login.includes('one.test'))).to.have.lengthOf(2);
      expect(second.filter(({ login }) => login.includes('two.test'))).to.have.lengthOf(2);
      expect(second.map(({ socket }) => socket)).to.deep.equal(first.map(({ socket }) => socket));
    });

    it('is the one that `get --evaluate` prints, and that a newer core resets', async () => {
      const folder = createProject();
      const reset = isAtLeast(ansible, 2, 19) ? ', {meta: reset_connection}' : '';
      const play = writePlay(folder, 'bare1', `{raw: x, loop: [1, 2]}${reset}`);
      const calls = await listCalls(ansible, folder, [play, '-u', 'ann']);
      const line = ['get', 'bare1', 'ansible_control_path', '--evaluate'];
      const { stdout } = await runCommandLine(overlay(nodeSystem, { cwd: folder }), line);
      const socket = basename(stdout.trim()).replace('%%p', '22').replace('%%r', 'ann');
      // A reset first checks the connection, and then stops it.
      expect(calls.map((call) => call.socket)).to.deep.equal(
        Array.from({ length: reset ? 4 : 2 }, () => socket),
      );
    });
  });
