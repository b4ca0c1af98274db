/** When Ansible's reply is taken from the cache, and when it is never stored. */
import {
  chmodSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  existsSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import { importServers } from '../../support/import.js';
import { cachedProject, releaseFile } from '../../support/cache/reply-cache.js';
import { writeFiles, type Files } from '../../support/repository.js';

const [server] = await importServers(1);

const question = 'get web1 size';
const create = (more: Files = {}) =>
  cachedProject((cwd) => server.systemIn(cwd), {
    'ansible.cfg': '[defaults]\ninventory = hosts.ini\n',
    'hosts.ini': '[web]\nweb1\nweb2 size=2\n',
    'group_vars/web.yml': 'size: 1\n',
    'site.yml': '- hosts: all\n',
    ...more,
  });
type Project = ReturnType<typeof create>;

function listEntries({ cache }: Project): readonly string[] {
  const folder = join(cache, 'replies');
  return existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];
}

describe("Ansible's reply", () => {
  it('serves later questions, also about other hosts and about all', async () => {
    const project = create();
    expect((await project.run(question)).starts).to.equal(1);
    const ofTwo = 'explain web1 --against web2';
    for (const line of [question, 'explain web2 size', ofTwo, 'explain size', 'lint', 'diff']) {
      const { output } = await project.run(`${line} --no-cache`);
      expect(await project.run(line), line).to.deep.equal({ output, starts: 0 });
    }
  });

  it('serves both sides of a diff, even without the cache', async () => {
    const project = create();
    project.write({ 'site.yml': '- hosts: web\n' });
    expect((await project.run('diff --no-cache')).starts).to.equal(1);
  });

  it('does not hide that Ansible fails on another host', async () => {
    const project = create({ 'host_vars/web2.yml': '[1]\n' });
    expect((await project.run(question)).output.stdout).to.equal('1\n');
    const { output } = await project.run('get web2 size --no-cache');
    expect(output.exitCode).to.equal(1);
    expect(await project.run('get web2 size')).to.deep.equal({ output, starts: 1 });
  });

  const edits: Record<string, (project: Project) => void> = {
    'a source changes'(project) {
      project.write({ 'hosts.ini': '[web]\nweb1\n' });
    },
    'a file is added'(project) {
      project.write({ 'host_vars/web2.yml': 'a: 1\n' });
    },
    'an empty folder is added'({ root }) {
      mkdirSync(join(root, 'group_vars/all'));
    },
    'Ansible is upgraded'({ installation }) {
      writeFiles(installation, { [releaseFile]: '# new' });
    },
    'others can read the cache'({ cache }) {
      chmodSync(cache, 0o755);
    },
    'the entry is damaged'(project) {
      for (const path of listEntries(project))
        writeFileSync(path, readFileSync(path, 'utf8').replace('["size","1"]', '["size","7"]'));
    },
  };
  const systems: Record<string, object> = {
    'a setting changes': { env: { ANSIBLE_HASH_BEHAVIOUR: 'merge' } },
    'a week has passed': { now: () => Date.now() + 7.1 * 86_400_000 },
    'the cache is off': { env: { INVENTORY_SCRIPT_CACHE: '0' } },
  };
  for (const title of Object.keys({ ...edits, ...systems }))
    it(`is not used if ${title}`, async () => {
      const project = create();
      const { output } = await project.run(question);
      expect(listEntries(project)).to.have.length(1);
      edits[title]?.(project);
      expect(await project.run(question, systems[title])).to.deep.equal({ output, starts: 1 });
    });

  const secrets: readonly (readonly [string, Files, string, string?])[] = [
    ['--no-cache', {}, ' --no-cache'],
    ['a password', { password: 'a\n' }, ' --vault-password-file password'],
    ['--run-sources', {}, ' --run-sources'],
    ['a failure', { 'hosts.ini': '[web\n' }, ''],
    ['an ignored file', { '.gitignore': 'host_vars\n', 'host_vars/web2.yml': 'a: 1\n' }, ''],
    [
      'a link to an ignored file',
      { '.gitignore': 'own\n', own: 'a: 1\n', 'host_vars/web2.yml': { linkTo: '../own' } },
      '',
    ],
    ['a file of git-crypt', { '.gitattributes': 'web.yml filter=git-crypt\n' }, ''],
    ['a file of transcrypt', { 'group_vars/.gitattributes': '* filter=crypt\n' }, ''],
    ['a private file', {}, '', 'group_vars/web.yml'],
    ['a private folder', {}, '', 'group_vars'],
    ['a private folder around a source', { 'own/hosts': 'web1\n' }, ' -i own/hosts', 'own'],
  ];
  for (const [title, files, flags, closed] of secrets)
    it(`is not stored with ${title}`, async () => {
      const project = create(files);
      if (closed !== undefined) chmodSync(join(project.root, closed), 0o700);
      expect((await project.run(question + flags)).starts).to.equal(1);
      expect(listEntries(project)).to.deep.equal([]);
    });

  const additions: readonly (readonly [string, Files, number])[] = [
    ['a file that Git does not track', { 'host_vars/web2.yml': 'a: 1\n' }, 0],
    ['an edit of a tracked file', { 'group_vars/web.yml': 'size: 3\n' }, 0],
    ['the swap file of an editor', { 'group_vars/.web.yml.swp': '' }, 1],
    [
      'a filter for other files',
      { '.gitattributes': '* filter=lfs\n*.yml -filter\n*.ini !filter\n' },
      1,
    ],
  ];
  for (const [title, files, count] of additions)
    it(`is ${count === 0 ? 'not ' : ''}stored with ${title}`, async () => {
      const project = create();
      project.write(files);
      expect((await project.run(question)).output.exitCode).to.equal(0);
      expect(listEntries(project)).to.have.length(count);
    });

  it('is removed once a file gets a filter, also if it has another content by then', async () => {
    const project = create();
    await project.run(question);
    project.write({ 'group_vars/web.yml': 'size: 3\n' });
    expect(listEntries(project)).to.have.length(1);
    project.write({ 'group_vars/.gitattributes': '* filter=git-crypt\n' });
    expect((await project.run(question)).starts).to.equal(1);
    expect(listEntries(project)).to.deep.equal([]);
  });

  it('is removed if it was stored without a look at the filters', async () => {
    const project = create({ '.gitattributes': 'web.yml filter=git-crypt\n' });
    const folder = join(project.cache, 'ansible');
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    writeFileSync(join(folder, 'a.entry'), 'size: 1');
    await project.run(question);
    expect(readdirSync(folder)).to.deep.equal([]);
    writeFileSync(join(folder, 'a.entry'), 'size: 1');
    expect((await project.run('cache clear')).output.stdout).to.match(/^removed 1 entry/);
  });

  for (const [versions, starts] of [
    [['3.12'], 0],
    [['3.12', '3.13'], 1],
  ] as const)
    it(`is ${starts === 0 ? '' : 'not '}stored behind a shim of pyenv if Ansible is in ${versions.join(' and ')}`, async () => {
      const [project, pyenv] = [create(), temporaryFolder('pyenv')];
      writeFiles(pyenv, { 'shims/ansible-inventory': '#!/usr/bin/env bash\n' });
      for (const version of versions)
        writeFiles(join(pyenv, 'versions', version), {
          'bin/ansible-inventory': '#!/usr/bin/python3\n',
          [releaseFile]: '',
        });
      // This installation is not the one that the shim runs.
      const HOME = temporaryFolder('home');
      writeFiles(join(HOME, '.local'), { [releaseFile]: '' });
      const env = { PATH: `${join(pyenv, 'shims')}:${process.env.PATH}`, HOME };
      const { output } = await project.run(question, { env });
      expect(output.stdout).to.equal('1\n');
      expect(await project.run(question, { env })).to.deep.equal({ output, starts });
    });

  it('changes nothing if the cache cannot be written', async () => {
    const project = create();
    const env = { INVENTORY_SCRIPT_CACHE_DIR: join(project.root, 'site.yml/cache') };
    expect(await project.run(question, { env })).to.deep.equal(await project.run(question));
  });

  it('is shown and cleared by `cache`', async () => {
    const project = create();
    await project.run(question);
    expect((await project.run('cache show')).output.stdout).to.include('1 reply of Ansible');
    expect((await project.run('cache clear')).output.stdout).to.include('removed 1 entry');
    expect(listEntries(project)).to.deep.equal([]);
  });
});
