/** Everything that Ansible can run or write for a project leaves a marker file. */
import { chmodSync, readdirSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

const kinds = ['cache', 'callback', 'connection', 'filter', 'lookup', 'strategy', 'test'];

function plant(markers: string) {
  const script = (name: string, output: string) =>
    `#!/bin/sh\n: > '${markers}/${name}'\necho '${output}'\n`;
  const mark = (name: string) => `open('${markers}/${name}', 'w').close()\n`;
  const lookup = (name: string) => `"{{ lookup('pipe', 'touch ${markers}/${name}') }}"`;
  const varsPlugin = (name: string) => `${mark(name)}from ansible.plugins.vars import BaseVarsPlugin
class VarsModule(BaseVarsPlugin):
    def get_vars(self, loader, path, entities):
        return {'${name}': 1}
`;
  const programs = {
    'password.sh': script('password', 'pw'),
    'identity.sh': script('identity', 'pw'),
    'cow.sh': script('cow', ''),
    'dynamic/script.sh': script('script', '{"web": ["web9"], "_meta": {"hostvars": {}}}'),
  };
  const { root, git, commit } = testRepository({
    ...programs,
    'ansible.cfg': `[defaults]
inventory = inventory/hosts
hash_behaviour = merge
playbook_dir = .
vault_password_file = password.sh
vault_identity_list = a@identity.sh
vars_plugins = configured
vars_plugins_enabled = host_group_vars, my.own.collected
inventory_plugins = plugins
collections_path = collections
cowpath = ./cow.sh
log_path = ${markers}/log
local_tmp = ${markers}/tmp
fact_caching = jsonfile
fact_caching_connection = ${markers}/facts
stdout_callback = default
bin_ansible_callbacks = true
${kinds.map((kind) => `${kind}_plugins = ${kind}_plugins`).join('\n')}
[inventory]
enable_plugins = planted, script, auto, ini
`,
    'inventory/hosts': `[web]\nweb1 inline=${lookup('template')}\n`,
    'group_vars/all.yml': `limits: {cpu: 1, memory: 2}\ntemplate: ${lookup('template')}\n`,
    'host_vars/web1.yml': vaultText('token: x\n', 'pw'),
    'dynamic/cloud.yml': 'plugin: planted\n',
    'dynamic/z.yml': `plugin: constructed\nkeyed_groups: [{key: inventory_hostname}]\ncompose: {a: ${lookup('template')}}\n`,
    'vars_plugins/beside.py': varsPlugin('beside'),
    'inventory/vars_plugins/inner.py': varsPlugin('inner'),
    'configured/named.py': varsPlugin('named'),
    'collections/ansible_collections/my/own/plugins/vars/collected.py': varsPlugin('collected'),
    'plugins/planted.py': `${mark('plugin')}from ansible.plugins.inventory import BaseInventoryPlugin
class InventoryModule(BaseInventoryPlugin):
    NAME = 'planted'
    def verify_file(self, path):
        return path.endswith('cloud.yml')
`,
    'inventory_plugins/yaml.py': mark('parser'),
    ...Object.fromEntries(kinds.map((kind) => [`${kind}_plugins/default.py`, mark(kind)])),
    ...Object.fromEntries(['sitecustomize', 'jinja2'].map((name) => [`${name}.py`, mark(name)])),
    'bin/ansible-inventory': script('program', ''),
  });
  for (const name of [...Object.keys(programs), 'bin/ansible-inventory'])
    chmodSync(join(root, name), 0o755);
  commit({ 'group_vars/web.yml': 'limits: {cpu: 4}\n' });
  commit({ 'group_vars/web.yml': 'limits: {cpu: 8}\n' });
  return { root, git };
}

for (const [core, server] of (await importServers()).entries())
  describe(`the code of a project (core ${core + 1})`, function () {
    const markers = temporaryFolder('markers');
    const { root, git } = plant(markers);
    const system = server.realSystemIn(root);
    const prepend = (item: string, name: string) => [item, system.env[name] ?? ''].join(delimiter);
    const env = {
      ...system.env,
      PATH: prepend('bin', 'PATH'),
      PYTHONPATH: prepend('', 'PYTHONPATH'),
      ANSIBLE_VAULT_PASSWORD_FILE: 'password.sh',
    };
    const run = (line: string, on: typeof system = { ...system, env }) =>
      runCommandLine(on, line.split(' '));

    it('does not run, but is named, and settings count', async () => {
      const merged = await run('get web1 limits');
      expect(merged.stdout, merged.stderr).to.equal('{"cpu": 8, "memory": 2}\n');
      for (const name of ['beside.py', 'inner.py', 'named.py', 'collected', 'planted', 'yaml.py'])
        expect(merged.stderr).to.include(`${name}\` was not run`);
      expect((await run('diff HEAD~1')).stdout).to.include('limits.cpu  4 → 8');
      const { exitCode, stderr } = await run('lint -i inventory -i dynamic --playbook-dir .');
      expect(exitCode).to.equal(0);
      expect(stderr).to.include('`dynamic/script.sh` is an inventory script');
      expect(stderr).to.include('`dynamic/cloud.yml` needs the plugin `planted`');
      expect(stderr).to.include('`dynamic/z.yml` needs the plugin `constructed`');
      expect(readdirSync(markers)).to.deep.equal([]);
      expect(git('status', '--porcelain', '--ignored')).to.equal('');
    });

    it('runs with --run-sources', async () => {
      const line = 'explain web9 beside -i dynamic/cloud.yml -i dynamic/script.sh --run-sources';
      const { stdout, stderr } = await run(line, system);
      expect(stdout, stderr).to.include('an origin that cannot be determined');
      expect(readdirSync(markers)).to.include.members(
        'beside collected facts identity log named password plugin script'.split(' '),
      );
    });
  });
