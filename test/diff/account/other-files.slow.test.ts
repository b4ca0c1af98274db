/** Every changed file is compared, listed as not compared, or counted in the last line. */
import { expect } from 'chai';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { runCommandLine } from '../../support/command-line.js';
import { describeBothWays, diffWorkingTree } from '../../support/diff/diff-edits.js';
import { testRepository, type Files } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

const project: Files = {
  'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1}]\n',
  'site.yml': '- {hosts: all, tasks: [debug: {msg: "{{ workers }} {{ site_name }}"}]}\n',
  'envs/prod.yml': 'workers: 2\n',
};

interface Report {
  readonly equal: boolean;
  readonly not_compared: readonly { readonly file: string }[];
  readonly other_files: readonly { readonly file: string }[];
}

const rows: readonly (readonly [file: string, text: string | undefined, isListed: boolean])[] = [
  ['envs/prod.yml', 'workers: 16\n', true],
  ['envs/prod.yml', undefined, true],
  ['envs/prod.yml', '# A comment\nworkers: 2\n', false],
  ['envs/test.json', '{"workers": 1}', true],
  ['envs/login', 'ansible_user: deploy\n', true],
  ['envs/locked.yml', vaultText('a: 1', 'word'), true],
  ['envs/unrelated.yml', 'nobody_reads_it: 1\n', false],
  ['extra_vars/any.txt', 'text', true],
  ['group_vars/all.sops.yml', 'a: 1\n', true],
  ['group_vars/README.md', 'text', false],
  ['README.md', 'workers: 3\n', false],
  ['mkdocs.yml', 'site_name: Manual\n', false],
  ['ssh.cfg', 'Host *\n', false],
];

describeBothWays('a changed file that no play is known to load', (diff) => {
  for (const [file, text, isListed] of rows)
    it(`is ${isListed ? 'listed' : 'counted'}: ${file} as ${JSON.stringify(text?.slice(0, 20))}`, async () => {
      for (const flags of [[], ['--recursive', '--all-playbooks']]) {
        const { stdout, exitCode } = await diff(project, { [file]: text }, ['--json', ...flags]);
        const report = JSON.parse(stdout) as Report;
        const names = [report.not_compared, report.other_files].map((files) =>
          files.map((entry) => entry.file.replace(/^\/old\//, '')),
        );
        expect(names).to.deep.equal(isListed ? [[file], []] : [[], [file]]);
        expect([report.equal, exitCode]).to.deep.equal(isListed ? [false, 1] : [true, 0]);
      }
    });
});

describe('the account of changed files, with Git,', () => {
  const notices = '<!-- inventory-script: notices -->';

  it('ends with the first few other files, which cause no comment', async () => {
    const edit = Object.fromEntries(['a', 'b', 'c', 'd', 'e'].map((name) => [`${name}.md`, '']));
    const text = await diffWorkingTree(project, edit, []);
    expect(text.stdout).to.match(
      /^no differences\n.* Also changed: a.md, b.md, c.md and 2 more\.\n$/,
    );
    const comment = await diffWorkingTree(project, edit, ['-r', '--markdown']);
    expect(comment.stdout).to.match(/Also changed: `a.md`, .* and 2 more\.\n$/);
  });

  it('causes a comment for a file of variables', async () => {
    const edit = { 'envs/prod.yml': 'workers: 3\n' };
    const { stdout } = await diffWorkingTree(project, edit, ['-r', '--markdown']);
    expect(stdout)
      .to.include('envs/prod.yml  changed, but no play is known to load it')
      .and.include(notices);
  });

  it('leaves to each inventory its own files', async () => {
    const inventory = project['inventory.yaml'];
    const files = { 'a/inventory.yaml': inventory, 'b/inventory.yaml': inventory };
    const { stdout } = await diffWorkingTree(files, { 'a/group_vars/all.yml': 'x: 1\n' }, ['-r']);
    expect(stdout)
      .to.include('+ variable x  1')
      .and.not.to.match(/not compared|not known|also changed/i);
  });

  it('takes a file for compared if the inventory reads it through a link', async () => {
    const files = {
      'a/inventory.yaml': project['inventory.yaml'],
      'a/group_vars': { linkTo: '../b/group_vars' },
      'b/group_vars/all.yml': 'x: 1\n',
    };
    const edit = { 'b/group_vars/all.yml': 'x: 2\n' };
    const { stdout } = await diffWorkingTree(files, edit, ['-i', 'a']);
    expect(stdout)
      .to.include('~ variable x  1 → 2')
      .and.not.to.match(/not compared|not known|also changed/i);
  });

  it('names a removed role that is not installed in the comment', async () => {
    const files = { ...project, 'site.yml': '- {hosts: all, roles: [gone, lost]}\n' };
    const edit = { 'site.yml': '- {hosts: all, roles: [lost]}\n' };
    for (const flags of [[], ['-r']]) {
      const { stdout } = await diffWorkingTree(files, edit, [...flags, '--markdown']);
      expect(stdout).to.match(/^- role gone {2}no longer runs /m);
      expect(stdout).to.not.match(/Not known|lost/);
    }
  });

  it('does not take the values of a submodule for added if its old commit is missing', async () => {
    const role = testRepository({ 'defaults/main.yml': 'workers: 1\n', 'tasks/main.yml': '[]\n' });
    const repository = testRepository({
      ...project,
      'site.yml': '- {hosts: all, roles: [pool]}\n',
    });
    repository.git('submodule', '--quiet', 'add', role.root, 'roles/pool');
    repository.git('update-index', '--cacheinfo', `160000,${'1'.repeat(40)},roles/pool`);
    repository.git('commit', '--quiet', '--message', 'with a commit that the clone lacks');
    const { stdout } = await runCommandLine(repository.system(), ['diff', '--all-playbooks']);
    expect(stdout).to.not.include('workers');
    expect(stdout).to.match(
      /^\? roles\/pool .*cannot be read on the old side: it is in the submodule/m,
    );
  });

  it('names a file whose object a partial clone lacks', async () => {
    const path = 'roles/pool/defaults/main.yml';
    const files = {
      ...project,
      'site.yml': '- {hosts: all, roles: [pool]}\n',
      [path]: 'workers: 1\n',
    };
    const repository = testRepository(files);
    const id = repository.git('rev-parse', `HEAD:${path}`).trim();
    repository.commit({ [path]: 'workers: 1\nthreads: 2\n' });
    rmSync(join(repository.root, '.git/objects', id.slice(0, 2), id.slice(2)));
    const args = ['diff', 'HEAD~1', 'HEAD', '--all-playbooks'];
    const { stdout } = await runCommandLine(repository.system(), args);
    expect(stdout).to.not.include('workers');
    expect(stdout).to.include(
      `? ${path}  cannot tell what this changes on hosts: cannot be read on the old side: the git object ${id}`,
    );
  });
});
