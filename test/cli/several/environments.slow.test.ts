/** The commands for several inventories, on projects with ordinary inventories, but without Ansible. */
import { expect } from 'chai';
import { chooseInventories } from '../../../src/cli/several/choose-inventories.js';
import type { System } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import { testRepository } from '../../support/repository.js';

const web = '[web]\nweb1\n';
const vars = 'port: 80\n';
const typed = 'hosts: [{name: web1}]\n';
const ordinary = {
  'inventories/prod/hosts': web,
  'inventories/prod/db': '[db]\ndb1\n',
  'inventories/prod/group_vars/all.yml': vars,
  'inventories/staging/hosts': web,
  'inventories/staging/group_vars/all.yml': vars,
};

function open(project: Record<string, string>, env: Record<string, string> = {}): System {
  const entries = Object.entries(project).map(([name, text]) => [`/p/${name}`, text] as const);
  return memorySystem(Object.fromEntries(entries), { cwd: '/p', env });
}

const run = (system: System, line: string) => runCommandLine(system, line.split(' '));

describe('the operands', () => {
  const project = {
    'a/hosts': web,
    'a/more': web,
    'b/hosts': web,
    'cloud/aws_ec2.yml': 'plugin: amazon.aws.aws_ec2\n',
    'common/group_vars/all.yml': vars,
    'one/inventory.yaml': typed,
    'two/inventory.yaml': typed,
    ...ordinary,
  };
  const prod = 'inventories/prod/db, inventories/prod/hosts';
  const rows: readonly (readonly [line: string, expected: readonly string[]])[] = [
    ['-i a/hosts -i b/hosts', ['a/hosts, b/hosts']],
    ['-r -i a/hosts -i b/hosts', ['a/hosts, b/hosts']],
    ['a/hosts a/more', ['a/hosts, a/more']],
    ['a/hosts b/hosts a/more', ['a/hosts, a/more', 'b/hosts']],
    ['a b', ['a', 'b']],
    ['-i a/hosts a/more b/hosts', ['a/hosts, a/more', 'b/hosts']],
    ['common a/hosts b/hosts', ['common, a/hosts', 'common, b/hosts']],
    ['a/hosts db1,db2', ['a/hosts, db1,db2']],
    ['-i db1, -i db2,', ['db1,, db2,']],
    ['-i one -i two', ['one/inventory.yaml', 'two/inventory.yaml']],
    ['-i a/hosts -i one -i b/hosts', ['a/hosts, b/hosts', 'one/inventory.yaml']],
    ['a/hosts a/gone', ['a/hosts', 'load/not-found']],
    ['-r inventories', [prod, 'inventories/staging/hosts']],
    ['-r -i inventories/staging -i common', ['inventories/staging/hosts, common']],
    ['-r cloud', ['cloud']],
    ['-r common', ['load/not-found']],
  ];
  for (const [line, expected] of rows)
    it(`${line} are ${expected.join(' | ')}`, async () => {
      const words = line.split(' ');
      const targets = {
        operands: words.filter((word) => !word.startsWith('-')),
        flagCount: words.filter((word) => word === '-i').length,
        isRecursive: words.includes('-r'),
      };
      const { members, errors } = await chooseInventories(open(project), targets, {
        takesOrdinary: true,
      });
      expect([...members.map(({ name }) => name), ...errors.map(({ code }) => code)]).to.deep.equal(
        expected,
      );
    });
});

describe('--recursive includes the inventory of a command without it:', () => {
  for (const [title, project, env] of [
    ['an inventory.yml', { 'inventory.yml': 'all: {hosts: {web1: }}\n' }, {}],
    ['INVENTORY_SCRIPT_FILE', { 'a.ini': web }, { INVENTORY_SCRIPT_FILE: 'a.ini' }],
    ['ANSIBLE_INVENTORY', { 'a.ini': web }, { ANSIBLE_INVENTORY: 'a.ini' }],
  ] as const)
    it(title, async () => {
      const { stdout } = await run(open({ ...ordinary, ...project }, env), 'format -r');
      expect(stdout).to.include(`${Object.keys(project).join()}: skipped`);
      expect(stdout).to.include('3 inventories: 3 skipped');
    });
});

describe('without Ansible,', () => {
  const config = { 'ansible.cfg': '[defaults]\ninventory = inventories/prod\n' };
  const beside = open({ ...ordinary, ...config, 'new/inventory.yaml': typed });

  for (const command of ['validate', 'lint']) {
    it(`${command} passes beside a typed inventory, and names what it skipped`, async () => {
      const { exitCode, stdout, stderr } = await run(beside, `${command} -r --strict`);
      expect([exitCode, stderr]).to.deep.equal([0, '']);
      expect(stdout.split('\n').filter((line) => line.includes('skipped'))).to.deep.equal([
        'inventories/prod: skipped: this inventory is read with Ansible, but `ansible-inventory` is not on the PATH',
        'inventories/staging/hosts: skipped: this inventory is read with Ansible, but `ansible-inventory` is not on the PATH',
        '3 inventories: 1 passed, 2 skipped (0 errors, 0 warnings)',
      ]);
      expect(JSON.parse((await run(beside, `${command} -r --json`)).stdout))
        .to.have.property('inventories')
        .that.deep.includes({ file: 'inventories/prod', errors: 0, warnings: 0, skipped: true });
    });

    for (const [system, operands] of [
      [open(ordinary), '-r'],
      [beside, '-i new -i inventories/staging/hosts'],
      [beside, '-r new inventories/staging'],
    ] as const)
      it(`${command} ${operands} fails for what it is meant to read`, async () => {
        const { exitCode, stderr } = await run(system, `${command} ${operands}`);
        expect(exitCode).to.equal(1);
        expect(stderr.match(/import\/no-ansible/g)).to.have.length(1);
      });

    it(`the hook of ${command} passes for an unrelated file`, async () => {
      expect(await run(open(ordinary), `${command} --changed README.md`)).to.include({
        exitCode: 0,
        stdout: `inventories/prod/db, inventories/prod/hosts: not affected
inventories/staging/hosts: not affected
2 inventories: 2 not affected (0 errors, 0 warnings)
`,
      });
    });
  }

  it('lint notes that it has not read a source beside a typed inventory', async () => {
    const system = open({
      'ansible.cfg': '[defaults]\ninventory = inventory.yaml,old.ini\n',
      'inventory.yaml': `plugin: inventory-script\n${typed}`,
      'old.ini': web,
    });
    const { exitCode, stderr } = await run(system, 'lint --strict');
    expect(exitCode).to.equal(0);
    expect(stderr).to.match(/^old.ini:1:1: hint: .* are left out: .* not on the PATH/);
  });

  it('doctor passes beside a typed inventory', async () => {
    const { exitCode, stdout } = await run(beside, 'doctor -r');
    expect(exitCode, stdout).to.equal(0);
    expect(stdout).to.include('`inventories/prod` was not checked');
  });

  it('format skips other data that is called inventory.yml', async () => {
    const data = { 'inventory.yml': 'hosts:\n  - rack_a:\n      web1: {address: 192.0.2.1}\n' };
    const { exitCode, stdout } = await run(
      open({ ...ordinary, ...config, ...data }),
      'format --check',
    );
    expect(exitCode).to.equal(0);
    expect(stdout).to.match(/^inventory.yml: skipped/);
  });

  it('format skips the environments, and formats the typed inventory', async () => {
    const system = open({ ...ordinary, 'new/inventory.yaml': 'hosts:    []\n' });
    const { exitCode, stdout } = await run(system, 'format -r');
    expect(exitCode).to.equal(0);
    expect(stdout).to.match(/^formatted new\/inventory.yaml\n[^]*1 passed, 2 skipped/);
    const hook = await run(open(ordinary), 'format --changed inventories/staging/hosts');
    expect(hook.exitCode).to.equal(0);
    expect(hook.stdout).to.include('inventories/staging/hosts: skipped');
  });

  it('lint --fix refuses a project that has no typed inventory', async () => {
    expect((await run(open(ordinary), 'lint -r --fix')).exitCode).to.equal(2);
    expect((await run(beside, 'lint -r --fix')).exitCode).to.equal(0);
  });
});

describe('lint without any inventory', () => {
  const project = { 'site.yml': '- hosts: all\n', 'group_vars/web.yml': 'a: 1\na: 2\n' };
  for (const line of ['lint', 'lint .', 'lint -r', 'lint --changed site.yml'])
    it(`runs the rules that need no hosts, and fails: ${line}`, async () => {
      const { exitCode, stdout, stderr } = await run(open(project), line);
      expect(exitCode).to.equal(1);
      expect(stderr.match(/\[[\w/-]+\]$/gm)).to.deep.equal([
        '[load/not-found]',
        '[lint/duplicate-key]',
      ]);
      expect(stdout).to.include('playbooks and roles: 1 warning');
    });

  it('passes if the configured source is missing, and that finding has a lower level', async () => {
    const setting = '[defaults]\ninventory = generated.ini\n';
    const level = '[inventory_script_lint]\nimport/ansible-failed = warning\n';
    const lint = (text: string) => run(open({ ...project, 'ansible.cfg': text }), 'lint');
    expect(await lint(setting)).to.include({ exitCode: 1 });
    expect(await lint(setting + level)).to.include({
      exitCode: 0,
      stdout: 'generated.ini: 2 warnings, 1 hint\n',
    });
  });

  it('only hints at an unread variable, whose name may be computed from a group', async () => {
    const system = open({
      'site.yml': '- hosts: all\n  roles: [app]\n',
      'roles/app/defaults/main.yml': 'app_a: 1\napp_b: 2\napp_c: 3\n',
      'group_vars/all.yml': 'app_interface: eth0\n',
    });
    expect((await run(system, 'lint')).stderr).to.include('hint: nothing reads `app_interface`');
  });

  it('checks nothing else if a named file is missing', async () => {
    expect((await run(open(project), 'lint gone.ini')).stderr)
      .to.include('gone.ini')
      .and.not.include('duplicate-key');
  });
});

describe('lint of several typed inventories with variables files', () => {
  it('reads each with its own ansible.cfg', async () => {
    const project = (folder: string, setting: string) => ({
      [`${folder}/ansible.cfg`]: `[defaults]\n${setting}`,
      [`${folder}/inventory.yaml`]: typed,
      [`${folder}/group_vars/all.yml`]: 'limits: {low: 1, high: 2}\n',
      [`${folder}/host_vars/web1.yml`]: 'limits: {low: 0}\n',
    });
    const system = open({ ...project('a', ''), ...project('b', 'hash_behaviour = merge\n') });
    expect((await run(system, 'lint -r')).stdout).to.include(
      'a/inventory.yaml: 1 hint\nb/inventory.yaml: no findings\n',
    );
  });

  it('keeps a value that only one of them overrides', async () => {
    const eu = (host: string): string => `tags: {eu: {}}\nhosts: [{name: ${host}, tags: [eu]}]\n`;
    const project = {
      'a/inventory.yaml': eu('a1'),
      'site.yml': '- hosts: all\n',
      'group_vars/eu.yml': vars,
      'host_vars/a1.yml': 'port: 81\n',
    };
    expect((await run(open(project), 'lint -r')).stderr).to.include('import/unused-value');
    const both = open({ ...project, 'b/inventory.yaml': eu('b1') });
    expect((await run(both, 'lint -r')).stderr).to.equal('');
  });
});

describe('a change in a project with two environments', () => {
  const tasks = 'roles/app/tasks/main.yml';
  const project = {
    'ansible.cfg': '[defaults]\ninventory = staging/inventory.yaml\n',
    'staging/inventory.yaml': typed,
    'staging/group_vars/all.yml': vars,
    'prod/inventory.yaml': typed,
    'prod/group_vars/all.yml': vars,
    'site.yml': '- {hosts: all, roles: [app], tasks: [include_tasks: more.yml]}\n',
    'more.yml': '- ping:\n',
    'roles/app/defaults/main.yml': 'level: info\n',
    [tasks]: '- ping:\n',
  };
  const mistake = '- {ping: {}, when: level}\n';

  for (const [file, text, linted, diffExit] of [
    [tasks, mistake, '2 failed', 1],
    ['more.yml', mistake, '2 failed', 1],
    ['site.yml', '- {hosts: all, roles: [app]}\n', '2 passed', 1],
    ['prod/group_vars/all.yml', 'port: 81\n', '1 passed, 1 not affected', 1],
    ['staging/group_vars/all.yml', 'port: 81\n', '1 passed, 1 not affected', 1],
    ['README.md', 'Hello\n', '2 not affected', 0],
  ] as const)
    it(`gives ${linted} in lint for ${file}, and ${diffExit} in diff`, async () => {
      const { system, write } = testRepository(project);
      write({ [file]: text });
      for (const flags of ['--affected HEAD', `--changed ${file}`])
        expect((await run(system(), `lint --strict ${flags}`)).stdout).to.include(`: ${linted} (`);
      expect(await run(system(), 'diff --json')).to.include({ exitCode: diffExit, stderr: '' });
    });

  const inProd = (command: string): Record<string, string> => ({
    [tasks]: `- {command: ${command}, when: is_prod | default(false)}\n`,
    'prod/group_vars/all.yml': 'is_prod: true\n',
  });
  for (const [title, before, edit, exitCode] of [
    ['a task', inProd('a'), inProd('b'), 1],
    ['only a comment', {}, { [tasks]: '- ping: # Hello\n' }, 0],
    [
      'a comment, beside old errors',
      { 'prod/inventory.yaml': `${typed}hots: 1\n` },
      { [tasks]: '- ping: # Hello\n' },
      1,
    ],
  ] as const)
    it(`gives ${exitCode} in diff if ${title} changes for the other environment`, async () => {
      const { system, write } = testRepository({ ...project, ...before });
      write(edit);
      const [text, json] = [await run(system(), 'diff'), await run(system(), 'diff --json')];
      expect([text.exitCode, json.exitCode], text.stdout).to.deep.equal([exitCode, exitCode]);
      expect(JSON.parse(json.stdout)).to.include({ equal: exitCode === 0 });
      expect((await run(system(), 'diff -i staging')).exitCode).to.equal(0);
    });
});

describe('affected', () => {
  it('lists an environment with its sources', async () => {
    const { system, write } = testRepository(ordinary);
    write({ 'inventories/prod/group_vars/all.yml': undefined, 'README.md': '' });
    write({ 'inventories/prod/group_vars/web.yml': vars });
    expect(JSON.parse((await run(system(), 'affected --json')).stdout)).to.deep.equal({
      inventories: [
        {
          file: 'inventories/prod/db, inventories/prod/hosts',
          sources: ['inventories/prod/db', 'inventories/prod/hosts'],
          causes: ['all', 'web'].map((name) => ({
            file: `inventories/prod/group_vars/${name}.yml`,
            role: 'variables',
          })),
        },
      ],
    });
  });

  it('keeps the typed inventories of one configured folder apart', async () => {
    const { system, write } = testRepository({
      'ansible.cfg': '[defaults]\ninventory = fleet\n',
      'fleet/a.yaml': `plugin: inventory-script\n${typed}`,
      'fleet/b.yaml': `plugin: inventory-script\n${typed}`,
    });
    write({ 'fleet/b.yaml': 'plugin: inventory-script\nhosts: []\n' });
    expect((await run(system(), 'affected')).stdout).to.equal('fleet/b.yaml\n');
  });
});
