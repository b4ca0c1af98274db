/** The errors of `diff` for problems with Git, a revision or an operand. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, writeFiles } from '../../support/repository.js';

/** Creates an inventory outside any repository. */
function noRepository(): string {
  const folder = temporaryFolder();
  writeFileSync(join(folder, 'inventory.yaml'), 'hosts: []\n');
  return folder;
}

describe('diff, when it fails,', () => {
  const repository = testRepository({ 'inventory.yaml': 'hosts: [{name: web1}]\n' });
  repository.git('branch', 'release');
  repository.write({ 'notes/a.txt': 'x\n' });
  const outside = temporaryFolder('outside');
  writeFiles(outside, { 'inventory.yaml': 'hosts: []\n' });

  const cases: readonly (readonly [string, readonly string[], string])[] = [
    [
      'an unknown revision',
      ['relase'],
      'inventory-script: unknown revision relase in {root}; did you mean release?\n',
    ],
    [
      'a missing path',
      ['old.yaml'],
      'inventory-script: unknown revision old.yaml in {root}; there is no such file in {root} either; for a deleted file, use -i\n',
    ],
    [
      'an object that is not a commit',
      ['HEAD:inventory.yaml', 'HEAD^{tree}'],
      'inventory-script: unknown revision HEAD^{tree} in {root}; there is no such file in {root} either; for a deleted file, use -i\n',
    ],
    [
      'a revision that looks like an option',
      ['--git', '..--upload-pack=x'],
      'inventory-script: invalid revision "--upload-pack=x": a revision cannot be empty or start with a dash\n',
    ],
    [
      'a path outside of the repository',
      ['HEAD:../../etc/passwd', 'HEAD'],
      'inventory-script: {outside} is outside the repository {root}\n',
    ],
    [
      'a revision with a line break',
      ['HEAD\nHEAD'],
      'inventory-script: unknown revision HEAD\\nHEAD in {root}; there is no such file in {root} either; for a deleted file, use -i\n',
    ],
    [
      'an empty name',
      [''],
      'inventory-script: invalid revision "": a revision cannot be empty or start with a dash\n',
    ],
    [
      'two inventories',
      ['inventory.yaml', '-i', 'inventory.yaml'],
      'inventory-script: expected one inventory, got inventory.yaml and inventory.yaml\n',
    ],
    [
      'two forms',
      ['--json', '--markdown'],
      'inventory-script: --json and --markdown cannot be used together (see inventory-script diff --help)\n',
    ],
    [
      'a path that --git hides',
      ['--git', 'notes'],
      'inventory-script: unknown revision notes in {root}; a file or folder with that name exists; omit --git to compare it\n',
    ],
    [
      'a folder without an inventory',
      ['notes'],
      'error: folder `notes` does not contain `inventory.yaml` or `inventory.yml` (specify a file, or create an inventory with `inventory-script init notes`) [load/not-found]\n',
    ],
    [
      'that one of two paths is missing',
      ['.', './old.yaml'],
      'error: `./old.yaml` does not exist [load/not-found]\n',
    ],
    [
      'that one of two folders has no inventory',
      ['notes', '.'],
      'error: folder `notes` does not contain `inventory.yaml` or `inventory.yml` (specify a file, or create an inventory with `inventory-script init notes`) [load/not-found]\n',
    ],
    [
      'a missing folder of consumers',
      ['--consumers', 'none'],
      'inventory-script: folder none for consumers does not exist\n',
    ],
  ];
  for (const [title, args, expected] of cases) {
    it(`explains ${title}`, async () => {
      expect(await runCommandLine(repository.system(), ['diff', ...args])).to.deep.equal({
        exitCode: 2,
        stdout: '',
        stderr: expected
          .replaceAll('{root}', repository.root)
          .replace('{outside}', join(repository.root, '../../etc/passwd')),
      });
    });
  }

  it('reports a missing repository, work tree or commit', async () => {
    const system = { ...repository.system(), cwd: outside };
    expect((await runCommandLine(system, ['diff'])).stderr).to.equal(
      `inventory-script: ${outside} is not in a git repository; compare two files or folders: diff OLD NEW\n`,
    );
    for (const operands of [['inventory.yaml', 'nofile'], ['nofile', 'inventory.yaml'], ['nofile']])
      expect(
        (
          await runCommandLine({ ...repository.system(), cwd: noRepository() }, [
            'diff',
            ...operands,
          ])
        ).stderr,
      ).to.match(/^inventory-script: nofile does not exist, and /);
    expect((await runCommandLine(repository.system(), ['diff', outside])).stderr).to.match(
      /is not in a git repository/,
    );
    expect(
      (await runCommandLine(repository.system('.git'), ['diff', '--git', 'HEAD', 'HEAD'])).stderr,
    ).to.match(/is in a bare repository or in a \.git folder; run the command in a work tree/);
    const empty = testRepository();
    empty.write({ 'inventory.yaml': 'hosts: []\n' });
    expect((await runCommandLine(empty.system(), ['diff'])).stderr).to.match(
      /has no commit yet; create a commit first/,
    );
    expect(
      await runCommandLine({ ...system, env: { ...system.env, PATH: outside } }, ['diff']),
    ).to.include({
      exitCode: 2,
      stderr:
        'inventory-script: cannot run git: no such program; install git, or compare two files or folders: diff OLD NEW\n',
    });
    expect(
      await runCommandLine(system, [
        'diff',
        'inventory.yaml',
        join(repository.root, 'inventory.yaml'),
      ]),
    ).to.include({ exitCode: 1, stderr: '' });
  });

  it('ignores the variables of a Git hook', async () => {
    const { env, ...system } = repository.system();
    expect(
      await runCommandLine(
        {
          ...system,
          env: { ...env, GIT_DIR: '/nowhere', GIT_INDEX_FILE: '/nowhere', GIT_WORK_TREE: '/' },
        },
        ['diff'],
      ),
    ).to.include({ exitCode: 0, stderr: '' });
  });

  it('shows the errors of the side that has them', async () => {
    const broken = testRepository({ 'inventory.yaml': 'hosts: [{name: web1, tags: [none]}]\n' });
    broken.write({
      'inventory.yaml': '<<<<<<< HEAD\nhosts: []\n=======\nhosts: [{name: web1}]\n>>>>>>> other\n',
    });
    const { exitCode, stdout, stderr } = await runCommandLine(broken.system(), ['diff']);
    expect({ exitCode, stdout }).to.deep.equal({ exitCode: 2, stdout: '' });
    expect(stderr).to.match(
      /^inventory-script: `inventory\.yaml` in HEAD has errors\nHEAD:inventory\.yaml:1:\d+: error: .*`none`.*\ninventory-script: `inventory\.yaml` has errors\ninventory\.yaml:1:1: error: /,
    );
  });
});
