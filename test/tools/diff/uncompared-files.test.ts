/** The note on changed files of plays. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository } from '../../support/repository.js';

const inventory = 'tags: {web: {}}\nhosts: [{name: web1, tags: [web]}]\n';
const files = {
  'fleet/inventory.yaml': inventory,
  'plays/site.yml': '- {hosts: web, vars_files: [vars/app.yml], roles: [app]}\n',
  'plays/vars/app.yml': 'size: 1\n',
  'plays/roles/app/defaults/main.yml': 'port: 80\n',
};

describe('diff without --playbook', () => {
  for (const [file, text, isNoted] of [
    ['plays/vars/app.yml', 'size: 2\n', true],
    ['plays/roles/app/defaults/main.yml', 'port: 81\n', true],
    ['plays/roles/app/vars/main.yml', 'size: 2\n', true],
    ['plays/site.yml', '- {hosts: web, vars: {size: 2}}\n', true],
    ['plays/vars/unused.yml', 'size: 2\n', false],
    ['plays/roles/unused/defaults/main.yml', 'size: 2\n', false],
    ['plays/roles/app/tasks/main.yml', '- ping:\n', false],
    ['fleet/inventory.yaml', `${inventory}# A comment.\n`, false],
  ] as const)
    it(`${isNoted ? 'suggests' : 'does not suggest'} --playbook for ${file}`, async () => {
      const { write, commit, system } = testRepository(files);
      const run = (...args: string[]) => runCommandLine(system(), [...args, '-i', 'fleet']);
      write({ [file]: text });
      const note = `inventory-script: \`${file}\` changed, but the variables of plays and roles are compared only with \`--playbook plays/site.yml\`\n`;
      const expected = { exitCode: 0, stderr: isNoted ? note : '' };
      expect(await run('diff')).to.include(expected);
      expect((await run('diff', '--playbook', 'plays/site.yml')).stderr).to.equal('');
      commit({});
      expect(await run('diff', 'HEAD~1...HEAD', '--recursive')).to.include(expected);
    });
});
