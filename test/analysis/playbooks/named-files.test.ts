/** The files and roles that the names in a project lead to, and the limits of that search. */
import { resolve } from 'node:path';
import { expect } from 'chai';
import { findDefinitions } from '../../../src/analysis/search/definitions.js';
import { findDirectUse } from '../../../src/analysis/file-users/loaded-places.js';
import { openFiles } from '../../../src/ansible/files/files.js';
import { textOf } from '../../../src/analysis/playbooks/fields.js';
import { listNamesInYaml } from '../../../src/analysis/file-users/file-names.js';
import {
  listIncludeTasks,
  listLoadedFiles,
  listNamedFiles,
} from '../../../src/analysis/playbooks/loaded-files.js';
import {
  expandPattern,
  locate,
  locateResolved,
} from '../../../src/analysis/playbooks/locate-files.js';
import { lineOf, type Project } from '../../../src/analysis/playbooks/model.js';
import { wildcard } from '../../../src/analysis/jinja/name-pattern.js';
import { maxEntries, openProjectFiles } from '../../../src/analysis/playbooks/project-files.js';
import { walkOutsideRoles, walkProject } from '../../../src/analysis/playbooks/project-walk.js';
import { openProject } from '../../../src/analysis/playbooks/project.js';
import { readsInTemplatesAndVars } from '../../../src/analysis/playbooks/reads.js';
import { contentsOf } from '../../../src/analysis/playbooks/scopes.js';
import { listOwnFiles } from '../../../src/analysis/playbooks/service-code.js';
import { readTasks } from '../../../src/analysis/playbooks/tasks.js';
import { ok } from '../../../src/base/data/result.js';
import { asSensitive, isSensitive } from '../../../src/base/secrecy/secrecy.js';
import { nodeAt } from '../../../src/formats/yaml/look-up.js';
import { memorySystem } from '../../support/memory-system.js';
import { play } from '../../support/analysis/name-projects.js';
import type { Entries } from '../../support/analysis/small-projects.js';
import { rootOf } from '../../support/formats/syntax.js';

function open(entries: Entries, root = '/p', inventories = ['hosts']): Project {
  const all = Object.entries(entries).map(([path, entry]) => [resolve(root, path), entry] as const);
  const files = openFiles(memorySystem(Object.fromEntries(all), { cwd: root }));
  return openProject(files, { inventories: inventories.map((path) => resolve(root, path)), root });
}

const listScopes = (project: Project) =>
  project.plays.flatMap((own) => contentsOf(project, own).scopes);
const listRoles = (project: Project) =>
  listScopes(project).flatMap(({ use }) => use?.role.name ?? []);
const listIncludes = (project: Project) =>
  listScopes(project).flatMap((scope) => listIncludeTasks(project, scope));
const listGaps = (project: Project) =>
  project.plays
    .flatMap((own) => contentsOf(project, own).gaps)
    .map(({ kind, name }) => `${kind} ${name}`);

describe('the name of a file', () => {
  it('does not get the folder that it starts with again', () => {
    const project = open({
      ...play('tasks: [include_tasks: tasks/a.yml]'),
      'tasks/a.yml': '[]',
      'tasks/tasks/a.yml': '[]',
    });
    expect(listScopes(project)[0]?.taskFiles).to.deep.equal(['/p/tasks/a.yml']);
  });

  it('is left to a run if it is the item of a loop', () => {
    const project = open(play('tasks: [{include_tasks: "{{ item }}", loop: [a.yml]}]'));
    expect(listGaps(project)).to.deep.equal(['templated {{ item }}']);
  });

  for (const root of ['/p', '/home/tasks/p'])
    it(`fits a list of variables, but no file of tasks, in a project at ${root}`, () => {
      const project = open(
        {
          ...play('tasks: [include_vars: "{{ folder }}/linux.yml", import_tasks: tasks/linux.yml]'),
          'settings/linux.yml': '- a: 1',
          'tasks/linux.yml': '- ping:',
        },
        root,
      );
      const paths = listIncludes(project).flatMap(
        ({ place }) => locate(place, 'vars', '{{ folder }}/linux.yml').paths,
      );
      expect([...new Set(paths)]).to.deep.equal([`${root}/settings/linux.yml`]);
    });

  it('is certain in a lookup if it is written out', () => {
    const project = open({
      ...play(
        `vars: {a: "{{ lookup('file', 'group_vars/a.yml') }}", b: "{{ lookup('file', 'group_vars/' ~ b) }}"}`,
      ),
      'group_vars/a.yml': '',
    });
    expect(listLoadedFiles(project).map(({ isTemplated }) => isTemplated)).to.deep.equal([
      false,
      true,
    ]);
  });

  it('may be any word of a line that is too long to be taken apart', () => {
    const listPaths = (length: number) =>
      listNamesInYaml({
        path: '',
        name: '',
        text: '- name: copy keys/a.pub '.padEnd(length, '#'),
      }).map(({ path }) => path);
    expect(listPaths(500)).to.not.include('keys/a.pub');
    expect(listPaths(501)).to.include('keys/a.pub');
  });

  it('loses only the quotes at both of its ends, and stays secret', () => {
    const root = rootOf(`- include_vars: file="a b" dir=a"b" name="a"b`);
    const listArguments = (own: typeof root) =>
      readTasks(own).flatMap(({ args }) =>
        ['file', 'dir', 'name'].flatMap((key) => nodeAt(args, key) ?? []),
      );
    expect(listArguments(root).map(textOf)).to.deep.equal(['a b', 'a"b"', '"a"b']);
    expect(listArguments(root).map(isSensitive)).to.deep.equal([false, false, false]);
    expect(listArguments(asSensitive(root)).map(isSensitive)).to.deep.equal([true, true, true]);
  });
});

describe('what lies outside the project', () => {
  const openOutside = () =>
    open({
      ...play(`vars_files: [/etc/a.yml], tasks: [include_vars: /etc/a.yml, copy: {src: /etc/a.yml}, copy: {src: own},
  include_role: {name: "web_{{ kind }}"}]`),
      '/etc/a.yml': 'x: 1',
      'files/own': '',
      'roles/web_own/tasks/main.yml': '[]',
      'roles/web_linked': { linkTo: '/etc/role' },
      '/etc/role/tasks/main.yml': '[]',
    });

  it('is not among the files that a task loads or copies', () => {
    const project = openOutside();
    const name = { text: '/etc/a.yml', reach: 'known' } as const;
    expect(
      listIncludes(project).map(({ place }) => locateResolved(place, 'vars', name)),
    ).to.deep.equal([{ paths: [], isKnown: true, isOutside: true }]);
    expect(
      listScopes(project)
        .slice(0, 1)
        .flatMap((scope) => listOwnFiles(project, scope)),
    ).to.deep.equal(['/p/files/own']);
  });

  it('is no candidate for the name of a role', () => {
    expect(listRoles(openOutside())).to.deep.equal(['web_own']);
  });

  it('is reported where it is named', () => {
    const { gaps } = findDefinitions(openOutside(), 'x');
    expect(
      gaps
        .filter(({ name }) => name.endsWith('a.yml'))
        .map(({ kind, span }) => `${kind} ${lineOf(span)}`),
    ).to.deep.equal(['outside site.yml:1']);
  });
});

describe('a dependency', () => {
  const needsBase = {
    'roles/app/meta/main.yml': 'dependencies: [base]',
    'roles/base/tasks/main.yml': '[]',
  };
  const countUses = (fields: string): number =>
    listRoles(open({ ...play(fields), ...needsBase })).filter((name) => name === 'base').length;

  it('is followed for each file of defaults that its role gets', () => {
    const calls = ['a', 'b'].map((name) => `include_role: {name: app, defaults_from: ${name}}`);
    expect(countUses(`tasks: [${calls.join(', ')}]`)).to.equal(2);
  });

  it('is followed for eight sets of parameters at most', () => {
    const entries = Array.from({ length: 10 }, (_, index) => `{role: app, x: ${index}}`);
    expect(countUses(`roles: [${entries.join()}]`)).to.equal(8);
  });
});

describe('the files of a project', () => {
  const listKinds = (project: Project, name?: string, inventory = '') =>
    findDefinitions(project, name, [
      { path: '/p/inventory.yaml', name: 'inventory.yaml', text: inventory },
    ]).definitions.map((own) => `${own.name} ${own.kind} ${own.owner ?? ''}`.trim());

  it('belong to no role around the project', () => {
    expect(listKinds(open({ 'a.yml': 'x: 1' }, '/srv/roles/app/files'), 'x')).to.deep.equal([
      'x file',
    ]);
  });

  it('set nothing in another folder of a linked role', () => {
    const project = open({
      ...play('tasks: []'),
      'roles/app': { linkTo: '/p/.vendor/app' },
      '.vendor/app/defaults/main.yml': 'x: 1',
      '.vendor/app/docs/a.yml': 'x: 2',
    });
    expect(listKinds(project, 'x')).to.deep.equal(['x role_defaults app']);
  });

  it('give all their variables, and a role only those of its entry in a service', () => {
    const inventory = `hosts: [{name: h, role: db, vars: {a: 1}}]
services: {web: {roles: [{role: app, vars: {b: 1}}]}}`;
    expect(listKinds(open({}), undefined, inventory)).to.deep.equal([
      'a inventory',
      'b role_entry_vars app',
    ]);
  });

  it('include the variables beside each source of the inventory', () => {
    const project = open({ 'a/hosts': '', 'b/hosts': '', 'b/group_vars/web.yml': '' }, '/p', [
      'a/hosts',
      'b/hosts',
    ]);
    expect(findDirectUse(project, '/p/b/group_vars/web.yml')?.users).to.deep.equal([
      { kind: 'group_vars', owner: 'web' },
    ]);
  });

  it('are searched for reads one at a time on request', () => {
    const project = open({
      ...play('roles: [app]'),
      'roles/app/templates/a.j2': '{{ x }}',
      'roles/app/templates/b.j2': '{{ x }}',
    });
    const only = project.files.readIf('/p/roles/app/templates/b.j2', () => true);
    expect(
      listScopes(project)
        .flatMap((scope) => readsInTemplatesAndVars(project, scope, 'x', only))
        .map(lineOf),
    ).to.deep.equal(['roles/app/templates/b.j2:1']);
  });

  it('are outlined without roles and collections', () => {
    const names = ['ansible_collections', 'old_roles', 'roles', 'roles_old'];
    const { files } = open(Object.fromEntries(names.map((name) => [`${name}/ansible.cfg`, ''])));
    expect(walkOutsideRoles(files.all, '/p').files).to.deep.equal([
      '/p/old_roles/ansible.cfg',
      '/p/roles_old/ansible.cfg',
    ]);
  });
});

describe('a huge folder', () => {
  const openFolders = (length: number) => {
    const names = Array.from({ length }, (_, index) => String(index));
    const system = memorySystem(
      { '/p/files': { folder: true }, '/p/roles': { folder: true } },
      { cwd: '/p' },
    );
    return openFiles({
      ...system,
      realPath: (path) => path,
      listFolder: (path) => (/^\/p\/\w+$/.test(path) ? names : system.listFolder(path)),
      kindOf: (path) => (/\d$/.test(path) ? 'file' : system.kindOf(path)),
    });
  };

  it('counts with the others towards the limit of a walk', () => {
    expect(walkProject(openFolders(maxEntries / 2), '/p').isComplete).to.equal(false);
  });

  it('is listed up to a limit, and gives a thousand candidates for a name', () => {
    const files = openProjectFiles(openFolders(maxEntries + 10), ['/p']);
    expect(files.listFiles('/p/files').length).to.equal(maxEntries);
    expect(
      expandPattern(openProjectFiles(openFolders(1001), ['/p']), '/p/files', wildcard).paths.length,
    ).to.equal(1000);
  });
});

describe('what is kept about the files of a project', () => {
  it('does not outlast the decryption of a file of tasks', async () => {
    const project = open({
      ...play('tasks: [{import_tasks: more.yml}]'),
      'more.yml': '$ANSIBLE_VAULT;1.1;AES256\n3030\n',
      'a.yml': 'port: 80\n',
    });
    const listNames = () => listNamedFiles(project).map(({ text }) => text);
    expect(listNames()).to.deep.equal([]);
    const decrypt = () => Promise.resolve(ok({ plaintext: '- include_vars: a.yml\n' }));
    await project.files.decrypt(() => ({ isConfigured: true, decrypt }));
    expect(listNames()).to.deep.equal(['a.yml']);
  });

  it('is not shared by settings with another folder of roles', () => {
    const { all } = open({
      'one.cfg': '[defaults]\n',
      'two.cfg': '[defaults]\nroles_path = parts\n',
      'parts/web/tasks/main.yml': '[]\n',
    }).files;
    const hasPart = (config: string): boolean =>
      walkProject(all.withConfig(config), '/p', () => false).files.includes(
        '/p/parts/web/tasks/main.yml',
      );
    expect(['/p/one.cfg', '/p/two.cfg'].map(hasPart)).to.deep.equal([true, false]);
  });
});
