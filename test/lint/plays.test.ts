/** The rules of `lint` that read playbooks. They are the same for both kinds of inventory; these rows use ours. */
import { expect } from 'chai';
import { nodeSystem, type System } from '../../src/base/platform/system.js';
import { runCommandLine } from '../support/command-line.js';
import {
  createProject,
  expectFindings,
  listFindings,
  type LintRow,
} from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';

const inventory = (vars: string, more = ''): Files => ({
  'inventory.yaml': `tags:\n  web: {vars: {${vars}}}\nhosts: [{name: web1, tags: [web]}]\n${more}`,
});
const play = (fields: string, hosts = 'web'): string => `- {hosts: "${hosts}", ${fields}}\n`;
const site = (fields: string): Files => ({ 'site.yml': play(fields) });
const base = {
  ...inventory('app_port: 8443'),
  ...site('roles: [app]'),
  'roles/app/defaults/main.yml': 'app_port: 80\napp_user: app\napp_home: /srv\n',
  'roles/app/tasks/main.yml': '- debug: {msg: "{{ app_port }} {{ app_user }}"}\n',
};
const overriding = 'vars: {app_port: 8000}, roles: [app]';
const lost = (severity: string, text = '`app_port` in tag web'): string =>
  `inventory.yaml:2 ${severity} lint/overridden-by-play: ${text}`;
const proxy = {
  'roles/proxy/vars/main.yml': 'app_port: 3128\n',
  ...site('roles: [app, {role: proxy, when: false}]'),
};

const overridden: readonly LintRow[] = [
  ['a role default', {}, []],
  ['play vars', site(overriding), [lost('warning', 'the play at site.yml:1')]],
  ['a role parameter', site('roles: [{role: app, app_port: 1}]'), [lost('warning')]],
  ['the vars of another role', proxy, [lost('warning')]],
  [
    'the same with private_role_vars',
    { ...proxy, 'ansible.cfg': '[defaults]\nprivate_role_vars = true\n' },
    [],
  ],
  [
    'two values that one file overrides',
    {
      ...inventory('app_port: 1, app_user: a'),
      'vars/a.yml': 'app_port: 2\napp_user: b\n',
      ...site('vars_files: [vars/a.yml], roles: [app]'),
    },
    [lost('warning', '`app_port` and `app_user`')],
  ],
  [
    'a name that the inventory spells with a dash',
    { ...inventory('app-port: 1'), ...site(overriding) },
    [lost('warning'), 'inventory.yaml:2 warning check/variable-name: `app-port`'],
  ],
  [
    'a value in host_vars',
    { ...inventory(''), 'host_vars/web1.yml': 'app_port: 1\n', ...site(overriding) },
    [
      'host_vars/web1.yml:1 warning lint/overridden-by-play: on `web1`',
      'inventory.yaml:2 hint lint/empty-section: `vars`',
    ],
  ],
  [
    'a file whose name depends on a variable of each host',
    {
      'inventory.yaml':
        'tags:\n  web: {vars: {app_port: 1, stage: a}}\nhosts: [{name: "web[1:2]", tags: [web]}, {name: web3, tags: [web], vars: {stage: b}}]\n',
      'vars/a.yml': 'app_port: 2\n',
      'vars/b.yml': 'app_user: b\n',
      ...site('vars_files: ["vars/{{ stage }}.yml"], roles: [app]'),
    },
    [lost('hint', 'is lost on `web1` and `web2`:')],
  ],
  [
    'a file that is named after one of the hosts',
    {
      'inventory.yaml':
        'tags:\n  web: {vars: {app_port: 1}}\nhosts: [{name: "web[1:3]", tags: [web]}]\n',
      'vars/web2.yml': 'app_port: 2\n',
      ...site('vars_files: [["vars/{{ inventory_hostname }}.yml", vars/none.yml]], roles: [app]'),
      'vars/none.yml': '{}\n',
    },
    [lost('hint', 'is lost on `web2`:')],
  ],
  [
    'a file that the play may load again',
    {
      'host_vars/web1.yml': 'app_port: 1\n',
      ...site(`vars_files: ["host_vars/{{ x }}.yml"], ${overriding}`),
    },
    [],
  ],
  [
    'another play that sees the value',
    { ...site(overriding), 'other.yml': play('roles: [app]') },
    [lost('hint')],
  ],
  [
    'the same, if only the first is named',
    { ...site(overriding), 'other.yml': play('roles: [app]') },
    [lost('warning')],
    '--playbook site.yml',
  ],
  [
    'a read through hostvars',
    {
      ...site(overriding),
      'other.yml': play('tasks: [{debug: {msg: "{{ hostvars.web1.app_port }}"}}]'),
    },
    [lost('hint')],
  ],
  ['a play that does not read it', site('vars: {app_port: 8000}'), []],
  ['a play that only may apply', { 'site.yml': play(overriding, '{{ target }}') }, []],
  ['an equal value', site("vars: {app_port: '8443'}, roles: [app]"), []],
  [
    'a value for all hosts',
    { ...inventory('app_user: a', 'vars: {app_port: 1}\n'), ...site(overriding) },
    [],
  ],
  [
    'a winner that reads the value',
    site('vars: {app_port: "{{ hostvars[inventory_hostname].app_port + 1 }}"}, roles: [app]'),
    [],
  ],
  [
    'maps that are merged',
    {
      ...inventory('app_port: {a: 1}'),
      ...site('vars: {app_port: {b: 1}}, roles: [app]'),
      'ansible.cfg': '[defaults]\nhash_behaviour = merge\n',
    },
    [],
  ],
  [
    'a map that a string replaces before another map is merged',
    {
      ...inventory('app_port: {a: 1}'),
      ...site('vars: {app_port: none}, roles: [{role: app, app_port: {b: 1}}]'),
      'ansible.cfg': '[defaults]\nhash_behaviour = merge\n',
    },
    [lost('warning')],
  ],
  [
    'an ignore comment in a variables file',
    {
      'host_vars/web1.yml': 'app_port: 1 # inventory-script: ignore lint/overridden-by-play\n',
      ...site(overriding),
    },
    [],
  ],
  [
    'a level in ansible.cfg',
    {
      ...site(overriding),
      'ansible.cfg': '[inventory_script_lint]\nlint/overridden-by-play = hint\n',
    },
    [lost('hint')],
  ],
];

const misspelled = inventory('app_prot: 1');
const typo = 'inventory.yaml:2 warning lint/unread-variable: did you mean `app_port`?';
const reads = (text: string): Files => ({ ...misspelled, 'roles/app/templates/a.j2': text });

const missingRole = 'site.yml:1 hint lint/not-checked: `acme.mail`';
const besideMissing = (set: string, read: string): Files => ({
  ...inventory(`${set}: 1`),
  ...site('roles: [app, acme.mail]'),
  'roles/app/tasks/main.yml': `- debug: {msg: "{{ ${read} }}"}\n`,
});
const renamed = besideMissing('app_route_mail', 'app_rule_mail | default(0)');
const meansRule =
  'inventory.yaml:2 warning lint/unread-variable: the role `app` reads `app_rule_mail`, which nothing sets';
const stillHint = 'inventory.yaml:2 hint lint/unread-variable: a role that is not installed may';

const unread: readonly LintRow[] = [
  ['a name that is read and never set, beside a missing role', renamed, [meansRule, missingRole]],
  [
    'the same in a role without defaults',
    { ...renamed, 'roles/app/defaults/main.yml': '' },
    [meansRule, missingRole],
  ],
  [
    'the same, although a nearer name is set',
    {
      ...renamed,
      'roles/app/vars/main.yml': 'app_route_main: 1\napp_user: "{{ app_route_main }}"\n',
    },
    [meansRule, missingRole],
  ],
  [
    'the same for a twin without the prefix',
    { ...besideMissing('size', 'relay_host'), 'host_vars/web1.yml': 'relay_hosts: 1\n' },
    ['host_vars/web1.yml:1 warning lint/unread-variable: did you mean `relay_host`?', missingRole],
  ],
  [
    'a similar name that is set, beside a missing role',
    { ...renamed, 'host_vars/web1.yml': 'app_rule_mail: 1\n' },
    [stillHint, missingRole],
  ],
  [
    'a similar name that only a test of the role reads',
    {
      ...besideMissing('app_route_mail', 'app_port'),
      'roles/app/molecule/default/check.yml': '- debug: {msg: "{{ app_rule_mail }}"}\n',
    },
    [stillHint, missingRole],
  ],
  [
    'an unset name that is not similar, beside a missing role',
    besideMissing('app_route_mail', 'app_timeout'),
    [stillHint, missingRole],
  ],
  ['a typo', misspelled, [typo]],
  [
    'a name without a twin',
    inventory('app_threads: 1'),
    ['inventory.yaml:2 warning lint/unread-variable: named like the variables of the role `app`'],
  ],
  [
    'a typo beside a missing role',
    { ...misspelled, ...site('roles: [app, acme.mail]') },
    [typo.replace('warning', 'hint'), 'site.yml:1 hint lint/not-checked: `acme.mail`'],
  ],
  [
    'the prefix of a missing role',
    { ...inventory('app_threads: 1'), ...site('roles: [app, acme.app-server]') },
    ['site.yml:1 hint lint/not-checked: `acme.app-server`'],
  ],
  ['the role for services', site('roles: [app, inventory_script.core.services]'), []],
  ['another prefix', inventory('relay_host: a'), []],
  [
    'a role with too few defaults',
    { ...inventory('app_threads: 1'), 'roles/app/defaults/main.yml': 'app_port: 1\napp_user: a\n' },
    [],
  ],
  [
    'a file that a lookup reads whole',
    {
      'host_vars/web1.yml': 'app_prot: 1\n',
      'roles/app/templates/a.j2':
        "{{ lookup('file', playbook_dir ~ '/host_vars/web1.yml') | from_yaml }}",
    },
    [],
  ],
  ['a read in a template', reads('{{ app_prot }}'), []],
  ['a read through hostvars', reads("{{ hostvars[h]['app_prot'] }}"), []],
  ['a computed name', reads("{{ lookup('vars', 'app_' ~ kind) }}"), []],
  [
    'a read in an expression of the inventory',
    inventory('app_prot: 1', 'ansible: {compose: {next: app_prot + 1}}\n'),
    [],
  ],
  [
    'an ignore comment',
    {
      'inventory.yaml':
        'hosts:\n  # inventory-script: ignore lint/unread-variable\n  - {name: web1, tags: [web], vars: {app_prot: 1}}\ntags: {web: {}}\n',
    },
    [],
  ],
];

function systemWith(files: Files): System {
  const cwd = createProject({ ...base, ...files });
  return { ...nodeSystem, cwd, env: { HOME: cwd } };
}

describe('lint with playbooks', () => {
  for (const [subject, rows] of Object.entries({ overridden, unread }))
    for (const [title, files, expected, args] of rows)
      it(`${subject}: ${title}`, async () => {
        expectFindings(await listFindings(systemWith(files), args?.split(' ') ?? []), expected);
      });

  for (const [use, text, isKept] of [
    ['a pattern', play('tasks: []', 'web:!canary'), true],
    ['a wildcard', play('tasks: []', 'can*'), true],
    [
      'a task that reads its group',
      play(`tasks: [{debug: {msg: "{{ groups['canary'] }}"}}]`),
      true,
    ],
    ['a task that fills its group', play('tasks: [{group_by: {key: canary}}]'), true],
    ['a play for all hosts', play('tasks: []', 'all'), false],
  ] as const)
    it(`--fix ${isKept ? 'keeps' : 'removes'} a tag without hosts after ${use}`, async () => {
      const system = systemWith({
        'inventory.yaml': 'tags:\n  web: {}\n  canary: {}\nhosts: [{name: web1, tags: [web]}]\n',
        'site.yml': text,
      });
      const { stdout } = await runCommandLine(system, ['lint', '--fix']);
      expect(stdout).to.include(isKept ? 'nothing to remove' : 'removed the tag `canary`');
    });
});
