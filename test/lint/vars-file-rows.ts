/** Projects with variables files that are, or only seem, unused. */
import type { LintRow } from '../support/lint-findings.js';
import { vaultText } from '../support/vault.js';

export const web = '[web]\nweb1\n';
export const value = 'port: 1\n';
export const play = (fields: string, hosts = 'web'): string => `- {hosts: ${hosts}, ${fields}}\n`;
export const task = (text: string): string => play(`tasks: [{${text}}]`);
const unused = (path: string, text: string): string =>
  `${path}:1 warning import/unused-vars-file: ${text}`;
const typo = { 'group_vars/wbe.yml': value };
const typoFound = unused('group_vars/wbe.yml', 'did you mean `web`?');
export const mail = { 'group_vars/mail.yml': value };
export const twoGroups = { hosts: `${web}[db]\nweb1\n`, 'group_vars/db.yml': 'port: 2\nuser: a\n' };
export const shadowed = { 'group_vars/web/a.yml': value, 'group_vars/web/b.yml': 'port: 2\n' };
export const forToday = { 'group_vars/web.yml': value, 'host_vars/web1.yml': 'port: 2\n' };
export const ignore = (code: string): string => `inventory-script: ignore ${code} -- on purpose\n`;

export const fileRows: readonly LintRow[] = [
  ['a file for no group', mail, [unused('group_vars/mail.yml', 'there is no group `mail`')]],
  [
    'a file in the wrong folder',
    { 'host_vars/web.yml': value },
    [unused('host_vars/web.yml', 'belong in `group_vars`')],
  ],
  [
    'a typo beside playbooks in another folder',
    { 'plays/site.yml': play('tasks: []'), 'plays/group_vars/wbe.yml': value },
    [unused('plays/group_vars/wbe.yml', 'did you mean')],
  ],
  [
    'samples, READMEs, backups and localhost',
    {
      'group_vars/all.yml.sample': value,
      'group_vars/_example.yml': value,
      'group_vars/README.md': 'Notes: none\n',
      'group_vars/web/README': '',
      'group_vars/web.yml.bak': value,
      'host_vars/localhost.yml': value,
    },
    [],
  ],
  [
    'vars_files',
    {
      ...mail,
      ...typo,
      'site.yml': play('vars_files: [group_vars/mail.yml, "{{ any }}", "{{ os }}.yml"]'),
    },
    [typoFound],
  ],
  [
    'vars_files of a playbook that is not named',
    { ...mail, 'a.yml': play('vars_files: [group_vars/mail.yml]'), 'b.yml': play('tasks: []') },
    [],
    'hosts --playbook b.yml',
  ],
  [
    'a templated name in a variables folder',
    { ...mail, ...typo, 'site.yml': play('vars_files: ["group_vars/{{ stage }}.yml"]') },
    ['group_vars/wbe.yml:1 hint import/unused-vars-file: unless site.yml:1 loads it'],
  ],
  [
    'include_vars of a folder',
    { 'group_vars/mail/a.yml': value, 'site.yml': task('include_vars: {dir: group_vars/mail}') },
    [],
  ],
  [
    'a lookup',
    {
      ...mail,
      'site.yml': task(
        `debug: {msg: "{{ lookup('file', playbook_dir ~ '/group_vars/mail.yml') }}"}`,
      ),
    },
    [],
  ],
  [
    'extra variables in a Makefile',
    { ...mail, Makefile: 'all:\n\tansible-playbook -e @group_vars/mail.yml site.yml\n' },
    [],
  ],
  [
    'a path in prose or in a comment',
    {
      ...mail,
      'site.yml': `# group_vars/mail.yml\n${task('fail: {msg: set it in group_vars/mail.yml first}')}`,
    },
    [unused('group_vars/mail.yml', 'is unused')],
  ],
  [
    'group_by with fixed text',
    {
      ...typo,
      'group_vars/os_debian.yml': value,
      'site.yml': task('group_by: {key: "os_{{ os }}"}'),
    },
    [typoFound],
  ],
  [
    'add_host in a loop',
    { 'host_vars/new.yml': value, 'site.yml': task('add_host: {name: "{{ item }}"}, loop: [new]') },
    [],
  ],
  [
    'group_by with any name',
    { ...mail, ...typo, 'site.yml': task('group_by: {key: "{{ kind }}"}') },
    [
      typoFound,
      'group_vars/mail.yml:1 hint import/unused-vars-file: unless the task at site.yml:1',
    ],
  ],
  [
    'a typo that looks like a sample, and notes',
    {
      hosts: 'mail.example\n',
      'host_vars/mial.example.yml': value,
      'group_vars/notes.txt': 'Ask first.\n',
      'group_vars/all.txt': value,
    },
    [
      unused('group_vars/all.txt', '`.txt` files'),
      unused('host_vars/mial.example.yml', 'did you mean'),
    ],
  ],
  [
    'typos of a short name and of a group that a task creates',
    {
      hosts: '[db]\ndb1\n',
      'group_vars/dbs.yml': value,
      'group_vars/clsuter.yml': value,
      'site.yml': task('group_by: {key: "{{ item }}"}, loop: [cluster]'),
    },
    [
      unused('group_vars/clsuter.yml', 'did you mean `cluster`?'),
      unused('group_vars/dbs.yml', 'did you mean `db`?'),
    ],
  ],
  [
    'a host that Packer creates',
    { 'host_vars/image.yml': value, 'base.pkr.hcl': 'host_alias = "image"\n' },
    ['host_vars/image.yml:1 hint import/unused-vars-file: base.pkr.hcl:1'],
  ],
  [
    'a file that a task copies',
    {
      'group_vars/web/app.conf': 'port=1\n',
      'site.yml': '- hosts: web\n  tasks:\n    - copy:\n        src: group_vars/web/app.conf\n',
    },
    [],
  ],
  [
    'a missing role',
    { ...typo, 'site.yml': play('roles: [acme.a, acme.b]') },
    [typoFound, 'site.yml:1 hint lint/not-checked: `acme.a` and `acme.b`'],
  ],
  [
    'an inventory beside this one',
    { ...mail, ...typo, 'host_vars/mx02.yml': value, staging: '[mail]\nmx[01:03]\n# [wbe]\n' },
    [typoFound],
  ],
  [
    'an inventory in another folder, for files beside the playbooks',
    { ...mail, 'site.yml': play('tasks: []'), 'stages/test/hosts.yml': 'mail: {hosts: {mx1: }}\n' },
    [],
  ],
  [
    'an inventory that does not share the folder',
    { 'prod/hosts': web, 'prod/group_vars/mail.yml': value, 'test/hosts': '[mail]\nmx1\n' },
    [unused('prod/group_vars/mail.yml', 'is unused')],
    'prod/hosts',
  ],
  [
    'an inventory that shares it through a link',
    {
      'prod/hosts': web,
      'prod/group_vars/mail.yml': value,
      'test/hosts': '[mail]\nmx1\n',
      'test/group_vars': { linkTo: '../prod/group_vars' },
    },
    [],
    'prod/hosts',
  ],
  [
    'an INI file that is not an inventory',
    { ...mail, 'app.ini': '[mail]\nport = 25\n' },
    [unused('group_vars/mail.yml', 'is unused')],
  ],
  [
    'a dynamic inventory beside this one',
    { ...mail, ...typo, 'aws_ec2.yml': 'plugin: aws_ec2\n' },
    [
      typoFound,
      'group_vars/mail.yml:1 hint import/unused-vars-file: unless `aws_ec2.yml` provides it',
    ],
  ],
  [
    'the plugin `constructed` beside this inventory',
    {
      ...mail,
      'group_vars/os_debian.yml': value,
      'groups.config': 'plugin: constructed\nkeyed_groups: [{key: os, prefix: os}]\n',
    },
    [
      unused('group_vars/mail.yml', 'is unused'),
      'group_vars/os_debian.yml:1 hint import/unused-vars-file: unless `groups.config` provides it',
    ],
  ],
  [
    'an inventory in another folder that the settings merge with this one',
    {
      'prod/hosts': web,
      'prod/group_vars/mail.yml': value,
      'more/hosts': '[mail]\nmx1\n',
      'ansible.cfg': '[defaults]\ninventory = prod/hosts,more/hosts\n',
    },
    [],
    'prod/hosts',
  ],
  [
    'an encrypted file that is no inventory',
    { ...mail, 'site.yml': play('tasks: []'), 'passwords/web1': vaultText('sample\n', 'pw') },
    [unused('group_vars/mail.yml', 'is unused')],
  ],
  [
    'an encrypted inventory beside this one',
    { ...mail, 'site.yml': play('tasks: []'), staging: vaultText(web, 'pw') },
    ['group_vars/mail.yml:1 hint import/unused-vars-file: unless `staging` provides it'],
  ],
  [
    'links to a file and to a folder',
    {
      ...mail,
      'group_vars/web.yml': { linkTo: 'mail.yml' },
      'group_vars/north/a.yml': 'a: 1\n',
      'group_vars/all': { linkTo: 'north' },
    },
    [],
  ],
  [
    'files that Ansible skips',
    {
      'group_vars/web/a.generated': value,
      'group_vars/web/conf.d/b.yml': value,
      'group_vars/web/key.pem': '-----BEGIN\n',
      'group_vars/web.yml': value,
      'host_vars/web1.ini': 'port=1\n',
    },
    [
      unused('group_vars/web.yml', 'it reads `group_vars/web` in its place'),
      unused('group_vars/web/a.generated', '`.generated` files'),
      unused('group_vars/web/conf.d/b.yml', 'has a dot'),
      unused('host_vars/web1.ini', '`.ini` files'),
    ],
  ],
  [
    'files for a vars plugin',
    {
      'ansible.cfg': '[defaults]\nvars_plugins_enabled = host_group_vars,community.sops.sops\n',
      'group_vars/web.sops.yml': value,
      'host_vars/web1.sops.yaml': value,
      ...typo,
    },
    [typoFound],
  ],
];
