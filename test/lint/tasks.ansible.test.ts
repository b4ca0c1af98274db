/** The rules of `lint` for mistakes in tasks, beside an inventory that Ansible has to read. */
import { importServers } from '../support/import.js';
import {
  createProject,
  expectFindings,
  listFindings,
  type LintRow,
} from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';
import { show } from './name-rows.js';
import { play, site } from './task-rows.js';

const [oldest] = await importServers(1);

const sources = (names: string): Files => ({ 'ansible.cfg': `[defaults]\ninventory = ${names}\n` });
const onLocalhost = site(play(`tasks: [${show('region')}]`, 'localhost'));
const typed = { 'inventory.yaml': 'vars: {region: eu1}\nhosts: [{name: web1}]\n', ...onLocalhost };

const rows: readonly LintRow[] = [
  [
    'values in an INI file',
    {
      'hosts.ini': 'web1 batch=1 ansible_user=admin\n',
      ...site(play('serial: "{{ batch }}"'), play('remote_user: root')),
    },
    [
      'site.yml:1 warning lint/read-without-host: `batch`',
      'site.yml:2 hint lint/lost-keyword: `remote_user`',
    ],
  ],
  [
    'the implicit localhost, which gets the variables of `all`',
    { 'hosts.ini': 'web1\n[all:vars]\nregion=eu1\n', ...onLocalhost },
    [],
  ],
  [
    'a second source that gives localhost the value',
    { ...typed, ...sources('inventory.yaml,hosts.ini'), 'hosts.ini': '[all:vars]\nregion=eu1\n' },
    [],
  ],
  [
    'a second source that is not read',
    {
      ...typed,
      ...sources('inventory.yaml,cloud.yml'),
      'cloud.yml': 'plugin: amazon.aws.aws_ec2\n',
    },
    [],
  ],
];

describe('lint --fix beside another source', () => {
  for (const args of [[], ['--recursive'], ['--dry-run']])
    it(`reports what lint then reports, with [${args.join()}]`, async () => {
      const system = oldest.systemIn(
        createProject({
          ...sources('inventory.yaml,hosts.ini'),
          'inventory.yaml': 'plugin: inventory-script\ninclude: []\nhosts: [{name: web1}]\n',
          'hosts.ini': '[db]\ndb1 port=1\ndb1 port=2\n',
        }),
      );
      const env = { ...system.env, ANSIBLE_CONFIG: undefined };
      const findings = await listFindings({ ...system, env }, ['--fix', '--strict', ...args]);
      expectFindings(findings, ['hosts.ini:3 error lint/duplicate-host: `db1`']);
    });
});

describe('lint about tasks, with sources in the formats of Ansible', () => {
  for (const [title, files, expected] of rows)
    it(title, async () => {
      const system = oldest.systemIn(createProject({ ...sources('hosts.ini'), ...files }));
      const env = { ...system.env, ANSIBLE_CONFIG: undefined };
      const findings = await listFindings({ ...system, env }, []);
      expectFindings(
        findings.filter(({ file }) => file === 'site.yml'),
        expected,
      );
    });
});
