/** `lint` on values that do not arrive: because of their name, a missing file, or a map that is replaced. */
import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { expect } from 'chai';
import { openFiles } from '../../src/ansible/files/files.js';
import { nodeSystem } from '../../src/base/platform/system.js';
import { isIgnoredByGit } from '../../src/ansible/files/ignore-rules.js';
import {
  expectFindings,
  listFindings,
  systemWith,
  type LintRow,
} from '../support/lint-findings.js';
import { testRepository, type Files } from '../support/repository.js';
import { ignore, play, task, value } from './vars-file-rows.js';

const inventory =
  'tags: {web: {}, db: {}}\nhosts: [{name: web1, tags: [web]}, {name: web2, tags: [web]}, {name: db1, tags: [db]}]\n';
const inWeb = (text: string): Files => ({ 'group_vars/web.yml': text });
const reading = (code: string, hosts = 'web'): Files => ({
  'site.yml': play(`tasks: [{debug: {msg: "{{ ${code} }}"}}]`, hosts),
});
const replaced = (line: number, text: string): string =>
  `group_vars/web.yml:${line} warning lint/replaced-by-ansible: ${text}`;

const names: readonly LintRow[] = [
  [
    'that Ansible sets',
    inWeb(
      'environment: {A: b}\ngroups: [adm]\nvars: {a: 1}\ninventory_hostname: a\nrole_name: a\n',
    ),
    [
      replaced(1, 'the keyword `environment`'),
      replaced(2, '`groups` itself'),
      replaced(3, 'up one level'),
      replaced(4, '`inventory_hostname`'),
    ],
  ],
  ['that `host_vars` can replace', { 'host_vars/web1.yml': 'inventory_hostname: a\n' }, []],
  [
    'read through hostvars, which has only one of them',
    {
      ...inWeb('environment: live\ngroups: [adm]\n'),
      ...reading('hostvars.web1.environment ~ hostvars.web1.groups'),
    },
    [replaced(2, '`groups`')],
  ],
  [
    'read both ways',
    { ...inWeb('environment: live\n'), ...reading('hostvars.web1.environment ~ environment') },
    [replaced(1, '`environment`')],
  ],
  [
    'that only roles lose',
    {
      ...inWeb('role_name: a\nrole_path: b\n'),
      'site.yml': task('include_role: {name: app}, when: role_name == "a"'),
      'roles/app/tasks/main.yml': '- debug: {msg: "{{ role_name ~ role_path }}"}\n',
    },
    [replaced(2, 'so roles never see')],
  ],
  [
    'of settings without their prefix',
    {
      ...inWeb('become_user: app\nremote_user: app\nbecome_method: su\nuser: app\nssh_port: 2\n'),
      'site.yml': play('become_user: root, become_method: "{{ become_method }}"'),
    },
    [
      'group_vars/web.yml:1 warning lint/missing-prefix: `ansible_become_user`',
      'group_vars/web.yml:2 warning lint/missing-prefix: `ansible_user`',
      'group_vars/web.yml:5 warning lint/missing-prefix: `ansible_ssh_port`',
    ],
  ],
  [
    'of which one is misspelled',
    { ...inWeb('ssh_user: app\n'), ...reading('ssh_users') },
    ['group_vars/web.yml:1 warning lint/unread-variable: did you mean `ssh_users`?'],
  ],
  [
    'that a condition reads',
    { ...inWeb('environment: live\n'), 'site.yml': task('ping: {}, when: environment') },
    [replaced(1, '`environment`')],
  ],
  [
    'of which a missing role may read one',
    { ...inWeb('become: true\nssh_port: 2\n'), 'site.yml': play('roles: [acme.harden]') },
    [
      'group_vars/web.yml:1 warning lint/missing-prefix: `ansible_become`',
      'group_vars/web.yml:2 hint lint/missing-prefix: unless a role',
      'site.yml:1 hint lint/not-checked: acme.harden',
    ],
  ],
];

const loading = (...entries: string[]): string =>
  `- hosts: web\n  vars_files:\n${entries.map((entry) => `    - ${entry}\n`).join('')}`;
const missing = (place: string, text: string): string =>
  `${place} warning lint/missing-vars-file: ${text}`;

const varsFiles: readonly LintRow[] = [
  [
    'that are missing, once for all plays',
    { 'a.yml': loading('gone.yml', '[x.yml, y.yml]'), 'b.yml': loading('gone.yml') },
    [missing('a.yml:3', '`gone.yml` in'), missing('a.yml:4', '`x.yml` and `y.yml`')],
  ],
  [
    'beside the importing playbook only',
    {
      'site.yml': '- import_playbook: plays/a.yml\n',
      'plays/a.yml': loading('top.yml'),
      'top.yml': value,
    },
    [missing('plays/a.yml:3', "starts at the playbook's folder")],
  ],
  [
    'that exist, or may exist elsewhere',
    {
      'site.yml': loading(
        'app.yml',
        '[gone.yml, vars/app.yml]',
        '[gone.yml, "{{ os }}.yml"]',
        '/etc/gone.yml',
        '~/gone.yml',
        '../gone.yml',
        'private/a.yml',
        'local.yml',
        'linked/a.yml',
      ),
      'vars/app.yml': value,
      'vars/.gitignore': 'local.*\n',
      '.gitignore': '/private/\n',
      linked: { linkTo: 'nowhere' },
    },
    [],
  ],
  [
    'with a comment',
    { 'site.yml': loading(`gone.yml # ${ignore('lint/missing-vars-file')}`, 'lost.yml') },
    [missing('site.yml:5', '`lost.yml` in `vars_files` does not exist')],
  ],
  [
    'that a command may write',
    { 'site.yml': task('command: ./fetch -o made.yml') + loading('made.yml') },
    ['site.yml:4 hint lint/missing-vars-file: unless site.yml:1 creates it'],
  ],
  [
    'that a task writes',
    {
      'site.yml':
        task('copy: {content: "a: 1", dest: "{{ playbook_dir }}/made.yml"}') + loading('made.yml'),
    },
    ['site.yml:4 hint lint/missing-vars-file: unless site.yml:1 creates it'],
  ],
];

const maps = {
  'group_vars/all.yml': 'limits: {cpu: 1, memory: 2, disk: {size: 3, kind: ssd}}\n',
  'host_vars/web1.yml': 'limits: {cpu: 2, disk: {size: 4}}\n',
};
const dropped = (severity: string, text: string): string =>
  `host_vars/web1.yml:1 ${severity} import/replaced-map: ${text}`;
const harmless = [dropped('hint', 'drops `memory` and `disk.kind` on `web1`')];
const readRow = (code: string, findings: readonly string[]): LintRow => [
  code,
  { ...maps, ...reading(code) },
  findings,
];

const replacedMaps: readonly LintRow[] = [
  [
    'in several places',
    { ...maps, 'host_vars/web2.yml': 'limits: {memory: 1}\n' },
    [dropped('hint', 'some of `memory`, `disk.kind`, `cpu` and 1 more on `web1` and `web2`')],
  ],
  readRow('limits.memory', [dropped('warning', 'drops `memory` on `web1`')]),
  readRow("limits['disk'].kind | upper", [dropped('warning', 'drops `disk.kind` on')]),
  readRow('limits.cpu ~ limits.disk.size ~ limits ~ other.memory', harmless),
  readRow('limits.memory | default(1)', harmless),
  readRow('limits.memory if limits.memory is defined else 1', harmless),
  readRow("limits.memory if 'memory' in limits else 1", harmless),
  readRow("1 if 'kind' not in limits.disk else limits.disk.kind", harmless),
  readRow("limits.memory if 'cpu' in limits else 1", [dropped('warning', '`memory`')]),
  [
    'that is turned off',
    {
      ...maps,
      'host_vars/web1.yml': 'limits: {enabled: false}\n',
      ...reading('limits.memory if limits.enabled else 1'),
    },
    [dropped('hint', '`memory`')],
  ],
  [
    'of which another part is turned off',
    {
      ...maps,
      'host_vars/web1.yml': 'limits: {disk: {enabled: false}}\n',
      ...reading('limits.memory'),
    },
    [dropped('warning', '`memory`')],
  ],
  ['read by a play of other hosts', { ...maps, ...reading('limits.memory', 'db') }, harmless],
  [
    'read by a value of other hosts',
    { ...maps, 'group_vars/db.yml': 'heap: "{{ limits.memory }}"\n' },
    harmless,
  ],
  [
    'read by a value of the host',
    { ...maps, ...inWeb('heap: "{{ limits.memory }}"\n') },
    [dropped('warning', '`memory`')],
  ],
  [
    'read through hostvars',
    { ...maps, ...reading("hostvars[item]['limits']['memory']", 'db') },
    [dropped('warning', '`memory`')],
  ],
];

describe('lint of values that do not arrive', () => {
  for (const [subject, rows] of Object.entries({
    names,
    vars_files: varsFiles,
    maps: replacedMaps,
  }))
    for (const [title, files, expected] of rows)
      it(`${subject}: ${title}`, async () => {
        const system = systemWith({ 'inventory.yaml': inventory, ...files });
        expectFindings(await listFindings(system, ['-i', 'inventory.yaml']), expected);
      });

  it('reads `.gitignore` as Git does', () => {
    const { root } = testRepository({
      '.gitignore':
        '# note\n*.key\n!keep.key\n/top.yml\nsecret/\n!secret/a.yml\na/**/z.yml\nb/**\nc/*.yml\nv[0-9].yml \n\\#x\nstar\\*\r\nout/\nn[[:digit:]]\n',
      'd/.gitignore': `!d.key\n/own.yml\n!out/\n${'a*'.repeat(50_000)}\n`,
    });
    const paths =
      'x.key d/x.key keep.key d/d.key d.key top.yml d/top.yml secret secret/a.yml d/secret/a.yml a/z.yml a/b/c/z.yml d/a/z.yml b b/c/d c/a.yml c/d/a.yml v1.yml vx.yml #x star* stars d/own.yml d/e/own.yml own.yml out/a d/out/a d/out/a.key n1 nx X.KEY'.split(
        ' ',
      );
    const { stdout } = spawnSync('git', ['check-ignore', '--', ...paths], {
      cwd: root,
      encoding: 'utf8',
    });
    const files = openFiles({ ...nodeSystem, cwd: root });
    expect(paths.filter((path) => isIgnoredByGit(files, root, join(root, path)))).to.deep.equal(
      stdout.trimEnd().split('\n'),
    );
  });
});
