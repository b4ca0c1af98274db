/** The commands on ordinary inventories. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem, type System } from '../../../src/base/platform/system.js';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository, writeFiles, type Files } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

const [oldest] = await importServers(1);

const hosts = `[web]
web[1:2]:2222
[db]
web1 db_password=hunter2
[app]
web1
[edge]
web1
[prod:children]
web
[web:vars]
depth = 1
inline=1
[db:vars]
depth=2
letter=db
rank=db
[app:vars]
letter=app
[edge:vars]
ansible_group_priority=0
rank=edge
`;
const project = {
  'hosts.ini': hosts,
  'group_vars/all.yml': 'limits: {cpu: 1, memory: 2}\ninline: 3\n',
  'group_vars/web.yml': 'limits: {cpu: 4}\n',
  'group_vars/wbe.yml': 'a: 1\n',
};

function createProject(files: Files): string {
  const folder = temporaryFolder('ordinary');
  writeFiles(folder, files);
  return folder;
}

/** Unlike `systemIn`, this lets the commands find the `ansible.cfg` in the folder. */
function configuredIn(folder: string): System {
  const system = oldest.systemIn(folder);
  return { ...system, env: { ...system.env, ANSIBLE_CONFIG: undefined } };
}

const run = (system: System, line: string) => runCommandLine(system, line.split(' '));

describe('an ordinary inventory', function () {
  const system = oldest.systemIn(createProject(project));

  for (const [path, winner, reason] of [
    ['depth', '1  hosts.ini:12:9  group web', 'web is deeper (2 > 1)'],
    ['letter', '"db"  hosts.ini:16:8  group db', 'db comes after app in the alphabet'],
    ['rank', '"db"  hosts.ini:17:6  group db', 'db has a higher priority (1 > 0)'],
    ['inline', '3  group_vars/all.yml:2:9', 'a variables file wins over an inline value'],
    ['limits.memory', '{"cpu": 4}  group_vars/web.yml:1:9', 'and the map is replaced whole'],
  ] as const)
    it(`explains a loss: ${reason}`, async () => {
      const { stdout } = await run(system, `-i hosts.ini explain web1 ${path}`);
      expect(stdout).to.include(`wins       ${winner}`).and.include(reason);
    });

  for (const [line, expected] of [
    ['get web2 ansible_port', '2222\n'],
    ['hosts prod:!db', 'web2\n'],
    ['hosts --where db_password=="hunter2"', 'web1\n'],
    ['graph prod', '@prod:\n  |--@web:\n  |  |--web1\n  |  |--web2\n'],
    ['hosts web2 --format table', 'HOST  ADDRESS  GROUPS\nweb2           prod,web\n'],
    [
      'explain --group prod',
      'prod: 2 hosts\n  web[1:2]  hosts.ini:10:1  through group web\ndefined in   hosts.ini:9\nparent of    hosts.ini:10  web\nno playbook was found\n',
    ],
    [
      'explain web2 group_names',
      'prod (depth 1)  hosts.ini:10:1  through group web\nweb (depth 2)  hosts.ini:2:1  listed in the group\n',
    ],
    ['hosts -i a,b, --limit ungrouped', 'a\nb\n'],
  ] as const)
    it(`answers ${line}`, async () => {
      expect((await run(system, `${line} -i hosts.ini`)).stdout).to.equal(expected);
    });

  it('reports an unknown host', async () => {
    const { exitCode, stderr } = await run(system, 'get web3 depth -i hosts.ini');
    expect(exitCode).to.equal(1);
    expect(stderr).to.include('unknown host `web3`');
  });

  it('has a report', async () => {
    const { exitCode, stdout } = await run(system, 'report hosts.ini -o -');
    expect(exitCode).to.equal(0);
    expect(stdout).to.include('group_vars/web.yml').and.include('["group","db",null]');
  });

  it('has an index, which is its report', async () => {
    const folder = temporaryFolder('index');
    expect((await run(system, `report -r hosts.ini --index ${folder}`)).exitCode).to.equal(0);
    expect(readFileSync(join(folder, 'index.html'), 'utf8')).to.include('group_vars/web.yml');
  });

  const own = 'hosts:\n  - {name: mine, vars: {a: 1}}\n';
  const configured = { ...project, 'ansible.cfg': '[defaults]\ninventory = hosts.ini\n' };
  const pluginFiles = {
    'web.yml': 'plugin: inventory_script.core.inventory\ninventory: fleet.yaml\n',
    'fleet.yaml': `plugin: inventory-script\n${own}`,
  };
  const withSetting = (line: string): Files => ({ 'ansible.cfg': `[defaults]\n${line}\n` });
  for (const [line, files, exitCode, expected] of [
    [
      'hosts',
      { 'inventory.yaml': own },
      0,
      /^mine\n.*using `inventory.yaml`, but Ansible uses `hosts.ini`.*\n$/,
    ],
    ['lint --recursive', { 'sub/inventory.yaml': own }, 0, /2 inventories: 2 passed/],
    ['explain --at sub/inventory.yaml:2', { 'sub/inventory.yaml': own }, 0, /host mine/],
    ['lint --recursive .', { 'site.yml': '- hosts: all\n' }, 0, /^hosts.ini: /],
    ['hosts -i inventory.yaml', { 'inventory.yaml': vaultText(own, 'pw') }, 1, /whole-file-vault/],
    ['explain --at hosts.ini:12', {}, 2, /use `explain PATH --all`/],
    ['hosts', { 'ansible.cfg': `${configured['ansible.cfg']}oops\n` }, 1, /read `ansible.cfg`/],
    ['hosts -i dir', { 'dir/hosts.orig': '', 'dir/a': '[a]\n' }, 1, /not read `dir\/hosts.orig`/],
    ['get a x -i a.yml', { 'a.yml': 'all: {hosts: {a: {x: 1}}, y: 2}' }, 0, /skipped-part/],
    [
      'explain a -i a.ini',
      { 'a.ini': '[a]\na x=1\n' },
      0,
      /^(?![^]*determined)[^]*x = 1 .*group a/,
    ],
    ['get web1 x', { 'host_vars/web1': 'x: [.inf]' }, 0, /^\[Infinity]/],
    ['get a x -i b.ini', { 'b.ini': '#!!! generated\na x=1\n' }, 0, /^1\n$/],
    ['get a x -i b', { b: '#!!! see /doc\na x=1\n' }, 0, /^1\n$/],
    [
      'hosts',
      { ...pluginFiles, 'ansible.cfg': '[defaults]\ninventory = web.yml\n' },
      0,
      /^mine\n$/,
    ],
    ['hosts -i web.yml', pluginFiles, 1, /pass that inventory instead: `-i fleet.yaml`/],
    [
      'hosts',
      withSetting('inventory = hosts.ini # a'),
      1,
      /`hosts.ini # a` \(from `ansible.cfg`\) does not exist \(move the comment/,
    ],
    [
      'hosts -i hosts.ini',
      withSetting('hash_behaviour = merge # a'),
      1,
      /`hash_behaviour` is `merge # a`, but must be one of replace, merge/,
    ],
    [
      'hosts -i hosts.ini',
      withSetting('forks = many'),
      1,
      /`forks` is `many`, but must be an integer/,
    ],
    ['hosts -i c.yml', { 'c.yml': 'plugin: constructed\n' }, 1, /\[import\/needs-running]/],
  ] as const)
    it(`beside ansible.cfg, ${line} prints ${expected}`, async () => {
      const result = await run(configuredIn(createProject({ ...configured, ...files })), line);
      expect(result.stdout + result.stderr).to.match(expected);
      expect(result.exitCode).to.equal(exitCode);
    });

  it('does not take the place of an inventory in a revision', async () => {
    const { root, commit } = testRepository({ ...configured, 'own.yaml': own });
    commit({ 'own.yaml': own.replace('1', '2') });
    const { stdout } = await run(configuredIn(root), 'diff HEAD~1:own.yaml HEAD:own.yaml');
    expect(stdout).to.include('a  1 → 2');
  });

  it('is linted, but not fixed', async () => {
    const { stderr } = await run(system, 'lint hosts.ini');
    for (const finding of [
      /^hosts.ini:16:1: .*`letter` of group `db`.*\[import\/alphabetical-order]/m,
      /^group_vars\/web.yml:1:1: .*drops `memory`.*\[import\/replaced-map]/m,
      /^hosts.ini:13:1: .*`inline` in group web never takes effect/m,
      /^group_vars\/wbe.yml:.*did you mean `web`/m,
      /^hosts.ini:4:6: .*\[lint\/plain-secret]/m,
    ])
      expect(stderr).to.match(finding);
    expect(stderr).to.not.include('hunter2');
    expect((await run(system, 'lint hosts.ini --fix')).exitCode).to.equal(2);
  });

  it('reports only the maps that contradict each other, if they are merged', async () => {
    const folder = createProject({
      'ansible.cfg': '[defaults]\nhash_behaviour = merge\n',
      hosts: '[a]\nh\n[b]\nh\n',
      'group_vars/a.yml': 'clash: {x: 1, y: 1}\napart: {x: 1}\n',
      'group_vars/b.yml': 'clash: {x: 2}\napart: {y: 2}\n',
    });
    const { stdout, stderr } = await run(oldest.realSystemIn(folder), 'lint hosts');
    expect(stdout).to.equal('hosts: 1 warning\n');
    expect(stderr).to.include('`clash.x` of group `b` overrides');
  });

  it('has the group names that `force_valid_group_names` asks for', async () => {
    const files = { ...withSetting('force_valid_group_names = silently'), hosts: '[a-b]\nh\n' };
    const { stdout } = await run(oldest.realSystemIn(createProject(files)), 'graph -i hosts');
    expect(stdout).to.include('@a_b:');
  });

  it('may start with a shebang if it is not executable', async () => {
    const folder = createProject({});
    writeFileSync(join(folder, 'a.ini'), '#!/bin/false\na\n');
    expect((await run(oldest.systemIn(folder), 'hosts -i a.ini')).stdout).to.equal('a\n');
  });

  it('names the line of a Latin-1 value, but not of such a comment', async () => {
    const folder = createProject({});
    writeFileSync(join(folder, 'a.ini'), '# Zürich\na x=1 # Zürich\nb site=Zürich\n', 'latin1');
    for (const line of ['import -i a.ini', 'get a x -i a.ini'])
      expect((await run(oldest.systemIn(folder), line)).stderr).to.match(/^a.ini:3:9: .*UTF-8/m);
  });

  it('is not merged with two in our format', async () => {
    const typed = 'hosts:\n  - name: a\n';
    const mixed = createProject({ ...project, 'a.yaml': typed, 'b.yaml': typed });
    const { stderr } = await run(oldest.systemIn(mixed), 'hosts -i a.yaml -i b.yaml -i hosts.ini');
    expect(stderr).to.include('expected one inventory');
  });

  it('needs Ansible, and says so in one line', async () => {
    const bare = { ...nodeSystem, cwd: system.cwd, env: { PATH: temporaryFolder('empty') } };
    const { exitCode, stderr } = await run(bare, 'hosts -i hosts.ini');
    expect(exitCode).to.equal(1);
    expect(stderr).to.match(/^.*`ansible-inventory` is not on the PATH.*\n$/);
  });

  for (const PATH of [undefined, '', '.', ':bin'])
    it(`does not look for Ansible in the project if the PATH is ${JSON.stringify(PATH)}`, async () => {
      const cwd = createProject({
        'hosts.ini': 'web1\n',
        'ansible-inventory': '#!./python -E\n',
        python: '#!/bin/sh\n: > ran\n',
      });
      const { stderr } = await run({ ...nodeSystem, cwd, env: { PATH } }, 'hosts -i hosts.ini');
      expect(existsSync(join(cwd, 'ran'))).to.equal(false);
      expect(stderr).to.match(/(?:not on|add it to) the PATH/);
    });

  it('redacts the values of encrypted files, and names those that stay closed', async () => {
    const secret = oldest.systemIn(
      createProject({
        hosts: vaultText('web1 pin=inline-secret\n', 'pw'),
        plain: 'web1 token=low\n',
        'host_vars/web1.yml': vaultText('token: file-secret\n', 'pw'),
        password: 'pw\n',
      }),
    );
    const closed = await run(secret, 'explain web1 token -i plain');
    expect(closed.stdout).to.include('unless     set in the encrypted file `host_vars/web1.yml`');
    expect((await run(secret, 'hosts -i hosts')).stderr).to.include('--vault-password-file');
    for (const line of ['explain web1', 'graph --vars', 'report -o -']) {
      const open = await run(secret, `${line} -i hosts --vault-password-file password`);
      expect(open.stdout).to.include('redacted');
      expect(open.stdout + open.stderr).to.not.match(/(?:inline|file)-secret/);
    }
  });

  it('is compared between revisions', async () => {
    const { root, git, commit } = testRepository(project);
    git('switch', '-qc', 'change');
    commit({
      'group_vars/web.yml': 'limits: {cpu: 8}\n',
      'hosts.ini': hosts.replace('letter=db', 'letter=new').replace('[app]', 'web2\nweb3\n[app]'),
    });
    for (const line of [
      'diff main...HEAD -i hosts.ini',
      'diff --git main...HEAD --markdown --recursive --inventory=hosts.ini',
    ]) {
      const { exitCode, stdout, stderr } = await run(oldest.systemIn(root), line);
      expect(exitCode, stderr).to.equal(1);
      expect(stdout).to.match(/limits\.cpu.*4.*8/);
      expect(stdout).to.match(/letter.*db.*new/);
      expect(stdout).to.include('web3  groups db').and.include('group db, which they now have');
      expect(stdout).to.not.match(/\btag/i);
    }
    expect((await run(oldest.systemIn(root), 'diff hosts.ini')).exitCode).to.equal(0);
    expect((await run(oldest.systemIn(root), 'diff -i hosts.ini -i more1,')).stdout).to.include(
      'with the working tree in hosts.ini (merged with 1 more).\n',
    );
  });
});
