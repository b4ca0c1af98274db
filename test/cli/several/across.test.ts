/** `explain -r` and `hosts -r` on typed inventories. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

const head = 'plugin: inventory-script\ninclude: [../common/tags.yaml]\n';
const project: Readonly<Record<string, string>> = {
  'common/tags.yaml': `tags:
  web: {defaults: {days: 15, url: "https://{{ stage }}.example.org", cloud: "{{ lookup('env', 'X') }}"}}
`,
  'dev/inventory.yaml': `${head}hosts: [{name: box, vars: {ansible_host: 10.0.0.9}}]\n`,
  'prod/inventory.yaml': `${head}tags: {db: {}}
hosts:
  - {name: "web[1:2]", tags: [web]}
  - {name: db1, tags: [db], vars: {ansible_host: 10.0.1.3}}
  - {name: box, vars: {ansible_host: 10.0.0.9}}
`,
  'prod/group_vars/all.yml':
    'stage: prod\nsame: {a: 1, b: 2}\napp: {port: 1, name: x}\nalias: "{{ app }}"\n',
  'prod/group_vars/web.yml': 'days: 30\nansible_host: 10.0.1.1\n',
  'stage/inventory.yaml': `${head}hosts: [{name: web1, tags: [web], vars: {ansible_host: 10.0.2.1}}]\n`,
  'stage/group_vars/all.yml': 'stage: test\nsame: {b: 2, a: 1}\napp: {port: 2, name: x}\n',
};

type Run = (line: string, ...more: string[]) => ReturnType<typeof runCommandLine>;

function open(changes: Readonly<Record<string, string>> = {}): Run {
  const repository = testRepository({ ...project, ...changes });
  return (line, ...more) => runCommandLine(repository.system(), [...line.split(' '), ...more]);
}

/** The lines, with one space between their columns. */
function linesOf({ stdout }: { readonly stdout: string }): readonly string[] {
  return stdout
    .trimEnd()
    .split('\n')
    .map((line) => line.trim().replaceAll(/ +/g, ' '));
}

describe('explain -r', () => {
  let run: Run;
  before(() => {
    run = open();
  });

  it('lists the values of a variable, with their hosts and places', async () => {
    const result = await run('explain -r days');
    expect(result).to.include({ exitCode: 0, stderr: '' });
    expect(linesOf(result)).to.deep.equal([
      'days has 2 values in 2 of 3 environments',
      'dev/inventory.yaml not set on 1 host',
      'prod/inventory.yaml 30 on web[1:2] prod/group_vars/web.yml:1:7',
      'not set on db1, box',
      'stage/inventory.yaml 15 on 1 host common/tags.yaml:2:26',
    ]);
  });

  for (const [behaviour, variable, ...expected] of [
    ['compares the results of one template', 'url', 'has 2 values', '"https://test.example.org"'],
    ['counts no unknown result', 'cloud', 'unknown values are not compared'],
    ['ignores the order of keys', 'same', 'has 1 value'],
    ['names the keys in which maps differ', 'app', 'has 2 values', 'the maps differ in port\n'],
    ['follows a path into the result of a template', 'alias.name', 'has 1 value in 1 of 3', '"x"'],
  ] as const)
    it(behaviour, async () => {
      const { stdout } = await run('explain -r', variable);
      for (const text of expected) expect(stdout).to.include(text);
    });

  it('numbers values that look the same when they are cut, and limits the rows', async () => {
    const long = `days: ${'x'.repeat(60)}{{ inventory_hostname }}\n`;
    const many = open({
      'dev/inventory.yaml': `${head}hosts: [{name: "h[1:40]"}]\n`,
      'dev/group_vars/all.yml': long,
    });
    const lines = linesOf(await many('explain -r days'));
    expect(lines[0]).to.equal('days has 42 values in 3 environments');
    expect(lines[2]).to.match(/^#2 "x+… on h2 /);
    expect(lines[5]).to.equal('other values on h[5:40] --verbose lists them');
    expect(linesOf(await many('explain -r days --verbose'))).to.have.length(44);
  });

  it('says where plays and roles set the variable', async () => {
    const { stdout } = await open({
      'ansible.cfg': '',
      'site.yml': '- {hosts: all, roles: [app]}\n',
      'roles/app/defaults/main.yml': 'days: 7\n',
    })('explain -r days');
    expect(stdout).to.include('also set in 1 place:\n  roles/app/defaults/main.yml:1:7  7');
  });

  it('never counts equal secrets as one value, or as equal to a public one', async () => {
    const locked = vaultText('token: hunter2\n', 'pw');
    const withSecrets = open({
      pw: 'pw',
      'dev/group_vars/all.yml': 'token: hunter2\n',
      'prod/group_vars/all.yml': locked,
      'stage/group_vars/all.yml': locked,
    });
    const lines = linesOf(await withSecrets('explain -r token --vault-password-file pw'));
    expect(lines[0]).to.equal(
      'token is set in 3 environments: 1 known value, and secret ones that are not compared',
    );
    expect(lines.filter((line) => line.includes('hunter2'))).to.have.length(1);
    const { stdout } = await withSecrets('explain -r token --vault-password-file pw --json');
    const { environments } = JSON.parse(stdout) as {
      environments: { sets: { status: string; value_id?: number }[] }[];
    };
    expect(
      environments.map(({ sets }) => sets.map((set) => [set.status, set.value_id])),
    ).to.deep.equal([[['known', 1]], [['secret', undefined]], [['secret', undefined]]]);
    expect(linesOf(await withSecrets('explain -r token'))).to.include(
      'stage/inventory.yaml not set (?) on 1 host',
    );
  });

  for (const [question, environments] of [
    ['web1 days', ['prod', 'stage']],
    ['db1', ['prod']],
    ['--group db', ['prod']],
    ['--group web', ['dev', 'prod', 'stage']],
  ] as const)
    it(`gives the usual answer to \`${question}\` in ${environments.join(' and ')}`, async () => {
      const texts: string[] = [];
      const documents: unknown[] = [];
      for (const folder of environments) {
        const name = `${folder}/inventory.yaml`;
        texts.push(`in ${name}:\n${(await run(`explain ${question} -i ${name}`)).stdout}`);
        const { stdout } = await run(`explain ${question} -i ${name} --json`);
        documents.push({ name, answer: JSON.parse(stdout) as unknown });
      }
      expect(await run(`explain -r ${question}`)).to.include({
        exitCode: 0,
        stdout: texts.join('\n'),
      });
      expect(JSON.parse((await run(`explain -r ${question} --json`)).stdout)).to.deep.equal({
        environments: documents,
        unread_environments: [],
      });
    });

  for (const [line, exitCode, message] of [
    ['explain -r dayz', 1, /unknown host or variable `dayz` in .*did you mean `days`/],
    ['explain -r wob2 days', 1, /unknown host `wob2` in .*did you mean `web2`/],
    ['explain -r app.prot', 1, /no host in .* has the variable `app.prot`.*`app.port`/],
    ['explain -r box stage', 1, /in dev.inventory.yaml:\nerror: host `box` has no variable/],
    ['explain -r --group wbe', 1, /unknown group `wbe` in .*did you mean `web`/],
    ['explain -r days -i prdo', 1, /`prdo` does not exist.*`prod`/],
    ['explain -r --at dev/inventory.yaml:1', 2, /cannot be combined with --at/],
    ['explain -r', 2, /requires a variable/],
    ['hosts -r db --where dayz>1', 1, /'dayz' is undefined/],
    ['hosts -r --tag dbb', 1, /unknown tag `dbb` in /],
    ['hosts -r nope', 1, /^[^\n]*`nope` does not match[^\n]*\ninventory-script: no hosts match\n$/],
    ['hosts -i dev --columns environment', 2, /requires --recursive/],
    ['explain days', 1, /or use `--recursive`/],
    ['hosts', 1, /or use `--recursive`/],
    ['hosts -i dev -i prod', 2, /expected one inventory/],
  ] as const)
    it(`fails for \`${line}\``, async () => {
      const result = await run(line);
      expect(result.stderr).to.match(message);
      expect(result.exitCode).to.equal(exitCode);
    });

  it('is suggested if the default environment lacks a name', async () => {
    const withDefault = open({ 'ansible.cfg': '[defaults]\ninventory = dev/inventory.yaml\n' });
    for (const line of ['explain db1', 'explain stage --all', 'hosts db1', 'hosts --tag db']) {
      expect((await withDefault(line)).stderr, line).to.include('add `--recursive`');
      expect((await withDefault(line, '-i', 'dev')).stderr, line).to.not.include('--recursive');
      expect((await withDefault(line, '-r')).exitCode, line).to.equal(0);
    }
  });
});

describe('hosts -r', () => {
  let run: Run;
  before(() => {
    run = open();
  });

  for (const [args, ...expected] of [
    [['db'], 'prod/inventory.yaml db1'],
    [['--where', 'days < 20'], 'stage/inventory.yaml web1'],
    [
      ['--tag', 'db', '--host', 'web1'],
      'prod/inventory.yaml web1',
      'prod/inventory.yaml db1',
      'stage/inventory.yaml web1',
    ],
    [['web:!web2', '--where', 'days < 20'], 'stage/inventory.yaml web1'],
    [['db', '--columns', 'host'], 'ENVIRONMENT HOST', 'prod/inventory.yaml db1'],
    [
      ['db', '--format', 'csv', '--columns', 'host,environment'],
      'host,environment',
      'db1,prod/inventory.yaml',
    ],
  ] as const)
    it(`selects with ${args.join(' ')}, and does not warn of a name that another environment has`, async () => {
      const result = await run('hosts -r', ...args);
      expect(result).to.include({ exitCode: 0, stderr: '' });
      expect(linesOf(result)).to.deep.equal(expected);
    });

  for (const format of ['json', 'prometheus'])
    it(`has the environment in the format ${format}`, async () => {
      const { stdout } = await run(`hosts -r db --format ${format}`);
      expect(JSON.stringify(JSON.parse(stdout))).to.include('"environment":"prod/inventory.yaml"');
    });

  for (const format of ['ssh-config', 'hosts-file'])
    it(`leaves a name out of the format ${format} only if it leads to two machines`, async () => {
      const { stdout, stderr } = await run(`hosts -r --format ${format}`);
      expect(stdout.match(/\b(?:box|web\d|db1)$/gm)).to.deep.equal(['box', 'web2', 'db1']);
      expect(stderr).to.match(/web1.* is omitted: the same name needs different entries/);
    });
});

describe('an environment that cannot be read', () => {
  for (const [cause, text] of [
    ['a syntax error', `${head}hosts: [\n`],
    ['an unknown tag', `${head}hosts: [{name: box, tags: [nope]}]\n`],
  ] as const)
    it(`is named for ${cause}, and fails the command after the others have answered`, async () => {
      const run = open({ 'dev/inventory.yaml': text });
      expect((await run('validate -r')).exitCode).to.equal(1);
      for (const line of ['explain -r days', 'explain -r web1 days', 'hosts -r']) {
        const { exitCode, stdout, stderr } = await run(line);
        expect(exitCode, line).to.equal(1);
        expect(stdout).to.include('stage/inventory.yaml');
        expect(stderr).to.include('inventory-script: dev/inventory.yaml: left out');
        const { unread_environments: unread } = JSON.parse((await run(line, '--json')).stdout) as {
          unread_environments: unknown[];
        };
        expect(unread[0]).to.include({ name: 'dev/inventory.yaml', skipped: false });
      }
    });

  it('keeps `hosts` from replacing a file', async () => {
    const repository = testRepository({
      ...project,
      'dev/inventory.yaml': `${head}hosts: [\n`,
      list: 'old',
    });
    const system = repository.system();
    const result = await runCommandLine(system, ['hosts', '-r', '-o', 'list', '--force']);
    expect(result).to.include({ exitCode: 1, stdout: '' });
    expect(readFileSync(join(system.cwd, 'list'), 'utf8')).to.equal('old');
  });
});
