/** The review of a project with `group_by`, over the commit that imports its inventory and over a later edit. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { importIn, importServers } from '../../support/import.js';
import { testRepository } from '../../support/repository.js';

const [server] = await importServers(1);

const sources = {
  'hosts.ini': '[kilns]\nkiln1 heat=wood\n[heat_wood]\n[fired:children]\nheat_wood\n',
  'group_vars/fired.yml': 'flue: wide\n',
  'group_vars/heat_wood.yml': 'fuel: birch\n',
  'group_vars/os_Debian.yml': 'installer: apt\n',
};

const playbook = `- hosts: all
  tasks:
    - group_by: {key: "heat_{{ heat }}"}
    - group_by: {key: "os_{{ ansible_facts.os_family }}"}
    - command: "fire {{ fuel }} {{ flue }}"
    - command: "{{ installer }} update"
`;

const naming = (inventory: string) => ({ 'ansible.cfg': `[defaults]\ninventory = ${inventory}\n` });

describe('an imported project with group_by', () => {
  it('passes the gate with no changed task, and then shows an edit of a joined tag', async function () {
    const repository = testRepository({ ...sources, ...naming('hosts.ini'), 'site.yml': playbook });
    const system = server.realSystemIn(repository.root);
    const imported = await importIn(
      system,
      '--all-variables',
      '-i',
      'hosts.ini',
      '-o',
      'inventory.yaml',
    );
    expect(imported.stdout, imported.stderr).to.include('verified');
    expect(imported.stdout).to.match(/until they are removed.*heat_wood\.yml/);
    repository.git('rm', '--quiet', ...Object.keys(sources));
    repository.commit(naming('inventory.yaml'));

    const gate = ['diff', 'HEAD~1', 'HEAD', '--tasks', '--fail-on', 'warning'];
    const ofImport = await runCommandLine(system, gate);
    expect(ofImport.exitCode, ofImport.stdout + ofImport.stderr).to.equal(0);
    expect(ofImport.stdout).to.include('no task or file changes').and.not.include('variable');
    const lint = await runCommandLine(system, ['lint']);
    expect(lint.stdout + lint.stderr).to.include('inventory.yaml: no findings');

    const text = readFileSync(join(repository.root, 'inventory.yaml'), 'utf8');
    repository.commit({
      'inventory.yaml': text.replace('birch', 'oak').replace('apt', 'aptitude'),
    });
    const ofEdit = await runCommandLine(system, gate);
    expect(ofEdit.stdout).to.match(/fire birch .*→ fire oak /);
    expect(ofEdit.stdout).to.match(/may change {2}from installer {2}site\.yml:6/);
  });
});
