/** Playbooks in `diff` and `affected`, their secrets, and what must not be read. */
import { join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import { testRepository, writeFiles, type Files } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

const inventory = `tags: {web: {}, db: {}}
hosts:
  - {name: web1, tags: [web], vars: {port: 1}}
  - {name: web2, tags: [web]}
  - {name: db1, tags: [db]}
`;

function project(files: Files, env: Record<string, string> = {}) {
  const repository = testRepository({ 'fleet/inventory.yaml': inventory, ...files });
  const system = repository.system();
  const run = (...args: string[]) =>
    runCommandLine({ ...system, env: { ...system.env, ...env } }, [...args, '-i', 'fleet']);
  return { ...repository, run };
}

const site = (play: string): Files => ({ 'plays/site.yml': `- {hosts: web, ${play}}\n` });
const reader = '{command: "serve {{ port }}"}';
const role = {
  ...site('roles: [app]'),
  'plays/roles/app/defaults/main.yml': 'port: 80\n',
  'plays/roles/app/tasks/main.yml': `- ${reader}\n`,
};
const named = ['--playbook', 'plays/site.yml'];

/** A title, the files before, the edit, the flags, and the lines after the summary. */
const changes: readonly (readonly [string, Files, Files, readonly string[], string])[] = [
  [
    'group_vars beside a playbook, for the hosts of its plays',
    { ...site('tasks: []'), 'plays/group_vars/all.yml': 'size: 1\n' },
    { 'plays/group_vars/all.yml': 'size: 2\n' },
    [],
    '(web[1:2]), but no task or file changes.\n\n~ variable size  1 → 2  plays/group_vars/all.yml:1',
  ],
  [
    'nothing if no play beside the folder applies to the group',
    { ...site('tasks: []'), 'plays/group_vars/db.yml': 'size: 1\n' },
    { 'plays/group_vars/db.yml': 'size: 2\n' },
    [],
    'no differences',
  ],
  [
    'nothing if a value only moves between such files',
    { ...site('tasks: []'), 'plays/group_vars/web.yml': 'size: 1\n' },
    {
      'plays/group_vars/web.yml': undefined,
      'plays/group_vars/web/main.yml': '# Moved.\nsize: 1\n',
    },
    [],
    'no differences',
  ],
  [
    'a group that only group_by fills',
    {
      ...site('tasks: [{group_by: {key: "os_{{ os }}"}}, {command: "{{ shell | default(1) }}"}]'),
      'fleet/group_vars/os_bsd.yml': 'shell: sh\n',
    },
    { 'fleet/group_vars/os_bsd.yml': 'shell: ksh\n' },
    [],
    '? command  may change  from shell',
  ],
  [
    'a host that only add_host creates',
    { ...site('tasks: [{add_host: name=vm}]'), 'fleet/host_vars/vm.yml': 'size: 1\n' },
    { 'fleet/host_vars/vm.yml': 'size: 2\n' },
    [],
    'the variables of vm change, and add_host may create a host that gets them',
  ],
  [
    'localhost',
    {
      'plays/site.yml': `- {hosts: localhost, tasks: [${reader}]}\n`,
      'plays/group_vars/all.yml': 'port: 1\n',
    },
    { 'plays/group_vars/all.yml': 'port: 2\n' },
    [],
    'serve 1 → serve 2',
  ],
  [
    'an added host in one line',
    { 'fleet/group_vars/cache.yml': 'size: 1\n' },
    {
      'fleet/inventory.yaml': `${inventory.replace('db: {}', 'db: {}, cache: {}')}  - {name: c1, tags: [cache]}\n`,
      'fleet/group_vars/cache.yml': 'size: 2\n',
    },
    [],
    '+ c1  tags cache',
  ],
  [
    'a file in group_vars that vars_files loads',
    {
      ...site(`vars_files: [group_vars/shared.yml], tasks: [${reader}]`),
      'plays/group_vars/shared.yml': 'port: 3\n',
    },
    { 'plays/group_vars/shared.yml': 'port: 4\n' },
    [],
    'serve 3 → serve 4',
  ],
  [
    'the name of an encrypted file beside a playbook',
    { ...site('tasks: []'), 'plays/group_vars/web.yml': vaultText('size: 1\n', 'pw') },
    { 'plays/group_vars/web.yml': vaultText('size: 2\n', 'pw') },
    [],
    '? `plays/group_vars/web.yml` has changed, and cannot be read  on web[1:2]',
  ],
  [
    'a folder beside a playbook that cannot be read',
    { 'plays/site.yml': '- hosts: web\n tasks: []\n', 'plays/group_vars/web.yml': 'size: 1\n' },
    { 'plays/group_vars/web.yml': 'size: 2\n' },
    [],
    '? plays/group_vars/web.yml  changed, but no play is known to load it',
  ],
  [
    'with --playbook, a default for exactly the hosts that do not override it',
    role,
    { 'plays/roles/app/defaults/main.yml': 'port: 81\n' },
    named,
    '~ app : command  cmd  serve 80 → serve 81  from port',
  ],
  [
    'with --playbook, the default of an included role',
    { ...role, ...site('tasks: [{include_role: {name: app}}]') },
    { 'plays/roles/app/defaults/main.yml': 'port: 81\n' },
    named,
    '~ app : command  cmd  serve 80 → serve 81  from port',
  ],
  [
    'with --playbook, a parameter of a role',
    role,
    site('roles: [{role: app, port: 2}]'),
    named,
    '~ app : command  + port  2  from port',
  ],
  [
    'with --tasks, no task for a value that the play replaces',
    site(`vars: {port: 5}, tasks: [${reader}]`),
    { 'fleet/inventory.yaml': inventory.replace('port: 1', 'port: 2') },
    [...named, '--tasks'],
    '1 variable changes on 1 of 3 hosts (web1), but no task or file changes.',
  ],
  [
    'with --playbook, a file of include_vars',
    { ...site(`tasks: [{include_vars: more.yml}, ${reader}]`), 'plays/vars/more.yml': 'port: 3\n' },
    { 'plays/vars/more.yml': 'port: 4\n' },
    named,
    '(web[1:2]).\n\n~ command  cmd  serve 3 → serve 4  from port',
  ],
  [
    'the default of a role that a service names',
    {
      'fleet/inventory.yaml': `services: {app: {order: 1, roles: [app]}}\n${inventory.replace('web: {}', 'web: {services: {app: {}}}')}`,
      'fleet/roles/app/defaults/main.yml': 'port: 80\n',
      'fleet/roles/app/tasks/main.yml': `- ${reader}\n`,
    },
    { 'fleet/roles/app/defaults/main.yml': 'port: 81\n' },
    [],
    '~ app : command  cmd  serve 80 → serve 81  from port',
  ],
];

describe('with playbooks,', () => {
  for (const [title, before, edit, flags, expected] of changes)
    it(`diff shows ${title}`, async () => {
      const { write, commit, run } = project(before);
      write(edit);
      const { exitCode, stdout } = await run('diff', ...flags);
      expect(stdout, stdout).to.include(expected);
      expect(exitCode).to.equal(expected === 'no differences' ? 0 : 1);
      commit({});
      if (exitCode === 1)
        expect((await run('diff', 'HEAD~1...HEAD', '--recursive', ...flags)).stdout).to.include(
          expected,
        );
    });

  it('diff lists the results of the inventory, and the task that reads one with the variables of its play', async () => {
    const { write, run } = project({
      ...site('vars: {path: /shop, fixed: 1}, tasks: [{command: "get {{ url }} {{ fixed }}"}]'),
      'fleet/group_vars/all.yml': 'domain: org\n',
      'fleet/host_vars/db1.yml': 'size: 1\nown: "db.{{ domain }}"\n',
      'fleet/group_vars/web.yml':
        'url: "{{ domain }}{{ path }}"\nfixed: "{{ domain }}"\npeer: "{{ hostvars.db1.size }}"\n',
    });
    write({
      'fleet/group_vars/all.yml': 'domain: net\n',
      'fleet/host_vars/db1.yml': 'size: 2\nown: "db.{{ domain }}"\n',
    });
    const { stdout } = await run('diff', '--tasks', '-v', ...named);
    expect(stdout).to.include('cmd  get org/shop 1 → get net/shop 1');
    expect(stdout.match(/(?<=^ {4}~ )\w.*/gm)).to.have.members([
      'own  "db.org" → "db.net"  on 1 host: db1',
      'peer  1 → 2  on 2 hosts: web[1:2]',
      'fixed  "org" → "net"  on 2 hosts: web[1:2]',
      'url  may change (not known: `path` is not defined)  on 2 hosts: web[1:2]',
    ]);
  });

  it('diff compares two copies of a project', async () => {
    const copy = (name: string, size: number) => ({
      [`/${name}/fleet/inventory.yaml`]: inventory,
      [`/${name}/plays/site.yml`]: '- hosts: db\n',
      [`/${name}/plays/group_vars/db.yml`]: `size: ${size}\n`,
    });
    const system = memorySystem({ ...copy('old', 1), ...copy('new', 2) });
    for (const flags of [[], ['--playbook', 'new/plays/site.yml']])
      expect(
        (await runCommandLine(system, ['diff', 'old/fleet', 'new/fleet', ...flags])).stdout,
      ).to.include('(db1), but no task or file changes.\n\n~ variable size  1 → 2');
  });

  it('affected follows a link in the variables folder of a playbook', async () => {
    const { write, run } = project({
      ...site('tasks: []'),
      'plays/group_vars/web.yml': { linkTo: '../../shared.yml' },
      'shared.yml': 'size: 1\n',
      'other.yml': '',
    });
    write({ 'other.yml': 'size: 2\n' });
    expect((await run('affected')).stdout).to.equal('');
    write({ 'shared.yml': 'size: 2\n' });
    expect((await run('affected', '--why')).stdout).to.equal(
      'fleet/inventory.yaml\n  shared.yml (variables)\n',
    );
  });

  it('secrets in vars_files and roles are decrypted, and shown only by get --reveal', async () => {
    const { write, run } = project({
      ...site(`vars_files: [secrets.yml], roles: [app], tasks: [${reader}]`),
      'plays/secrets.yml': vaultText('port: hunter2\n', 'pw'),
      'plays/roles/app/defaults/main.yml': vaultText('port: hunter3\n', 'pw'),
      pw: 'pw',
    });
    write({ 'plays/secrets.yml': vaultText('port: hunter4\n', 'pw') });
    const flags = [...named, '--vault-password-file', 'pw'];
    const commands = [
      ['explain', 'web1', 'port'],
      ['explain', 'web1', 'port', '--json'],
      ['explain', 'web1'],
      ['get', 'web1', 'port'],
      ['hosts', '--format', 'json', '--vars'],
      ['diff'],
    ];
    for (const command of commands) {
      const output = JSON.stringify(await run(...command, ...flags));
      expect(output, command.join(' '))
        .to.match(/redacted|sensitive|may change {2}from port {2}/)
        .and.not.include('hunter');
    }
    expect(await run('get', 'web1', 'port', '--reveal', ...flags)).to.include({
      stdout: 'hunter4\n',
      stderr: '',
    });
    expect((await run('diff', '--json', ...flags)).stdout)
      .to.include('port changed')
      .and.not.include('hunter');
    expect((await run('diff', ...named)).stdout).to.include('plays/secrets.yml');
  });

  it('diff hides a value that moves into a vault', async () => {
    const { write, run } = project({
      ...site('tasks: []'),
      'plays/group_vars/web.yml': 'login: hunter2\n',
    });
    write({ 'plays/group_vars/web.yml': 'login: "{{ vault_login }}"\n' });
    for (const flags of [[], named])
      expect((await run('diff', ...flags)).stdout)
        .to.include('~ variable login')
        .and.not.include('hunter2');
  });

  it('an installed role is read, but diff does not print its values', async () => {
    const installed = temporaryFolder('roles');
    writeFiles(installed, {
      'app/defaults/main.yml': 'port: p4242\n',
      'app/tasks/main.yml': `- ${reader}\n`,
    });
    const { write, run } = project(site('roles: []'), { ANSIBLE_ROLES_PATH: installed });
    write(site('roles: [app]'));
    expect((await run('get', 'web2', 'port', ...named)).stdout).to.equal('p4242\n');
    expect((await run('diff', ...named)).stdout)
      .to.match(/^Changes 2 of 3 hosts[^]*\+ app : command/)
      .and.not.include('4242');
  });

  it('nothing outside the project is read, by its path or through a link', async () => {
    const outside = temporaryFolder('outside');
    writeFiles(outside, {
      'vars.yml': 'port: 4242\n',
      'app/vars/main.yml': 'port: 4242\n',
      'site.yml': '- {hosts: all, vars: {port: 4242}}\n',
    });
    const [file, folder] = [join(outside, 'vars.yml'), join(outside, 'app')];
    const { run } = project({
      'plays/site.yml': `- {hosts: web, vars_files: [${file}, link.yml], roles: [${folder}, linked, inner], tasks: [{include_vars: ${file}}, {debug: {var: port}}]}
- import_playbook: ${outside}/site.yml\n`,
      'plays/link.yml': { linkTo: file },
      'plays/roles/linked': { linkTo: folder },
      'plays/roles/inner/vars/main.yml': { linkTo: file },
    });
    const { exitCode, stdout } = await run('explain', 'web1', 'port', '-v');
    expect(exitCode).to.equal(0);
    expect(stdout).to.include('6 paths are outside the project').and.not.include('4242');
  });
});
