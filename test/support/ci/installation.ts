/** Installs the program as a user does: from a checkout without a build, and with a new home folder. */
import { spawnSync } from 'node:child_process';
import { cpSync, rmSync } from 'node:fs';
import { homedir } from 'node:os';
import { delimiter, join, relative } from 'node:path';
import { expect } from 'chai';
import { projectRoot, temporaryFolder } from '../ansible.js';
import { testRepository } from '../repository.js';

const largeFolders: string[] = [];

/** A repository with the sources, in which nothing is installed or built. */
export function freshCheckout(): string {
  const { root, commit } = testRepository();
  largeFolders.push(root);
  const omitted = /^(?:\.git|\.cache|build|dist|test)$|(?:^|\/)node_modules$|\.generated\./;
  cpSync(projectRoot, root, {
    recursive: true,
    verbatimSymlinks: true,
    filter: (path) => !omitted.test(relative(projectRoot, path)),
  });
  commit({});
  return root;
}

/** Runs commands that must all succeed. npm and pip keep the user's settings, to download. */
export function paste(commands: string, cwd: string): { stdout: string; home: string } {
  const home = temporaryFolder('home');
  largeFolders.push(home);
  const { env } = process;
  // In a list with `&&`, `-e` ignores a failure.
  const script = commands.replaceAll(' && ', '\n');
  const { status, stdout, stderr } = spawnSync('bash', ['-ec', script], {
    cwd,
    encoding: 'utf8',
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      NODE_EXTRA_CA_CERTS: env.DOWNLOAD_CA_CERTS,
      ...env,
      HOME: home,
      PATH: [join(home, '.local/bin'), env.PATH].join(delimiter),
      LC_ALL: 'C.UTF-8',
      XDG_CONFIG_HOME: env.XDG_CONFIG_HOME ?? join(homedir(), '.config'),
      XDG_DATA_HOME: undefined,
      npm_config_userconfig: env.npm_config_userconfig ?? join(homedir(), '.npmrc'),
      npm_config_cache: env.npm_config_cache ?? join(homedir(), '.npm'),
      npm_config_prefix: join(home, '.local'),
      npm_config_audit: 'false',
      npm_config_prefer_offline: 'true',
    },
  });
  expect(status, `${commands}\n${stdout}${stderr}`).to.equal(0);
  return { stdout, home };
}

export function removeLargeFolders(): void {
  for (const folder of largeFolders.splice(0)) rmSync(folder, { recursive: true });
}
