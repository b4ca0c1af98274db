/**
 * Checks the jump host arguments that ssh and its shells receive. Real Ansible starts a fake `ssh`
 * that records its arguments and passes `-J` and `ProxyCommand` to a shell, as OpenSSH does.
 */
import { expect } from 'chai';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { ansibleVersions, temporaryFolder, toolPath } from '../../support/ansible.js';
import { writeInventory } from '../../support/tool.js';

const fakeSSH = `#!/usr/bin/env python3
import json, os, subprocess, sys
arguments = sys.argv[1:]
with open(os.environ['SSH_LOG'], 'a') as log:
    log.write(json.dumps(arguments) + '\\n')
host = arguments[arguments.index('--') + 1] if '--' in arguments else 'target'
for at, argument in enumerate(arguments):
    if argument.startswith('ProxyCommand='):
        command = argument[13:].replace('%%', '\\0').replace('%h', host).replace('%p', '22').replace('\\0', '%')
        subprocess.run(command, shell=True)
    if argument == '-J':
        subprocess.run('true ' + arguments[at + 1], shell=True)
sys.exit(255)
`;

const up = String.raw`
hosts: []
exports:
  user: {type: string, value: "$(touch RAN)\"'\\ 5%h; touch RAN; {{ 'x' }}"}
  account: {type: string, value: "$(touch${'$'}{IFS}RAN)"}
  key: {type: string, value: "/keys/\"; touch RAN; '$(touch RAN)"}
`;
const web = `
upstreams: {up: {source: ../up}}
hosts:
  - {name: first, vars: {ansible_host: 192.0.2.1, ansible_user: "\${up.user}"}}
  - {name: second, transport: {type: ssh, host: 192.0.2.2, identity_file: "\${up.key}", proxy_jump: {host: first}}}
  - {name: plain, transport: {type: ssh, host: 192.0.2.3, user: "\${up.account}"}}
  - {name: behind-second, transport: {type: ssh, host: 192.0.2.4, proxy_jump: {host: second}}}
  - {name: behind-plain, transport: {type: ssh, host: 192.0.2.5, proxy_jump: {host: plain}}}
`;
const user = `$(touch RAN)"'\\ 5%h; touch RAN; {{ 'x' }}`;
const key = `/keys/"; touch RAN; '$(touch RAN)`;

for (const ansible of await ansibleVersions()) {
  describe(`${ansible.label} with jump hosts`, () => {
    it('passes upstream strings to ssh unchanged, and no shell interprets them', async () => {
      const folder = temporaryFolder();
      for (const name of ['up', 'web', 'bin']) mkdirSync(join(folder, name));
      writeFileSync(join(folder, 'bin', 'ssh'), fakeSSH, { mode: 0o755 });
      writeInventory(join(folder, 'up'), up);
      const inventory = writeInventory(join(folder, 'web'), web);
      /** Returns the arguments of the nested `ssh` calls, last hop first. */
      const calls = async (host: string): Promise<string[][]> => {
        const log = join(folder, `${host}.log`);
        const { stdout } = await ansible.run(
          'ansible',
          ['-i', inventory, host, '-m', 'ansible.builtin.raw', '-a', 'true'],
          {
            cwd: folder,
            env: { SSH_LOG: log, PATH: [join(folder, 'bin'), toolPath()].join(delimiter) },
          },
        );
        expect(stdout).to.include('UNREACHABLE');
        return readFileSync(log, 'utf8')
          .trimEnd()
          .split('\n')
          .map((line) => JSON.parse(line) as string[])
          .filter((words) => words.includes('-W'));
      };
      const [second, first] = await calls('behind-second');
      expect(second?.slice(0, 2)).to.deep.equal(['-i', key]);
      expect(second?.at(-1)).to.equal('192.0.2.2');
      expect(first?.at(-1)).to.equal(`${user}@192.0.2.1`);
      const [plain] = await calls('behind-plain');
      expect(plain?.at(-1)).to.equal('$(touch${IFS}RAN)@192.0.2.3');
      expect(readdirSync(folder)).not.to.include('RAN');
    });
  });
}
