/** A role in a Git submodule is reviewed like any other, and one that is not checked out is named as that. */
import { expect } from 'chai';
import { join } from 'node:path';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, writeFiles, type Files } from '../../support/repository.js';

const tasks = (mode: string): Files => ({
  'tasks/main.yml': `- file: {path: /srv, mode: "${mode}"}\n`,
});

function openProject(folder = 'roles/shop') {
  const role = testRepository({ ...tasks('0700'), 'README.md': 'Shop\n' });
  const repository = testRepository({
    'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1}]\n',
    'site.yml': '- {hosts: all, roles: [shop]}\n',
  });
  repository.git('submodule', '--quiet', 'add', role.root, folder);
  repository.commit({});
  return {
    repository,
    run: (...args: string[]) => runCommandLine(repository.system(), args),
    update: (files: Files): void => {
      role.commit(files);
      repository.git('-C', folder, 'pull', '--quiet', role.root, 'main');
    },
  };
}

describe('a role in a submodule', () => {
  it('shows its changed arguments, before and after the new commit is recorded', async () => {
    const { repository, run, update } = openProject();
    update(tasks('0755'));
    expect((await run('diff', '--tasks')).stdout).to.include('mode  0700 → 0755');
    repository.commit({});
    const { stdout, exitCode } = await run('diff', 'HEAD~1', 'HEAD', '--tasks');
    expect(stdout).to.include('Changes 1 of 1 host (web1).\n').and.include('mode  0700 → 0755');
    expect(exitCode).to.equal(1);
  });

  it('has no differences if only its README changes, unless an edit is not committed', async () => {
    const { repository, run, update } = openProject();
    update({ 'README.md': 'The shop\n' });
    const { stdout, exitCode } = await run('diff', '--tasks');
    expect(stdout).to.match(/^no differences\n.* Also changed: roles\/shop\/README\.md\.\n$/);
    expect(exitCode).to.equal(0);
    writeFiles(join(repository.root, 'roles/shop'), tasks('0750'));
    expect((await run('diff', '--tasks')).stdout).to.include('mode  0700 → 0750');
  });

  for (const [folder, verb] of [
    ['roles/shop', 'is'],
    ['roles', 'may be'],
  ] as const)
    it(`is named with the command that gets it, if \`${folder}\` is not checked out`, async () => {
      const { repository, run } = openProject(folder);
      repository.git('submodule', '--quiet', 'deinit', '--force', folder);
      repository.write({ 'group_vars/all.yml': 'port: 1\n' });
      for (const args of [
        ['lint', '--format', 'json'],
        ['tasks', 'web1'],
        ['diff', '--tasks', '--json'],
      ])
        expect((await run(...args)).stdout, args[0]).to.include(
          `the role \`shop\` ${verb} in the submodule \`${folder}\`, which is not checked out (run \`git submodule update --init\`)`,
        );
      expect((await run('diff', '--tasks')).stdout).to.match(
        /^\? the role shop .*checked out.* to find out: git submodule update --init$/m,
      );
    });
});
