/** Which encrypted and dynamic environments the gates skip, and which fail them. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository, type Files } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

const [server] = await importServers();

const [trial, live] = ['inventories/trial', 'inventories/live'];
const changed = `${live}/group_vars/all.yml`;
const plugin = 'plugin: amazon.aws.aws_ec2\n';
const encrypted = vaultText('all: {hosts: {live1: }}\n', 'word');
const naming = (source: string, folder = '.'): Files => ({
  [`${folder}/ansible.cfg`]: `[defaults]\ninventory = ${source}\n`,
});

/** A variables file of `live` has an uncommitted change. */
function open(files: Files) {
  const { root, write } = testRepository({
    [`${trial}/hosts`]: '[shop]\ntrial1\n',
    [`${trial}/group_vars/all.yml`]: 'pool: 2\n',
    [changed]: 'pool: 9\n',
    ...files,
  });
  write({ [changed]: 'pool: 10\n' });
  const system = server.systemIn(root);
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  return (line: string) => runCommandLine({ ...system, env }, line.split(' '));
}

describe('an environment that is merely encrypted or dynamic', function () {
  const locked = { [`${live}/hosts`]: encrypted };
  const kinds: Record<string, Files> = {
    'an encrypted hosts file': locked,
    'an encrypted inventory.yml': { [`${live}/inventory.yml`]: encrypted },
    'a plugin': { [`${live}/aws.yml`]: plugin },
    'a script beside a static file': {
      [`${live}/cloud`]: '#!/bin/sh\n# --list or --host\n',
      [`${live}/hosts`]: 'a\n',
    },
    'a plugin with its own ansible.cfg': {
      [`${live}/aws.yml`]: plugin,
      ...naming('aws.yml', live),
    },
  };

  for (const [kind, files] of Object.entries(kinds))
    it(`is skipped beside the one of ansible.cfg: ${kind}`, async () => {
      const run = open({ ...naming(`${trial}/hosts`), ...files });
      for (const line of ['lint -r --strict', `validate --strict --changed ${changed}`]) {
        const { exitCode, stdout, stderr } = await run(line);
        expect([exitCode, stderr], line).to.deep.equal([0, '']);
        expect(stdout).to.match(/^inventories\/live\/.*skipped.*: `inventories\/live\//m);
        expect(stdout).to.include('1 skipped');
      }
      const { exitCode, stdout } = await run('diff -r');
      expect(stdout).to.match(/inventories\/live\/.*(not compared: |was not run)/);
      expect(exitCode, stdout).to.equal(stdout.includes('9 → 10') ? 1 : 0);
    });

  it('still fails for a variables file that is not valid YAML', async () => {
    const broken = `${live}/group_vars/shop.yml`;
    const run = open({
      ...naming(`${trial}/hosts`),
      [`${live}/aws.yml`]: plugin,
      [broken]: 'a: [\n',
    });
    const { exitCode, stdout, stderr } = await run('lint');
    expect(stderr).to.include(`${broken}:1:1: error: `);
    expect(stdout).to.include('1 passed, 1 failed');
    expect(exitCode).to.equal(1);
  });

  it('is a note of doctor, and is marked in JSON', async () => {
    const run = open({ ...naming(`${trial}/hosts`), ...locked });
    expect((await run('doctor -r')).stdout).to.match(
      /^ {2}note +`inventories\/live\/hosts` was skipped/m,
    );
    expect(JSON.parse((await run('lint -r --format json')).stdout)).to.deep.include({
      inventories: [
        { file: `${live}/hosts`, errors: 0, warnings: 0, skipped: true },
        { file: `${trial}/hosts`, errors: 0, warnings: 0 },
      ],
    });
  });

  const typed = { 'new/inventory.yaml': 'hosts: [{name: new1}]\n', ...naming('hosts', live) };
  const rows: readonly (readonly [string, Files, string, 'skipped' | 'fails'])[] = [
    ['-i names another', {}, `-r -i . -i ${trial}/hosts`, 'skipped'],
    ['-i names the folder of another', {}, `-r -i . -i ${trial}`, 'skipped'],
    ['a typed one is named', { ...typed, ...naming('new/inventory.yaml') }, '-r', 'skipped'],
    ['nothing is named', {}, '-r', 'fails'],
    [
      'ansible.cfg names it',
      { ...naming(`${live}/hosts`), ...naming('hosts', trial) },
      '-r',
      'fails',
    ],
    ['-i names it too', {}, `-r -i ${trial} -i ${live}`, 'fails'],
    ['the search has no other', naming(`${trial}/hosts`), `-r -i ${live}`, 'fails'],
    [
      'the named one is not affected, and cannot be read either',
      { ...naming(`${trial}/hosts`), [`${trial}/hosts`]: encrypted },
      '--affected HEAD',
      'fails',
    ],
  ];
  for (const [title, files, flags, outcome] of rows)
    it(`${outcome === 'fails' ? 'fails the gate' : 'is skipped'} if ${title}`, async () => {
      const run = open({ ...locked, ...files });
      const { exitCode, stdout } = await run(`lint ${flags}`);
      const isSkipped = outcome === 'skipped';
      expect([exitCode, stdout.includes(': skipped')], stdout).to.deep.equal([
        Number(!isSkipped),
        isSkipped,
      ]);
      const compared = await run(`diff ${flags.replace('--affected', '-r')}`);
      expect(compared.exitCode, compared.stdout).to.equal(isSkipped ? 0 : 2);
    });

  for (const [fault, text] of [
    ['a finding', 'port=1 port=2'],
    ['a syntax error', 'port'],
  ])
    it(`still fails for ${fault} in its static part`, async () => {
      const { exitCode, stdout } = await open({
        ...naming(`${trial}/hosts`),
        [`${live}/aws.yml`]: plugin,
        [`${live}/hosts`]: `[shop]\nlive1 ${text}\n`,
      })('lint -r --strict');
      expect([exitCode, stdout.split('\n').at(-2)?.split(' (')[0]]).to.deep.equal([
        1,
        '2 inventories: 1 passed, 1 failed',
      ]);
    });
});

describe('affected', () => {
  it('prints each source on a line of its own, and keeps them together in JSON', async () => {
    const run = open({ [`${live}/db`]: '[db]\ndb1\n', [`${live}/hosts`]: '[shop]\nlive1\n' });
    const sources = [`${live}/db`, `${live}/hosts`];
    expect((await run('affected')).stdout).to.equal(`${sources.join('\n')}\n`);
    expect((await run('affected --why')).stdout).to.equal(
      sources.map((source) => `${source}\n  ${changed} (variables)\n`).join(''),
    );
    expect(JSON.parse((await run('affected --json')).stdout)).to.deep.equal({
      inventories: [
        { file: sources.join(', '), sources, causes: [{ file: changed, role: 'variables' }] },
      ],
    });
  });
});
