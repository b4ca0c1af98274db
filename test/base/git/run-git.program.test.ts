/** Asking Git about a repository runs none of its hooks, writes no index and fetches nothing. */
import { execFileSync } from 'node:child_process';
import {
  existsSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  lutimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { resolveRange } from '../../../src/diff/sides/revision-range.js';
import { listNamesNow, rememberingGit, runGit } from '../../../src/base/git/run-git.js';
import { temporaryFolder } from '../../support/ansible.js';
import { systemIn } from '../../support/golden.js';

function git(cwd: string, ...args: string[]): string {
  const env = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: '/dev/null' };
  return execFileSync('git', ['-c', 'user.name=t', '-c', 'user.email=t@example.org', ...args], {
    cwd,
    env,
    stdio: 'pipe',
  })
    .toString()
    .trim();
}

function repository(): string {
  const folder = temporaryFolder('repository');
  for (const name of ['edited', 'touched']) writeFileSync(join(folder, name), '1');
  symlinkSync('touched', join(folder, 'link'));
  git(folder, 'init');
  git(folder, 'add', '.');
  git(folder, 'commit', '-m', 'one');
  return folder;
}

describe('Git', () => {
  it('lists changes without hooks or a new index, and omits files whose time alone changed', async () => {
    const folder = repository();
    writeFileSync(join(folder, '.git/hooks/post-index-change'), '#!/bin/sh\ntouch .git/ran\n', {
      mode: 0o755,
    });
    writeFileSync(join(folder, 'edited'), '2');
    for (const name of ['touched', 'link']) lutimesSync(join(folder, name), 1000, 1000);
    const index = readFileSync(join(folder, '.git/index'));
    const range = await resolveRange(systemIn(folder), ['.'], ['HEAD']);
    expect(range.ok && range.value.changed).to.deep.equal([join(folder, 'edited')]);
    expect(readFileSync(join(folder, '.git/index'))).to.deep.equal(index);
    expect(existsSync(join(folder, '.git/ran'))).to.equal(false);
  });

  it('starts once for each question on a system that remembers', async () => {
    const folder = repository();
    const [plain, remembering] = [systemIn(folder), rememberingGit(systemIn(folder))];
    const ask = async (system: typeof plain) => [
      await runGit(system, folder, ['ls-files']),
      listNamesNow(system, folder, ['ls-files', '-z']),
    ];
    const before = await ask(remembering);
    git(folder, 'rm', '--cached', 'edited');
    expect(await ask(remembering)).to.deep.equal(before);
    for (const [index, answer] of (await ask(plain)).entries())
      expect(answer).not.to.deep.equal(before[index]);
  });

  it('does not fetch the missing objects of a partial clone', async () => {
    const [origin, clone] = [repository(), temporaryFolder('clone')];
    git(origin, 'config', 'uploadpack.allowFilter', 'true');
    git(clone, 'clone', '--filter=blob:none', '--no-checkout', `file://${origin}`, '.');
    const packs = readdirSync(join(clone, '.git/objects/pack'));
    expect((await runGit(systemIn(clone), clone, ['cat-file', 'blob', 'HEAD:edited'])).ok).to.equal(
      false,
    );
    expect(readdirSync(join(clone, '.git/objects/pack'))).to.deep.equal(packs);
    expect(git(clone, 'cat-file', 'blob', 'HEAD:edited')).to.equal('1');
  });
});
