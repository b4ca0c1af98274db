/** Commits for the warnings that `diff` finds itself. `«old→new»` marks an edit in the text or the path of a file. */
import { play } from './gate-projects.js';

export interface WarningRow {
  readonly title: string;
  readonly files: Readonly<Record<string, string>>;
  /** Each is the subject, its file and line, and any suggestion, such as `prot site.yml:1 port`. */
  readonly warns: readonly string[];
  readonly remark?: string;
}

const says = (code: string): string => `{debug: {msg: "{{ ${code} }}"}}`;
const uses = (roles: string): string => play('', `roles: [${roles}],`);
const vault = (digits: string): string => `$ANSIBLE_VAULT;1.1;AES256\n${digits}`;

const readsDepot = { 'site.yml': play(says('depot')) };
const losesDepot = { ...readsDepot, 'group_vars/web.yml': 'other: 1\n«depot: a→»' };
const newlyReads = (code: string): Record<string, string> => ({
  'site.yml': play(says(`«1→${code}»`)),
});
const depotRoles = {
  'roles/base/defaults/main.yml': 'depot: a',
  'roles/app/tasks/main.yml': `- ${says('depot')}`,
};
const unknownHosts = {
  'inventory.yaml': '',
  'ansible.cfg': '[defaults]\ninventory = private.ini',
};
const atSite = ['depot site.yml:1'];
const inApp = ['depot roles/app/tasks/main.yml:1'];

const quiet = (title: string, files: WarningRow['files']): WarningRow => ({
  title,
  files,
  warns: [],
});

export const nameRows: readonly WarningRow[] = [
  {
    title: 'a deleted variable whose task ignores errors',
    files: { ...losesDepot, 'site.yml': play(says('depot'), 'ignore_errors: true,') },
    warns: atSite,
    remark: 'Only `-e` may still set it.',
  },
  {
    title: 'a variable that becomes a comment, beside a vault',
    files: {
      ...readsDepot,
      'group_vars/web.yml': 'other: 1\n«→# »depot: a',
      'group_vars/all.yml': vault('3031'),
    },
    warns: atSite,
    remark: 'A vault or `-e` may still set it.',
  },
  {
    title: 'a deleted variable, with unknown hosts',
    files: { ...losesDepot, ...unknownHosts },
    warns: atSite,
    remark: 'The unknown inventory or `-e` may still set it.',
  },
  {
    title: 'a deleted variable of a play, whose name stays as a key',
    files: { 'site.yml': play('{ping: {data: "{{ data }}"}}', '«vars: {data: a},→»') },
    warns: ['data site.yml:1'],
  },
  {
    title: 'a renamed result',
    files: {
      'site.yml': play('{ping: {}, register: «probe→check»}, {ping: {}, when: probe.failed}'),
    },
    warns: ['probe site.yml:1'],
  },
  {
    title: 'the default of a role that the playbook drops',
    files: { ...depotRoles, 'site.yml': uses('«base, →»app') },
    warns: inApp,
  },
  {
    title: 'a newly used role that needs the default of an unused one',
    files: { ...depotRoles, 'site.yml': uses('«→app»') },
    warns: inApp,
  },
  {
    title: 'a file that leaves `vars_files`',
    files: {
      'site.yml': play(says('depot'), '«vars_files: [more.yml],→»'),
      'more.yml': 'depot: a',
    },
    warns: atSite,
  },
  {
    title: 'a name that only another playbook sets',
    files: { ...newlyReads('depot'), 'other.yml': play('', 'vars: {depot: a},') },
    warns: atSite,
  },
  {
    title: 'a new name in a template, once',
    files: {
      'site.yml': uses('app, acme.clock'),
      'roles/app/tasks/main.yml': '- template: {src: app.j2, dest: /app}',
      'roles/app/templates/app.j2': 'a\n«→depot={{ depot }}\n{{ depot }}»',
    },
    warns: ['depot roles/app/templates/app.j2:2'],
    remark: 'A missing role or `-e` may still set it.',
  },
  {
    title: 'a slip in the name of a secret',
    files: { ...newlyReads('db1_password_x'), 'group_vars/all.yml': 'db1_password_y: a' },
    warns: ['db1_password_x site.yml:1 db1_password_y'],
  },
  {
    title: "a slip in one of Ansible's names",
    files: newlyReads('inventory_hostnme'),
    warns: ['inventory_hostnme site.yml:1 inventory_hostname'],
  },
  quiet('a fact, a magic variable and an item', newlyReads('ansible_fqdn ~ groups ~ item')),
  quiet('a variable that moves', { ...losesDepot, 'group_vars/all.yml': 'b: 1\n«→depot: a»' }),
  quiet('a default of another role in the playbook', {
    ...depotRoles,
    'site.yml': `${uses('base')}\n${uses('«→app»')}`,
  }),
  quiet('a computed name', {
    'site.yml': play(`{set_fact: {"{{ item }}": 1}, loop: [depot]}, ${says('«1→depot»')}`),
  }),
  quiet('a name that was undefined before', {
    ...newlyReads('depot'),
    'other.yml': play(says('depot')),
  }),
  quiet('a read in an unused role', {
    'site.yml': play(says('1')),
    'roles/app/tasks/main.yml': `- ${says('«1→depot»')}`,
  }),
  quiet('reads in an unused template, in unused tasks and in a copied file', {
    'site.yml': uses('app'),
    'roles/app/tasks/main.yml': '- copy: {src: rules.yml, dest: /rules}',
    'roles/app/tasks/spare.yml': `- ${says('«1→first»')}`,
    'roles/app/templates/spare.j2': '{{ «1→second» }}',
    'roles/app/files/rules.yml': 'text: "{{ «1→third» }}"',
  }),
  quiet('a local name of the including template', {
    'site.yml': play('{template: {src: outer.j2, dest: /app}}'),
    'templates/outer.j2': '{% for depot in [1] %}{% include "inner.j2" %}{% endfor %}',
    'templates/inner.j2': '{{ «1→depot» }}',
  }),
  ...['depot | default(1)', 'depot is defined', "vars.get('depot')"].map((code) =>
    quiet(`\`${code}\``, { ...losesDepot, 'other.yml': play(says(code)) }),
  ),
  quiet('an asserted name that neither side defines', {
    ...newlyReads('depot'),
    'other.yml': play('{assert: {that: "vars[item] | length"}, loop: [depot]}'),
  }),
  quiet('a name that a script passes', {
    ...losesDepot,
    'run.sh': 'ansible-playbook -e depot=a site.yml',
  }),
  quiet('a name that a document assigns', { ...losesDepot, 'README.md': '    depot: a' }),
  quiet('a name that an example assigns', {
    ...newlyReads('depot'),
    'group_vars/all.yml.sample': 'depot: a',
  }),
  quiet('an edited vault', { ...losesDepot, 'group_vars/all.yml': vault('«3031→3032»') }),
  quiet('edited requirements', { ...losesDepot, 'requirements.yml': '- src: acme.«a→b»' }),
  quiet('an edited inventory plugin', { ...losesDepot, 'inventory_plugins/own.py': '# «a→b»' }),
  quiet('a variable that moves into an absent file', {
    ...losesDepot,
    'site.yml': play(says('depot'), '«→vars_files: [local.yml],»'),
  }),
  quiet('a file that moves into `.gitignore`', {
    ...readsDepot,
    '«group_vars/web.yml→»': 'depot: a',
    '.gitignore': '«→group_vars»',
  }),
  quiet('the variables of a file that no longer parses', {
    ...depotRoles,
    'site.yml': uses('base, app'),
    'roles/base/defaults/main.yml': 'depot: «→[»a',
  }),
  quiet('a new name in a play that loads an absent file', {
    'site.yml': play(says('«1→depot»'), 'vars_files: [local.yml],'),
  }),
  quiet('a new secret', newlyReads('db_password')),
  quiet('a new variable of a missing role', {
    'site.yml': play(says('«1→clock_zone»'), 'roles: [acme.clock],'),
  }),
  quiet('a new name, if nothing shows the variables of the inventory', {
    ...newlyReads('depot'),
    ...unknownHosts,
  }),
  quiet('braces in a password', {
    'site.yml': play(says('1')),
    'group_vars/all.yml': 'db_password: "«a→x7{{kqzt}}2»"',
  }),
];

const app = { 'roles/gauge/tasks/main.yml': '- ping:' };
const addsRole = (name: string): Record<string, string> => ({
  ...app,
  'site.yml': uses(`gauge«→, ${name}»`),
});

export const roleRows: readonly WarningRow[] = [
  { title: 'a role of a play', files: addsRole('ports'), warns: ['ports site.yml:1'] },
  {
    title: 'a role with two slips',
    files: addsRole('gaugers'),
    warns: ['gaugers site.yml:1 gauge'],
  },
  quiet('a role that is reported as misspelled', addsRole('guage')),
  {
    title: 'a dependency that the requirements lack',
    files: {
      ...app,
      'site.yml': uses('gauge, acme.fence'),
      'roles/gauge/meta/main.yml': 'dependencies: [«→ports»]',
      'requirements.yml': 'roles: [{name: acme.fence}]',
    },
    warns: ['ports roles/gauge/meta/main.yml:1'],
  },
  quiet('a name with a dot', addsRole('acme.ports')),
  quiet('a computed name', addsRole("\"{{ lookup('env', 'ROLE') }}\"")),
  quiet('a required role', { ...addsRole('ports'), 'requirements.yml': '- name: ports' }),
  quiet('a role that is required by its source', {
    ...addsRole('ports'),
    'roles/requirements.yml': '- src: https://example.org/ansible-role-ports.git',
  }),
  quiet('a role in a submodule', {
    ...addsRole('ports'),
    '.gitmodules': '[submodule "a"]\npath = roles/ports',
  }),
  quiet('a role that a collection may have', {
    'site.yml': play('', 'collections: [acme.web], roles: [«→ports»],'),
  }),
  quiet('a project that has such a role already', { 'site.yml': uses('clock«→, ports»') }),
];

const writes = (extension: string, text: string): Record<string, string> => ({
  'site.yml': play(`{template: {src: app.j2, dest: "/{{ item }}.${extension}"}, loop: [a, b]}`),
  'templates/app.j2': text,
});
const yaml = ['/a.yml templates/app.j2:1'];
const fact = '{{ ansible_fqdn }}';

export const outputRows: readonly WarningRow[] = [
  { title: 'a wrong indent, once', files: writes('yml', 'a: 1\n«→ »b: 2'), warns: yaml },
  {
    title: 'a lost comma',
    files: writes('json', '{"a": "//" «,→» "b": 2}'),
    warns: ['/a.json templates/app.j2:1'],
  },
  {
    title: 'the content of a task',
    files: { 'site.yml': play('{copy: {content: "a: [1«]→»", dest: /a.yaml}}') },
    warns: ['/a.yaml site.yml:1'],
  },
  {
    title: 'a fault below an unedited hole',
    files: writes('yml', `a: ${fact}\nb: 1\n«→ »c: 2`),
    warns: yaml,
  },
  {
    title: 'a fault above a hole that may be whole lines',
    files: writes('yml', `a: 1\n«→ »b: 2\nc: 3\n${fact}`),
    warns: yaml,
  },
  quiet('a fault that a hole may repair', writes('yml', `a: 1\n${fact}\n«→ »b: 2`)),
  quiet('a new hole', writes('json', `{"a": «1→[${fact}»}`)),
  quiet(
    'a branch that only a run decides',
    writes('json', '[1«→{% if ansible_fqdn %},{% endif %}»]'),
  ),
  quiet('tags, documents and equal keys', writes('yml', 'a: 1«→\na: !secret b\n---\nc: 1»')),
  quiet('a list that closes at the margin', writes('yml', 'a:\n  b: «1→[\n1\n]»')),
  quiet('comments in JSON', writes('json', '«→// a\n/* b */»{"a": 1«→, "a": 2»}')),
  quiet('a document in each line', writes('json', '{"a": 1}«→\n{"a": 2}»')),
  quiet('a file that was broken before', writes('yml', 'a: «1→2»\n b: 2')),
  quiet('another format', writes('conf', 'a: 1\n«→ »b: 2')),
];
