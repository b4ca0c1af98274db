/** A project whose commands use a cache of their own, and count how often they start Ansible. */
import { join } from 'node:path';
import { overlay, type System } from '../../../src/base/platform/system.js';
import { temporaryFolder } from '../ansible.js';
import { runCommandLine } from '../command-line.js';
import { testRepository, writeFiles, type Files } from '../repository.js';

export const releaseFile = 'lib/python3.12/site-packages/ansible/release.py';

/**
 * The tests start Ansible through a wrapper, for which nothing is cached. So the `PATH` has what looks like an
 * installation, while each start still goes to the Ansible of `systemIn`.
 */
export function cachedProject(systemIn: (cwd: string) => System, files: Files) {
  const repository = testRepository(files);
  const [cache, installation] = [join(temporaryFolder('cache'), 'own'), temporaryFolder('venv')];
  writeFiles(installation, {
    'bin/ansible-inventory': '#!/usr/bin/python3\n',
    'pyvenv.cfg': '',
    [releaseFile]: '',
  });
  const base = systemIn(repository.root);
  const PATH = `${join(installation, 'bin')}:${base.env.PATH ?? ''}`;
  const run = async (line: string, { env = {}, ...changes }: Partial<System> = {}) => {
    let starts = 0;
    const system = overlay(base, {
      ...changes,
      env: {
        ...base.env,
        ANSIBLE_CONFIG: undefined,
        PATH,
        INVENTORY_SCRIPT_CACHE_DIR: cache,
        ...env,
      },
      run(program, args, options) {
        if (options?.dialogue === undefined) return base.run(program, args, options);
        starts++;
        return base.run(program, args, {
          ...options,
          env: { ...options.env, PATH: base.env.PATH },
        });
      },
    });
    const output = await runCommandLine(system, line.split(' '));
    return { output, starts };
  };
  return { ...repository, cache, installation, run };
}
