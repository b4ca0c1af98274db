/**
 * Installs the roles and collections of a project for a CI job. They go to a temporary folder that only our program
 * reads. Ansible does not search it, so none of their plugins can run, and the checkout stays as it is.
 */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { git, isFromFork } from './checkout.mjs';

const { env } = process;

const usualName = /requirements\/?[^/]*\.ya?ml$/;
/** The requirements in these folders are those of tests, or of a single role or collection. */
const foreignFolder = /(?:^|\/)(?:molecule|tests?|ansible_collections|roles\/[^/]+|\.[^/]+)\//;

/** The files that the input `requirements` names. `auto` stands for those that the revision has. */
export function listRequirements(requirements, revision = 'HEAD') {
  if (requirements !== 'auto') return requirements;
  const { stdout } = git('ls-tree', '-rz', '--name-only', '--end-of-options', revision);
  return (stdout ?? '')
    .split('\0')
    .filter((path) => usualName.test(path) && !foreignFolder.test(path));
}

/**
 * Returns the folder that has `roles/` and `collections/`. `ansible-galaxy` passes the sources in a file to Git, with
 * the job's credentials, so a request from a fork gets the requirements of its `target` revision.
 */
export function installRequirements(requirements, target, warn) {
  const scratch = mkdtempSync(join(env.RUNNER_TEMP ?? tmpdir(), 'inventory-script-galaxy-'));
  process.on('exit', () => rmSync(scratch, { recursive: true, force: true }));
  const home = join(scratch, '.ansible');
  const config = join(scratch, 'ansible.cfg');
  writeFileSync(config, '');
  const settings = {
    ...Object.fromEntries(
      Object.entries(env).filter(([name]) => !/^(?:INPUT|INVENTORY_SCRIPT)_/.test(name)),
    ),
    // The project's `ansible.cfg` could name any folder to write to, and any server to send a token to.
    ANSIBLE_CONFIG: config,
    ANSIBLE_ROLES_PATH: join(home, 'roles'),
    ANSIBLE_COLLECTIONS_PATH: join(home, 'collections'),
    ANSIBLE_COLLECTIONS_SCAN_SYS_PATH: 'false',
    GIT_TERMINAL_PROMPT: '0',
  };
  const isFork = isFromFork(env);
  const root = isFork ? join(scratch, 'target') : process.cwd();
  const files = isFork
    ? copyFromTarget(requirements, target, root, warn)
    : listRequirements(requirements);
  for (const file of files) {
    console.log(
      `ansible-galaxy install -r ${file}${isFork ? ', as it is on the target branch' : ''}`,
    );
    if (!install(resolve(root, file), settings))
      warn(`not all of ${file} could be installed, so the checks may lack roles; see the log`);
  }
  return home;
}

/** Returns the files that the target has. */
function copyFromTarget(requirements, target, root, warn) {
  if (
    !target ||
    git('rev-parse', '--verify', '--end-of-options', `${target}^{commit}`).status !== 0
  ) {
    warn('no roles are installed for a request from a fork unless its target branch is fetched');
    return [];
  }
  return listRequirements(requirements, target).flatMap((file) => {
    const { status, stdout } = git('show', '--end-of-options', `${target}:./${file}`);
    if (status !== 0) {
      warn(`${file} is not installed, because the target branch does not have it`);
      return [];
    }
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), stdout);
    return file;
  });
}

/** Relative sources start at the folder of the file, or above it for one such as `roles/requirements.yml`. */
function install(path, settings) {
  const cwd = dirname(path).replace(/\/(?:roles|collections|requirements)$/, '');
  const run = (...flags) => {
    const { status, stdout, stderr, error } = spawnSync(
      'ansible-galaxy',
      ['install', '-r', path, ...flags],
      {
        cwd,
        env: settings,
        stdio: ['ignore', 'pipe', 'pipe'],
        encoding: 'utf8',
        maxBuffer: Infinity,
      },
    );
    console.log(error?.message ?? (stdout + stderr).replaceAll(/:\/\/[^\s/]*@/g, '://').trimEnd());
    return status === 0;
  };
  if (run()) return true;
  // It stops at the first role that fails. With this flag it goes on, but reports no failure.
  run('--ignore-errors');
  return false;
}
