/** The gate on changes that only Git shows: a submodule that is removed, and a file that moves into `.gitignore`. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, type Files, type TestRepository } from '../../support/repository.js';
import { greets, inventory, play, writes } from './gate-projects.js';

async function gate(
  { system }: TestRepository,
  ...revisions: readonly string[]
): Promise<{ exitCode: number; review: string }> {
  const flags = ['--tasks', '--fail-on', 'failure'];
  const { exitCode, stdout, stderr } = await runCommandLine(system(), [
    'diff',
    ...revisions,
    ...flags,
  ]);
  return { exitCode, review: stdout + stderr };
}

const hosts = { 'inventory.yaml': inventory('web') };
const usesRole = { 'site.yml': play('', 'roles: [app],') };

describe('the gate, if a submodule with a role is removed', () => {
  function withSubmodule(files: Files): TestRepository {
    const upstream = testRepository({ 'tasks/main.yml': `- ${greets}` });
    const repository = testRepository({ ...hosts, ...files });
    repository.git('submodule', 'add', '--name', 'upstream', upstream.root, 'roles/app');
    repository.commit({});
    return repository;
  }

  const rows: readonly { title: string; files: Files; edit?: Files; fails: boolean }[] = [
    { title: 'a play uses it', files: usesRole, fails: true },
    {
      title: 'a role depends on it',
      files: {
        'site.yml': play('', 'roles: [shop],'),
        'roles/shop/meta/main.yml': 'dependencies: [app]',
      },
      fails: true,
    },
    {
      title: 'a task imports it',
      files: { 'site.yml': play('{import_role: {name: app}}') },
      fails: true,
    },
    {
      title: 'only a run decides whether it is included',
      files: { 'site.yml': play('{include_role: {name: app}, when: ansible_system == "GNU"}') },
      fails: false,
    },
    {
      title: 'the requirements now name it',
      files: usesRole,
      edit: { 'requirements.yml': 'roles: [{name: app, src: acme.app}]' },
      fails: false,
    },
    {
      title: 'a plain folder replaces it',
      files: usesRole,
      edit: { 'roles/app/tasks/main.yml': `- ${greets}` },
      fails: false,
    },
  ];
  for (const { title, files, edit = {}, fails } of rows)
    it(`${fails ? 'fails' : 'passes'} if ${title}`, async () => {
      const repository = withSubmodule(files);
      repository.git('rm', 'roles/app');
      repository.commit(edit);
      for (const isKept of [true, false]) {
        if (!isKept) repository.write({ '.git/modules': undefined });
        for (const revisions of [['HEAD~1'], ['HEAD~1', 'HEAD']]) {
          const { exitCode, review } = await gate(repository, ...revisions);
          expect(exitCode, review).to.equal(fails ? 1 : 0);
          expect(review.split('`app` is no longer found'), review).to.have.length(fails ? 2 : 1);
          if (isKept) expect(review).not.to.include('missing locally');
        }
      }
    });

  it('says of a commit in `.git/modules` only that it is not checked out', async () => {
    const repository = withSubmodule(usesRole);
    repository.git('rm', 'roles/app');
    repository.commit({});
    repository.git('checkout', 'HEAD~1');
    const { exitCode, review } = await gate(repository, 'HEAD', 'main');
    expect(exitCode, review).to.equal(1);
    expect(review).to.include('which is not checked out').and.not.include('missing locally');
  });
});

describe('the gate, if a file moves into `.gitignore`', () => {
  const reads = '{debug: {msg: "{{ relay }}"}}';
  const rows: readonly (readonly [path: string, text: string, site: string])[] = [
    ['group_vars/web/local.yml', 'relay: mx1', play(reads)],
    ['host_vars/web1.yml', 'relay: mx1', play(reads)],
    ['vars/local.yml', 'relay: mx1', play(reads, 'vars_files: [vars/local.yml],')],
    ['templates/app.j2', 'x', play(writes)],
    ['tasks/local.yml', `- ${greets}`, play('{import_tasks: tasks/local.yml}')],
    ['roles/app/tasks/main.yml', `- ${greets}`, usesRole['site.yml']],
  ];
  for (const [path, text, site] of rows)
    it(`has a doubt about ${path}, and fails only if it is deleted`, async () => {
      const repository = testRepository({ ...hosts, 'site.yml': site, [path]: text });
      repository.git('rm', '--cached', path);
      repository.commit({ '.gitignore': path.replace(/^(roles\/app\/).*/, '$1') });
      for (const isOnDisk of [true, false]) {
        if (!isOnDisk) repository.write({ [path.replace(/^(roles)\/.*/, '$1')]: undefined });
        for (const revisions of [['HEAD~1'], ['HEAD~1', 'HEAD']]) {
          const { exitCode, review } = await gate(repository, ...revisions);
          expect(exitCode, review).to.equal(0);
          expect(review).to.include(`? ${path} (removed)`).and.include('has left Git');
        }
      }
      repository.commit({ '.gitignore': undefined });
      expect((await gate(repository, 'HEAD~2')).exitCode).to.equal(1);
    });

  it('does not read the copy on this machine', async () => {
    const path = 'group_vars/web.yml';
    const repository = testRepository({ ...hosts, 'site.yml': play(reads), [path]: 'relay: a' });
    repository.git('rm', '--cached', path);
    repository.commit({ '.gitignore': path, [path]: 'relay: kept-private' });
    expect((await gate(repository, 'HEAD~1')).review).not.to.include('kept-private');
  });

  it('fails for a deleted file that was committed in spite of an older rule', async () => {
    const path = 'group_vars/web.yml';
    const repository = testRepository({ ...hosts, 'site.yml': play(reads), [path]: 'relay: a' });
    repository.commit({ '.gitignore': path });
    repository.commit({ [path]: undefined });
    expect((await gate(repository, 'HEAD~1')).exitCode).to.equal(1);
  });

  it('has no doubt about a file that nothing uses', async () => {
    const repository = testRepository({ ...hosts, 'site.yml': play(greets), 'run.log': 'x' });
    repository.git('rm', '--cached', 'run.log');
    repository.commit({ '.gitignore': '*.log' });
    expect((await gate(repository, 'HEAD~1')).review).not.to.include('Not known');
  });
});
