/** The environment in which our commands find one ansible-core, and can tell its version. */
import { delimiter } from 'node:path';
import { temporaryFolder, type Ansible } from '../ansible.js';
import { writeFiles } from '../repository.js';

/** The programs are wrappers, which hide the version. Python passes over a folder that only has its file. */
export function describeMachine({ version, programs, environment }: Ansible) {
  const folder = temporaryFolder('version');
  writeFiles(folder, { 'ansible/release.py': `__version__ = '${version}'\n` });
  return {
    ...environment,
    ANSIBLE_CONFIG: undefined,
    PATH: [programs, environment.PATH].join(delimiter),
    PYTHONPATH: [environment.PYTHONPATH, folder].join(delimiter),
  };
}
