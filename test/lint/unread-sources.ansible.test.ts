/** `lint` on an inventory with a source that is missing, or that would have to run. */
import { expect } from 'chai';
import type { System } from '../../src/base/platform/system.js';
import { runCommandLine } from '../support/command-line.js';
import { importServers } from '../support/import.js';
import {
  createProject,
  expectFindings,
  listFindings,
  type LintRow,
} from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';
import { forToday, ignore, play, shadowed, twoGroups, value, web } from './vars-file-rows.js';

const [oldest] = await importServers(1);

const constructed = 'plugin: constructed\nkeyed_groups: [{key: app_site}]\n';
const partial = { 'inventory/hosts': web, 'inventory/z.yml': constructed };
const notRun = 'inventory/z.yml:1 hint import/needs-running: `--run-sources`';
const doubt = 'unless `inventory/z.yml` adds hosts or groups';
const gapRow = (title: string, files: Files, findings: readonly string[]): LintRow => [
  title,
  { ...partial, ...files },
  [...findings, notRun],
];

const narrow = {
  'inventory/z.yml': 'plugin: constructed\nkeyed_groups: [{key: os, prefix: os}]\n',
};
const byAlphabet = {
  'inventory/hosts': twoGroups.hosts,
  'group_vars/db.yml': 'port: 2\n',
  'group_vars/web.yml': value,
};
const overridden = {
  'group_vars/web.yml': value,
  'site.yml': play('vars: {port: 2}, tasks: [{debug: {var: port}}]'),
};
const mayBeUnused = 'group_vars/os_bsd.yml:1 hint import/unused-vars-file: unless';

const gaps: readonly LintRow[] = [
  gapRow(
    'what is certain, also in the file of an unknown group',
    { ...shadowed, 'group_vars/north.yml': 'a: 1\na: 2\nphp_version: 8.10\n' },
    [
      'group_vars/north.yml:1 warning lint/duplicate-key: `a`',
      'group_vars/web/a.yml:1 warning import/unused-value: never takes effect',
      'group_vars/north.yml:3 warning lint/version-as-number: 8.1',
      'group_vars/north.yml:1 hint import/unused-vars-file: unless `inventory/z.yml` provides it',
    ],
  ),
  gapRow(
    'the files that `constructed` can give a group, and those that it cannot',
    {
      'inventory/z.yml':
        'plugin: constructed\ngroups: {big: cpus > 8}\nkeyed_groups: [{key: site, prefix: site}]\n',
      'group_vars/big.yml': value,
      'group_vars/site_north.yml': value,
      'group_vars/mail.yml': value,
      'host_vars/gone.yml': value,
    },
    [
      'group_vars/mail.yml:1 warning import/unused-vars-file: is unused',
      'host_vars/gone.yml:1 warning import/unused-vars-file: is unused',
      'group_vars/big.yml:1 hint import/unused-vars-file: unless `inventory/z.yml`',
      'group_vars/site_north.yml:1 hint import/unused-vars-file: unless `inventory/z.yml`',
    ],
  ),
  gapRow(
    'a host that another plugin may provide, although its name is like that of ours',
    { 'inventory/z.yml': 'plugin: aws_ec2\n', 'host_vars/web11.yml': value },
    ['host_vars/web11.yml:1 hint import/unused-vars-file: unless `inventory/z.yml`'],
  ),
  gapRow('a default that new hosts may use', forToday, []),
  gapRow(
    'a comment for what cannot be judged',
    { 'group_vars/web.yml': `# ${ignore('import/unused-value')}${value}` },
    [],
  ),
  gapRow('a winner by the alphabet', { ...byAlphabet, 'inventory/z.yml': 'plugin: aws_ec2\n' }, [
    `group_vars/web.yml:1 hint import/alphabetical-order: ${doubt}`,
  ]),
  gapRow('the same, if no other group sets the variable', byAlphabet, [
    'group_vars/web.yml:1 warning import/alphabetical-order: `port`',
  ]),
  gapRow(
    'the same, if a group that the source may fill sets it',
    { ...byAlphabet, ...narrow, 'group_vars/os_bsd.yml': 'port: 3\n' },
    [mayBeUnused, `group_vars/web.yml:1 hint import/alphabetical-order: ${doubt}`],
  ),
  ...['compose: {port: 3}', 'keyed_groups: [{key: os, prefix: os, parent_group: db}]'].map(
    (setting) =>
      gapRow(
        `the same, with ${setting}`,
        { ...byAlphabet, 'inventory/z.yml': `plugin: constructed\n${setting}\n` },
        [`group_vars/web.yml:1 hint import/alphabetical-order: ${doubt}`],
      ),
  ),
  gapRow('a default of a group that the source cannot fill', { ...forToday, ...narrow }, [
    "group_vars/web.yml:1 hint import/unused-value: today's hosts",
  ]),
  gapRow(
    'the same, if it can fill a child',
    { ...forToday, ...narrow, 'inventory/hosts': `${web}[os_bsd]\n[web:children]\nos_bsd\n` },
    [],
  ),
  gapRow('a play whose hosts the source cannot change', { ...overridden, ...narrow }, [
    'group_vars/web.yml:1 warning lint/overridden-by-play: `port`',
  ]),
  gapRow(
    'the same, if it can',
    {
      ...overridden,
      ...narrow,
      'site.yml': overridden['site.yml'].replace('web', '"web:!os_bsd"'),
    },
    [`group_vars/web.yml:1 hint lint/overridden-by-play: ${doubt}`],
  ),
  gapRow(
    'a name of Ansible that the source reads',
    {
      'inventory/z.yml': 'plugin: constructed\nkeyed_groups: [{key: environment}]\n',
      'group_vars/web.yml': 'environment: live\n',
    },
    [],
  ),
  gapRow(
    'a value that a play overrides, and one that only the unread source reads',
    {
      'group_vars/web.yml': 'app_port: 1\napp_site: north\n',
      'site.yml': play('vars: {app_port: 2}, roles: [app]'),
      'roles/app/defaults/main.yml': 'app_port: 80\napp_user: app\napp_home: /srv\n',
      'roles/app/tasks/main.yml': '- debug: {msg: "{{ app_port }}"}\n',
    },
    [`group_vars/web.yml:1 hint lint/overridden-by-play: ${doubt}`],
  ),
];

function systemWith(project: Files): System {
  const system = oldest.systemIn(createProject(project));
  return { ...system, env: { ...system.env, ANSIBLE_CONFIG: undefined } };
}

describe('lint with an unread source', function () {
  for (const [title, project, expected] of gaps)
    it(title, async () => {
      expectFindings(await listFindings(systemWith(project), ['inventory']), expected);
    });

  for (const [source, code, byDefault] of [
    ['cloud.yml', 'import/needs-running', 0],
    ['generated.ini', 'import/ansible-failed', 1],
  ] as const)
    it(`exits with ${byDefault} for the unread source ${source}, unless ${code} has another level`, async () => {
      const run = async (level: string): Promise<number> => {
        const system = systemWith({
          hosts: web,
          'cloud.yml': `# ${ignore(code)}${constructed}`,
          'group_vars/web.yml': 'a: 1\na: 2\n',
          'ansible.cfg': `[defaults]\ninventory = hosts,${source}\n[inventory_script_lint]\n${level}\n`,
        });
        const { exitCode, stderr } = await runCommandLine(system, ['lint']);
        expect(stderr).to.include(`[${code}]`).and.include('[lint/duplicate-key]');
        return exitCode;
      };
      expect([
        await run(''),
        await run(`${code} = warning`),
        await run(`${code} = error`),
      ]).to.deep.equal([byDefault, 0, 1]);
    });
});

describe('lint with a second source', () => {
  it('warns of the disabled host that the other source still lists', async () => {
    const system = systemWith({
      'inventory.yaml':
        'hosts:\n  - {name: web1, disabled: true}\n  - {name: web2, disabled: true}\n  - {name: web3}\n',
      'legacy.ini': '[web]\nweb1\n',
      'ansible.cfg': '[defaults]\ninventory = inventory.yaml,legacy.ini\n',
    });
    expectFindings(await listFindings(system, []), [
      'inventory.yaml:2 warning lint/disabled-host: `web1` is disabled, but another source',
    ]);
  });
});
