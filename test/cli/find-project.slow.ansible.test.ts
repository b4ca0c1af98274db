/** The commands find the environments of a project that names none, and `lint` exits as docs/lint.md says. */
import { join } from 'node:path';
import { expect } from 'chai';
import { tool } from '../support/ansible.js';
import { runCommandLine, type CommandOutput } from '../support/command-line.js';
import { importServers } from '../support/import.js';
import { testRepository, type Files } from '../support/repository.js';

const [server] = await importServers(1);

/** `edit` is not committed. */
function run(files: Files, line: string, { edit = {}, folder = '' } = {}): Promise<CommandOutput> {
  const repository = testRepository(files);
  repository.write(edit);
  const system = server.systemIn(join(repository.root, folder));
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  return runCommandLine({ ...system, env }, line.split(' '), tool);
}

const play = (command: string): string => `- {hosts: all, tasks: [{command: "${command}"}]}\n`;
const site = { 'site.yml': play('date') };
const naming = (sources: string): Files => ({
  ...site,
  'ansible.cfg': `[defaults]\ninventory = ${sources}\n`,
});
const plugin = 'plugin: amazon.aws.aws_ec2\n';
const two = {
  ...site,
  'inventories/prod/hosts': '[web]\nweb1 port=1\nboth\n',
  'inventories/staging/hosts': '[web]\nweb2 port=2\nboth\n',
};
const withCloud = { ...two, 'inventories/cloud/aws_ec2.yml': plugin };
const besideTyped = {
  ...naming('inventory.yaml,aws_ec2.yml'),
  'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1}]\n',
  'aws_ec2.yml': plugin,
};
const doubtful = { 'site.yml': play('ls | wc') };
const broken = { 'site.yml': play('{{ a( }}') };

type Row = readonly [
  title: string,
  files: Files,
  flags: string,
  exitCode: number,
  text: string,
  isOffered?: boolean,
];

// prettier-ignore
const rows: readonly Row[] = [
  ['several inventories', two, '', 0, '2 inventories: 2 passed'],
  ['several, of which one is not read', withCloud, '', 0, 'import/needs-running'],
  ['several, of which one need not be read', withCloud, '--without-hosts', 0, '3 inventories'],
  ['hosts beside the playbooks', { ...site, hosts: '[web]\nweb1\n' }, '', 0, 'using `hosts`, the only inventory here'],
  ['hosts beside the settings', { 'ops/ansible.cfg': '', 'ops/plays/a.yml': play('date'), 'ops/prod': '[web]\nweb1\n' }, '', 0, 'using `ops/prod`'],
  ['hosts in an unusual place', { ...site, 'labs/a/data/inventory': '[web]\nweb1\n' }, '', 1, 'name it with `-i labs/a/data/inventory`'],
  ['no inventory', broken, '', 1, 'lint/broken-jinja', true],
  ['no inventory', doubtful, '--without-hosts', 0, 'the rules that need hosts did not run'],
  ['no inventory', doubtful, '--without-hosts --strict', 1, 'lint/unusable-argument'],
  ['no inventory and a broken task', broken, '--without-hosts', 1, 'lint/broken-jinja'],
  ['a missing default', naming('gone'), '', 1, '`gone` (from `ansible.cfg`) does not exist', true],
  ['a missing default', naming('gone'), '--without-hosts', 0, 'playbooks and roles: no findings'],
  ['a missing default beside others', { ...two, ...naming('gone') }, '', 1, '-i inventories/prod/hosts'],
  ['a default with a missing source', { ...naming('a,gone'), a: '[web]\nweb1\n' }, '--without-hosts', 0, 'hint'],
  ['only a plugin', { ...naming('aws_ec2.yml'), 'aws_ec2.yml': plugin }, '', 0, 'import/needs-running'],
  ['only a plugin', { ...naming('aws_ec2.yml'), 'aws_ec2.yml': plugin }, '--without-hosts', 0, 'hint'],
  ['a wrong -i', site, '--without-hosts -i gone', 1, '`gone` does not exist'],
  ['an -i without an inventory', site, '--without-hosts -i .', 1, 'load/not-found'],
  ['a plugin beside a typed inventory', besideTyped, '--strict', 1, 'import/needs-running'],
  ['a plugin beside a typed inventory', besideTyped, '--strict --without-hosts', 0, 'hint'],
  ['a wrong second -i', two, '--without-hosts -i inventories/prod/hosts -i gone', 1, '`gone`'],
  ['nothing to check', { 'README.md': '' }, '--without-hosts', 1, 'load/not-found'],
];

describe('plain `lint`', () => {
  for (const [title, files, flags, exitCode, text, isOffered = false] of rows)
    it(`exits with ${exitCode} for ${title} ${flags}`, async () => {
      const output = await run(files, `lint ${flags}`.trim());
      const all = output.stdout + output.stderr;
      expect(all).to.include(text);
      expect(output.exitCode, all).to.equal(exitCode);
      expect(all.includes('pass `--without-hosts`'), all).to.equal(isOffered);
    });

  it('checks the project above the working directory', async () => {
    const { exitCode, stdout, stderr } = await run({ ...two, 'docs/a.md': '' }, 'lint', {
      folder: 'docs',
    });
    expect(stderr).to.include('using the project in `..`');
    expect([exitCode, stdout.includes('2 passed')]).to.deep.equal([0, true]);
  });
});

describe('a question about one host', () => {
  it('takes the only inventory that has it', async () => {
    expect(await run(two, 'get web2 port')).to.deep.equal({
      exitCode: 0,
      stdout: '2\n',
      stderr:
        'inventory-script: using `inventories/staging/hosts`, the only inventory that has `web2`\n',
    });
  });

  for (const [title, files, host] of [
    ['two have it', two, 'both'],
    ['none has it', two, 'web3'],
    ['one was not read', withCloud, 'web2'],
  ] as const)
    it(`lists the inventories if ${title}`, async () => {
      const { exitCode, stderr } = await run(files, `get ${host} port`);
      expect(stderr)
        .to.include('-i inventories/prod/hosts')
        .and.include('-i inventories/staging/hosts');
      expect(exitCode).to.equal(1);
    });
});

describe('sibling folders with an inventory and playbooks', () => {
  const labs = {
    'env/main/hosts': '[web]\nweb1\n',
    'env/main/site.yml': play('main'),
    'env/test/hosts': '[web]\nweb2\n',
    'env/test/site.yml': play('test'),
  };

  it('are environments, even if one is named `test`', async () => {
    expect((await run(labs, 'lint')).stdout).to.include('env/test/hosts: no findings');
    const { 'env/main/hosts': _hosts, ...withTests } = labs;
    expect((await run(withTests, 'lint')).stdout).not.to.include('env/test/hosts');
  });

  it('each run their own playbooks, unless one refers to the other', async () => {
    expect((await run(labs, 'tasks web1')).stdout)
      .to.include('env/main/site.yml')
      .and.not.include('env/test');
    const referring = { ...labs, 'env/main/Makefile': 'ansible-playbook ../test/site.yml\n' };
    expect((await run(referring, 'tasks web1')).stdout).to.include('env/test/site.yml');
  });

  it('are reviewed on their own hosts, and a review that leaves one out says so', async () => {
    const edit = { 'env/test/site.yml': play('reboot') };
    const all = await run(labs, 'diff --tasks', { edit });
    expect(all.stdout).to.include('test → reboot').and.include('web2').and.not.include('web1');
    expect((await run(labs, 'diff -v -i env/main/hosts', { edit })).stdout).to.include(
      'These playbooks are assumed to run only with the inventory of their own folder: env/test/site.yml',
    );
  });
});
