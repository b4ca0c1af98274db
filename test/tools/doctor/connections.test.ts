/** What `doctor` reports about connection settings in `group_vars` and `host_vars`. */
import { expect } from 'chai';
import { findingsIn } from '../../support/tools/doctor.js';
import { writeFolder } from '../../support/plugin.js';

const inventory = `plugin: inventory-script
tags: {web: {}}
hosts:
  - {name: gw, transport: {type: ssh, host: 192.0.2.1}, vars: {ansible_port: "{{ 22 }}"}}
  - {name: web1, tags: [web], transport: {type: ssh, user: deploy, proxy_jump: {host: gw}}}
`;

describe('doctor, about connections,', () => {
  for (const [title, file, text, ...expected] of [
    [
      'finds an alias that wins over the transport',
      'group_vars/web.yml',
      'ansible_ssh_user: root',
      "`ansible_ssh_user` at group_vars/web.yml:1 overrides the inventory's `ansible_user` for host `web1`, because Ansible prefers this alias",
    ],
    ['accepts an alias with the same value', 'group_vars/web.yml', 'ansible_ssh_user: deploy'],
    ['accepts the alias of another plugin', 'group_vars/web.yml', 'ansible_winrm_user: root'],
    [
      'finds a setting that a jump ignores',
      'host_vars/gw.yml',
      'ansible_ssh_extra_args: -o AddressFamily=inet',
      '`ansible_ssh_extra_args` at host_vars/gw.yml:1 applies to connections to `gw`, but not to jumps through it',
    ],
    [
      'finds a login of ansible.cfg that a jump ignores',
      'ansible.cfg',
      '[defaults]\ninventory = inventory.yaml\nprivate_key_file = ~/key\n[inventory]\nany_unparsed_is_failed = true',
      '`private_key_file` in `ansible.cfg` applies to connections to `gw`, but not to jumps through it',
    ],
    ['accepts a user that a jump takes from a file', 'host_vars/gw.yml', 'ansible_user: admin'],
    ['accepts a setting that a jump reads in the play', 'host_vars/gw.yml', 'ansible_port: 2222'],
  ] as const)
    it(title, async () => {
      const findings = await findingsIn(writeFolder({ 'inventory.yaml': inventory, [file]: text }));
      const warnings = findings.filter(({ level }) => level === 'warning');
      expect(warnings.map(({ message }) => message)).to.deep.equal(expected);
    });
});
