/** `diff` reads an `@FILE` of `-e` from each side. */
import { expect } from 'chai';
import { nodeSystem } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, type Files, type TestRepository } from '../../support/repository.js';

const project = {
  '.gitignore': 'ignored.yml\n',
  'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1, vars: {port: 1}}]\n',
  'site.yml': '- {hosts: all, tasks: [debug: {var: port}]}\n',
  'changed.yml': 'port: 2\n',
};

describe('diff with -e', () => {
  const rows: readonly (readonly [title: string, Files, flags: string, expected: string])[] = [
    ['compares a changed file', { 'changed.yml': 'port: 3\n' }, '-e @changed.yml', 'port 2 → 3'],
    [
      'does so for plays',
      { 'changed.yml': 'port: 3\n' },
      '-e @changed.yml --all-playbooks',
      'port 2 → 3',
    ],
    ['does so with -r', { 'changed.yml': 'port: 3\n' }, '-e @changed.yml -r', 'port 2 → 3'],
    ['compares an added file', { 'added.yml': 'port: 3\n' }, '-e @added.yml', 'port 1 → 3'],
    [
      'takes an ignored file for both sides',
      { 'ignored.yml': 'port: 3\n' },
      '-e @ignored.yml',
      'no differences',
    ],
  ];
  for (const [title, edit, flags, expected] of rows)
    it(title, async () => {
      const repository = testRepository(project);
      repository.write(edit);
      repository.git('add', '--all');
      const system = { ...nodeSystem, cwd: repository.root };
      const { stdout, stderr } = await runCommandLine(system, ['diff', ...flags.split(' ')]);
      expect(stdout, stderr)
        .to.include(expected)
        .and.not.match(/cannot tell|changed, but/);
    });
});

describe('diff with a file of -e that a side lacks', () => {
  /** The last commit edits a line that is written only with `cache`. */
  function prepare(committed: Files = {}): TestRepository {
    const template = (size: number): string =>
      `{% if cache | default(false) %}\nsize ${size}\n{% endif %}\n`;
    const repository = testRepository({
      ...project,
      'site.yml': '- {hosts: all, tasks: [template: {src: a.j2, dest: /etc/a}]}\n',
      'templates/a.j2': template(1),
    });
    repository.commit({ 'templates/a.j2': template(2), ...committed });
    repository.write({ 'ci/job.yml': 'cache: true\n' });
    return repository;
  }

  function diff(repository: TestRepository, flags: string): ReturnType<typeof runCommandLine> {
    const system = repository.system();
    const env = { ...system.env, HOME: `${repository.root}/ci`, JOB: 'job' };
    return runCommandLine({ ...system, env }, `diff --files ${flags}`.split(' '));
  }

  for (const flags of [
    'HEAD~1 HEAD -e @ci/job.yml',
    'HEAD~1 -e @ci/job.yml',
    '-r HEAD~1 HEAD -e @ci/job.yml',
    'HEAD~1 HEAD -e @~/$JOB.yml',
  ])
    it(`uses an untracked one for both sides of ${flags}`, async () => {
      const { stdout, stderr } = await diff(prepare(), flags);
      expect(stdout)
        .to.match(/- size 1\n +\+ size 2/)
        .and.match(/ansible-playbook .* -e @\S*job\.yml/)
        .and.not.match(/job\.yml[^]*Affected runs|Not known/);
      expect(stderr).to.equal('');
    });

  it('says that an untracked one is encrypted', async () => {
    const repository = prepare();
    repository.write({ 'ci/job.yml': '$ANSIBLE_VAULT;1.1;AES256\n6162\n' });
    const { stdout } = await diff(repository, 'HEAD~1 HEAD -e @ci/job.yml -v');
    expect(stdout)
      .to.include('Cannot tell what changes')
      .and.match(/Encrypted files are assumed .*ci\/job\.yml/);
  });

  for (const [revisions, side] of [
    ['HEAD~1 HEAD', 'new'],
    ['HEAD HEAD~1', 'old'],
  ] as const)
    it(`says that only the ${side} side has it, also to a reviewer`, async () => {
      const repository = prepare({ 'ci/job.yml': 'cache: true\n' });
      const { stdout } = await diff(repository, `${revisions} -e @ci/job.yml --markdown`);
      const { stderr } = await diff(repository, `${revisions} -e @ci/job.yml --json`);
      for (const text of [stdout, stderr])
        expect(text).to.include(`only the ${side} side has \`ci/job.yml\``);
    });

  it('says that neither side has one that is only in the index', async () => {
    const repository = prepare();
    repository.git('add', '--all');
    const { stdout } = await diff(repository, 'HEAD~1 HEAD -e @ci/job.yml');
    expect(stdout).to.include('neither side has `ci/job.yml`');
  });
});
