/** The link of `init --link` stays out of Git, and `doctor` reports one that is dead or committed. */
import { execFileSync } from 'node:child_process';
import { symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeSystem, overlay } from '../../../src/base/platform/system.js';
import { runInit } from '../../../src/cli/init/run-init.js';
import { tool } from '../../support/ansible.js';
import { findingsIn } from '../../support/tools/doctor.js';
import { runIn, writeFolder } from '../../support/plugin.js';
import { testRepository } from '../../support/repository.js';

const inventory = { 'inventory.yaml': 'plugin: inventory-script\nhosts: []\n' };
const init = (cwd: string) => runInit(overlay(nodeSystem, { cwd }), { link: { scriptPath: tool } });
const remediesIn = async (cwd: string) =>
  (await findingsIn(cwd, { env: { PATH: process.env.PATH ?? '', HOME: '/nowhere' } }))
    .filter(({ subject }) => subject === 'symlink')
    .map(({ level, remedy }) => `${level}: ${remedy}`);

describe('the link to the program', () => {
  const named = 'plugin: inventory-script\nhosts: [{name: web1}]\n';
  for (const [title, files, output] of [
    ['beside it', { 'inventory.yaml': named }, /^web1\b/],
    [
      'of ansible.cfg',
      { 'a.yaml': named, 'ansible.cfg': '[defaults]\ninventory = a.yaml\n' },
      /^web1\b/,
    ],
    ['that is missing', {}, /does not contain `inventory.yaml`/],
  ] as const)
    it(`stands for the inventory ${title}, after -i`, async () => {
      const cwd = writeFolder(files);
      symlinkSync(tool, join(cwd, 'inventory-script'));
      const { stdout, stderr } = await runIn(cwd, '-i inventory-script hosts');
      expect(stdout + stderr).to.match(output);
    });

  for (const [linkTo, remedy] of [
    ['/gone/inventory-script', 'error: run `inventory-script init --link`'],
    ['node_modules/.bin/inventory-script', 'error: run `npm install`'],
    [
      tool,
      'warning: run `git rm --cached inventory-script`, and then `inventory-script init --link`',
    ],
  ] as const)
    it(`gets the ${remedy}`, async () => {
      const { root } = testRepository({ ...inventory, 'inventory-script': { linkTo } });
      expect(await remediesIn(root)).to.deep.equal([remedy]);
    });

  it('is ignored by Git, with one line beside those that exist', async () => {
    const { root, write } = testRepository({ ...inventory, '.gitignore': 'own' });
    write({ own: '' });
    expect((await init(root)).stdout).to.include('added /inventory-script to .gitignore');
    expect((await init(root)).stdout).to.not.include('added');
    const status = execFileSync('git', ['status', '--porcelain'], { cwd: root, encoding: 'utf8' });
    expect(status).to.equal(' M .gitignore\n');
    expect(await remediesIn(root)).to.deep.equal([]);
  });

  it('stands for its inventory in `diff`, although no revision has it', async () => {
    const { root, write } = testRepository(inventory);
    await init(root);
    write({ 'inventory.yaml': named });
    const { stdout, stderr } = await runIn(root, 'diff -i inventory-script', {
      PATH: process.env.PATH,
    });
    expect(stdout, stderr).to.include('1 host is added');
  });

  it('is replaced if it is dead, with the step that takes it out of Git', async () => {
    const { root } = testRepository({ ...inventory, 'inventory-script': { linkTo: '/gone' } });
    const { exitCode, stderr } = await init(root);
    expect([exitCode, nodeSystem.realPath(`${root}/inventory-script`)]).to.deep.equal([0, tool]);
    expect(stderr).to.include('git rm --cached inventory-script');
  });

  it('is kept if it only waits for the packages of the project', async () => {
    const linkTo = 'node_modules/.bin/inventory-script';
    const { root } = testRepository({ ...inventory, 'inventory-script': { linkTo } });
    expect((await init(root)).stderr).to.include('run `npm install`');
    expect(nodeSystem.machine().linkTarget(`${root}/inventory-script`)).to.equal(linkTo);
  });
});
