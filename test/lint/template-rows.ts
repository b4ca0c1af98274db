/** Projects whose play reads `x`, with what `lint` finds. Real plays confirm which of them fail. */
import type { Files } from '../support/repository.js';

export const read = 'debug: {msg: "{{ x }}"}';
export const play = (fields = `tasks: [{${read}}]`, hosts = 'web'): string =>
  `- {hosts: "${hosts}", gather_facts: false, ${fields}}\n`;

export const base: Files = {
  'inventory.yaml':
    'tags: {web: {}, db: {}}\nhosts: [{name: web1, tags: [web]}, {name: db1, tags: [db]}]\n',
  'site.yml': play(),
};

const web = (text: string): Files => ({ 'group_vars/web.yml': `${text}\n` });
const site = (fields: string): Files => ({ 'site.yml': play(fields) });
const role = (defaults: string): Files => ({
  ...site('roles: [app]'),
  'roles/app/defaults/main.yml': `${defaults}\n`,
  'roles/app/tasks/main.yml': `- ${read}\n`,
});
const own = 'x: "{{ x }}"';
const itself = (place = 'group_vars/web.yml:1', severity = 'warning'): string =>
  `${place} ${severity} lint/self-reference: \`x\` refers to itself`;
const lacks = (severity: string, text: string, place = 'group_vars/web.yml:1'): string =>
  `${place} ${severity} lint/undefined-variable: ${text}`;
const staging = (text: string): Files => ({
  'inventories/staging/hosts': '[web]\nweb9\n',
  'inventories/staging/group_vars/web.yml': `${text}\n`,
});

/** The title, the files, whether the play fails, and the findings. */
export type TemplateRow = readonly [string, Files, boolean, readonly string[]];

export const templateRows: readonly TemplateRow[] = [
  ['a value that is itself', web(own), true, [itself()]],
  [
    'a list that extends itself',
    { 'group_vars/all.yml': 'x: [a]\n', ...web('x: "{{ x + [1] }}"') },
    true,
    [itself()],
  ],
  ['a default for itself', web('x: "{{ x | default(1) }}"'), true, [itself()]],
  ['an item that is its list', web('x: ["{{ x }}"]'), true, [itself()]],
  ['a key that is itself', web('x: {a: "{{ x.a }}"}'), true, [itself()]],
  [
    'two values that need each other',
    web('x: "{{ y }}"\ny: "a{{ x }}"'),
    true,
    [`${itself()} (\`x\` → \`y\` → \`x\`)`],
  ],
  [
    'a cycle that a host breaks',
    { ...web('x: "{{ y }}"\ny: "{{ x }}"'), 'host_vars/web1.yml': 'y: 1\n' },
    false,
    [],
  ],
  ['a local name', web('x: "{% set x = 1 %}{{ x }}"'), false, []],
  ['a raw block', web('x: !unsafe "{{ x }}"'), false, []],
  [
    'the value of another host',
    { ...web(`x: "{{ hostvars['db1'].x }}"`), 'host_vars/db1.yml': 'x: 1\n' },
    false,
    [],
  ],
  [
    'a self-reference that every host overrides',
    { ...web(own), 'host_vars/web1.yml': 'x: 1\n' },
    false,
    [],
  ],
  [
    'a self-reference below the vars of a play',
    { ...web(own), ...site(`vars: {x: 1}, tasks: [{${read}}]`) },
    false,
    [itself(undefined, 'hint')],
  ],
  ['set_fact', { ...web('x: 1'), ...site(`tasks: [{set_fact: {${own}}}, {${read}}]`) }, false, []],
  ['a role default', role(own), true, [itself('roles/app/defaults/main.yml:1')]],
  ['an overridden role default', { ...role(own), ...web('x: 1') }, false, []],
  [
    'a role default below set_fact',
    { ...role(own), ...site('pre_tasks: [{set_fact: {x: 1}}], roles: [app]') },
    false,
    [],
  ],
  [
    'the vars of a play',
    { ...web('x: 1'), ...site(`vars: {${own}}, tasks: [{${read}}]`) },
    true,
    [itself('site.yml:1')],
  ],
  [
    'the vars of a play without hosts',
    { 'site.yml': play(`vars: {${own}}, tasks: [{${read}}]`, 'mail') },
    false,
    [],
  ],
  [
    'the vars of a role entry',
    { ...role('x: 1'), ...site(`roles: [{role: app, vars: {${own}}}]`) },
    true,
    [itself('site.yml:1')],
  ],
  [
    'a role parameter',
    { ...role('x: 1'), ...site(`roles: [{role: app, ${own}}]`) },
    true,
    [itself('site.yml:1')],
  ],
  [
    'the vars of a task',
    { ...web('x: 1'), ...site(`tasks: [{${read}, vars: {${own}}}]`) },
    true,
    [itself('site.yml:1')],
  ],
  [
    'the vars of include_role',
    { ...role('x: 1'), ...site(`tasks: [{include_role: {name: app}, vars: {${own}}}]`) },
    true,
    [itself('site.yml:1')],
  ],

  [
    'a name that nothing sets',
    web('x: "{{ release }}"'),
    true,
    [lacks('hint', '`x` needs `release`, which nothing sets for `web1`')],
  ],
  [
    'a name after a fact',
    web('x: "{{ ansible_play_name }}.{{ domain }}"'),
    true,
    [lacks('hint', '`domain`')],
  ],
  [
    'a name in a loop',
    web('x: "{% for a in names %}{{ a }}{% endfor %}"'),
    true,
    [lacks('hint', '`names`')],
  ],
  [
    'an unread twin',
    web('x: "{{ port }}"\nprot: 1'),
    true,
    [lacks('warning', 'did you mean `prot`?')],
  ],
  [
    'an unread name with one word more',
    web('x: "{{ db_name }}"\nshop_db_name: a'),
    true,
    [lacks('warning', '`shop_db_name`')],
  ],
  [
    'an unread name with one word less',
    web('x: "{{ shop_db_name }}"\ndb_name: a'),
    true,
    [lacks('warning', '`db_name`?')],
  ],
  [
    'an unread name with another word',
    web('x: "{{ shop_db_name }}"\nshop_sql_name: a'),
    true,
    [lacks('warning', '`shop_sql_name`')],
  ],
  [
    'a similar name that is read',
    web('x: "{{ db_name }}{{ shop_db_name }}"\nshop_db_name: a'),
    true,
    [lacks('hint', '`db_name`')],
  ],
  [
    'a name that differs by `vault`',
    web('x: "{{ vault_db_name }}"\ndb_name: a'),
    true,
    [lacks('hint', '`vault_db_name`')],
  ],
  [
    'a name of another environment',
    { ...web('x: "{{ release }}"'), ...staging('release: 1') },
    true,
    [lacks('warning', '`release`')],
  ],
  [
    'a name that one host lacks',
    { 'group_vars/all.yml': 'x: "{{ port }}"\n', 'group_vars/db.yml': 'port: 1\n' },
    true,
    [lacks('hint', 'for `web1`', 'group_vars/all.yml:1')],
  ],
  [
    'a name that only the readers have',
    { 'group_vars/all.yml': 'x: "{{ port }}"\n', ...web('port: 1') },
    false,
    [],
  ],
  ['a short twin', web('x: "{{ ip }}"\nid: 1'), true, [lacks('hint', '`ip`')]],
  ['a default', web('x: "{{ release | default(other) | default(1) }}"'), false, []],
  ['a test', web('x: "{{ release if release is defined else 1 }}"'), false, []],
  ['mandatory', web('x: "{{ release | mandatory }}"'), true, []],
  [
    'the variables of Ansible',
    web('x: "{{ inventory_hostname }}{{ groups.db }}{{ playbook_dir }}{{ range(2) | list }}"'),
    false,
    [],
  ],
  [
    'a role default that sets it',
    { ...role('release: 1'), ...web('x: "{{ release }}"') },
    false,
    [],
  ],
  [
    'a task that sets it',
    { ...web('x: "{{ release }}"'), ...site(`tasks: [{set_fact: {release: 1}}, {${read}}]`) },
    false,
    [],
  ],
  [
    'a group that a task fills',
    {
      ...web('x: "{{ release }}"'),
      'group_vars/new.yml': 'release: 1\n',
      ...site(`tasks: [{group_by: {key: new}}, {${read}}]`),
    },
    false,
    [],
  ],
];

/** These fail on older cores, which evaluate more than the result needs. */
export const newCoreRows: readonly TemplateRow[] = [
  ['a map that reads another of its keys', web('x: {a: 1, b: "{{ x.a }}"}'), false, []],
  ['a branch that is not taken', web('x: "{{ x if false else 1 }}"'), false, []],
  ['itself as a default that is not used', web('x: "{{ 1 | default(x) }}"'), false, []],
];

const vault = '$ANSIBLE_VAULT;1.1;AES256\n6162\n';
const withVault = (text: string): Files => ({
  'group_vars/web/vars.yml': `${text}\n`,
  'group_vars/web/vault.yml': vault,
});
const withMissing = (hosts: string): Files => ({
  'site.yml': play() + play('roles: [acme.mail]', hosts),
});
const withSource = (name: string, text: string): Files => ({
  'ansible.cfg': `[defaults]\ninventory = inventory.yaml, ${name}\n`,
  [name]: `${text}\n`,
});
const besideVault = (text: string): string => lacks('warning', text, 'group_vars/web/vars.yml:1');

/** These plays cannot run, because a password, a role or a source is missing. */
export const unreadRows: readonly (readonly [string, Files, readonly string[]])[] = [
  ['a vault may set it', withVault('x: "{{ release }}"'), []],
  [
    'a vault of other hosts',
    { ...web('x: "{{ release }}"'), 'group_vars/db.yml': vault },
    [lacks('hint', '`release`')],
  ],
  ['a twin beside a vault', withVault('x: "{{ port }}"\nprot: 1'), [besideVault('`prot`')]],
  ['another word beside a vault', withVault('x: "{{ shop_db_key }}"\nshop_db_user: a'), []],
  [
    'a longer word beside a vault',
    withVault('x: "{{ shop_db_pass }}"\nshop_db_password: "{{ 1 }}"'),
    [besideVault('`shop_db_password`')],
  ],
  [
    'another environment beside a vault',
    { ...withVault('x: "{{ release }}"'), ...staging('release: 1') },
    [besideVault('unless a file that was not read does')],
  ],
  [
    'the same, named after the vault',
    { ...withVault('x: "{{ vault_key }}"'), ...staging('vault_key: 1') },
    [],
  ],
  [
    'a vault that another environment has in plain text',
    {
      ...withVault('x: "{{ release }}"'),
      'inventories/staging/hosts': '[web]\nweb9\n',
      'inventories/staging/group_vars/web/vault.yml': 'release: 1\n',
    },
    [],
  ],
  ['a missing role may set it', { ...web('x: "{{ release }}"'), ...withMissing('web') }, []],
  [
    'a missing role of other hosts',
    { ...web('x: "{{ release }}"'), ...withMissing('db') },
    [lacks('hint', '`release`')],
  ],
  [
    "another environment overrides a missing role's default",
    { ...web('x: "{{ mail_port }}"'), ...withMissing('web'), ...staging('mail_port: 1') },
    [],
  ],
  [
    'a private file of a play may set it',
    { ...web('x: "{{ release }}"'), ...site(`vars_files: [/srv/private.yml], tasks: [{${read}}]`) },
    [],
  ],
  [
    'a script may set it',
    { ...web('x: "{{ release }}"'), ...withSource('cloud.py', '#!/bin/sh') },
    [],
  ],
  [
    'a twin beside a script',
    { ...web('x: "{{ port }}"\nprot: 1'), ...withSource('cloud.py', '#!/bin/sh') },
    [lacks('hint', 'unless `cloud.py` does')],
  ],
  [
    '`constructed` sets it',
    {
      ...web('x: "{{ release }}"'),
      ...withSource('more.yml', 'plugin: constructed\ncompose: {release: 1}'),
    },
    [],
  ],
  [
    '`constructed` sets another',
    {
      ...web('x: "{{ port }}"\nprot: 1'),
      ...withSource('more.yml', 'plugin: constructed\ncompose: {release: 1}'),
    },
    [lacks('warning', '`prot`')],
  ],
];
