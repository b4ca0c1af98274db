/** `lint` of playbooks, roles and collections, and which playbooks of a repository belong to a project. */
import { expect } from 'chai';
import { runCommandLine } from '../support/command-line.js';
import { memorySystem } from '../support/memory-system.js';

type Files = Readonly<Record<string, string | { linkTo: string }>>;

const broken = '- debug: {msg: "{{ a( }}"}\n';
const inventory = 'plugin: inventory-script\nhosts: [{name: web1}]\n';

async function run(files: Files, line: string, cwd = '/p') {
  const entries = Object.entries({ '.git/HEAD': '', ...files }).map(
    ([path, entry]) => [`/p/${path}`, entry] as const,
  );
  return await runCommandLine(memorySystem(Object.fromEntries(entries), { cwd }), line.split(' '));
}

const project = {
  'inventory.yaml': inventory,
  'site.yml': `- hosts: all\n  roles: [app]\n  tasks:\n  ${broken}`,
  'roles/app/tasks/main.yml': broken,
  'roles/app/tasks/extra.yml': broken,
  'roles/idle/tasks/main.yml': broken,
  'docs/a.md': '',
};
const { 'inventory.yaml': _, ...withoutInventory } = project;
const several = {
  ...withoutInventory,
  'a/inventory.yaml': inventory,
  'b/inventory.yaml': inventory,
};
const role = { 'tasks/main.yml': broken, 'tests/inventory': 'localhost\n' };
const collection = { 'galaxy.yml': 'namespace: a\nname: b\n', 'roles/app/tasks/main.yml': broken };
const [deep, ofNeighbour] = ['roles/app/tasks/sub/a.yml', 'sub/roles/a/tasks/main.yml'];
const neighbour = {
  'sub/ansible.cfg': '',
  'sub/site.yml': '- {hosts: all, roles: [a]}\n',
  [ofNeighbour]: broken,
};
const inApp = ['roles/app/tasks/extra.yml', 'roles/app/tasks/main.yml'];

describe('lint with the path of a playbook or role', () => {
  for (const [title, files, line, expected] of [
    ['a playbook', project, 'site.yml', ['site.yml']],
    ['a role, with a file that nothing includes', project, 'roles/app', inApp],
    ['a role that no play uses', project, 'roles/idle', ['roles/idle/tasks/main.yml']],
    ['one file of a role', project, 'roles/app/tasks/main.yml', ['roles/app/tasks/main.yml']],
    ['all roles', project, 'roles', [...inApp, 'roles/idle/tasks/main.yml']],
    ['a playbook of several environments', several, 'site.yml', ['site.yml']],
    ['a playbook and its inventory', several, 'a site.yml', ['site.yml']],
    ['a playbook without an inventory', withoutInventory, 'site.yml', ['site.yml']],
    ['a file below tasks/', { ...project, [deep]: broken }, deep, [deep]],
    ['a role of another project', { ...project, ...neighbour }, 'sub/roles/a', [ofNeighbour]],
    ['the repository of a role', role, '.', ['tasks/main.yml']],
    ['the same with -r', role, '-r', ['tasks/main.yml']],
    ['the same in the hook', role, '--changed tasks/main.yml', ['tasks/main.yml']],
    ['a collection', collection, '--changed galaxy.yml', ['roles/app/tasks/main.yml']],
  ] as const)
    it(`shows the findings in ${title}`, async () => {
      const { exitCode, stderr } = await run(files, `lint ${line}`);
      const named = Array.from(
        stderr.matchAll(/([\w/.]+):\d+:\d+: (?:error|also here)/g),
        ([, file]) => file,
      );
      expect(named).to.have.members([...expected]);
      expect(exitCode).to.equal(1);
    });

  it('passes --strict if the findings are in other files', async () => {
    const files = { ...project, 'other.yml': '- hosts: all\n' };
    const { exitCode, stdout } = await run(files, 'lint other.yml --strict');
    expect({ exitCode, stdout }).to.deep.equal({ exitCode: 0, stdout: 'other.yml: no findings\n' });
  });

  it('fails if the inventory keeps the rules from running', async () => {
    const files = { ...project, 'inventory.yaml': `${inventory}nonsense: 1\n` };
    const { exitCode, stdout } = await run(files, 'lint site.yml');
    expect(exitCode).to.equal(1);
    expect(stdout).to.include('site.yml: not checked whole');
  });

  for (const [title, files, line] of [
    ['it cannot be parsed', { ...project, 'site.yml': '- hosts: all\n  tasks: [\n' }, 'site.yml'],
    ['a file of the role cannot be parsed', { 'defaults/main.yml': 'a: [\n' }, '.'],
    [
      'the settings name a missing inventory',
      { ...withoutInventory, 'ansible.cfg': '[defaults]\ninventory = typo.ini\n' },
      'site.yml',
    ],
    ['the inventory is ambiguous', { ...project, 'inventory.yml': inventory }, 'site.yml'],
    ['it would have to guess which sources to run', several, 'site.yml --run-sources'],
  ] as const)
    it(`fails if ${title}`, async () => {
      expect((await run(files, `lint ${line}`)).exitCode).to.equal(1);
    });

  it('takes an inventory in vars/ for an inventory', async () => {
    const files = { 'tasks/main.yml': '- ping:\n', 'vars/inventory.yaml': inventory };
    expect((await run(files, 'lint --fix vars/inventory.yaml')).exitCode).to.equal(0);
  });

  for (const line of ['docs', 'docs/a.md', 'gone.yml', '-r docs', 'site.yml docs'])
    it(`fails for ${line}, which has nothing of Ansible`, async () => {
      expect((await run(project, `lint ${line}`)).exitCode).to.equal(1);
    });
});

describe('a playbook outside the folder of ansible.cfg', () => {
  const writes = '- {hosts: all, tasks: [copy: {content: a, dest: /etc/theirs}]}\n';
  const shop = {
    'shop/ansible.cfg': '[defaults]\ninventory = inventory.yaml\n',
    'shop/inventory.yaml': inventory,
    'shop/site.yml': '- {hosts: all, tasks: [copy: {content: a, dest: /etc/ours}]}\n',
  };
  const other = { 'builders/hosts': '[b]\nb1\n', 'builders/plays/build.yml': writes };
  for (const [title, files, counts] of [
    ['beside an inventory of its own', other, false],
    ['without an inventory', { 'builders/build.yml': writes }, true],
    ['beside other settings', { 'app/tox.ini': '[tox]\na = b\n', 'app/a.yml': writes }, true],
    ['in a shared playbooks/', { 'playbooks/hosts': '[b]\n', 'playbooks/a.yml': writes }, true],
    ['in a folder that a file names', { ...other, 'shop/Makefile': 'x ../builders/plays' }, true],
    ['in a folder that a link leads to', { ...other, 'shop/b': { linkTo: '../builders' } }, true],
  ] as const)
    it(`${counts ? 'counts' : 'is of another project'} ${title}`, async () => {
      const { stdout } = await run({ ...shop, ...files }, 'render web1', '/p/shop');
      expect(stdout).to.include('/etc/ours');
      expect(stdout.includes('/etc/theirs')).to.equal(counts);
    });
});

describe('a role with a hook in each of its files', () => {
  it('has each of its tasks once, and the hooks as unknown', async () => {
    const hook = '- {include_tasks: "{{ found.item }}"}\n';
    const names = ['a', 'b', 'c'];
    const files = {
      'inventory.yaml': inventory,
      'site.yml': '- {hosts: all, tasks: [{ping: , register: found}, import_role: {name: app}]}\n',
      'roles/app/tasks/main.yml': names.map((name) => `- import_tasks: ${name}.yml\n`).join(''),
      ...Object.fromEntries(
        names.map((name) => [`roles/app/tasks/${name}.yml`, `${hook}- command: step-${name}\n`]),
      ),
    };
    const { stdout, stderr } = await run(files, 'tasks web1');
    expect(stdout.match(/step-\w/g)).to.deep.equal(['step-a', 'step-b', 'step-c']);
    expect(stdout + stderr).to.include('found.item');
  });
});
