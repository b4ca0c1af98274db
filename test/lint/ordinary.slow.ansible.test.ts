/** `lint` on ordinary inventories. Each project has the inventory `hosts`, unless it names another. */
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
import { vaultText } from '../support/vault.js';
import {
  fileRows,
  forToday,
  ignore,
  mail,
  play,
  shadowed,
  task,
  twoGroups,
  value,
  web,
} from './vars-file-rows.js';
import { writtenRows } from './written-rows.js';

const byAlphabet = 'import/alphabetical-order';
const [oldest] = await importServers(1);

const inline = `${web}[web:vars]\nport=2\n`;
const neverInline = 'hosts:4 warning import/unused-value: `port` in group web never takes effect';

const values: readonly LintRow[] = [
  [
    'an inventory line that group_vars overrides',
    { hosts: inline, 'group_vars/all.yml': value, 'site.yml': play('vars_files: ["{{ any }}"]') },
    [neverInline],
  ],
  [
    'the same, although the host overrides both',
    { hosts: inline, ...forToday },
    [neverInline, "group_vars/web.yml:1 hint import/unused-value: each of today's hosts"],
  ],
  [
    'the same, if an unrelated group wins',
    { hosts: `${inline}[db]\nweb1\n`, 'group_vars/db.yml': value },
    [neverInline],
  ],
  [
    'an inventory line that plays in another folder see',
    { 'inventory/hosts': inline, 'group_vars/web.yml': value, 'plays/site.yml': play('tasks: []') },
    ['group_vars/web.yml:1 warning lint/unloaded-vars: no play loads'],
    'inventory/hosts',
  ],
  [
    'a repeated value',
    { hosts: inline, 'group_vars/web.yml': 'port: 2\n' },
    ['hosts:4 hint import/unused-value: the same value'],
  ],
  [
    'a value of all, which localhost gets',
    { 'group_vars/all.yml': value, 'group_vars/web.yml': 'port: 2\n' },
    [],
  ],
  [
    'a default of a group that add_host fills',
    { ...forToday, 'site.yml': task('add_host: {name: new, groups: web}') },
    [],
  ],
  ['a default that another inventory uses', { ...forToday, staging: '[web]\nweb2\n' }, []],
  [
    'a value that loses in every inventory',
    { ...shadowed, staging: web },
    ['group_vars/web/a.yml:1 warning import/unused-value: never takes effect'],
  ],
  [
    'a value that a play loads again',
    { ...shadowed, 'site.yml': play('vars_files: ["group_vars/web/{{ stage }}.yml"]') },
    [],
  ],
  [
    'a value that is also read under the other name of its file',
    {
      'group_vars/web/a.yml': { linkTo: '../../host_vars/web1.yml' },
      'group_vars/web/b.yml': 'port: 2\n',
      'host_vars/web1.yml': value,
    },
    ["group_vars/web/b.yml:1 hint import/unused-value: today's hosts"],
  ],
  [
    'a value that an alias copies',
    { ...shadowed, 'group_vars/web/a.yml': 'port: &p 1\nother: *p\n' },
    [],
  ],
  [
    'two values that the alphabet decides',
    {
      ...twoGroups,
      'group_vars/web.yml': `${value}user: b\n`,
      'site.yml': play('vars_files: ["{{ any }}"]'),
    },
    [
      'group_vars/web.yml:1 warning import/alphabetical-order: `port` and `user` of group `web` override',
    ],
  ],
  [
    'encrypted files',
    { 'group_vars/web.yml': vaultText(value, 'pw'), 'host_vars/web1.yml': vaultText(value, 'pw') },
    ['group_vars/web.yml:1 hint ansible/unread-vars-file: 2 encrypted files'],
  ],
  [
    'passwords in INI',
    { hosts: 'web[1:2] db_password=abc api_token=def\n' },
    ['hosts:1 hint lint/plain-secret: move it to a YAML file'],
  ],
];

const mistakes: readonly LintRow[] = [
  [
    'a group that is written twice',
    { 'h.yml': 'web: {hosts: {web1: }}\nweb: {hosts: {web2: }}\n' },
    ['h.yml:1 warning lint/duplicate-key: `web1` is lost'],
    'h.yml',
  ],
  [
    'other duplicate keys',
    {
      hosts: '[web]\nweb1 a=1 a=2\n',
      'group_vars/web.yml': 'b: 1\nb: 1\nc: {1: x, "1": y}\nd: [{e: 1, e: 2}]\n',
    },
    [
      'hosts:2 warning lint/duplicate-key: `a`',
      'group_vars/web.yml:4 warning lint/duplicate-key: `e`',
      'group_vars/web.yml:1 hint lint/duplicate-key: nothing is lost',
    ],
  ],
  [
    'one address with two ports',
    { hosts: '[a]\nh:2223\nh:2224\ni\nj:22\n[b]\nh:2223\nh\ni:2\nj:22\n' },
    [
      'hosts:3 warning lint/ignored-port: port 2224',
      'hosts:9 warning lint/ignored-port: move the port',
      'hosts:8 hint lint/duplicate-host: `h`',
    ],
  ],
  [
    'false as a string',
    { hosts: 'h a=false b=False ansible_become=no\n[all:vars]\nc=no\nd="no"\n' },
    [
      'hosts:1 warning lint/false-as-string: `a=False`',
      'hosts:3 warning lint/false-as-string: `c`',
    ],
  ],
  [
    'the same, by its uses',
    {
      hosts: `${web}[web:vars]\ntested=no\ncast=no\nshown=no\n`,
      'site.yml':
        '- hosts: web\n  tasks:\n    - debug: {msg: "{{ shown }}"}\n      when: cast | default(false) | bool and tested\n',
    },
    [
      'hosts:4 warning lint/false-as-string: `tested`',
      'hosts:6 hint lint/false-as-string: `shown`',
    ],
  ],
  [
    'comments in :vars',
    {
      hosts: `${web}[web:vars]\na=x # one\nb=1 # two\nc="x # y"\nd=x#y\ne="x" ; three\nf={{ a | split(' #') }}\n`,
    },
    ['hosts:4 warning lint/comment-in-value: `a`', 'hosts:8 warning lint/comment-in-value: `e`'],
  ],
  [
    'a host below :vars',
    { hosts: `${web}[web:vars]\na = 1\nweb2 ansible_host=h\n` },
    ['hosts:5 warning lint/host-in-vars: `web2` is not added'],
  ],
  [
    'versions',
    {
      hosts: `[web]\nweb1 a_version="1.10" b_version='"1.10"'\n[web:vars]\nc_version=3.10\nd_version="3.10"\n`,
      'group_vars/web.yml': 'e_version: 8.20\ntimeout: 1.50\n',
    },
    [
      `hosts:2 warning lint/version-as-number: a_version='"1.10"'`,
      'hosts:4 warning lint/version-as-number: c_version="3.10"',
      'group_vars/web.yml:1 warning lint/version-as-number: 8.2',
    ],
  ],
  [
    'a priority in a file and on a host',
    {
      hosts: '[web]\nweb1 ansible_group_priority=2\n',
      'group_vars/web.yml': 'ansible_group_priority: 3\n',
    },
    [
      'hosts:2 warning lint/ineffective-priority: on a host',
      'group_vars/web.yml:1 warning lint/ineffective-priority: in a variables file',
    ],
  ],
  [
    'a priority against a deeper group',
    {
      hosts: `${web}[db]\nweb1\ndb1\n[prod:children]\nweb\n[web:vars]\na=1\n[db:vars]\nansible_group_priority=9\na=2\n`,
    },
    ['hosts:11 warning lint/ineffective-priority: the deeper group `web`'],
  ],
];

const silencing: readonly LintRow[] = [
  [
    'comments in INI',
    {
      hosts: `h a=no # ${ignore('lint/false-as-string')}[all:vars]\n; ${ignore('lint/false-as-string')}; more\nb=no\nc=no\n`,
    },
    ['hosts:6 warning lint/false-as-string: `c`'],
  ],
  [
    'a comment that INI takes for a value',
    { hosts: `h\n[all:vars]\na=x # ${ignore('lint/comment-in-value')}` },
    ['hosts:3 warning lint/comment-in-value: `a`'],
  ],
  [
    'one of two folded values',
    { ...twoGroups, 'group_vars/web.yml': `port: 1 # ${ignore(byAlphabet)}user: b\n` },
    ['group_vars/web.yml:2 warning import/alphabetical-order: `user` of group'],
  ],
  [
    'a whole file and a whole folder',
    {
      'group_vars/a.yml': `---\n# ${ignore('import/unused-vars-file')}${value}`,
      'group_vars/mail/x.yml': `# ${ignore('import/unused-vars-file')}`,
    },
    [],
  ],
  [
    'a file that plays reach through a link',
    {
      'group_vars/web/a.yml': `port: 1 # ${ignore('import/unused-value')}`,
      'group_vars/web/b.yml': 'port: 2\n',
      'inventory/hosts': web,
      'plays/site.yml': play('tasks: []'),
      'plays/group_vars': { linkTo: '../group_vars' },
    },
    [],
    'inventory/hosts',
  ],
  [
    'comments without effect',
    { 'group_vars/web.yml': `# ${ignore('import/unused-value, import/unused-valeu')}${value}` },
    [
      'group_vars/web.yml:1 warning lint/unknown-code: did you mean',
      'group_vars/web.yml:1 hint lint/unused-ignore: is not reported here',
    ],
  ],
  [
    'levels in ansible.cfg',
    {
      ...mail,
      hosts: 'h a=no db_password=abc\n',
      'ansible.cfg':
        '[inventory_script_lint]\nimport/unused-vars-file = off\nlint/plain-secret = error\nlint/false-as-string = loud\nunused-value = off\n',
    },
    [
      'hosts:1 error lint/plain-secret: `db_password`',
      'hosts:1 warning lint/false-as-string: `a`',
      'ansible.cfg:4 warning lint/unknown-code: `loud` is not a level',
      'ansible.cfg:5 warning lint/unknown-code: import/unused-value',
    ],
  ],
];

const withLevel = (files: Files, level: string): Files => ({
  ...files,
  'ansible.cfg': `[inventory_script_lint]\n${level}\n`,
});
const bothInFiles = { ...twoGroups, 'group_vars/web.yml': 'port: 1\nuser: b\n' };
const alphabet = 'group_vars/web.yml:1 warning import/alphabetical-order: `port`';
const hostInVars = { hosts: `${web}[web:vars]\nweb2 user=a # new\n` };

const levels: readonly LintRow[] = [
  ['a finding that another explains', bothInFiles, [alphabet]],
  [
    'the same as an error',
    withLevel(bothInFiles, 'import/unused-value = error'),
    ['group_vars/db.yml:1 error import/unused-value: `port` and `user`', alphabet],
  ],
  [
    'the same as a warning, if its cause is a hint',
    withLevel(bothInFiles, 'import/unused-value = warning\nimport/alphabetical-order = hint'),
    [
      'group_vars/db.yml:1 warning import/unused-value: `port` and `user`',
      alphabet.replace('warning', 'hint'),
    ],
  ],
  [
    'the same, if its cause is off',
    withLevel(bothInFiles, 'import/alphabetical-order = off'),
    ['group_vars/db.yml:1 hint import/unused-value: `port` and `user`'],
  ],
  [
    'the same as a warning, if its cause is silenced',
    withLevel(
      {
        ...twoGroups,
        'group_vars/web.yml': 'port: 1 # inventory-script: ignore import/alphabetical-order\n',
      },
      'import/unused-value = warning',
    ),
    ['group_vars/db.yml:1 warning import/unused-value: `port`'],
  ],
  ['a comment after a misplaced host', hostInVars, ['hosts:4 warning lint/host-in-vars: `web2`']],
  [
    'the comment as an error',
    withLevel(hostInVars, 'lint/comment-in-value = error'),
    ['hosts:4 error lint/comment-in-value: `#`', 'hosts:4 warning lint/host-in-vars: `web2`'],
  ],
];

function systemWith(project: Files): System {
  const system = oldest.systemIn(createProject(project));
  return { ...system, env: { ...system.env, ANSIBLE_CONFIG: undefined } };
}

describe('lint of an ordinary inventory', function () {
  for (const [subject, rows] of Object.entries({
    files: fileRows,
    values,
    mistakes,
    ...writtenRows,
    silencing,
    levels,
  }))
    for (const [title, project, expected, args = 'hosts'] of rows)
      it(`${subject}: ${title}`, async () => {
        const system = systemWith(args.startsWith('hosts') ? { hosts: web, ...project } : project);
        expectFindings(await listFindings(system, args.split(' ')), expected);
      });

  it('reads what lies beside an inventory outside the working directory', async () => {
    const folder = createProject({
      hosts: web,
      staging: '[mail]\nmx1\n',
      ...mail,
      'group_vars/os_a.yml': value,
      'site.yml': task('group_by: {key: "os_{{ os }}"}'),
    });
    expectFindings(await listFindings(systemWith({}), [`${folder}/hosts`]), []);
  });

  it('says how to silence a warning, and then passes with --strict', async () => {
    const strict = ['lint', 'hosts', '--strict'];
    const { exitCode, stderr } = await runCommandLine(systemWith({ hosts: web, ...mail }), strict);
    expect(exitCode).to.equal(1);
    const code = /\[(\w+\/[\w-]+)\]/.exec(stderr)?.[1] ?? '';
    const comment = /`(# inventory-script: .*?)`/.exec(stderr)?.[1]?.replace('CODE', code) ?? '';
    const silenced = systemWith({ hosts: web, 'group_vars/mail.yml': `${comment}\n${value}` });
    expect(await runCommandLine(silenced, strict)).to.include({ exitCode: 0, stderr: '' });
  });
});
