/** `explain --group` on an ordinary inventory with several sources. */
import { expect } from 'chai';
import { temporaryFolder } from '../support/ansible.js';
import { runCommandLine } from '../support/command-line.js';
import { importServers } from '../support/import.js';
import { writeFiles } from '../support/repository.js';

const [oldest] = await importServers(1);

describe('explain --group on an ordinary inventory', () => {
  it('lists its sections, relatives and holders, and folds many hosts', async () => {
    const folder = temporaryFolder();
    const hosts = Array.from({ length: 9 }, (_, index) => `web${index} ansible_password=zqv\n`);
    writeFiles(folder, {
      'inventory/1': `[web]\n${hosts.join('')}[prod:children]\nweb\n[web:vars]\npeers=web\n`,
      'inventory/2.yml': 'web:\n  children:\n    edge:\n',
      'inventory/3.yml': `plugin: constructed\ngroups:\n  front: "'web' in group_names"\n`,
      'inventory/group_vars/web.yml': 'password: zqv\n',
      'ansible.cfg': '',
      'site.yml': '- hosts: "{{ peers }}"\n',
    });
    const result = await runCommandLine(oldest.systemIn(folder), [
      'explain',
      '-i',
      'inventory',
      '--run-sources',
      '--group',
      'web',
    ]);
    expect(result.stdout.split('\n'), result.stderr).to.deep.equal([
      'web: 9 hosts',
      '  web[0:8]  inventory/1:2:1  listed in the group',
      '  --verbose lists all hosts, each with its line',
      'defined in   inventory/1:1, 13',
      '             inventory/2.yml:1',
      'child of     inventory/1:12  prod',
      'parent of    inventory/2.yml:3  edge',
      'constructed  inventory/3.yml:3',
      'group_vars   inventory/group_vars/web.yml',
      'plays        site.yml:1  through a variable',
      'held by      inventory/1:14  peers',
      '',
    ]);
  });
});
