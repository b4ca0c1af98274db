/** The same variables files give the same findings beside an INI inventory and beside a typed one. */
import { expect } from 'chai';
import fc from 'fast-check';
import { importServers } from '../support/import.js';
import { createProject, listFindings } from '../support/lint-findings.js';
import { propertyRuns } from '../support/property-runs.js';
import type { Files } from '../support/repository.js';
import { play, task } from './vars-file-rows.js';

const [oldest] = await importServers(1);

const ini = '[web]\nweb1\nweb2\n[db]\nweb1\ndb1\n[site:children]\nweb\n';
const typed = `tags: {site: {order: 1}, db: {order: 1}, web: {order: 2, includes: [site]}}
hosts: [{name: web1, tags: [web, db]}, {name: web2, tags: [web]}, {name: db1, tags: [db]}]
`;

const line = fc.constantFrom(
  'app_port: 1',
  'app_port: 2',
  'app_port: 3 # inventory-script: ignore import/unused-value',
  'app_prot: 1',
  'limits: {cpu: 1}',
  'limits: {cpu: 2, memory: 2}',
  'db_password: Tr0ub4dor',
  'php_version: 8.10',
  'ansible_group_priority: 5',
);
const path = fc.constantFrom(
  ...['all', 'site', 'db', 'web/a', 'web/b', 'wbe', 'mail'].map((name) => `group_vars/${name}.yml`),
  ...['web1.yml', 'db1.yml', 'web2.ini', 'gone.yml'].map((name) => `host_vars/${name}`),
);
const project = fc.record({
  varsFiles: fc.dictionary(
    path,
    fc.array(line, { minLength: 2, maxLength: 5 }).map((lines) => `${lines.join('\n')}\n`),
    { minKeys: 6 },
  ),
  playbook: fc.constantFrom(
    play('roles: [app]'),
    play('vars: {app_port: 9}, roles: [app]'),
    `${play('roles: [app]')}${task('group_by: {key: mail}')}`,
  ),
  behaviour: fc.constantFrom('replace', 'merge'),
});

/** Only the help may differ, since it says what to write in the inventory. */
async function describeFindings(name: string, files: Files): Promise<readonly unknown[]> {
  const system = oldest.systemIn(createProject(files));
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  const findings = await listFindings({ ...system, env }, ['-i', name]);
  return findings.map((finding) => ({ ...finding, help: undefined }));
}

describe('lint of variables files', function () {
  it('finds the same beside both kinds of inventory', async () => {
    await fc.assert(
      fc.asyncProperty(project, async ({ varsFiles, playbook, behaviour }) => {
        const files = {
          ...varsFiles,
          'site.yml': playbook,
          'ansible.cfg': `[defaults]\nhash_behaviour = ${behaviour}\n`,
          'roles/app/defaults/main.yml': 'app_port: 80\napp_user: app\napp_home: /srv\n',
          'roles/app/tasks/main.yml': '- debug: {msg: "{{ app_port }}"}\n',
        };
        expect(
          await describeFindings('inventory.yaml', { ...files, 'inventory.yaml': typed }),
        ).to.deep.equal(await describeFindings('hosts', { ...files, hosts: ini }));
      }),
      propertyRuns(12),
    );
  });
});
