/** Ordinary inventories that cannot be read: the place, the cause and the limits. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect } from 'chai';
import { temporaryFolder, tool } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { writeFiles, type Files } from '../../support/repository.js';

const servers = await importServers();
const [oldest] = servers;

function createProject(files: Files): string {
  const folder = temporaryFolder('faults');
  writeFiles(folder, files);
  return folder;
}

describe('a fault in a YAML inventory', () => {
  for (const [lines, place] of [
    ['  hosts:\n    core1:\n    4500:', '4:5'],
    ['  vars: {}\n  hosts:\n    - a', '3:3'],
    ['  hosts:\n    a:\n    b: 5', '4:5'],
    ['  hosts:\n    a:\n    w[3:1x]:', '4:5'],
    ['  children:\n    a:\n    2024:', '4:5'],
    ['  children:\n    a:\n    web: 5', '4:5'],
    [
      '  children:\n    a:\n      children:\n        b:\n          children:\n            a:',
      '5:9',
    ],
    ['  hosts:\n    a:\n      x: {{ y }}', '4:'],
    ['  hosts:\n\ta:', '3:'],
    ['  hosts: {a: }\n  children:\n    web:\n      host:\n        b:', '5:7'],
  ] as const)
    it(`has its place in ${JSON.stringify(lines)}`, async () => {
      const folder = createProject({ 'hosts.yml': `all:\n${lines}\n` });
      for (const server of servers) {
        const { stderr } = await runCommandLine(server.systemIn(folder), ['lint', 'hosts.yml']);
        expect(stderr).to.match(new RegExp(`^hosts.yml:${place}`));
      }
    });

  it('is not reported as one of JSON', async () => {
    const folder = createProject({ hosts: 'a\n', 'group_vars/all.yml': 'a: 1\nb: [\nc: 2: 3\n' });
    const { stderr } = await runCommandLine(oldest.systemIn(folder), ['hosts', '-i', 'hosts']);
    expect(stderr)
      .to.match(/^group_vars\/all.yml:3:.*Syntax Error/)
      .and.not.include('JSON');
  });
});

describe('what Ansible tolerates or refuses', () => {
  it('keeps the lines of an INI file with a Latin-1 comment', async () => {
    const folder = createProject({});
    writeFileSync(join(folder, 'hosts'), '# Zürich\na x=1\n', 'latin1');
    const { stdout } = await runCommandLine(oldest.systemIn(folder), [
      'explain',
      'a',
      'x',
      '-i',
      'hosts',
    ]);
    expect(stdout).to.include('hosts:2:5');
  });

  it('names an invalid setting beside a converted inventory too', async () => {
    const folder = createProject({
      'inventory.yaml': 'hosts: [{name: a}]\n',
      'group_vars/all.yml': 'x: 1\n',
      'ansible.cfg': '[defaults]\nhash_behaviour = merge # all\n',
    });
    for (const command of ['get', 'explain']) {
      const { stderr } = await runCommandLine(oldest.realSystemIn(folder), [command, 'a', 'x']);
      expect(stderr).to.include('`hash_behaviour` is `merge # all`');
    }
  });
});

describe('the limits for ordinary inventories', () => {
  const aliases = Array.from({ length: 9 }, (_, level) => {
    const item = level === 0 ? 'x' : `*a${level - 1}`;
    return `a${level}: &a${level} [${Array<string>(10).fill(item).join(', ')}]\n`;
  }).join('');

  it('accept a large map that many hosts share', async () => {
    const keys = Array.from({ length: 250 }, (_, index) => `k${index}: ${index}`).join(', ');
    const hosts = Array.from({ length: 500 }, (_, index) => `    h${index}: *shared\n`).join('');
    const files = { 'hosts.yml': `all:\n  hosts:\n    first: &shared {${keys}}\n${hosts}` };
    const system = oldest.systemIn(createProject(files));
    const { stdout, stderr } = await runCommandLine(system, ['-i', 'hosts.yml', 'get', 'h5', 'k7']);
    expect(stdout, stderr).to.equal('7\n');
  });

  const ranges = Array.from('abcdef', (name) => `${name}[1:999999]\n`).join('');
  for (const [files, expected] of [
    [
      { 'in/hosts': 'a\n', 'in/host_vars/a/b.yml': aliases },
      /^in\/host_vars\/a\/b.yml:7:.*more than 2000000 values/,
    ],
    [{ 'in/hosts.yml': `${aliases}all: {}\n` }, /^in\/hosts.yml:7:.*more than 2000000 values/],
    [
      { 'in/hosts': '[web]\nw[1:9999]x[1:9999]:22 a=1\n' },
      /^in\/hosts:2:1.*more than 1000000 hosts/,
    ],
    [{ 'in/hosts': ranges }, /^in\/hosts:6:1.*more than 5000000 hosts/],
    [
      { 'in/a.yml': 'all:\n  children:\n    a:\n      hosts:\n        w[0:999999999]:\n' },
      /^in\/a.yml:5:9/,
    ],
  ] as const)
    for (const command of ['hosts', 'import --all-variables'])
      it(`stop ${command} with ${expected}`, async () => {
        const system = oldest.systemIn(createProject(files));
        const { exitCode, stderr } = await runCommandLine(system, [
          ...command.split(' '),
          '-i',
          'in',
        ]);
        expect(stderr).to.match(expected);
        expect(exitCode).to.equal(1);
      });

  it('do not take a slice in a value for a range', async () => {
    const system = oldest.systemIn(createProject({ hosts: 'a x="{{ y[0:99999999] }}"\n' }));
    expect((await runCommandLine(system, ['hosts', '-i', 'hosts'])).stdout).to.equal('a\n');
  });
});

describe('a signal', () => {
  const args = ['hosts', '-i', 'script', '--run-sources'];

  it('that ends Ansible is named', async () => {
    const folder = createProject({ script: '#!/bin/sh\nkill -KILL $PPID\n' });
    const { stderr } = await runCommandLine(oldest.realSystemIn(folder), args);
    expect(stderr).to.include('Ansible was ended by SIGKILL');
  });

  it('that ends the program also ends Ansible, and leaves no folder', async () => {
    const script = `#!${process.execPath}
const { existsSync, writeFileSync } = require('node:fs');
const parent = process.ppid;
writeFileSync('started', '');
const timer = setInterval(() => {
  if (process.ppid !== parent) writeFileSync('ended', '');
  if (process.ppid !== parent || !existsSync('started')) clearInterval(timer);
}, 20);
`;
    const [cwd, TMPDIR] = [createProject({ script }), temporaryFolder('temporary')];
    const env = { ...oldest.realSystemIn(cwd).env, TMPDIR };
    const child = spawn(tool, args, { cwd, env, stdio: 'ignore' });
    const exit = once(child, 'exit');
    while (!existsSync(join(cwd, 'started')) && child.exitCode === null) await setTimeout(20);
    child.kill('SIGTERM');
    expect(await exit).to.deep.equal([null, 'SIGTERM']);
    // The script goes on for as long as Ansible lives.
    while (!existsSync(join(cwd, 'ended'))) await setTimeout(20);
    expect(readdirSync(TMPDIR)).to.deep.equal([]);
  });
});
