/** `lint` on the variables files beside a typed inventory, and in a project without any inventory. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { openFiles } from '../../src/ansible/files/files.js';
import { formatLocation } from '../../src/base/source/position.js';
import { lintWithoutHosts } from '../../src/lint/lint-project.js';
import { runCommandLine } from '../support/command-line.js';
import {
  expectFindings,
  listFindings,
  systemWith,
  type LintRow,
} from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';
import { vaultText } from '../support/vault.js';
import { fileRows, mail, play, task, value } from './vars-file-rows.js';

const inventory = (tags: string, more = ''): Files => ({
  'inventory.yaml': `tags: {${tags}}\nhosts: [{name: web1, tags: [web]}]\n${more}`,
});
const inGroup = { 'group_vars/web.yml': 'workers: 1\n' };
const tagWins = { ...inventory('web: {vars: {workers: 2}}'), ...inGroup };

const rows: readonly LintRow[] = [
  ...fileRows.filter(
    ([title, files, , args]) =>
      !('hosts' in files) && args === undefined && title !== 'files for a vars plugin',
  ),
  [
    'a declared variable that only a variables file sets',
    { ...inventory('web: {}', 'variables: {workers: integer, size: integer}\n'), ...inGroup },
    ['inventory.yaml:3 hint lint/unset-variable: `size`'],
  ],
  [
    'a value that the tag of its group overrides',
    tagWins,
    ['group_vars/web.yml:1 warning import/unused-value: never takes effect'],
  ],
  [
    'the same, if a task adds hosts to the group',
    { ...tagWins, 'site.yml': task('add_host: {name: new, groups: web}') },
    ['group_vars/web.yml:1 warning import/unused-value: a host that a play adds may still use'],
  ],
  [
    'a value that the inventory repeats',
    { ...inventory('web: {vars: {workers: 1}}'), ...inGroup },
    ['group_vars/web.yml:1 hint import/unused-value: the same value'],
  ],
  [
    'a value that the inventory unsets',
    { ...inventory('web: {vars: {workers: !unset }}', 'vars: {workers: 2}\n'), ...inGroup },
    ['inventory.yaml:3 hint lint/overridden-value: `workers`'],
  ],
  [
    'a value of the inventory that host_vars overrides',
    { ...inventory('web: {vars: {workers: 2}}'), 'host_vars/web1.yml': 'workers: 1\n' },
    [],
  ],
  [
    "a host's own value that its host_vars override",
    {
      'inventory.yaml': 'hosts: [{name: web1, vars: {workers: 2}}]\n',
      'host_vars/web1.yml': 'workers: 1\n',
    },
    ['inventory.yaml:1 warning import/unused-value: `workers`'],
  ],
  [
    'a map whose keys several layers of the inventory repeat',
    {
      ...inventory('web: {vars: {limits: {a: 2}}}', 'vars: {limits: {b: 2}}\n'),
      'group_vars/all.yml': 'limits: {a: 1, b: 1, c: 1}\n',
    },
    [
      'inventory.yaml:1 error import/replaced-map: drops `c` on',
      'group_vars/all.yml:1 hint import/unused-value: `localhost` may still use',
    ],
  ],
  [
    'a file that is broken, and one that is encrypted',
    { 'group_vars/web.yml': 'a: [\n', 'host_vars/web1.yml': vaultText(value, 'pw') },
    [
      'group_vars/web.yml:1 error ansible/unread-vars-file: has an error',
      'host_vars/web1.yml:1 hint ansible/unread-vars-file: is encrypted',
    ],
  ],
  [
    'a file for a group that another configured source may have',
    { ...mail, 'ansible.cfg': '[defaults]\ninventory = inventory.yaml,../cloud.yml\n' },
    ['group_vars/mail.yml:1 hint import/unused-vars-file: cloud.yml` provides it'],
  ],
  [
    'a level in the inventory',
    { ...inventory('web: {}', 'ansible: {lint: {import/unused-vars-file: off}}\n'), ...mail },
    [],
  ],
  [
    'comments in a variables file',
    {
      'group_vars/web.yml':
        'a: 1 # inventory-script: ignore lint/duplicate-key\na: 2\nb: 1 # inventory-script: ignore lint/duplicate-key\n',
    },
    ['group_vars/web.yml:3 hint lint/unused-ignore: is not reported here'],
  ],
];

describe('lint beside a typed inventory', () => {
  for (const [title, files, expected] of rows)
    it(title, async () => {
      const system = systemWith({ ...inventory('web: {}'), ...files });
      expectFindings(await listFindings(system, ['-i', 'inventory.yaml']), expected);
    });

  it('checks an encrypted file with its password, and shows nothing of its text', async () => {
    const system = systemWith({
      ...inventory('web: {}'),
      password: 'pw\n',
      'group_vars/web/a.yml': vaultText(
        'motto: sesame-1 # sesame-2\ndb_password: sesame-3\n',
        'pw',
      ),
      'group_vars/web/b.yml': 'motto: open\n',
    });
    const args = ['--vault-password-file', 'password'];
    expectFindings(await listFindings(system, args), [
      'group_vars/web/a.yml:1 warning import/unused-value: `motto`',
    ]);
    for (const format of ['text', 'sarif', 'github']) {
      const result = await runCommandLine(system, ['lint', ...args, '--format', format, '--color']);
      expect(result.stdout + result.stderr)
        .to.include('motto')
        .and.not.include('sesame');
    }
  });

  it('passes, shows no password, and leaves variables files alone with --fix', async () => {
    const text =
      'db_password: Tr0ub4dor\ndb_password: Tr0ub4dor-2\na: 1 # inventory-script: ignore lint/similar-key\n';
    const system = systemWith({ ...inventory('web: {}'), 'group_vars/web.yml': text });
    const { exitCode, stdout, stderr } = await runCommandLine(system, ['lint', '--fix']);
    expect(exitCode).to.equal(0);
    expect(stdout).to.include('nothing to remove');
    expect(stderr).to.include('lint/plain-secret').and.not.include('Tr0ub4dor');
    expect(readFileSync(join(system.cwd, 'group_vars/web.yml'), 'utf8')).to.equal(text);
  });
});

describe('lint without an inventory', () => {
  it('runs the rules that need no hosts, and calls nothing unused for lack of them', () => {
    const system = systemWith({
      'site.yml': play('vars: {app_port: 1}, roles: [app, acme.mail]'),
      'roles/app/defaults/main.yml': 'app_port: 80\napp_user: app\napp_home: /srv\n',
      'roles/app/tasks/main.yml': '- debug: {msg: "{{ app_port }}"}\n',
      'group_vars/web.yml':
        'app_port: 1\napp_port: 2 # inventory-script: ignore import/unused-value\napp_usr: a\n',
      'host_vars/web1.yml': 'php_version: 8.10\n',
    });
    const choice = { playbooks: [], playbookDir: undefined };
    const findings = lintWithoutHosts(openFiles(system), system.cwd, choice);
    expect(findings.map(({ span, code }) => `${formatLocation(span)} ${code}`)).to.have.members([
      'group_vars/web.yml:1:1 lint/duplicate-key',
      'group_vars/web.yml:3:1 lint/unread-variable',
      'host_vars/web1.yml:1:14 lint/version-as-number',
      'site.yml:1:50 lint/not-checked',
    ]);
  });
});
