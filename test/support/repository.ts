/**
 * Real Git repositories for tests, with fixed authors and commit times, isolated from the machine's
 * settings.
 */
import { execFileSync } from 'node:child_process';
import { chmodSync, cpSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { once } from '../../src/base/data/memo.js';
import { nodeSystem, type System } from '../../src/base/platform/system.js';
import { temporaryFolder } from './ansible.js';
import { relayGit } from './git-relay.js';

/** Path relative to the root → text, a link, or undefined to delete the file. */
export type Files = Readonly<Record<string, string | { readonly linkTo: string } | undefined>>;

export interface TestRepository {
  readonly root: string;
  readonly git: (...args: readonly string[]) => string;
  readonly write: (files: Files) => void;
  /** Writes the files and commits the whole working tree. */
  readonly commit: (files: Files, message?: string) => void;
  /** Returns a system whose working directory is a folder of the repository. */
  readonly system: (folder?: string) => System;
}

const environment = {
  ...process.env,
  GIT_CONFIG_GLOBAL: '/dev/null',
  GIT_CONFIG_NOSYSTEM: '1',
  GIT_AUTHOR_NAME: 'anna',
  GIT_AUTHOR_EMAIL: 'anna@example.org',
  GIT_AUTHOR_DATE: '2024-01-02T03:04:05Z',
  GIT_COMMITTER_NAME: 'anna',
  GIT_COMMITTER_EMAIL: 'anna@example.org',
  GIT_COMMITTER_DATE: '2024-01-02T03:04:05Z',
};

/** Maintenance would start another process after each commit. */
const settings = ['-c', 'protocol.file.allow=always', '-c', 'maintenance.auto=false'];

/** Copying its few files is cheaper than starting Git for each repository. */
const emptyRepository = once(() => {
  const cwd = temporaryFolder('repository');
  execFileSync('git', ['init', '--quiet', '--initial-branch=main', '--template='], {
    cwd,
    env: environment,
  });
  return cwd;
});

/** A new repository whose branch is `main`, with one commit of `files`, if there are any. */
export function testRepository(files?: Files): TestRepository {
  const root = temporaryFolder('repository');
  const git = (...args: readonly string[]): string => {
    const run = relayGit([...settings, ...args], { cwd: root, env: environment });
    if (run?.exitCode === 0) return run.stdout.toString();
    throw new Error(
      `git ${args.join(' ')} has failed: ${run?.stderr ?? 'it did not end by itself'}`,
    );
  };
  const write = (changed: Files): void => {
    writeFiles(root, changed);
  };
  cpSync(emptyRepository(), root, { recursive: true });
  const repository: TestRepository = {
    root,
    git,
    write,
    commit: (changed, message = 'change') => {
      write(changed);
      git('add', '--all');
      git('commit', '--quiet', '--allow-empty', '--message', message);
    },
    system: (folder = '') => ({ ...nodeSystem, cwd: join(root, folder), env: environment }),
  };
  if (files !== undefined) repository.commit(files);
  return repository;
}

export function writeFiles(root: string, files: Files): void {
  for (const [path, content] of Object.entries(files)) {
    const absolutePath = join(root, path);
    mkdirSync(dirname(absolutePath), { recursive: true });
    rmSync(absolutePath, { force: true, recursive: true });
    if (typeof content === 'string') writeFileSync(absolutePath, content);
    else if (content !== undefined) symlinkSync(content.linkTo, absolutePath);
    if (typeof content === 'string' && content.startsWith('#!')) chmodSync(absolutePath, 0o755);
  }
}
