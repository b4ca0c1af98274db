/** The commands on inventories in Ansible's own formats. */
import { chmodSync, mkdirSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem, type System } from '../../src/platform/system.js';
import { temporaryFolder } from '../support/ansible.js';
import { runCommandLine } from '../support/command-line.js';
import { importServers } from '../support/import.js';
import { testRepository, writeFiles, type Files } from '../support/repository.js';
import { vaultText } from '../support/vault.js';

const servers = await importServers();
const [oldest] = servers;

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

const run = (system: System, line: string) => runCommandLine(system, line.split(' '));

describe('an ordinary inventory', function () {
  this.timeout(120_000);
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
    ['hosts --where letter==1', ''],
    ['graph prod', '@prod:\n  |--@web:\n  |  |--web1\n  |  |--web2\n'],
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

  it('is not merged with one in our format', async () => {
    const mixed = createProject({ ...project, 'own.yaml': 'hosts:\n  - name: a\n' });
    const { stderr } = await run(oldest.systemIn(mixed), 'hosts -i own.yaml -i hosts.ini');
    expect(stderr).to.include('expected one inventory');
  });

  it('needs Ansible, and says so in one line', async () => {
    const bare = { ...nodeSystem, cwd: system.cwd, env: { PATH: temporaryFolder('empty') } };
    const { exitCode, stderr } = await run(bare, 'hosts -i hosts.ini');
    expect(exitCode).to.equal(1);
    expect(stderr).to.match(/^.*`ansible-inventory` is not on the PATH.*\n$/);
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
    expect(closed.stdout).to.include('may win    (cannot be read)  host_vars/web1.yml');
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
      'hosts.ini': hosts.replace('letter=db', 'letter=new'),
    });
    for (const line of [
      'diff main...HEAD -i hosts.ini',
      'diff --git main...HEAD --markdown --recursive --inventory=hosts.ini',
    ]) {
      const { exitCode, stdout, stderr } = await run(oldest.systemIn(root), line);
      expect(exitCode, stderr).to.equal(1);
      expect(stdout).to.match(/limits\.cpu.*4.*8/);
      expect(stdout).to.match(/letter.*db.*new/);
    }
    expect((await run(oldest.systemIn(root), 'diff hosts.ini')).exitCode).to.equal(0);
  });
});

describe('the code of a project', function () {
  this.timeout(240_000);

  function plant(): { root: string; markers: string } {
    const markers = join(temporaryFolder('markers'), 'written');
    mkdirSync(markers);
    const script = (name: string, output: string): string =>
      `#!/bin/sh\n: > '${markers}/${name}'\necho '${output}'\n`;
    const mark = (name: string): string => `open('${markers}/${name}', 'w').close()\n`;
    const varsPlugin = (name: string): string =>
      `${mark(name)}from ansible.plugins.vars import BaseVarsPlugin
class VarsModule(BaseVarsPlugin):
    def get_vars(self, loader, path, entities):
        return {'${name}': 1}
`;
    const { root, commit } = testRepository({
      'ansible.cfg': `[defaults]
inventory = hosts.ini
hash_behaviour = merge
playbook_dir = .
vault_password_file = password.sh
vault_identity_list = a@identity.sh
vars_plugins = configured
inventory_plugins = plugins
log_path = ${markers}/log
[inventory]
enable_plugins = planted, script, auto, ini
`,
      ...project,
      'host_vars/web2.yml': vaultText('token: x\n', 'pw'),
      'password.sh': script('password', 'pw'),
      'identity.sh': script('identity', 'pw'),
      'dynamic/script.sh': script('script', '{"web": ["web9"], "_meta": {"hostvars": {}}}'),
      'dynamic/cloud.yml': 'plugin: planted\n',
      'vars_plugins/beside.py': varsPlugin('beside'),
      'configured/named.py': varsPlugin('named'),
      'plugins/planted.py': `${mark('plugin')}from ansible.plugins.inventory import BaseInventoryPlugin
class InventoryModule(BaseInventoryPlugin):
    NAME = 'planted'
    def verify_file(self, path):
        return path.endswith('cloud.yml')
`,
    });
    for (const name of ['password.sh', 'identity.sh', 'dynamic/script.sh'])
      chmodSync(join(root, name), 0o755);
    commit({ 'group_vars/web.yml': 'limits: {cpu: 8}\n' });
    return { root, markers };
  }

  for (const [index, server] of servers.entries())
    it(`runs only with --run-sources (core ${index + 1})`, async () => {
      const { root, markers } = plant();
      const system = server.realSystemIn(root);
      const merged = await run(system, 'get web2 limits');
      expect(merged.stdout, merged.stderr).to.equal('{"cpu": 8, "memory": 2}\n');
      expect(merged.stderr).to.include('vars_plugins/beside.py').and.include('configured/named.py');
      expect((await run(system, 'diff HEAD~1 HEAD')).stdout).to.include('limits.cpu');
      const refused = await run(system, 'lint -i hosts.ini -i dynamic --playbook-dir .');
      expect(refused.exitCode).to.equal(1);
      expect(refused.stderr).to.match(
        /script.sh` is an inventory script.*\[import\/needs-running]/,
      );
      expect(refused.stderr).to.include('`dynamic/cloud.yml` needs the plugin `planted`');
      expect(readdirSync(markers)).to.deep.equal([]);

      const allowed = await run(system, 'explain web9 beside -i dynamic --run-sources');
      expect(allowed.stdout, allowed.stderr).to.include('an origin that cannot be determined');
      const names = ['beside', 'identity', 'log', 'named', 'password', 'plugin', 'script'];
      expect(readdirSync(markers).sort()).to.deep.equal(names);
    });
});
