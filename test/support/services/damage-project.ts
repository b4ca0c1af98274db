/** The project `test/fixtures/services/damage` on a prepared throw-away host. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Ansible } from '../ansible.js';
import { only, useHostProject } from './host-project.js';

export function useDamageProject(ansible: Ansible) {
  const project = useHostProject(ansible, 'test/fixtures/services/damage');
  before(() =>
    project.host().shell('sh -s', readFileSync(join(project.cwd, 'prepare.sh'), 'utf8')),
  );
  return {
    ...project,
    /** Deploys some services, named with commas between them, to the host `first`. */
    apply: (code: number, services: string, ...args: string[]) =>
      project.deploy(code, ['-l', 'first', ...only(services), ...args]),
    change: (old: string, text: string) => {
      project.change('inventory.yaml', old, text);
    },
  };
}
