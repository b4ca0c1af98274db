/** The collection's role and playbook, as they are installed, pass ansible-lint. */
import { expect } from 'chai';
import { delimiter, join } from 'node:path';
import { run } from '../../../scripts/tools/ansible-core.mjs';
import { findAnsibleLint } from '../../../scripts/tools/ansible-lint.mjs';
import { installCollection } from '../../support/services/services.js';
import { temporaryHome } from '../../support/isolate/home.js';

const programs = await findAnsibleLint();

describe('the role and the playbook', () => {
  it('pass the production profile of ansible-lint', async () => {
    const collections = installCollection();
    const { code, stdout, stderr } = await run(
      join(programs, 'ansible-lint'),
      ['--profile=production', '--strict', '--offline', '--nocolor', 'roles', 'playbooks'],
      {
        cwd: join(collections, 'ansible_collections/inventory_script/core'),
        env: {
          PATH: [programs, process.env.PATH].join(delimiter),
          HOME: temporaryHome(),
          LC_ALL: 'C.UTF-8',
          ANSIBLE_COLLECTIONS_PATH: collections,
        },
      },
    );
    expect(code, stdout + stderr).to.equal(0);
    expect(stdout + stderr).to.match(/0 failure\(s\), 0 warning\(s\) \w+ [1-9]\d* files/);
  });
});
