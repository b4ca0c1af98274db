/** Environments that share a folder of playbooks, or their hosts. */
import { expect } from 'chai';
import { importServers } from '../../support/import.js';
import { testRepository, type Files } from '../../support/repository.js';
import { below, reviewWith, setting } from '../../support/diff/review-project.js';

const [server] = await importServers(1);
const { runIn } = reviewWith(server);

const play = (command: string): string =>
  `- hosts: web\n  vars_files: [local.yml]\n  tasks:\n    - {name: Heat, command: ${command}}\n`;
const environment = (name: string): Files =>
  below(name, {
    'ansible.cfg': { linkTo: '../shared/ansible.cfg' },
    'site.yml': { linkTo: '../shared/site.yml' },
    group_vars: { linkTo: '../shared/group_vars' },
    'local.yml': 'cone: 6\n',
    hosts: `[web]\n${name}1\n`,
  });
const shared = below('shared', {
  ...setting('hosts'),
  'site.yml': play('fire'),
  'group_vars/web.yml': 'size: 1\n',
  'lone.yml': '- {hosts: web, tasks: [command: sweep]}\n',
});
const project = { ...shared, ...environment('north'), ...environment('south') };
const sharedEdit = { 'shared/site.yml': play('glaze') };
const loneEdit = { 'shared/lone.yml': '- {hosts: web, tasks: [command: mop]}\n' };

async function review(files: Files, edit: Files, flags = '') {
  const { root, commit } = testRepository(files);
  commit(edit);
  return await runIn(root, `main~1 main --tasks --fail-on warning ${flags}`);
}
const count = (text: string, part: string): number => text.split(part).length - 1;

describe('a folder whose ansible.cfg names an absent inventory', () => {
  const passing: Record<string, Files> = {
    'a linked playbook': sharedEdit,
    'linked variables': { 'shared/group_vars/web.yml': 'size: 2\n' },
    'the linked settings': below('shared', setting('hosts\nforks = 9')),
    'one environment': { 'north/local.yml': 'cone: 7\n' },
    'a note in the folder': { 'shared/README.md': 'About\n' },
  };
  for (const [title, edit] of Object.entries(passing))
    it(`is named once, and passes an edit of ${title}`, async () => {
      for (const flags of ['-v', '-r', '-v --without-hosts']) {
        const { exitCode, stdout } = await review(project, edit, flags);
        expect(exitCode, stdout).to.equal(0);
        expect(stdout).to.include('the folder `shared` is taken to be never run');
        expect(count(stdout, 'shared/hosts'), stdout).to.equal(1);
      }
    });

  const judged: Record<string, readonly [files: Files, edit: Files]> = {
    'only its playbooks reach the edit': [project, loneEdit],
    'the inventory is outside the repository': [
      { ...project, ...below('far', { ...setting('../../absent'), 'site.yml': play('fire') }) },
      sharedEdit,
    ],
    'no other environment is read': [{ ...shared, ...below('copy', shared) }, sharedEdit],
  };
  for (const [title, [files, edit]] of Object.entries(judged))
    it(`keeps exit code 2 if ${title}`, async () => {
      const { exitCode, stdout } = await review(files, edit);
      expect(exitCode, stdout).to.equal(2);
      expect(stdout).to.include('not known');
    });

  it('is compared for stand-ins, and passes, if Git ignores the inventory', async () => {
    const files = { ...project, '.gitignore': '/shared/hosts\n' };
    const { exitCode, stdout } = await review(files, sharedEdit);
    expect(exitCode, stdout).to.equal(0);
    expect(stdout).to.include('a host of web').and.include('shared/hosts is not in Git');
  });

  it('lets an edit of a linked playbook stand once, under the name that Git shows', async () => {
    const { stdout } = await review(project, sharedEdit);
    expect(count(stdout, 'fire → glaze'), stdout).to.equal(1);
    expect(stdout).to.include('Changes 2 hosts').and.include('shared/site.yml:4');
  });

  it('counts a new play of a linked playbook once', async () => {
    const { stdout } = await review(project, { 'shared/site.yml': play('fire') + play('cool') });
    expect(count(stdout, '\n+ '), stdout).to.equal(2);
    expect(stdout).not.to.match(/(?:north|south)\/site\.yml|\+ play /);
  });

  it('shows each edit once if only one of two is its own', async () => {
    const { exitCode, stdout } = await review(project, { ...sharedEdit, ...loneEdit });
    expect(exitCode).to.equal(2);
    for (const edit of ['fire → glaze', 'sweep → mop'])
      expect(count(stdout, edit), stdout).to.equal(1);
  });
});

describe('two inventories that share hosts', () => {
  const lists = (extra: string): Files => ({
    'inventories/all': `[web]\nweb1\nweb2\nweb3\n${extra}`,
    'inventories/active': `[web]\nweb1\nweb2\n${extra}`,
  });
  const files = {
    ...lists(''),
    'site.yml': play('fire'),
    'local.yml': 'cone: 6\n',
    'inventories/group_vars/web.yml': 'size: 1\n',
  };
  const rows: readonly (readonly [edit: Files, sentence: string])[] = [
    [{ 'site.yml': play('glaze') }, 'Changes 3 hosts'],
    [{ 'inventories/group_vars/web.yml': 'size: 2\n' }, '1 variable changes on 3 hosts'],
    [lists('web4\n'), '1 host is added'],
  ];
  for (const [edit, sentence] of rows)
    it(`count each once: ${sentence}`, async () => {
      const { stdout } = await review(files, edit);
      expect(stdout.split('\n')[0]).to.include(sentence);
    });
});

describe('an edited task that one environment skips', () => {
  it('is not said to be skipped by every host if another environment runs it', async () => {
    const site = (name: string): string =>
      `- hosts: web\n  tasks:\n    - {set_fact: {glaze: ${name}}, when: "'north1' in groups.web"}\n    - command: "fire {{ glaze | default('') }}"\n`;
    const files = { ...project, 'shared/site.yml': site('red') };
    const { stdout } = await review(files, { 'shared/site.yml': site('blue') });
    expect(stdout, stdout).to.include('fire red → fire blue').and.not.include('every host skips');
  });
});

describe('a new play at the place of an old one', () => {
  it('gets no stand-in in an environment without its hosts, if another has them', async () => {
    const local = '- {hosts: all, tasks: [command: sweep]}\n';
    const files = { ...project, 'shared/site.yml': local, 'south/hosts': '[db]\nsouth1\n' };
    const { stdout } = await review(files, { 'shared/site.yml': play('fire') + local });
    expect(stdout, stdout).to.include('+ Heat').and.not.include('a host of web');
  });
});
