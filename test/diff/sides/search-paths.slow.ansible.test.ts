/** Both sides of `diff` read a guessed role, so only Ansible's search path tells these commits from harmless ones. */
import { expect } from 'chai';
import { ansibleVersions } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, type Files } from '../../support/repository.js';

const ansible = (await ansibleVersions()).at(-1) ?? expect.fail('no Ansible');

const role = '- command: start\n';
const site = '- {hosts: all, roles: [app]}\n';
const inventory = { 'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1}]\n' };
const usual = { 'site.yml': site, 'roles/app/tasks/main.yml': role };
const rolesPath = (path: string): Files => ({
  'ansible.cfg': `[defaults]\nroles_path = ${path}\n`,
});

const commits: readonly {
  title: string;
  old: Files;
  edit: Files;
  needs: string;
  playbook?: string;
}[] = [
  {
    title: 'a typo in `roles_path`',
    old: { 'site.yml': site, 'shared/app/tasks/main.yml': role, ...rolesPath('shared') },
    edit: rolesPath('sharde'),
    needs: 'shared',
  },
  {
    title: 'a moved role',
    old: usual,
    edit: { 'roles/app/tasks/main.yml': undefined, 'lib/app/tasks/main.yml': role },
    needs: 'lib',
  },
  {
    title: 'a moved playbook',
    old: usual,
    edit: { 'site.yml': undefined, 'plays/site.yml': site },
    needs: 'roles',
    playbook: 'plays/site.yml',
  },
  {
    title: 'a deleted role of which an old copy is left',
    old: { ...usual, 'attic/app/tasks/main.yml': role },
    edit: { 'roles/app/tasks/main.yml': undefined },
    needs: 'attic',
  },
];

describe('a commit that takes a role out of the search path', () => {
  for (const { title, old, edit, needs, playbook = 'site.yml' } of commits)
    it(`fails for ${title}, until Ansible has the setting that is named`, async () => {
      const { root, commit, git, system } = testRepository({ ...inventory, ...old });
      const loads = async (path: string, env = {}): Promise<boolean> => {
        const args = ['--syntax-check', '-i', 'web1,', path];
        return (await ansible.run('ansible-playbook', args, { cwd: root, env })).code === 0;
      };
      const diff = (line: string) => runCommandLine(system(), ['diff', ...line.split(' ')]);
      expect(await loads('site.yml'), 'before').to.equal(true);
      commit(edit);
      git('clean', '-dfq');
      expect(await loads(playbook), 'after').to.equal(false);
      expect(await loads(playbook, { ANSIBLE_ROLES_PATH: needs }), 'as advised').to.equal(true);
      for (const flags of ['', ' --tasks', ' --files', ' -r --tasks', ' --tasks --markdown']) {
        const { stdout, stderr, exitCode } = await diff(`main~1 main${flags}`);
        const text = stdout.replaceAll('`', '');
        expect(exitCode, flags).to.equal(1);
        expect(text).to.include('1 role fails to load').and.include(`add ${needs} to roles_path`);
        expect((stdout + stderr).match(/guess/g) ?? [], stdout).to.have.length.below(2);
      }
      const back = await diff('main main~1 --tasks');
      expect(back.exitCode).to.equal(1);
      expect(back.stdout).to.include('1 role is now found');
    });
});
