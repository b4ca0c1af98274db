/** The commands that the README suggests for an existing project, on a branch of one. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, projectRoot } from '../../support/ansible.js';
import { Reader } from '../../support/pages/reader.js';
import { testedBlock } from '../../support/pages/tested-blocks.js';
import { testRepository } from '../../support/repository.js';

it('the README lints and compares an existing project', async () => {
  const { root, git, commit } = testRepository();
  cpSync(join(projectRoot, 'test/fixtures/pages/readme'), root, { recursive: true });
  commit({});
  git('switch', '-qc', 'change');
  commit({ 'group_vars/web.yml': 'http_port: 8081\n', 'group_vars/wbe.yml': 'workers: 2\n' });
  const reader = new Reader((await ansibleVersions()).at(-1) ?? expect.fail('no ansible-core'));
  await reader.run(`cd '${root}'`);

  const results = [];
  const block = testedBlock(import.meta.url, 'README.md: Check the project that you have');
  for (const line of block.trim().split('\n')) results.push(await reader.run(line));
  expect(results.map(({ exitCode }) => exitCode)).to.deep.equal([0, 1]);
  const [linted, compared] = results.map(({ output }) => output);
  expect(linted).to.include('group_vars/wbe.yml');
  expect(compared).to.match(/http_port.*8080.*8081/);
});
