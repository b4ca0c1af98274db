/** `explain --group` lists what depends on a group, in each spelling, and reveals no secret. */
import { expect } from 'chai';
import { complete } from '../../src/cli/completion/complete.js';
import { runCommandLine } from '../support/command-line.js';
import { memorySystem, type MemorySystem } from '../support/memory-system.js';
import { vaultText } from '../support/vault.js';

type Texts = Readonly<Record<string, string>>;

interface Use {
  readonly kind: string;
  readonly how: string;
  readonly name?: string;
  readonly place: { readonly file: string; readonly line: number };
}

function open(files: Texts): MemorySystem {
  const all = {
    'ansible.cfg': '',
    'inventory.yaml': 'tags: {web: {}, db: {}}\nhosts: [{name: web1, tags: [web]}]\n',
    'site.yml': '- hosts: all\n  roles: [app]\n',
    'roles/app/tasks/main.yml': '- template: {src: a.j2, dest: /a}\n',
    'roles/app/templates/a.j2': '',
    ...files,
  };
  const entries = Object.entries(all).map(([path, text]) => [`/p/${path}`, text] as const);
  return memorySystem(Object.fromEntries(entries), { cwd: '/p' });
}

const explain = (files: Texts, ...args: string[]) =>
  runCommandLine(open(files), ['explain', '--group', ...args]);

/** The uses other than the definition, such as `play name site.yml:1`. */
async function listUses(files: Texts, group = 'web'): Promise<readonly string[]> {
  const { exitCode, stdout, stderr } = await explain(files, group, '--json');
  expect(exitCode, stderr).to.equal(0);
  return (JSON.parse(stdout) as { uses: Use[] }).uses
    .filter(({ kind }) => kind !== 'definition')
    .map(({ kind, how, name, place: { file, line } }) =>
      [kind, how, name, `${file.replace(/^\/p\/(?:roles\/app\/)?/, '')}:${line}`]
        .filter(Boolean)
        .join(' '),
    );
}

const template = (text: string): Texts => ({ 'roles/app/templates/a.j2': text });
const tasks = (text: string): Texts => ({ 'roles/app/tasks/main.yml': text });
const defaults = (text: string): Texts => ({ 'roles/app/defaults/main.yml': text });

describe('explain --group', () => {
  for (const code of [
    "groups['web']",
    'groups.web | first',
    "groups.get('web', [])",
    "'web' in groups",
    "'web' not in group_names",
    "('web') in group_names",
    "'web' in inventory_tags",
    "'web' in hostvars[host].group_names",
    "'web' in hostvars[host]['group_names']",
    "hostvars[host].groups['web']",
    "group_names | intersect(['db', 'web']) | length > 0",
    "['web', 'db'] | intersect(group_names)",
    "group_names is contains('web')",
    "group_names == ['web']",
    "['web'] | map('extract', groups) | flatten",
    "hostvars.values() | selectattr('group_names', 'contains', 'web')",
    "query('inventory_hostnames', 'all:!web')",
    "groups['db' if split else 'web']",
    "groups[chosen | default('web')]",
    `lookup('file', "{{ groups['web'][0] }}.pem")`,
  ])
    it(`finds the name in ${code}`, async () => {
      expect(await listUses(template(`x\n{{ ${code} }}`))).to.deep.equal([
        'template name templates/a.j2:2',
      ]);
    });

  for (const text of [
    'web {# groups.web #}',
    "{{ groups.web_old }} {{ groups['web-old'] }} {{ user.groups.web }}",
    "{{ 'web' in roles }} {{ services['web'] }}",
    "{{ groups['db_' ~ site] }}",
    "{% for name in ['db'] %}{{ groups[name] }}{% endfor %}",
  ])
    it(`finds nothing in ${text}`, async () => {
      expect(await listUses(template(text))).to.deep.equal([]);
    });

  const rows: readonly (readonly [title: string, files: Texts, ...uses: string[]])[] = [
    [
      'the variables files beside the inventory and a playbook',
      {
        'group_vars/web/a.yml': 'a: 1',
        'plays/group_vars/web.yml': 'a: 2',
        'plays/a.yml': '- hosts: db',
        'group_vars/db.yml': 'a: 3',
      },
      'vars_file name group_vars/web/a.yml:1',
      'vars_file name plays/group_vars/web.yml:1',
    ],
    [
      'the patterns of plays, also in tests',
      {
        'site.yml':
          '- hosts: db:!web\n- hosts:\n  - db\n  - web[0]\n- hosts: w*\n- hosts: ~w.b\n- hosts: "*"\n- hosts: webs',
        'tests/a.yml': `- hosts: "{{ target | default('web') }}"\n- hosts: "web:&{{ site }}"`,
      },
      'play name site.yml:1',
      'play name site.yml:4',
      'play wildcard site.yml:5',
      'play wildcard site.yml:6',
      'play name tests/a.yml:1',
      'play name tests/a.yml:2',
    ],
    [
      'the keywords and arguments of tasks',
      tasks(`- group_by: key=web
- add_host: {name: a, groups: "db,web"}
- {ping: , delegate_to: "{{ groups.web[0] }}"}
- {ping: , with_inventory_hostnames: "web:&db"}
- {ping: , loop: "{{ groups.web }}"}
- {ping: , when: "'web' in group_names"}
- debug: {msg: "{{ groups.web }}"}
- {user: {name: web, groups: web}, tags: web}`),
      'group_by name tasks/main.yml:1',
      'add_host name tasks/main.yml:2',
      'delegate_to name tasks/main.yml:3',
      'loop name tasks/main.yml:4',
      'loop name tasks/main.yml:5',
      'condition name tasks/main.yml:6',
      'value name tasks/main.yml:7',
    ],
    [
      'parents, children, patterns and expressions',
      {
        'inventory.yaml': `tags:
  base: {}
  web: {includes: [base]}
  edge: {includes: [web]}
  others: {match: "!web"}
ansible:
  groups: {front: "'web' in group_names"}
  keyed_groups: [{key: "'a'", parent_group: web}]
hosts: [{name: web1, tags: [web]}]`,
      },
      'parent name base inventory.yaml:3',
      'child name edge inventory.yaml:4',
      'match name others inventory.yaml:5',
      'constructed name inventory.yaml:7',
      'constructed name inventory.yaml:8',
    ],
    [
      'a variable that holds the name for another',
      {
        ...defaults('peers: "{{ front }}"\nowner: web'),
        'group_vars/all.yml': 'front: web',
        ...template('{{ groups[peers] }}'),
      },
      'template variable templates/a.j2:1',
      'variable name front group_vars/all.yml:1',
    ],
    [
      'a default of a tag that holds the name',
      {
        'inventory.yaml': 'tags:\n  web: {defaults: {peers: web}}\nhosts: []',
        'site.yml': '- hosts: "{{ peers }}"',
      },
      'play variable site.yml:1',
      'variable name peers inventory.yaml:2',
    ],
    [
      'a key in the items of a loop',
      {
        ...defaults('services:\n  web: {group: db, owner: web}\n  api: {group: web}'),
        ...tasks(
          '- ping:\n  when: inventory_hostname in groups[item.value.group]\n  with_dict: "{{ services }}"',
        ),
      },
      'condition variable tasks/main.yml:2',
      'variable name services defaults/main.yml:3',
    ],
    [
      'the keys and values of a map for group_by',
      tasks(`- group_by: {key: "{{ item.key }}"}
  when: group_names | intersect(item.value)
  loop: "{{ renamed | dict2items }}"
  vars:
    renamed:
      web: [www]
      every: [web]`),
      'group_by variable tasks/main.yml:1',
      'condition variable tasks/main.yml:2',
      'variable name renamed tasks/main.yml:6',
      'variable name renamed tasks/main.yml:7',
    ],
    [
      'the loop of the task that renders a template',
      {
        ...tasks('- template: {src: a.j2, dest: /a}\n  loop: [db, web]'),
        ...template('{{ groups[item] }}'),
      },
      'template variable templates/a.j2:1',
      'variable name item tasks/main.yml:2',
    ],
    [
      'a name that passes through set, for and a macro',
      {
        ...defaults('backends:\n  a: {host_group: web}'),
        ...template(`{% macro list(port, name) %}{{ groups[name] }}{% endmacro %}
{% for key, backend in backends.items() %}{% set name = backend.host_group | default('db') %}
{% if other %}{% set name = 'db' %}{% endif %}{{ list(80, name) }}{% endfor %}`),
      },
      'template variable templates/a.j2:1',
      'variable name backends defaults/main.yml:2',
    ],
    [
      'names that only a run knows',
      template("{{ groups[target] }}\n{{ groups['w' ~ rest] }}\n{{ groups | length }}"),
      'template computed templates/a.j2:1',
      'template computed templates/a.j2:2',
      'template computed templates/a.j2:3',
    ],
    [
      'the end of variables that refer to each other',
      { ...defaults('a: "{{ b.x }}"\nb: "{{ a }}"'), ...template('{{ groups[a] }}') },
      'template computed templates/a.j2:1',
    ],
    [
      'the end of an expression with thousands of parentheses',
      {
        ...defaults(`a: "{{ ${'('.repeat(5000)}b${')'.repeat(5000)} }}"`),
        ...template('{{ groups[a] }}'),
      },
      'template computed templates/a.j2:1',
    ],
  ];
  for (const [title, files, ...uses] of rows)
    it(`finds ${title}`, async () => {
      expect(await listUses(files)).to.deep.equal(uses);
    });

  it('finds both names of a tag', async () => {
    const files = {
      'inventory.yaml': 'tags: {web-eu: {}}\nhosts: []',
      'site.yml': '- hosts: web-eu\n- hosts: web_eu',
    };
    expect(await listUses(files, 'web-eu')).to.deep.equal([
      'play name site.yml:1',
      'play name site.yml:2',
    ]);
  });

  it('prints a row for each file, and what it cannot know', async () => {
    const site = '- hosts: web\n  roles: [app, absent]\n- hosts: web\n- hosts: "{{ target }}"';
    const { stdout } = await explain({ 'site.yml': site, ...template('{{ groups.web }}') }, 'web');
    expect(stdout.split('\n').slice(2)).to.deep.equal([
      'defined in   inventory.yaml:1',
      'plays        site.yml:1, 3',
      'templates    roles/app/templates/a.j2:1',
      'may be the computed name in 1 file:',
      '  site.yml:4',
      'may be named in the missing role `absent`',
      '',
    ]);
  });

  it('says that no play names a group', async () => {
    expect((await explain({}, 'db')).stdout).to.match(/\nno play names it\n$/);
  });

  it('fails for a group that the inventory lacks, and lists what still names it', async () => {
    const files = { 'site.yml': '- hosts: webs\n- hosts: "{{ target }}"' };
    const renamed = await explain(files, 'webs');
    expect(renamed.exitCode).to.equal(1);
    expect(renamed.stderr).to.include('unknown group `webs`').and.include('did you mean `web`?');
    expect(renamed.stdout).to.include(
      'webs: not in the inventory, but still named\nplays        site.yml:1\n',
    );
    expect(await explain(files, 'wbe')).to.include({ exitCode: 1, stdout: '' });
  });

  it('gives the same answer whether or not a secret is the name of the group', async () => {
    const withSecret = (secret: string): Texts => ({
      pw: 'pw',
      'group_vars/all/vault.yml': vaultText(`a: ${secret}\nzqkey: "zqv{{ groups.web }}"\n`, 'pw'),
      'group_vars/all/inline.yml': `b: !vault |\n${vaultText(secret, 'pw').replaceAll(/^(?=.)/gm, '  ')}`,
      ...template('{{ groups[a] }}\n{{ groups[b] }}\npassword=zqv {{ groups.web }}'),
    });
    for (const flags of [[], ['--json'], ['--verbose']]) {
      const args = ['web', '--vault-password-file', 'pw', ...flags];
      const answer = await explain(withSecret('web'), ...args);
      expect(answer).to.deep.equal(await explain(withSecret('zqv'), ...args));
      expect(answer.exitCode).to.equal(0);
      expect(answer.stdout).to.include('vault.yml').and.not.include('encrypted');
      expect(answer.stdout + answer.stderr).not.to.include('zq');
    }
    expect((await explain(withSecret('web'), 'web')).stdout).to.include(
      'may be named in the encrypted file `group_vars/all/vault.yml`',
    );
  });

  for (const [file, text] of [
    ['hosts.ini', '[web-eu]\nweb1\n[west:children]\nweb-eu\n'],
    [
      'hosts.yml',
      'all:\n  children:\n    west:\n      children:\n        web-eu: {hosts: {web1: }}\n',
    ],
  ] as const)
    it(`completes the groups of ${file}`, () => {
      const words = ['inventory-script', 'explain', '-i', file, '--group', 'we'];
      const offered = complete(open({ [file]: text }), words, '/x').match(/^we[\w-]+/gm);
      expect(offered).to.have.members(['web-eu', 'west']);
    });
});
