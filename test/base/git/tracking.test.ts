/** Git answers questions about a work tree without running commands that its configuration names. */
import { chmodSync, existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { trackingOf } from '../../../src/base/git/tracking.js';
import { temporaryFolder } from '../../support/ansible.js';
import { testRepository } from '../../support/repository.js';

describe('whether Git tracks a file', () => {
  it('is determined without running the file system monitor of the repository', async () => {
    const repository = testRepository({ 'inventory.yaml': 'hosts: []\n' });
    const folder = temporaryFolder('monitor');
    const monitor = join(folder, 'monitor.sh');
    const trace = join(folder, 'trace');
    writeFileSync(monitor, `#!/bin/sh\ntouch '${trace}'\nexit 1\n`);
    chmodSync(monitor, 0o755);
    repository.git('config', 'core.fsmonitor', monitor);

    const tracking = await trackingOf(repository.system(), join(repository.root, 'inventory.yaml'));
    expect(tracking).to.deep.include({ state: 'tracked', path: 'inventory.yaml' });
    expect(existsSync(trace)).to.equal(false);
    repository.git('ls-files');
    expect(existsSync(trace), 'a plain `git ls-files` runs it').to.equal(true);
  });
});
