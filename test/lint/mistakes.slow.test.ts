/** The rules of `lint` on misspelled names and on templates that must fail. */
import { expectFindings, listFindings, systemWith } from '../support/lint-findings.js';
import type { Files } from '../support/repository.js';
import { base, newCoreRows, play, templateRows, unreadRows } from './template-rows.js';

type Row = readonly [title: string, files: Files, findings: readonly string[]];

const on = (hosts: string): Files => ({ 'site.yml': play('tasks: []', hosts) });
const reads = (code: string): Files => ({
  'site.yml': play(`tasks: [{debug: {msg: "{{ ${code} }}"}}]`),
});
const unmatched = (text: string, severity = 'warning', place = 'site.yml:1'): string =>
  `${place} ${severity} lint/unmatched-name: ${text}`;
const lostFile = (severity: string, name = 'mail'): string =>
  `group_vars/${name}.yml:1 ${severity} import/unused-vars-file: there is no group \`${name}\``;
const mail = { 'group_vars/mail.yml': 'relay: a\n' };
const other = (group: string): Files => ({ 'inventories/staging/hosts': `[${group}]\nweb9\n` });
const openTask = play('tasks: [{add_host: {name: a, groups: "{{ wanted }}"}}]');
const withTag = (tag: string, names = 'both'): Files => ({
  'inventory.yaml': `ansible: {group_names: ${names}}\ntags: {${tag}: {}}\nhosts: [{name: web1, tags: [${tag}]}]\n`,
});

const names: readonly Row[] = [
  ['an optional group', on('mail'), []],
  ['a twin of a group', on('wbe'), [unmatched('did you mean `web`?')]],
  ['a twin of a host', on('wbe1'), [unmatched('did you mean `web1`?')]],
  ['another number', on('db2'), [unmatched('did you mean `db`?')]],
  ['a changed digit', { ...withTag('site'), ...on('web2') }, []],
  ['two letters', { 'site.yml': play('tasks: []', 'lb') + play('tasks: []', 'db') }, []],
  ['two letters, and nothing uses the twin', on('bd'), [unmatched('did you mean `db`?')]],
  ['an exclusion', on('all:!wbe'), [unmatched('`wbe`')]],
  ['a subscript', on('db,wbe[0]'), [unmatched('`wbe`')]],
  ['a list of patterns', { 'site.yml': '- {hosts: [db, wbe], tasks: []}\n' }, [unmatched('`wbe`')]],
  ['both spellings in one pattern', on('web:webs'), []],
  ['a wildcard', on('wbe*'), []],
  ['a template', on("{{ target | default('wbe') }}"), []],
  [
    'one finding for many places',
    { 'site.yml': play('tasks: []', 'wbe').repeat(2) },
    [unmatched('`wbe`')],
  ],
  ['groups[…]', reads("groups['wbe']"), [unmatched('`groups` has no such key')]],
  ['groups.name', reads('groups.wbe[0]'), [unmatched('`wbe`')]],
  ['groups.get', reads("groups.get('wbe', [])"), [unmatched('`wbe`')]],
  ['a host in groups[…]', reads("groups['web1']"), [unmatched('did you mean `web`?')]],
  ['a computed group', reads("groups['wbe' ~ n] + groups[n ~ 'wbe']"), []],
  ['the groups of something else', reads("user.groups['wbe']"), []],
  [
    'a condition',
    { 'site.yml': play(`tasks: [{ping: {}, when: "'wbe' not in group_names"}]`) },
    [unmatched('`group_names`')],
  ],
  ['a comment', { 'site.yml': `# groups['wbe']\n${play('tasks: []')}` }, []],
  [
    'a template of a role',
    {
      'site.yml': play('roles: [app]'),
      'roles/app/tasks/main.yml': '[]\n',
      'roles/app/templates/a.j2': "\n{% for h in groups['wbe'] %}{% endfor %}",
    },
    [unmatched('`wbe`', 'warning', 'roles/app/templates/a.j2:2')],
  ],
  [
    'a value of the inventory',
    { 'group_vars/db.yml': `peers: "{{ groups['wbe'] }}"\n` },
    [unmatched('`wbe`', 'warning', 'group_vars/db.yml:1')],
  ],
  [
    'a task creates it',
    { 'site.yml': play('tasks: [{group_by: {key: webs}}]') + play('tasks: []', 'webs') },
    [],
  ],
  [
    'an earlier task may create it',
    { 'site.yml': openTask + play('tasks: []', 'webs') },
    [unmatched('unless the task at site.yml:1', 'hint', 'site.yml:2')],
  ],
  [
    'a task of another playbook cannot',
    { 'other.yml': openTask, ...on('webs') },
    [unmatched('`webs`')],
  ],
  [
    'another environment has it',
    { 'site.yml': play('tasks: []', 'webs') + play('tasks: []'), ...other('webs') },
    [],
  ],
  [
    'the same, but nothing uses the twin',
    { ...on('webs'), ...other('webs') },
    [unmatched('`web`?')],
  ],
  [
    'a source that was not read',
    {
      ...on('wbe'),
      'ansible.cfg': '[defaults]\ninventory = inventory.yaml, cloud.py\n',
      'cloud.py': '#!/bin/sh\n',
    },
    [unmatched('unless `cloud.py` provides it', 'hint')],
  ],
  ['a variables file', { ...on('mail'), ...mail }, [lostFile('warning')]],
  [
    'a variables file and a condition',
    { ...reads("'mail' in group_names"), ...mail },
    [lostFile('warning')],
  ],
  [
    'a variables file and a twin',
    { ...on('wbe'), 'group_vars/wbe.yml': 'a: 1\n' },
    [lostFile('warning', 'wbe')],
  ],
  ['a variables file of another environment', { ...on('mail'), ...mail, ...other('mail') }, []],
  [
    'a variables file of a Vagrantfile',
    { ...on('mail'), ...mail, Vagrantfile: 'groups = { "mail" => [] }\n' },
    [lostFile('hint')],
  ],
  [
    'a file whose code is turned off',
    {
      ...on('wbe'),
      'group_vars/wbe.yml': 'a: 1\n',
      'ansible.cfg': '[inventory_script_lint]\nimport/unused-vars-file = off\n',
    },
    [unmatched('`wbe`')],
  ],
  ['a tag with dashes', { ...withTag('eu-west-1'), ...on('eu-west-1') }, []],
  [
    'a tag that is renamed',
    { ...withTag('eu-west-1', 'safe'), ...on('eu-west-1') },
    [unmatched('the tag `eu-west-1` becomes the group `eu_west_1`')],
  ],
];

const sets = (text: string): Files => ({ 'group_vars/web.yml': `${text}\n` });
const unread = (severity: string, text: string): string =>
  `group_vars/web.yml:1 ${severity} lint/unread-variable: ${text}`;
const besideRole = (hosts: string, code: string): Files => ({
  'site.yml': play(`tasks: [{debug: {msg: "{{ ${code} }}"}}]`) + play('roles: [acme.mail]', hosts),
});

const withRole = (defaults: string): Files => ({
  'site.yml': play('roles: [a]'),
  'roles/a/defaults/main.yml': `${defaults}\n`,
  'roles/a/tasks/main.yml': '- debug: {var: shop_port}\n',
});

const variables: readonly Row[] = [
  [
    'a twin that is read',
    { ...sets('shop_prot: 1'), ...reads('shop_port') },
    [unread('warning', 'did you mean `shop_port`?')],
  ],
  [
    'a twin in hostvars',
    { ...sets('shop_prot: 1'), ...reads('hostvars[h].shop_port') },
    [unread('warning', '`shop_port`')],
  ],
  [
    'a name that starts with a group',
    { ...sets('web_prot: 1'), ...reads('web_port') },
    [unread('warning', '`web_port`')],
  ],
  ['a twin that a value needs', sets('url: "{{ shop_port }}"\nshop_prot: 1'), []],
  [
    'a default of a role',
    withRole('shop_prot: 1'),
    ['roles/a/defaults/main.yml:1 warning lint/unread-variable: `shop_port`?'],
  ],
  [
    'a comment in the defaults',
    withRole('shop_prot: 1 # inventory-script: ignore lint/unread-variable'),
    [],
  ],
  ['two defaults of a role', withRole('shop_prot: 1\nshop_port: 1'), []],
  [
    'the vars of a play',
    { ...withRole('shop_port: 1'), 'site.yml': play('vars: {shop_prot: 2}, roles: [a]') },
    ['site.yml:1 warning lint/unread-variable: `shop_port`?'],
  ],
  [
    'a file of the inventory that a play loads',
    {
      ...withRole('shop_port: 1'),
      ...sets('shop_prot: 1'),
      'site.yml': play('vars_files: [group_vars/web.yml], roles: [a]'),
    },
    [unread('warning', '`shop_prot`')],
  ],
  ...['templates/.env.j2', 'templates/home/.config/a', 'files/.a.j2'].flatMap((path) =>
    ['', 'roles/a/'].map((folder): Row => [
      `a read in ${folder}${path}`,
      { ...withRole('shop_port: 1'), ...sets('shop_prot: 1'), [folder + path]: '{{ shop_prot }}' },
      [],
    ]),
  ),
  ...[
    ['vars_files: [.own.yml]', 'a: "{{ shop_prot }}"'],
    ['tasks: [{include_vars: .own.yml}]', 'a: "{{ shop_prot }}"'],
    ['tasks: [{include_tasks: .own.yml}]', '- debug: {var: shop_prot}'],
  ].map(([keys = '', text = '']): Row => [
    `a read in the hidden file of ${keys}`,
    {
      ...withRole('shop_port: 1'),
      ...sets('shop_prot: 1'),
      'site.yml': play(`roles: [a], ${keys}`),
      '.own.yml': text,
    },
    [],
  ]),
  [
    'a plural beside a missing role',
    { ...sets('shop_ports: 1'), ...besideRole('web', 'shop_port + shop_port') },
    [unread('hint', 'unless a role')],
  ],
  ['a twin that is only set', sets('shop_prot: 1\nshop_port: 1'), []],
  ['both are read', { ...sets('shop_prot: 1'), ...reads('shop_port + shop_prot') }, []],
  ['a computed name', { ...sets('shop_prot: 1'), ...reads("shop_port + vars['shop_' ~ n]") }, []],
  ['a changed digit', { ...sets('shop_port1: 1'), ...reads('shop_port2') }, []],
  ['a value that is made of its twin', sets('shop_port: "{{ shop_port1 }}"'), []],
  [
    'a default of a role that ansible-galaxy installed',
    {
      'site.yml': play('roles: [a]'),
      'roles/a/meta/.galaxy_install_info': 'version: 1.0.0\n',
      'roles/a/defaults/main.yml': 'shop_prot: 1\n',
      'roles/a/tasks/main.yml': '- debug: {msg: "{{ shop_port }}"}\n',
    },
    [],
  ],
  ['a short name', { ...sets('ip: 1'), ...reads('id') }, []],
  ['a private name', { ...sets('shop_port: 1'), ...reads('_shop_port') }, []],
  [
    'both in one file',
    { ...sets('shop_ports: 1\nshop_port: 1'), ...reads('shop_port') },
    [unread('hint', '`shop_ports`')],
  ],
  [
    'a registered result',
    {
      ...sets('results: 1'),
      'site.yml': play('tasks: [{ping: {}, register: result}, {debug: {var: result}}]'),
    },
    [],
  ],
  [
    'a word of its own beside a missing role',
    { ...sets('shop_prot: 1'), ...besideRole('web', 'shop_port + shop_port') },
    [unread('hint', '`shop_prot`, unless a role')],
  ],
  [
    'a known word beside a missing role',
    { ...sets('shop_ports: 1'), ...besideRole('web', 'shop_port + shop_port + open_ports') },
    [unread('hint', 'unless a role')],
  ],
  [
    'a missing role of other hosts',
    { ...sets('shop_ports: 1'), ...besideRole('db', 'shop_port + open_ports') },
    [unread('warning', '`shop_ports`')],
  ],
  [
    'a variable of the missing role',
    { ...sets('mail_ports: 1'), ...besideRole('web', 'mail_port + open_ports') },
    [],
  ],
];

const templates = [
  ...[...templateRows, ...newCoreRows].map(([title, files, , findings]): Row => [
    title,
    files,
    findings,
  ]),
  ...unreadRows,
];

describe('lint finds mistakes', () => {
  for (const [subject, rows, codes] of [
    ['names in plays', names, /unmatched-name|unused-vars-file/],
    ['misspelled variables', variables, /unread-variable/],
    ['templates', templates, /self-reference|undefined-variable/],
  ] as const)
    for (const [title, files, expected] of rows)
      it(`${subject}: ${title}`, async () => {
        const system = systemWith({ ...base, ...files });
        const findings = await listFindings(system, ['inventory.yaml']);
        expectFindings(
          findings.filter(({ code }) => codes.test(code)),
          expected,
        );
      });
});
