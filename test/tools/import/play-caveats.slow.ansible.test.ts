/** `import` says "verified" only if the plays of the project keep their values. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import { importIn, importServers } from '../../support/import.js';

const [server] = await importServers(1);

type Project = Record<string, string>;

const hosts = '[web]\nweb1\n[db]\ndb1\n[web:vars]\nport=80\n[db:vars]\nport=5432\n';
const play = (task = 'debug: {msg: "{{ port }}"}'): string =>
  `- hosts: web\n  tasks:\n    - ${task}\n`;
const deep = 'a/b/c/d';
const beside = (name: string, text: string): Project => ({
  [`${deep}/site.yml`]: play(),
  [`${deep}/${name}`]: text,
});
const overriding = beside('group_vars/web.yml', 'port: 8080\n');
const lost = `\`${deep}/group_vars/web.yml\` is beside playbooks but was not imported, so its value of \`port\` will no longer override the inventory on \`web1\``;
const forDb = beside('group_vars/db.yml', 'port: 1\n');
const withSpare = (spare: string, files: Project = {}): Project => ({
  'inv/main.ini': `[web]\nweb1\n[zone]\n[spare]\n[zone:children]\nspare\n${spare}`,
  ...files,
});
const keepsOwn = 'into `spare` no longer gets its value of `port`';
const onlyNewHosts = 'a host that `add_host` puts into group `spare`';
const script = (name: string): Project => ({
  'inv/main.ini': `#!/bin/sh\necho '{"web": {"hosts": ["web1"], "vars": {"${name}": 80}}, "_meta": {"hostvars": {}}}'\n`,
});
const merging = { 'ansible.cfg': '[defaults]\nhash_behaviour = merge\n' };

function prepare(project: Project) {
  const folder = temporaryFolder('caveats');
  for (const [name, text] of Object.entries({ 'inv/main.ini': hosts, ...project })) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  }
  return 'ansible.cfg' in project ? server.realSystemIn(folder) : server.systemIn(folder);
}

/** The title, the files, a part of the only warning, and more arguments. */
const rows: readonly (readonly [string, Project, string | undefined, ...string[]])[] = [
  ['group_vars beside a playbook far below', overriding, lost],
  ['the same with --split', overriding, lost, '--split'],
  ['the same with its --playbook-dir', overriding, undefined, '--playbook-dir', deep],
  ['the same with an ansible.cfg of its own', { ...overriding, 'a/ansible.cfg': '' }, lost],
  [
    'the same in a project with another inventory',
    { ...overriding, 'a/ansible.cfg': '[defaults]\ninventory = other\n' },
    undefined,
  ],
  [
    'the same beside a broken playbook',
    { ...overriding, [`${deep}/site.yml`]: '- hosts: [' },
    lost,
  ],
  [
    'files there with equal or new values, and host_vars',
    { ...beside('group_vars/web.yml', 'port: 80\nb: 1\n'), [`${deep}/host_vars/db1`]: 'port: 1\n' },
    undefined,
  ],
  ['group_vars for hosts that no play there sees', forDb, undefined],
  [
    'the same if a play reads hostvars',
    { ...forDb, [`${deep}/site.yml`]: play('debug: {msg: "{{ hostvars.db1.port }}"}') },
    'will no longer override the inventory on `db1`',
  ],
  [
    'encrypted group_vars there',
    beside('group_vars/web.yml', '$ANSIBLE_VAULT;1.1;AES256\n3030\n'),
    'its values were not compared, because it cannot be read',
  ],
  [
    'imported group_vars that a play in another folder did not read',
    { 'group_vars/web.yml': 'port: 8080\n', 'plays/site.yml': play() },
    'the plays in `plays` get another value of `port` on `web1`',
  ],
  [
    'a group with hosts that group_by fills too',
    { 'inv/group_vars/db.yml': 'port: 1\n', 'site.yml': play('group_by: {key: db}') },
    "if a play puts `web1` into `db`, the group's value of `port` will no longer override",
  ],
  [
    'the same for a value that the host does not have itself',
    {
      'inv/group_vars/db.yml': 'pool: 1\n',
      'inv/host_vars/web1': 'port: 1\n',
      'site.yml': play('group_by: {key: db}'),
    },
    undefined,
  ],
  [
    'group_vars beside a playbook for a group that only group_by creates',
    {
      ...beside('group_vars/Debian.yml', 'port: 1\n'),
      [`${deep}/site.yml`]: play('group_by: {key: "{{ ansible_os_family }}"}'),
    },
    'if a play puts `web1` into `Debian`',
  ],
  [
    'a group without hosts that outranks another',
    withSpare('[spare:vars]\nport=1\n[web:vars]\nport=2\n'),
    keepsOwn,
  ],
  [
    'the same against a file',
    withSpare('[spare:vars]\nport=1\n', { 'inv/group_vars/all': 'port: 2\n' }),
    onlyNewHosts,
  ],
  [
    'the same if `precedence` puts files first',
    withSpare('[spare:vars]\nport=1\n', {
      'inv/group_vars/all': 'port: 2\n',
      'ansible.cfg': '[defaults]\nprecedence = all_plugins_inventory, groups_inventory\n',
    }),
    keepsOwn,
  ],
  [
    'the same if its parent restores the value',
    withSpare('[spare:vars]\nport=1\n[web:vars]\nport=2\n', { 'inv/group_vars/zone': 'port: 2\n' }),
    onlyNewHosts,
  ],
  [
    'its file against one beside the playbooks',
    withSpare('', { 'inv/group_vars/spare': 'port: 1\n', 'group_vars/web': 'port: 2\n' }),
    undefined,
  ],
  [
    'its map that only adds a key to a merged one',
    withSpare('', {
      ...merging,
      'inv/group_vars/spare': 'port: {a: 1}\n',
      'inv/group_vars/web': 'port: {b: 2}\n',
    }),
    undefined,
  ],
  [
    'its map that overrides a key of a merged one',
    withSpare('', {
      ...merging,
      'inv/group_vars/spare': 'port: {b: 1}\n',
      'inv/group_vars/web': 'port: {b: 2}\n',
    }),
    keepsOwn,
  ],
  [
    'a role that uses inventory_file',
    {
      'site.yml': play('import_role: {name: app}'),
      'roles/app/tasks/main.yml': '- debug: {msg: "{{ inventory_file }} {{ inventory_dir }}"}\n',
    },
    '`roles/app/tasks/main.yml` uses `inventory_file`, which will name the new inventory',
  ],
  [
    'a play that uses a renamed variable',
    {
      'inv/group_vars/web.yml': 'my-var: 1\n',
      'site.yml': play(`debug: {msg: "{{ vars['my-var'] }}"}`),
    },
    '`site.yml` uses `my-var`, which is renamed',
    '--rename-variables',
  ],
  [
    'numbers as keys',
    {
      'inv/group_vars/web.yml': 'vlans: {10: users}\nlabel: "{{ vlans | length }}"\n',
      'site.yml': play('template: {src: port.j2, dest: /port}'),
      'templates/port.j2': '{{ vlans[port | string] }}',
    },
    'the keys in `vlans` become strings, so a lookup with a number finds nothing; `templates/port.j2` and `label` read it',
  ],
  ['the same in quotes', { 'inv/group_vars/web.yml': 'vlans: {"10": users}\n' }, undefined],
  [
    'a boolean as a key inside a list, without playbooks',
    { 'inv/host_vars/web1.yml': 'states: [{yes: up}]\n' },
    '`[key | string | lower]`',
  ],
  [
    'a number as a key in INI',
    { 'inv/main.ini': `${hosts}vlans={10: 'users'}\n` },
    '`vlans` become strings',
  ],
  ['the same in quotes in INI', { 'inv/main.ini': `${hosts}vlans={'10': '1: 2'}\n` }, undefined],
  [
    'a script as the source',
    { ...overriding, ...script('port') },
    `\`${deep}/group_vars\` applies to other plays or in another order after the import`,
  ],
  ['the same if no file sets its variables', { ...overriding, ...script('other') }, undefined],
];

describe('the verdict of a full `import` with', () => {
  for (const [title, project, warning, ...args] of rows)
    it(`${title} is ${warning === undefined ? 'verified' : 'a caveat'}`, async () => {
      const words = ['--all-variables', '-i', 'inv/main.ini', '-o', 'inv/inventory.yaml', ...args];
      const { exitCode, stdout, stderr } = await importIn(prepare(project), ...words);
      expect(exitCode, stderr).to.equal(0);
      expect(stdout, stderr).to.contain(
        warning === undefined ? '; verified' : 'plays may differ (1 warning)',
      );
      if (warning !== undefined) expect(stderr).to.contain(warning);
    });
});

describe('`import` of numbers as keys', () => {
  it('stops for the lookups that would find nothing, and for no others', async () => {
    const system = prepare({
      'inv/group_vars/web.yml':
        'vlans: {10: users}\nlabel: "{{ vlans.get(10) }}"\nsites: {eu: {id: 1, nets: {7: a}}}\n',
      'site.yml': play('debug: {msg: "{{ vlans[10] | default(0) }} {{ sites[site].id }}"}'),
      'other.yml': play('debug: {msg: "{{ sites.eu.nets[port] }}"}'),
    });
    const words = ['--all-variables', '-i', 'inv/main.ini', '-o', 'inv/inventory.yaml'];
    const { exitCode, stderr } = await importIn(system, ...words);
    expect(stderr).to.match(/error: .*`vlans`.*; `site.yml` and `label` read it in that way/);
    expect(stderr).to.match(/error: .*`sites`.*; `other.yml` reads it in that way/);
    expect([exitCode, system.kindOf(join(system.cwd, 'inv/inventory.yaml'))]).to.deep.equal([
      1,
      undefined,
    ]);
  });
});

describe('`import` without -i', () => {
  const naming = (source: string): Project => ({
    'ansible.cfg': `[defaults]\ninventory = ${source}\n`,
  });

  it('converts the configured inventory, and checks it with the same caveat', async () => {
    const system = prepare({ ...naming('inv/main.ini'), ...overriding });
    const written = await importIn(system, '--all-variables', '-o', 'inventory.yaml');
    expect(written.stdout).to.contain('2 hosts').and.contain('import --check -i inv/main.ini');
    const checked = await importIn(system, '--all-variables', '--check');
    expect(checked.exitCode).to.equal(0);
    expect(checked.stderr).to.contain(lost);
  });

  it('refuses an inventory that is converted already', async () => {
    const system = prepare({ ...naming('a.yaml'), 'a.yaml': 'plugin: inventory-script\n' });
    const { exitCode, stderr } = await importIn(system);
    expect(exitCode).to.equal(2);
    expect(stderr).to.contain('already reads a typed inventory in `a.yaml`');
  });

  it('takes the only environment if none is configured', async () => {
    const { stdout } = await importIn(prepare({ 'inv/group_vars/all': 'a: 1\n' }));
    expect(stdout).to.contain('wrote inv/inventory.yaml');
  });
});
