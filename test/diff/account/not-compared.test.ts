/** `diff` compares every changed file that a play or the inventory reaches, or lists it. */
import { expect } from 'chai';
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { runCommandLine } from '../../support/command-line.js';
import { describeBothWays, diffFolders } from '../../support/diff/diff-edits.js';
import { testRepository, type Files } from '../../support/repository.js';
import {
  defineOpenNames,
  defineRows,
  describeFiles,
  inventory,
  project,
} from './not-compared-rows.js';

describe('the files that diff does not compare, in two folders', () => {
  defineRows((edit, flags) => diffFolders(project, edit, flags));
  defineOpenNames(diffFolders);
});

describe('a removed variables file whose values decided nothing', () => {
  const ofRole = 'roles/a/vars/f.yml';
  const importRole = (name: string): string =>
    `tasks: [include_role: {name: a, vars_from: "${name}"}]`;
  for (const [keys, file, isListed, newKeys = keys] of [
    ['vars_files: [vars/f.yml]', 'vars/f.yml', true],
    ['vars_files: ["vars/{{ own }}.yml"]', 'vars/f.yml', true],
    ['vars_files: [[vars/absent.yml, vars/f.yml]]', 'vars/f.yml', true],
    ['vars_files: [[vars/f.yml, vars/g.yml]]', 'vars/f.yml', false],
    ['vars_files: [vars/f.yml, vars/g.yml]', 'vars/f.yml', false, 'vars_files: [vars/g.yml]'],
    ['tasks: [include_vars: f.yml]', 'vars/f.yml', true],
    ['tasks: [{include_vars: "{{ item }}", loop: [f.yml, g.yml]}]', 'vars/f.yml', true],
    [
      'tasks: [{include_vars: "{{ item }}", with_first_found: [f.yml, g.yml]}]',
      'vars/f.yml',
      false,
    ],
    ['tasks: [include_vars: {dir: vars}]', 'vars/f.yml', false],
    [importRole('f'), ofRole, true],
    [importRole('{{ own }}'), ofRole, true],
    ['roles: [a]', 'roles/a/vars/main.yml', false],
  ] as const)
    it(`is ${isListed ? '' : 'not '}listed after \`${keys}\` became \`${newKeys}\``, async () => {
      const write = (own: string): string =>
        `- {hosts: web, vars: {own: f}, pre_tasks: [set_fact: {x: 2}], ${own}, post_tasks: [debug: {var: x}]}\n`;
      const paths = ['vars/f.yml', 'vars/g.yml', ofRole, 'roles/a/vars/main.yml'];
      const files = {
        ...Object.fromEntries(paths.map((path) => [path, 'x: 1\n'])),
        'inventory.yaml': inventory,
        'site.yml': write(keys),
      };
      const edit = { [file]: undefined, 'site.yml': write(newKeys) };
      const { stdout } = await diffFolders(files, edit, ['--all-playbooks']);
      const line =
        'f.yml (removed, but a play may still need it)  cannot tell what this changes on web1';
      if (isListed) expect(stdout).to.include(line);
      else
        expect(stdout)
          .to.match(/no differences|^\? site\.yml/m)
          .and.not.include(`? ${file}`);
    });
});

describeBothWays('the files that diff does not compare', (diff) => {
  it('have the roles that only settings outside the project lead to', async () => {
    const files = {
      'inventory.yaml': inventory,
      'plays/groups/web.yml': '- {hosts: web, roles: [web/app]}\n',
      'roles/web/app/meta/main.yml': 'dependencies:\n  - base\n',
    };
    const edit = { 'roles/base/library/a.py': '', 'roles/unused/library/a.py': '' };
    const { stdout } = await diff(files, edit, ['--json']);
    expect(describeFiles(stdout)).to.equal('roles/base/library/a.py: web1');
  });

  it('have the files of playbooks that --playbook does not name', async () => {
    const files = { ...project, 'ops/db.yml': '- {hosts: db}\n' };
    const edit = {
      'roles/tool/defaults/main.yml': 'port: 81\n',
      'ops/group_vars/db.yml': 'a: 1\n',
    };
    const run = await diff(files, edit, ['--json', '--playbook', 'site.yml']);
    expect(describeFiles(run.stdout)).to.equal(
      'ops/group_vars/db.yml: db1\nroles/tool/defaults/main.yml: localhost',
    );
  });

  it('have those beside a playbook that only a role that is not installed can read', async () => {
    const files = {
      'inventory.yaml': inventory,
      'site.yml':
        '- {hosts: web, roles: [acme.nginx]}\n- {hosts: db, tasks: [template: src=db.j2 dest=/a]}\n',
    };
    const edit = {
      'templates/nginx/shop.j2': '',
      'files/a': '',
      'templates/db.j2': '',
      'docs/a': '',
    };
    const { stdout } = await diff(files, edit, ['--json']);
    expect(describeFiles(stdout)).to.equal('files/a: web1\ntemplates/nginx/shop.j2: web1');
    expect(stdout).to.include('"source": "templates/db.j2"');
  });

  it('take few lines, however many they are', async () => {
    const names = Array.from({ length: 60 }, (_, index) => `r${index}`);
    const roles = (text: string): Files =>
      Object.fromEntries(
        names.flatMap((name) => ['a', 'b'].map((file) => [`roles/${name}/library/${file}`, text])),
      );
    const playbook = `- {hosts: web, roles: [${names.join()}]}\n`;
    const files = { ...project, 'site.yml': playbook, ...roles('') };
    const edit = roles('new');
    const lines = (await diff(files, edit, [])).stdout.trimEnd().split('\n');
    expect(lines).to.have.length.below(50);
    expect(lines).to.include('  … and 20 more entries; -v lists all');
  });
});

describe('the files that diff does not compare, in two copies', () => {
  const files: Files = {
    'inventory.yaml': inventory,
    'site.yml': '- {hosts: web, roles: [app], tasks: [copy: {src: .env, dest: /a}]}\n',
    'unrelated.yml': '- {hosts: nobody}\n',
    'roles/app': { linkTo: '../versions/one' },
    'roles/same': { linkTo: '../versions/one' },
    'versions/one/tasks/main.yml': '- ping:\n',
    'versions/two/tasks/main.yml': '- setup:\n',
  };
  const list = async (edit: Files): Promise<string> =>
    describeFiles(
      (await diffFolders(files, edit, ['--json', '--playbook', 'unrelated.yml'])).stdout,
    );

  it('include hidden ones, but not those of other tools', async () => {
    const listed = ['.env', 'versions/one/files/.ssh/.keys', 'versions/one/files/node_modules/a'];
    const others = ['versions/one/library/.cache/a', 'versions/one/files/.git/HEAD', '.other'];
    const edit = Object.fromEntries([...listed, ...others].map((path) => [path, '']));
    expect(await list(edit)).to.equal(listed.map((path) => `${path}: web1`).join('\n'));
  });

  it('include a link that leads to another folder', async () => {
    expect(await list({ 'roles/app': { linkTo: '../versions/two' } })).to.equal('roles/app: web1');
  });
});

describe('the files that diff does not compare, with Git', () => {
  it('include the target of a link in a role', async () => {
    const { commit, system } = testRepository({
      ...project,
      'roles/app/files/key': { linkTo: '../../../shared/key' },
      'shared/key': 'old',
    });
    commit({ 'shared/key': 'new' });
    const { stdout } = await runCommandLine(system(), ['diff', 'HEAD~1', 'HEAD', '--json']);
    expect(describeFiles(stdout)).to.equal('shared/key: web1');
  });

  it('have a template whose mode has changed, and both names of a renamed one', async () => {
    const { root, commit, system } = testRepository(project);
    chmodSync(join(root, 'templates/motd.j2'), 0o755);
    commit({ 'roles/app/templates/app.yml': undefined, 'roles/app/templates/b.yml': 'a: 1\n' });
    const { stdout } = await runCommandLine(system(), ['diff', 'HEAD~1', 'HEAD']);
    expect(stdout)
      .to.match(/^\? templates\/motd\.j2 .*: it becomes executable$/m)
      .and.include('Also changed: roles/app/templates/app.yml and roles/app/templates/b.yml');
  });

  it('are found in two folders', async () => {
    const copy = (folder: string): Files =>
      Object.fromEntries(
        Object.entries(project).map(([path, text]) => [`${folder}/${path}`, text]),
      );
    const { system } = testRepository({ ...copy('a'), ...copy('b'), 'b/tasks/more.yml': '[]\n' });
    const { stdout } = await runCommandLine(system(), [
      'diff',
      'a',
      'b',
      '--json',
      '--playbook',
      'b/unrelated.yml',
    ]);
    expect(describeFiles(stdout)).to.equal('b/tasks/more.yml: web1');
  });

  for (const [line, action, others] of [
    ['a b', 'added', {}],
    ['b a', 'removed', {}],
    ['a b --all-playbooks', 'added', {}],
    ['a/inventory.yaml b/inventory.yaml --playbook b/site.yml', 'added', {}],
    ['-r a b', 'added', {}],
    ['a b --all-playbooks', 'added', { 'outer.yml': '- hosts: db\n' }],
  ] as const)
    it(`include the playbooks that only one folder has, in \`diff ${line}\` ${Object.keys(others).join()}`, async () => {
      const files = { 'a/inventory.yaml': inventory, 'b/inventory.yaml': inventory };
      const { system } = testRepository({ ...files, ...others, 'b/site.yml': '- hosts: web\n' });
      const { exitCode, stdout } = await runCommandLine(system(), ['diff', ...line.split(' ')]);
      expect(exitCode).to.equal(1);
      expect(stdout).to.include(`b/site.yml (${action})  cannot tell what this changes on web1`);
      expect(stdout).not.to.match(/no differences|outer/);
    });

  it('are in the comment for several inventories, and give the exit code 1', async () => {
    const { commit, system } = testRepository({ ...project, 'lab/inventory.yaml': 'hosts: 1\n' });
    commit({ 'roles/app/library/own.py': '' });
    const run = (format: string) =>
      runCommandLine(system(), ['diff', '-r', 'HEAD~1', 'HEAD', format]);
    const { exitCode, stdout } = await run('--markdown');
    expect(exitCode).to.equal(1);
    expect(stdout).to.include(
      'roles/app/library/own.py (added)  cannot tell what this changes on web1',
    );
    expect(stdout).not.to.include('no differences');
    expect(JSON.parse((await run('--json')).stdout)).to.deep.include({
      equal: false,
      not_compared: [
        { file: 'roles/app/library/own.py', action: 'added', kind: 'content', role: 'roles/app' },
      ],
    });
  });
});
