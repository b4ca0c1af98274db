/** Each reading command, typed in each kind of project and in a subfolder, answers or prints a command that does. */
import { chmodSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect } from 'chai';
import { overlay, type System } from '../../src/base/platform/system.js';
import { tool } from '../support/ansible.js';
import { runCommandLine, type CommandOutput } from '../support/command-line.js';
import { importServers } from '../support/import.js';
import { testRepository, type Files } from '../support/repository.js';

const [server] = await importServers(1);

/** Without the variable, the `ansible.cfg` of a project counts. */
function systemIn(cwd: string): System {
  const system = server.systemIn(cwd);
  return { ...system, env: { ...system.env, ANSIBLE_CONFIG: undefined } };
}

const role = (folder: string): Files => ({
  [`${folder}tasks/main.yml`]:
    '- {name: Configure, template: {src: a.j2, dest: /etc/a}}\n- debug: {msg: "{{ a( }}"}\n',
  [`${folder}defaults/main.yml`]: 'app_port: 1\n',
  [`${folder}templates/a.j2`]: 'listen {{ app_port }}\n',
});
const plays = { ...role('roles/app/'), 'site.yml': '- {hosts: all, roles: [app]}\n' };
const ini = '[web]\nweb1\n';
const typed = 'plugin: inventory-script\ntags: {web: {}}\nhosts: [{name: web1, tags: [web]}]\n';
const config = (sources: string): Files => ({
  'ansible.cfg': `[defaults]\ninventory = ${sources}\n`,
});

/** The files of each kind of project, and the folder of the `group_vars` that a change edits. */
const kinds: Readonly<Record<string, readonly [Files, string]>> = {
  typed: [{ ...plays, 'inventory.yaml': typed }, ''],
  INI: [{ ...plays, ...config('hosts.ini'), 'hosts.ini': ini }, ''],
  'a folder': [{ ...plays, 'inventory/hosts': ini }, 'inventory/'],
  mixed: [
    { ...plays, ...config('inventory.yaml, old.ini'), 'inventory.yaml': typed, 'old.ini': 'db1\n' },
    '',
  ],
  'several environments': [
    { ...plays, 'inventories/prod/hosts': ini, 'inventories/staging/hosts': ini },
    'inventories/prod/',
  ],
  'only a plugin': [
    { ...plays, ...config('inventory'), 'inventory/aws_ec2.yml': 'plugin: amazon.aws.aws_ec2\n' },
    'inventory/',
  ],
  'only a role': [role(''), ''],
};

function create(kind: string, more: Files = {}): string {
  const [files, folder] = kinds[kind] ?? [{}, ''];
  const vars = `${folder}group_vars/all.yml`;
  const repository = testRepository({ ...files, [vars]: 'app_port: 80\n', ...more });
  repository.write({ [vars]: 'app_port: 8080\n' });
  return repository.root;
}

const run = (system: System, line: string): Promise<CommandOutput> =>
  runCommandLine(system, line.split(' '), tool);

/** Runs the first command that a message prints, as a shell would. */
async function follow(cwd: string, { stderr }: CommandOutput): Promise<CommandOutput> {
  const [, folder = '.', line] =
    /run `(?:cd (\S+) && )?inventory-script ([^`]+)`/.exec(stderr) ?? [];
  if (line === undefined) throw new Error(`neither an answer nor a command:\n${stderr}`);
  return await run(systemIn(resolve(cwd, folder)), line);
}

const brokenJinja = /main\.yml:2:\d+: error: .*lint\/broken-jinja/;
const answers: Readonly<Record<string, RegExp>> = {
  'explain web1 app_port': /^app_port = 8080/,
  'explain app_port': /group_vars\/all\.yml:1[^]*a\.j2:1/,
  'get web1 app_port': /^8080\n/,
  hosts: /^web1$/m,
  graph: /--web1/,
  'render web1 /etc/a': /^listen 8080\n/,
  'tasks web1': /app : Configure/,
  diff: /app_port +80 → 8080/,
  validate: /1 host.*: valid/,
  lint: brokenJinja,
  'report -o -': /^<!doctype html>/i,
};
const looksUpward = /^(?:explain|get|hosts|graph|render|tasks)\b/;

/** What the user must end up seeing. Without hosts, most questions have no answer. */
function expected(kind: string, line: string): RegExp {
  if (kind === 'only a role') return brokenJinja;
  if (kind === 'only a plugin' && line === 'diff') return /was not run[^]*app_port 80 → 8080/;
  const isKnown = kind !== 'only a plugin' || line === 'lint' || line === 'explain app_port';
  return (isKnown ? answers[line] : undefined) ?? /needs the plugin .*`--run-sources`/;
}

function answersAtOnce(kind: string, line: string, isInside: boolean): boolean {
  if (kind === 'only a role') return line === 'lint';
  if (line === 'diff' || line === 'lint') return true;
  if (kind === 'several environments') return false;
  if (isInside) return looksUpward.test(line);
  return kind !== 'a folder' || !/^(?:validate|report)/.test(line);
}

for (const kind of Object.keys(kinds))
  describe(`in a project with ${kind},`, () => {
    const root = create(kind);
    for (const folder of ['.', kind === 'only a role' ? 'tasks' : 'roles/app'])
      for (const line of Object.keys(answers)) {
        const isDirect = answersAtOnce(kind, line, folder !== '.');
        it(`\`${line}\` in ${folder} ${isDirect ? 'answers' : 'prints what does'}`, async () => {
          const cwd = join(root, folder);
          const first = await run(systemIn(cwd), line);
          if (!isDirect) expect(first.exitCode).to.equal(line === 'diff' ? 2 : 1);
          const { stdout, stderr } = isDirect ? first : await follow(cwd, first);
          expect(stdout + stderr).to.match(expected(kind, line));
        });
      }
  });

describe('a command that looks upward', () => {
  it('names the project, and shows paths from the working directory', async () => {
    const root = create('INI');
    const system = systemIn(join(root, 'roles/app'));
    const { stdout, stderr } = await run(system, 'explain web1 app_port --playbook ../../site.yml');
    expect(stderr).to.equal(
      'inventory-script: using `../../hosts.ini` of the project in `../..`\n',
    );
    expect(stdout).to.include(' ../../group_vars/all.yml:1').and.include(' defaults/main.yml:1');
  });

  it('takes the environment in whose folder it is typed', async () => {
    const root = create('several environments', config('inventories/staging'));
    const system = systemIn(join(root, 'inventories/prod/group_vars'));
    expect((await run(system, 'get web1 app_port')).stdout).to.equal('8080\n');
  });

  for (const line of ['--list', '--host web1', 'hosts -o out', 'get web1 app_port --run-sources'])
    it(`is never \`${line}\``, async () => {
      const { exitCode, stdout } = await run(systemIn(join(create('typed'), 'roles')), line);
      expect({ exitCode, stdout }).to.deep.equal({ exitCode: 1, stdout: '' });
    });

  const nested = { 'sub/inventory.yaml': typed, 'sub/inner/file': '' };
  const hostsIn = async (system: System): Promise<string> => (await run(system, 'hosts')).stdout;

  it('skips a folder that everyone can write, also in the search below the next one', async () => {
    const { root } = testRepository(nested);
    const system = systemIn(join(root, 'sub/inner'));
    expect(await hostsIn(system)).to.equal('web1\n');
    chmodSync(join(root, 'sub'), 0o777);
    expect(await hostsIn(system)).to.equal('');
  });

  it('skips the folders of another user', async () => {
    const system = systemIn(join(testRepository(nested).root, 'sub/inner'));
    const machine = () => ({ ...system.machine(), userId: 54_321 });
    expect(await hostsIn(overlay(system, { machine }))).to.equal('');
  });

  it('does not take an inventory whose settings are not in use', async () => {
    const { exitCode, stderr } = await run(server.systemIn(create('INI')), 'diff');
    expect(exitCode).to.equal(2);
    expect(stderr).to.include('no inventory given').and.not.include('using');
  });

  it('stays within the working tree', async () => {
    const { root } = testRepository(nested);
    testRepository().git('init', '--quiet', join(root, 'sub/inner'));
    expect(await hostsIn(systemIn(join(root, 'sub/inner')))).to.equal('');
  });
});

it('`validate --fix` refuses an ordinary inventory, and does not call it broken', async () => {
  const { exitCode, stderr } = await run(systemIn(create('INI')), 'validate --fix hosts.ini');
  expect(exitCode).to.equal(2);
  expect(stderr).to.include('only work for a typed inventory');
});

describe("Ansible's spellings", () => {
  for (const [kind, line, answer] of [
    ['INI', '--graph web', /^@web:/],
    ['a folder', 'inventory --graph', /--web1/],
    ['INI', '--list --yaml', /"app_port": 8080/],
    ['typed', '--host web1 --yaml', /name: web1/],
    ['INI', '--list-tasks site.yml -l web1', /app : Configure/],
    ['INI', 'explain web1 app_port --tags none', /^web1: 0 tasks run/],
    ['INI', '--list-hosts web', /^web1\n/],
    ['INI', '--list -l web', /"app_port": 8080/],
    ['INI', 'explain app_port -l web', /web1 +8080/],
    ['INI', 'show web1', /app_port/],
    ['typed', 'show web1', /"web1"/],
    ['a folder', 'import inventory --all-variables', /name: web1/],
    ['a folder', 'import . --all-variables', /name: web1/],
  ] as const)
    it(`\`${line}\` with ${kind} prints a command that works`, async () => {
      const root = create(kind, {
        'roles/app/tasks/main.yml': '- ping:\n- {name: Configure, ping: }\n',
      });
      const own = await follow(root, await run(systemIn(root), line));
      expect(own.exitCode, own.stderr).to.equal(0);
      expect(own.stdout).to.match(answer);
    });

  it('`import -i hosts.csv` prints the commands that make a host source of it', async () => {
    const repository = testRepository({ 'hosts.csv': 'name,ip\nweb1,192.0.2.1\n' });
    const system = systemIn(repository.root);
    const { stderr } = await run(system, 'import -i hosts.csv');
    const [, text = '', file = '', line = '', target = ''] =
      /`echo '(.*)' > (\S+) && inventory-script (.*) > (\S+)`/.exec(stderr) ?? [];
    repository.write({ [file]: text });
    repository.write({ [target]: (await run(system, line)).stdout });
    expect((await run(system, 'hosts')).stdout).to.equal('web1\n');
  });

  it('`-J` and `--vault-pass-file` are the usual flags', async () => {
    const system = systemIn(create('typed', { password: 'a\n' }));
    for (const flags of ['-J', '--ask-vault-password', '--vault-pass-file=password'])
      expect((await run(system, `get web1 app_port ${flags}`)).stdout).to.equal('8080\n');
  });

  for (const line of ['tasks web', 'render web', 'show --host web', '--host web', 'get all a'])
    it(`\`${line}\` says that it is a group`, async () => {
      expect((await run(systemIn(create('typed')), line)).stderr).to.include('it is a group');
    });
});
