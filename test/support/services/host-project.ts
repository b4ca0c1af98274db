/** A copy of a project that is deployed to a throw-away host of its own, for the tests of one `describe`. */
import { expect } from 'chai';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { startHost, type Host } from '../../../scripts/tools/throw-away-host.mjs';
import { projectRoot, temporaryFolder, type Ansible } from '../ansible.js';
import { edit, installCollection, listSteps } from './services.js';

export function useHostProject(ansible: Ansible, folder: string) {
  const cwd = temporaryFolder('project');
  let host: Host | undefined;
  before(async () => {
    cpSync(join(projectRoot, folder), cwd, { recursive: true });
    host = await startHost();
    // Without this file, each task on the host would compile all that its module imports.
    await host.shell(
      `cat > "$(python3 -c 'import sitecustomize; print(sitecustomize.__file__)')"`,
      readFileSync(join(projectRoot, 'test/support/python/sitecustomize.py'), 'utf8'),
    );
  });
  after(() => host?.stop());
  const started = (): Host => host ?? expect.fail('the host has not started');
  const run = (args: readonly string[], env: Record<string, string> = {}) =>
    ansible.run(
      'ansible-playbook',
      ['-i', 'inventory.yaml', 'inventory_script.core.deploy', ...args],
      {
        cwd,
        env: {
          ...started().env,
          ANSIBLE_COLLECTIONS_PATH: installCollection(),
          ANSIBLE_GATHERING: 'explicit',
          ANSIBLE_PIPELINING: 'true',
          ...env,
        },
      },
    );
  /** Expects the exit code, and returns the steps and all output. */
  const deploy = async (
    code: number,
    args: readonly string[] = [],
    env?: Record<string, string>,
  ) => {
    const result = await run(args, env);
    const output = result.stdout + result.stderr;
    expect(result.code, output).to.equal(code);
    return { output, steps: listSteps(result) };
  };
  const change = (file: string, old: string, text: string): void => {
    edit(join(cwd, file), old, text);
  };
  return {
    cwd,
    host: started,
    run,
    deploy,
    change,
    shell: (command: string) => started().shell(command),
  };
}

export function only(...services: string[]): string[] {
  return ['-e', `services_only=${services.join(',')}`];
}
