/** `affected` names the playbooks, roles and templates that it leaves out, and counts them with `--plays`. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository } from '../../support/repository.js';

const project = {
  'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1}]\n',
  'site.yml': '- {hosts: all, roles: [web]}\n',
  'roles/web/tasks/main.yml': '- template: {src: a.j2, dest: /etc/a}\n',
  'roles/web/templates/a.j2': 'a\n',
  'README.md': 'a\n',
};

function affected(
  file: keyof typeof project,
  ...flags: readonly string[]
): ReturnType<typeof runCommandLine> {
  const repository = testRepository(project);
  repository.write({ [file]: `${project[file]}# edited\n` });
  return runCommandLine(repository.system(), ['affected', ...flags]);
}

describe('affected, with Git', () => {
  for (const file of ['site.yml', 'roles/web/tasks/main.yml', 'roles/web/templates/a.j2'] as const)
    it(`lists the inventory for ${file} only with --plays, and says so`, async () => {
      const message = `a playbook, role or template changed too (\`${file}\`); pass --plays to list the inventories that it can affect`;
      expect(await affected(file)).to.include({
        exitCode: 0,
        stdout: '',
        stderr: `inventory-script: ${message}\n`,
      });
      expect(JSON.parse((await affected(file, '--json')).stdout)).to.deep.equal({
        inventories: [],
        left_out: { message, files: [file], inventories: ['inventory.yaml'] },
      });
      expect(await affected(file, '--plays', '--why')).to.include({
        stdout: `inventory.yaml\n  ${file} (play)\n`,
        stderr: '',
      });
    });

  it('has no note on other files', async () => {
    expect(await affected('README.md')).to.include({ exitCode: 0, stdout: '', stderr: '' });
    expect(await affected('inventory.yaml')).to.include({ stdout: 'inventory.yaml\n', stderr: '' });
  });
});
