/** Real Ansible sees the same fleet through the script, with and without `variables: groups`, and through the plugin. */
import { expect } from 'chai';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { ansibleVersions, projectRoot, temporaryFolder } from '../support/ansible.js';
import { pluginConfig, runIn, withCollection, writeFolder } from '../support/plugin.js';

const versions = await ansibleVersions();
const read = (name: string) => readFileSync(join(projectRoot, 'examples/fleet', name), 'utf8');
const inventory = read('inventory.yaml');

const folder = writeFolder({
  'cmdb.csv': read('cmdb.csv'),
  'inventory.yaml*': inventory,
  'groups.yaml*': `${inventory}ansible: {variables: groups}\n`,
  'cached.yaml*': `${inventory}ansible: {cache: true}\n`,
  'renamed.yaml*': `${inventory.replace('name: dc1,', 'name: dc0,')}ansible: {cache: true}\n`,
  'plugin.yml': pluginConfig,
  'plugin-cached.yml': `${pluginConfig}inventory: cached.yaml\n`,
  'plugin-renamed.yml': `${pluginConfig}inventory: renamed.yaml\n`,
});

const linux = (address: string, gate?: string) => ({
  ansible_host: address,
  ansible_user: 'admin',
  ...(gate && { ansible_ssh_common_args: `-J admin@${gate}` }),
});
const [gateEu, gateUs] = ['192.0.2.2', '198.51.100.2'];

const matched = { mirror: 'ftp.example.eu' };

const expectedHosts = {
  'gate-eu': linux(gateEu),
  'gate-us': linux(gateUs),
  web01: { ...linux('10.0.0.11', gateEu), ...matched, channel: 'stable' },
  web02: { ...linux('10.0.0.12', gateEu), ...matched, channel: 'canary' },
  web04: { ...linux('10.0.0.14', gateEu), ...matched, channel: 'stable' },
  'db-eu': { ...linux('10.0.0.21', gateEu), ...matched },
  'db-us': linux('10.0.0.21', gateUs),
  dc1: {
    ansible_connection: 'winrm',
    ansible_host: '192.0.2.31',
    ansible_port: 5985,
    ansible_user: 'Administrator',
  },
  sw1: {
    ansible_connection: 'ansible.netcommon.network_cli',
    ansible_host: '198.51.100.41',
    ansible_network_os: 'arista.eos.eos',
    ansible_user: 'netops',
  },
};

const expectedGroups = {
  eu: ['gate-eu', 'web01', 'web02', 'web04', 'db-eu', 'dc1'],
  us: ['gate-us', 'db-us', 'sw1'],
  linux: ['gate-eu', 'gate-us', 'db-eu', 'db-us'],
  web: ['web01', 'web02', 'web04'],
  eu_linux: ['web01', 'web02', 'web04', 'db-eu'],
  windows: ['dc1'],
  switch: ['sw1'],
};

type Listed = Record<string, { hosts?: string[]; hostvars?: Record<string, object> }>;

for (const ansible of versions)
  describe(`the example of a mixed fleet, in ${ansible.label},`, () => {
    const cache = join(temporaryFolder('cache'), 'private');
    const list = async (source: string, more = {}) => {
      const env = { ...withCollection, INVENTORY_SCRIPT_CACHE_DIR: cache, ...more };
      const args = ['-i', source, '--list'];
      const { code, stdout, stderr } = await ansible.run('ansible-inventory', args, {
        cwd: folder,
        env,
      });
      expect(code, stderr).to.equal(0);
      return { listed: JSON.parse(stdout) as Listed, stderr: stderr.replace(/\s+/g, ' ') };
    };

    for (const source of ['inventory.yaml', 'groups.yaml', 'plugin.yml'])
      it(`has the expected hosts, groups and values through ${source}`, async () => {
        const { listed, stderr } = await list(source);
        expect(stderr).to.equal('');
        const hosts = Object.entries(listed._meta?.hostvars ?? {}).map(([name, variables]) => [
          name,
          Object.fromEntries(
            Object.entries(variables).filter(([key]) => !/^inventory_|_control_path/.test(key)),
          ),
        ]);
        expect(Object.fromEntries(hosts)).to.deep.equal(expectedHosts);
        for (const [name, members] of Object.entries(expectedGroups))
          expect(listed[name]?.hosts, name).to.deep.equal(members);
      });

    for (const source of ['cached.yaml', 'plugin-cached.yml'])
      it(`has the disabled host only in the run that asks for it, through ${source}`, async () => {
        const hasDisabled: boolean[] = [];
        for (const value of ['', '1', '', '1']) {
          const { listed } = await list(source, { INVENTORY_SCRIPT_INCLUDE_DISABLED: value });
          hasDisabled.push(listed.web?.hosts?.includes('web03') ?? false);
        }
        expect(hasDisabled).to.deep.equal([false, true, false, true]);
        const env = { INVENTORY_SCRIPT_CACHE_DIR: cache };
        expect((await runIn(folder, 'cache show', env)).stdout).to.include('--include-disabled');
      });

    for (const source of ['renamed.yaml', 'plugin-renamed.yml'])
      it(`warns in each run of an amendment without a host, through ${source}`, async () => {
        for (const run of ['first', 'second'])
          expect((await list(source)).stderr, run).to.include('has no host `dc0` to amend');
      });
  });
