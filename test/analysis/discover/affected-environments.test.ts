/** Which environments a changed file affects. */
import { expect } from 'chai';
import { describeEnvironment } from '../../../src/ansible/environments/environment.js';
import { findEnvironments } from '../../../src/ansible/environments/find-environments.js';
import { openFiles } from '../../../src/ansible/files/files.js';
import { affectedEnvironments } from '../../../src/analysis/discover/affected-environments.js';
import { memorySystem } from '../../support/memory-system.js';

const web = '[web]\nweb1\n';
const vars = 'port: 80\n';
const project = {
  '/p/ansible.cfg': '[defaults]\ninventory = inventories/prod\n',
  '/p/common/web.yml': vars,
  '/p/inventories/prod/hosts': web,
  '/p/inventories/prod/README.md': '',
  '/p/inventories/prod/group_vars/all.yml': vars,
  '/p/inventories/test/hosts': web,
  '/p/inventories/test/group_vars/web.yml': { linkTo: '/p/common/web.yml' },
  '/p/inventories/prod/host_vars': { linkTo: '../../absent/host_vars' },
  '/p/inventories/test/group_vars/db.yml': { linkTo: '../../../common/db.yml' },
  '/p/inventories/test/group_vars/loop.yml': { linkTo: 'loop.yml' },
  '/p/lab/ansible.cfg': '[defaults]\ninventory = fleet.yaml,old.ini\n',
  '/p/lab/fleet.yaml': 'plugin: inventory-script\nhosts: [{name: lab1}]\n',
  '/p/lab/old.ini': web,
  '/p/playbooks/site.yml': '- hosts: all\n  roles: [web]\n',
  '/p/playbooks/group_vars/all.yml': vars,
  '/p/playbooks/roles/web/defaults/main.yml': vars,
};
const [prod, test, lab] = [
  'inventories/prod',
  'inventories/test/hosts',
  'lab/fleet.yaml, lab/old.ini',
];
const all = (role: string) => ({ [prod]: role, [test]: role, [lab]: role });

const rows: readonly (readonly [string, string, Record<string, string>, string[]?])[] = [
  ['an unrelated file', 'README.md', {}],
  ['documentation in a source folder', 'inventories/prod/README.md', {}],
  ['a source', 'inventories/test/hosts', { [test]: 'inventory' }],
  ['a file of a source folder', 'inventories/prod/hosts', { [prod]: 'inventory' }],
  ['a removed file of a source folder', 'inventories/prod/more/db', { [prod]: 'inventory' }],
  ['a removed file beside a source that was found', 'inventories/test/db', { [test]: 'inventory' }],
  ['a static source beside a typed inventory', 'lab/old.ini', { [lab]: 'inventory' }],
  ['a variables file', 'inventories/prod/group_vars/all.yml', { [prod]: 'variables' }],
  ['a removed variables file', 'inventories/test/host_vars/web1.yml', { [test]: 'variables' }],
  ['the target of a linked variables file', 'common/web.yml', { [test]: 'variables' }],
  ['the removed target of a link', 'common/db.yml', { [test]: 'variables' }],
  ['a removed file in a linked folder', 'absent/host_vars/web1.yml', { [prod]: 'variables' }],
  ['a removed file to which no link leads', 'common/notes.txt', {}],
  ['variables beside a playbook', 'playbooks/group_vars/all.yml', all('variables')],
  ['the settings of one', 'lab/ansible.cfg', { [lab]: 'settings' }],
  ['the settings of the working directory', 'ansible.cfg', all('settings')],
  ['removed settings', 'inventories/test/ansible.cfg', { [test]: 'settings' }],
  ['a role', 'playbooks/roles/web/defaults/main.yml', {}],
  [
    'a role of a named playbook',
    'playbooks/roles/web/defaults/main.yml',
    all('play'),
    ['playbooks/site.yml'],
  ],
];

describe('the environments that are affected by', () => {
  for (const [title, changed, expected, playbooks = []] of rows)
    it(title, () => {
      const files = openFiles(memorySystem(project, { cwd: '/p' }));
      const environments = findEnvironments(files, '/p', files.walk(['/p']).files);
      const affected = affectedEnvironments(files, environments, [`/p/${changed}`], { playbooks });
      const roles = [...affected].map(([environment, causes]) => [
        describeEnvironment({ cwd: '/p' }, environment),
        causes.map(({ role }) => role).join(),
      ]);
      expect(Object.fromEntries(roles)).to.deep.equal(expected);
    });
});
