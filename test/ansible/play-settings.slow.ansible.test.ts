/** Settings of Ansible that change which groups and files a play gets, against real plays. */
import { delimiter } from 'node:path';
import { expect } from 'chai';
import { ansibleVersions, toolPath, type Ansible } from '../support/ansible.js';
import { runCommandLine } from '../support/command-line.js';
import { testRepository, type Files } from '../support/repository.js';

const typed = `#!/usr/bin/env inventory-script
plugin: inventory-script
ansible: {group_names: verbatim}
tags: {eu-west: {}, eu.west: {}, 1st: {includes: [eu-west]}}
hosts: [{name: web1, tags: [1st]}, {name: web2, tags: [eu.west]}]
`;

function play(hosts: string, task: object): object {
  return { hosts, gather_facts: false, connection: 'local', tasks: [task] };
}

const show = { debug: { msg: 'SAW {{ inventory_hostname }} {{ seen }} END' } };

/** What web1 sees as `seen` in a real play, and what `get` says. */
async function ask(ansible: Ansible, source: string, files: Files) {
  const repository = testRepository(files);
  const system = {
    ...repository.system(),
    env: {
      ...ansible.environment,
      ANSIBLE_CONFIG: 'ansible.cfg',
      PATH: [ansible.programs, toolPath()].join(delimiter),
    },
  };
  const [real, ours] = await Promise.all([
    ansible.run('ansible-playbook', ['-i', source, 'site.yml'], { cwd: repository.root }),
    runCommandLine(system, [
      'get',
      '-i',
      source,
      'web1',
      'seen',
      '--evaluate',
      '--playbook',
      'site.yml',
    ]),
  ]);
  const played = /"SAW web1 (.*) END"/.exec(real.stdout)?.[1];
  return { played, shown: ours.stdout.trimEnd(), stderr: ours.stderr };
}

for (const ansible of await ansibleVersions())
  describe(`the settings of ${ansible.label}`, () => {
    it('force_valid_group_names renames and joins groups', async () => {
      const { played, shown } = await ask(ansible, 'inventory.yaml', {
        'ansible.cfg': '[defaults]\nforce_valid_group_names = silently\n',
        'inventory.yaml': typed,
        'group_vars/eu_west.yml': 'region: renamed',
        'group_vars/eu-west.yml': 'region: written',
        'group_vars/_st.yml': `seen: "{{ region }} {{ group_names | join(',') }} {{ groups.eu_west | join(',') }}"`,
        'site.yml': JSON.stringify([play('eu_west', show)]),
      });
      expect(played).to.match(/^renamed _st,eu_west /);
      expect(shown).to.equal(played);
    });

    it('force_valid_group_names renames the groups that a play creates', async () => {
      const { played, shown, stderr } = await ask(ansible, 'hosts.ini', {
        'ansible.cfg': '[defaults]\nforce_valid_group_names = always\n',
        'hosts.ini': 'web1',
        'group_vars/os_linux.yml': 'seen: renamed',
        'group_vars/os-linux.yml': 'seen: written',
        'site.yml': JSON.stringify([
          play('all', { group_by: { key: 'os-linux' } }),
          play('os_linux', show),
        ]),
      });
      expect([played, shown], stderr).to.deep.equal(['renamed', 'renamed']);
    });

    for (const [source, settings] of [
      ['inventory/inventory.yaml', '[defaults]\nrun_vars_plugins = start'],
      ['inventory/hosts.ini', '[vars_host_group_vars]\nstage = inventory'],
    ] as const)
      it(`${settings.replace(/.*\n/, '')} hides the folders of the playbook`, async () => {
        const { played, shown } = await ask(ansible, source, {
          'ansible.cfg': settings,
          [source]: source.endsWith('.ini') ? 'web1' : typed,
          'inventory/group_vars/all.yml': 'seen: inventory',
          'group_vars/all.yml': 'seen: playbook',
          'host_vars/web1.yml': 'seen: playbook',
          'site.yml': JSON.stringify([play('all', show)]),
        });
        expect([played, shown]).to.deep.equal(['inventory', 'inventory']);
      });

    it('playbook_vars_root is named in a warning', async () => {
      const { played, stderr } = await ask(ansible, 'inventory.yaml', {
        'ansible.cfg': '[defaults]\nplaybook_vars_root = bottom\n',
        'inventory.yaml': typed,
        'group_vars/all.yml': 'seen: playbook',
        'roles/app/group_vars/all.yml': 'seen: role',
        'roles/app/tasks/main.yml': JSON.stringify([show]),
        'site.yml': JSON.stringify([play('all', { import_role: { name: 'app' } })]),
      });
      expect(played).to.equal('role');
      expect(stderr).to.include('playbook_vars_root = bottom');
    });
  });
