/** A plain value may give way to an encrypted one in a file that the change does not edit. */
import { expect } from 'chai';
import { diffFolders } from '../../support/diff/diff-edits.js';

const vault = '!vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  6162636465666768\n';

describe('a plain value that gives way to an unchanged encrypted one beside the playbook', () => {
  it('is hidden in the other values that had it', async () => {
    const project = {
      'ansible.cfg': '[defaults]\ninventory = inventory/inventory.yaml\n',
      'inventory/inventory.yaml': `plugin: inventory-script
tags: {web: {vars: {mail: "{{ vault_mail }}"}}}
hosts: [{name: web1, tags: [web]}]
`,
      'site.yml': '- {hosts: all, tasks: [ping: {}]}\n',
      'group_vars/all.yml': `pin: ${vault}`,
      'group_vars/web.yml': 'pin: Tangerine77\nmotd: use Tangerine77\nport: 80\n',
    };
    const { stdout } = await diffFolders(project, { 'group_vars/web.yml': 'port: 80\n' }, []);
    expect(stdout).to.include('motd').and.not.include('Tangerine77');
  });
});
