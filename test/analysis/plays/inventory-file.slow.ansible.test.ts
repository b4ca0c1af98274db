import { join } from 'node:path';
import { expect } from 'chai';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { writeFiles } from '../../support/repository.js';

const [oldest] = await importServers(1);

it('a template reads the file of an ordinary inventory, not its folder, as `inventory_file`', async () => {
  const folder = temporaryFolder('inventory-file');
  writeFiles(folder, {
    'stage/hosts': 'web1\n',
    'stage/group_vars/all.yml': 'x: "{{ inventory_file }}"\n',
  });
  const args = ['get', 'web1', 'x', '--evaluate', '-i', 'stage'];
  const { stdout } = await runCommandLine(oldest.systemIn(folder), args);
  expect(stdout).to.equal(`${join(folder, 'stage/hosts')}\n`);
});
