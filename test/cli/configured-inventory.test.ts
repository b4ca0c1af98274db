/** Ansible's `inventory` setting is the last place to look for the inventory. */
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import { memorySystem } from '../support/memory-system.js';

const files = {
  '/p/cloud.yaml': 'plugin: amazon.aws.aws_ec2\n',
  '/p/live/inventory.yaml': 'hosts: [{name: live1}]\n',
  '/p/test/fleet.yaml': 'plugin: inventory-script\nhosts: [{name: test1}]\n',
};

describe('without an inventory in the working directory, `hosts`', () => {
  for (const [title, setting, extra, expected] of [
    ['uses the one among other sources', 'cloud.yaml, test/fleet.yaml', {}, 'test1\n'],
    ['looks into a folder', 'live', {}, 'live1\n'],
    ['asks which of several', 'live, test', {}, '`-i live/inventory.yaml`, `-i test/fleet.yaml`'],
    ['prefers a new one there', 'live', { '/p/inventory.yaml': 'hosts: [{name: own}]\n' }, 'own\n'],
  ] as const)
    it(title, async () => {
      const config = { '/p/ansible.cfg': `[defaults]\ninventory = ${setting}\n` };
      const system = memorySystem({ ...files, ...config, ...extra }, { cwd: '/p' });
      const { stdout, stderr } = await runCommandLine(system, ['hosts']);
      expect(stdout + stderr).to.include(expected);
    });
});
