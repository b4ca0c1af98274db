/** A playbook counts as renamed if Git takes it for that. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository } from '../../support/repository.js';

/** A playbook with ten tasks, of which the first ones are edited. */
function playbook(name: string, editedCount: number): string {
  const tasks = Array.from(
    { length: 10 },
    (_, index) => `    - command: ${index < editedCount ? 'new' : 'old'} ${index}\n`,
  );
  return `- name: ${name}\n  hosts: all\n  tasks:\n${tasks.join('')}`;
}

describe('a playbook with a new name, with Git,', () => {
  for (const [editedCount, isRenamed] of [
    [0, true],
    [4, true],
    [6, false],
  ] as const)
    it(`is ${isRenamed ? 'the same' : 'another one'} if ${editedCount} of 10 tasks are edited`, async () => {
      const { git, write, commit, system } = testRepository({
        'inventory.yaml': 'hosts: [{name: web1}]',
        'create.yml': playbook('Create', 0),
      });
      write({ 'create.yml': undefined, 'prepare.yml': playbook('Prepare', editedCount) });
      const ofWorkingTree = await runCommandLine(system(), ['diff', '--tasks', '--json']);
      commit({});
      const ofRevisions = await runCommandLine(system(), [
        'diff',
        'HEAD~1',
        'HEAD',
        '--tasks',
        '--json',
      ]);
      expect(git('diff', '-M', '--name-status', 'HEAD~1').startsWith('R')).to.equal(isRenamed);
      for (const { exitCode, stdout } of [ofWorkingTree, ofRevisions]) {
        expect(exitCode).to.equal(1);
        expect(stdout.includes('renamed  create.yml → prepare.yml')).to.equal(isRenamed);
        expect(stdout.includes('no_longer_run')).to.equal(!isRenamed);
      }
    });
});
