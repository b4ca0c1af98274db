/** No task of a real play gets a fallback for a value that is not known yet, however Ansible reads the inventory. */
import { expect } from 'chai';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { ansibleVersions, isAtLeast, tool, type Ansible } from '../../support/ansible.js';
import { shebang } from '../../support/tools/eject.js';
import { pluginConfig, withCollection, writeFolder } from '../../support/plugin.js';

const inventory = `${shebang}
upstreams: {net: {source: net}}
ansible: {SETTING}
vars: {zone: "\${net.a}", rack: a3}
tags:
  web:
    services: {app: {}}
    vars: {db: "\${net.b}", env: {HOST: "\${net.b}", NAME: shop}, urls: [x, "\${net.b}"]}
  mail: {vars: {relay: "\${net.c}"}}
  fixed: {order: 1, vars: {zone: eu}}
services:
  app: {order: 1, binaries: {p: {type: deb, package: p, version: "\${net.b}"}}}
host_defaults: {transport: {type: local}}
hosts:
  - {name: "web[1:2]", tags: [web]}
  - {name: sure, vars: {zone: us, relay: smtp}}
`;

const failing = [
  "db | default('localhost')",
  'db is defined',
  "env.HOST | default('localhost')",
  'env | to_json',
  "urls | join(',')",
  "hostvars.web2.db | default('localhost')",
  "inventory_service_app.binaries.p.version | default('latest')",
];

const holds = (...that: readonly string[]) => ({ assert: { that } });
const waitsFor = (...paths: readonly string[]) =>
  holds(`inventory_unknown | default({}) | sort == ${JSON.stringify(paths.toSorted())}`);
const play = (hosts: string, ...tasks: readonly object[]) => ({
  hosts,
  gather_facts: false,
  tasks,
});
const ofWeb = ['db', 'env.HOST', 'urls', 'zone'];
const version = 'services.app.binaries.p.version';

const useValues = (ansible: Ansible) => ({
  ...play(
    'web1',
    holds("rack == 'a3'", "hostvars.web2.rack == 'a3'", "inventory_unknown.db == 'net.b'"),
    waitsFor(...ofWeb, version),
    ...(isAtLeast(ansible, 2, 19) ? [holds("env.NAME == 'shop'")] : []),
    ...failing.map((expression) => ({
      block: [{ debug: { msg: `{{ ${expression} }}` } }, { fail: { msg: 'it has a value' } }],
      rescue: [holds("'known after upstream apply: net.b' in ansible_failed_result.msg | string")],
    })),
  ),
  gather_facts: true,
  gather_subset: ['!all', '!min'],
});

const joinGroups = [
  play(
    'localhost',
    waitsFor('zone'),
    { add_host: { name: 'both', groups: ['web', 'mail'] } },
    { add_host: { name: 'settled', groups: ['fixed'] } },
  ),
  play('both', waitsFor(...ofWeb, 'relay')),
  play('settled:sure', holds('inventory_unknown is not defined')),
  play('web1', { group_by: { key: 'mail' } }, waitsFor(...ofWeb, version, 'relay')),
  play('sure', { group_by: { key: 'mail' } }, holds('inventory_unknown is not defined')),
  play('sure', { group_by: { key: 'web' } }, waitsFor('db', 'env.HOST', 'urls')),
];

const ways = [
  ['the script', 'inventory.yaml', 'group_variables: true'],
  ['the link', 'inventory-script', 'variables: groups'],
  ['the plugin', 'plugin.inventory-script.yml', 'group_variables: true'],
] as const;

for (const ansible of await ansibleVersions())
  describe(`${ansible.label} before an upstream is applied`, () => {
    for (const [way, source, setting] of ways)
      it(`fails the tasks that use its values, through ${way} with \`${setting}\``, async () => {
        const joins = setting === 'group_variables: true' ? joinGroups : [];
        const cwd = writeFolder({
          'net/inventory.yaml':
            'hosts: []\nexports: {a: &text {type: string}, b: *text, c: *text}\n',
          'inventory.yaml*': inventory.replace('SETTING', setting),
          'plugin.inventory-script.yml': pluginConfig,
          'site.json': JSON.stringify([useValues(ansible), ...joins]),
        });
        symlinkSync(tool, join(cwd, 'inventory-script'));
        const args = ['-i', source, '-e', `ansible_python_interpreter=${ansible.interpreter}`];
        const { code, stdout, stderr } = await ansible.run(
          'ansible-playbook',
          [...args, 'site.json'],
          { cwd, env: withCollection },
        );
        expect(code, stdout + stderr).to.equal(0);
        expect(stdout, stderr).to.match(new RegExp(`^web1 .* rescued=${failing.length} `, 'm'));
        expect(stdout).to.not.include('no hosts matched');
      });
  });
