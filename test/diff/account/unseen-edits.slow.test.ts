/** Edits that change a run although no value and no call does, and files that Git keeps in another form than the disk. */
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, type Files, type TestRepository } from '../../support/repository.js';

const inventory = { 'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1}]\n' };
const play = (tasks: string, rest = ''): string => `- {hosts: all, ${rest} tasks: [${tasks}]}\n`;

const notKnown = (file: string, reason: string): string =>
  `? ${file}  cannot tell what this changes on hosts: ${reason}`;

async function diff(
  repository: TestRepository,
  ...flags: string[]
): Promise<{ text: string; exitCode: number }> {
  const { stdout, stderr, exitCode } = await runCommandLine(repository.system(), [
    'diff',
    '--tasks',
    ...flags,
  ]);
  return { text: stdout + stderr, exitCode };
}

/** Without a `line`, the edit gets the all-clear. */
async function expectLine(
  repository: TestRepository,
  line: string | undefined,
  ...flags: string[]
): Promise<void> {
  const { text, exitCode } = await diff(repository, ...flags);
  expect(text)
    .to.include(line ?? '')
    .and.not.include('plum');
  expect(exitCode, text).to.equal(line === undefined ? 0 : 1);
}

describe('a file that ansible.cfg leads to', () => {
  const project = {
    ...inventory,
    'site.yml': play('ping: '),
    'ansible.cfg':
      '[defaults]\n# README\nlog_path = log\nvault_identity_list = dev@bin/pass\n[ssh_connection]\nssh_args = -Fssh.cfg\n',
    'ssh.cfg': 'ProxyCommand ./bin/jump %h\n',
    'bin/jump': '',
    'bin/pass': 'gpg -d "$(dirname "$0")/key.gpg"\n',
    'bin/key.gpg': '',
    README: '',
    log: '',
  };
  for (const [file, text, isListed] of [
    ['ssh.cfg', 'User root\n', true],
    ['ssh.cfg', undefined, true],
    ['bin/jump', 'plum', true],
    ['bin/pass', 'plum', true],
    ['bin/key.gpg', 'plum', true],
    ['README', 'text', false],
    ['log', 'text', false],
  ] as const)
    it(`is ${isListed ? '' : 'not '}${file}, ${text === undefined ? 'removed' : 'edited'}`, async () => {
      const repository = testRepository(project);
      repository.write({ [file]: text });
      const title = text === undefined ? `${file} (removed)` : file;
      for (const flags of [[], ['-r']])
        await expectLine(
          repository,
          isListed ? notKnown(title, 'ansible.cfg leads to it') : undefined,
          ...flags,
        );
    });
});

describe('an executable bit', () => {
  const project = {
    ...inventory,
    'site.yml': play('{command: "{{ playbook_dir }}/bin/announce", delegate_to: localhost}'),
    'ansible.cfg': '[defaults]\nvault_password_file = bin/pass\n',
    'bin/announce': '#!/bin/sh\n',
    'bin/pass': 'plum\n',
    'bin/unused': '#!/bin/sh\n',
  };
  for (const [file, mode, line] of [
    ['bin/announce', 0o644, notKnown('bin/announce', 'it is no longer executable')],
    ['bin/pass', 0o755, notKnown('bin/pass', 'it becomes executable')],
    ['bin/unused', 0o644, undefined],
    ['site.yml', 0o755, undefined],
  ] as const)
    it(`of ${file} is ${line ? 'listed' : 'harmless'}`, async () => {
      const repository = testRepository(project);
      chmodSync(join(repository.root, file), mode);
      await expectLine(repository, line);
      repository.commit({});
      await expectLine(repository, line, '-r', '--git', 'HEAD~1..HEAD');
    });

  it('does not count where Git ignores it', async () => {
    const repository = testRepository(project);
    repository.git('config', 'core.fileMode', 'false');
    repository.write({ 'bin/announce': 'exit\n' });
    expect((await diff(repository)).text)
      .to.include('bin/announce')
      .and.not.include('executable');
  });
});

describe('an edit of tags, if ansible.cfg selects by them,', () => {
  const task = (tags: string): string => play(`{ping: , tags: [${tags}]}`);
  const include = (tags: string): string => play(`{include_tasks: more.yml, tags: [${tags}]}`);
  const apply = (tags: string): string =>
    play(`{include_tasks: {file: more.yml, apply: {tags: [${tags}]}}}`);
  const role = (tags: string): string => play('', `roles: [{role: app, tags: [${tags}]}],`);
  const blocks = (first: string, second: string): string =>
    play(`{block: [ping: ], tags: [${first}]}, {block: [setup: ], tags: [${second}]}`);
  const imports = (tags: string): string => `- {import_playbook: plays/web.yml, tags: [${tags}]}\n`;
  for (const [setting, before, after, isListed] of [
    ['skip = slow', task('a'), task('a, slow'), true],
    ['skip = slow', task('slow'), task(''), true],
    ['skip = slow', task('a, slow'), task('b, slow'), false],
    ['skip = slow', task('a'), task('b'), false],
    ['run = a', task('a'), task('b'), true],
    ['run = tagged', task(''), task('b'), true],
    ['run = all', task('a'), task('b'), false],
    ['skip = slow', include(''), include('slow'), true],
    ['skip = slow', apply(''), apply('slow'), true],
    ['skip = slow', role(''), role('slow'), true],
    ['skip = slow', imports(''), imports('slow'), true],
    ['skip = slow', blocks('slow', 'a'), blocks('a', 'slow'), true],
    ['skip = slow', play('ping: '), play('ping: ', 'tags: slow,'), true],
  ] as const)
    it(`is ${isListed ? 'listed' : 'harmless'}: ${setting}, ${after.trim()}`, async () => {
      const repository = testRepository({
        ...inventory,
        'ansible.cfg': `[tags]\n${setting}\n`,
        'site.yml': before,
        'more.yml': '- ping:\n',
        'plays/web.yml': play('ping: '),
        'roles/app/tasks/main.yml': '- ping:\n',
      });
      repository.write({ 'site.yml': after });
      await expectLine(
        repository,
        isListed ? notKnown('site.yml', 'ansible.cfg selects tasks') : undefined,
      );
    });
});

describe('a sparse checkout', () => {
  const project: Files = {
    ...inventory,
    'site.yml': play('', 'roles: [app],'),
    'group_vars/all.yml': { linkTo: '../shared/all.yml' },
    'shared/all.yml': 'word: hello\n',
    'host_vars/web1.yml': 'workers: 2\n',
    'roles/app/tasks/main.yml': '- debug: {msg: "{{ word }} {{ workers }}"}\n',
  };
  for (const folder of ['group_vars', 'shared', 'host_vars'])
    it(`of ${folder} has no differences`, async () => {
      const repository = testRepository(project);
      repository.git('sparse-checkout', 'set', folder);
      await expectLine(repository, undefined);
    });

  it('shows its edits and removals, with their effects on what is left out', async () => {
    const repository = testRepository(project);
    repository.git('sparse-checkout', 'set', 'shared', 'host_vars');
    repository.write({ 'shared/all.yml': 'word: welcome\n' });
    await expectLine(repository, 'hello 2 → welcome 2');
    repository.write({ 'host_vars/web1.yml': undefined });
    await expectLine(repository, 'x workers is no longer defined');
  });
});
