/** Missing roles and unread vaults with Git and with several inventories. `transcripts/diff-missing-roles.txt` has the wording. */
import { expect } from 'chai';
import { diffWorkingTree } from '../../support/diff/diff-edits.js';

const inventory = (host: string): string => `plugin: inventory-script\nhosts: [{name: ${host}}]\n`;
const vault = '$ANSIBLE_VAULT;1.1;AES256\n6162\n';
const project = {
  'live/inventory.yaml': inventory('web1'),
  'live/group_vars/all.yml': vault,
  'test/inventory.yaml': inventory('test1'),
  'test/group_vars/all.yml': vault,
  'site.yml': '- {hosts: all, roles: [agent], tasks: [command: probe a]}\n',
  'shared/agent/tasks/main.yml': '- command: start\n',
  'attic/agent/tasks/main.yml': '- command: begin\n',
};

describe('diff -r with parts that it cannot read', () => {
  const ofTask = { 'site.yml': project['site.yml'].replace('probe a', 'probe b') };
  const ofRole = { 'shared/agent/tasks/main.yml': '- command: stop\n' };

  for (const format of ['text', 'markdown'])
    it(`names the vaults of all inventories in one note, in ${format}`, async () => {
      const flags = ['-r', '--tasks', `--format=${format}`];
      expect((await diffWorkingTree(project, ofTask, flags)).stdout).to.match(
        /Not read: 2 vaults\./,
      );
      const { stdout } = await diffWorkingTree(project, ofTask, [...flags, '-v']);
      const notes = stdout.split(/^\? /m).filter((entry) => /encrypted/i.test(entry));
      expect(notes, stdout).to.have.length(1);
      expect(notes[0]).to.include('live/group_vars/all.yml').and.include('test/group_vars/all.yml');
    });

  it('keeps the warning on a vault with --json', async () => {
    const { stderr } = await diffWorkingTree(project, ofTask, ['-r', '--tasks', '--json']);
    expect(stderr).to.include('[ansible/unread-vars-file]');
  });

  for (const [flags, code] of [
    [['--tasks'], 1],
    [[], 1],
  ] as const)
    it(`names the setting for an edited role once for all inventories, with [${flags.join()}]`, async () => {
      const { stdout, exitCode } = await diffWorkingTree(project, ofRole, ['-r', ...flags]);
      expect(stdout.match(/add `shared` to `roles_path`/g)).to.have.length(1);
      expect(exitCode).to.equal(code);
    });
});
