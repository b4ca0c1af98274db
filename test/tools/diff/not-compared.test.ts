/** `diff` compares every changed file that a play or the inventory reaches, or lists it. */
import { expect } from 'chai';
import { chmodSync } from 'node:fs';
import { join } from 'node:path';
import { runCommandLine } from '../../support/command-line.js';
import { describeBothWays, diffFolders, type DiffEdit } from '../../support/diff-edits.js';
import { testRepository, type Files } from '../../support/repository.js';

interface Report {
  readonly equal: boolean;
  readonly not_compared: readonly { readonly file: string; readonly host_set: number }[];
  readonly host_sets: readonly (readonly string[])[];
}

const inventory =
  'tags: {web: {}, db: {}}\nhosts: [{name: web1, tags: [web]}, {name: db1, tags: [db]}]\n';
const site = `- hosts: web
  vars: {size: 1}
  vars_files: [vars/app.yml]
  roles: [app]
  tasks:
    - include_tasks: tasks/more.yml
    - template: src=motd.j2 dest=/etc/motd
    - copy: {src: conf/, dest: /etc/app}
    - script: scripts/setup.sh --now
    - debug: {msg: "{{ lookup('file', 'keys/' ~ user ~ '.pub') }}"}
    - debug: {msg: See the README.md in docs}
    - copy: {src: "{{ item }}", dest: /etc}
      loop: [issue]
    - debug: {var: item}
      with_fileglob:
        - "certs/*.crt"
- {hosts: db, roles: [{role: base, level: 1}]}
- {hosts: nobody, roles: [idle]}
`;
const project = {
  'ansible.cfg': '[defaults]\nforks = 5\nfilter_plugins = extra/filters\n',
  'inventory.yaml': inventory,
  'group_vars/db.yml': `key: "{{ lookup('file', 'db.key') }}"\nbanner: banners/db.txt\n`,
  'site.yml': site,
  'local.yml': '- {hosts: localhost, roles: [tool]}\n',
  'vars/app.yml': 'size: 1\n',
  'tasks/more.yml': '- ping:\n',
  'templates/motd.j2': "{% include 'parts/head.j2' %}\n",
  'templates/parts/head.j2': "{% from 'macros.j2' import title %}\n",
  'roles/app/defaults/main.yml': 'port: 80\nhome: /srv\n',
  'roles/app/tasks/main.yml': '- ping:\n',
  'roles/app/templates/app.yml': 'a: 1\n',
  'roles/app/meta/main.yml': 'dependencies: [{role: base, level: 2}]\n',
  'roles/base/tasks/main.yml': '- ping:\n',
  'roles/idle/defaults/main.yml': 'port: 80\n',
  'roles/tool/defaults/main.yml': 'port: 80\n',
};

function describeFiles(stdout: string): string {
  const report = JSON.parse(stdout) as Report;
  return report.not_compared
    .map(({ file, host_set: set }) => `${file}: ${report.host_sets[set]?.join(' ') ?? ''}`)
    .join('\n');
}

describe('the files that diff does not compare', () => {
  const all = 'web1 db1';
  /** The hosts without a flag, and with `--all-playbooks` if they differ. `null` if it is not listed. */
  type Row = readonly [string, string | undefined, string | null, (string | null)?];
  const rows: readonly Row[] = [
    ['vars/app.yml', 'size: 2\n', 'web1', null],
    ['vars/app.yml', '# A comment.\nsize:   1\n', null],
    ['vars/unused.yml', 'size: 2\n', null],
    ['site.yml', site.replace('size: 1', 'size: 2'), all, null],
    ['site.yml', site.replace('level: 1', 'level: 3'), all, null],
    ['site.yml', site.replace('size: 1', 'size: 2').replace('--now', '--later'), all],
    ['site.yml', '- {hosts: web', all],
    ['site.yml', undefined, all],
    ['tasks/more.yml', '- setup:\n', 'web1'],
    ['roles/app/defaults/main.yml', 'port: 81\nhome: /srv\n', 'web1', null],
    ['roles/app/vars/other.yml', 'port: 81\n', 'web1'],
    ['roles/app/meta/main.yml', 'dependencies: [{role: base, level: 3}]\n', 'web1', null],
    ['roles/app/meta/main.yml', 'dependencies: []\n', 'web1'],
    ['roles/app/tasks/main.yml', undefined, 'web1'],
    ['roles/app/tasks/main.yml', '$ANSIBLE_VAULT;1.1;AES256\n00\n', 'web1'],
    ['roles/app/handlers/main.yml', '- ping:\n', 'web1'],
    ['roles/app/templates/app.yml', '# A comment.\na: 1\n', 'web1'],
    ['roles/app/files/logo.png', '\0', 'web1'],
    ['roles/app/library/probe.py', '', all],
    ['roles/app/README.md', '', null],
    ['roles/app/molecule/default/converge.yml', '- {hosts: all}\n', null],
    ['roles/base/tasks/main.yml', '- setup:\n', all],
    ['roles/idle/defaults/main.yml', 'port: 81\n', ''],
    ['roles/tool/defaults/main.yml', 'port: 81\n', 'localhost'],
    ['roles/unused/tasks/main.yml', '- ping:\n', null],
    ['templates/motd.j2', '', 'web1'],
    ['templates/macros.j2', '', 'web1'],
    ['templates/unused.j2', '', null],
    ['conf/deep/a.conf', '', 'web1'],
    ['scripts/setup.sh', '', 'web1'],
    ['scripts/release.sh', '', null],
    ['files/keys/anna.pub', '', 'web1'],
    ['files/issue', '', 'web1'],
    ['certs/a.crt', '', 'web1'],
    ['certs/notes.txt', '', null],
    ['files/db.key', '', 'db1'],
    ['banners/db.txt', '', 'db1'],
    ['filter_plugins/own.py', '', `${all} localhost`],
    ['extra/filters/own.py', '', `${all} localhost`],
    ['roles/requirements.yml', '- src: acme.web\n', `${all} localhost`],
    ['ansible.cfg', '[defaults]\nforks = 6\n', `${all} localhost`],
    ['ansible.cfg', `# A comment.\n${project['ansible.cfg']}`, null],
    ['README.md', '', null],
    ['docs/guide.md', '', null],
    ['.github/workflows/ci.yml', 'on: push\n', null],
    ['inventory.yaml', `${inventory}# A comment.\n`, null],
  ];
  const defineRows = (
    compare: (edit: Files, flags: readonly string[]) => ReturnType<DiffEdit>,
  ): void => {
    for (const [file, text, hosts, withPlays = hosts] of rows)
      it(`${hosts === null ? 'omit' : 'have'} ${file} as ${JSON.stringify(text?.slice(-30))}`, async () => {
        const plain = await compare({ [file]: text }, ['--json']);
        const whole = await compare({ [file]: text }, ['--json', '--all-playbooks']);
        expect(plain.exitCode).to.equal(0);
        expect([plain, whole].map(({ stdout }) => describeFiles(stdout))).to.deep.equal(
          [hosts, withPlays].map((own) => (own === null ? '' : `${file}: ${own}`)),
        );
      });
  };
  describe('in two folders', () => {
    defineRows((edit, flags) => diffFolders(project, edit, flags));
  });
  describe('with Git', () => {
    let repository: ReturnType<typeof testRepository>;
    before(() => void (repository = testRepository(project)));
    defineRows(async (edit, flags) => {
      repository.write(edit);
      const run = await runCommandLine(repository.system(), ['diff', ...flags]);
      for (const file of Object.keys(edit)) repository.write({ [file]: (project as Files)[file] });
      return run;
    });
  });
});

describeBothWays('the files that diff does not compare', (diff) => {
  const play = (task: string): string => `- {hosts: web, tasks: [${task}]}\n`;
  for (const [task, file] of [
    ['template: {src: "{{ name }}", dest: /a}', 'templates/any/a.j2'],
    ['copy: {src: "{{ base }}/httpd/a.conf", dest: /a}', 'shared/httpd/a.conf'],
    ['include_role: {name: "{{ name }}"}', 'roles/any/tasks/main.yml'],
    ['include_tasks: "{{ name }}"', 'tasks/any.yml'],
    ['include_vars: "{{ stage }}.yml"', 'production.yml'],
    [`debug: {msg: "{{ lookup('template', name) }}"}`, 'templates/a.j2'],
    [`debug: {msg: "{{ lookup('ini', 'port file=app.ini') }}"}`, 'app.ini'],
    [`debug: {msg: "{{ lookup('pipe', playbook_dir + '/bin/token') }}"}`, 'bin/token'],
    ['include_vars: /srv/ansible/vars/global.yml', 'vars/global.yml'],
    ['copy: {src: "my file.conf", dest: /a}', 'files/my file.conf'],
    ['copy: {src: Read me (old), dest: /a}', 'Read me (old)'],
    ['copy: src="conf/a b.conf" dest=/a', 'conf/a b.conf'],
    ['{copy: {src: "{{ item }}", dest: /a}, loop: [a b.conf]}', 'files/a b.conf'],
    ['{copy: {src: "{{ a }}/{{ b }}", dest: /a}, vars: {a: conf, b: app.ini}}', 'conf/app.ini'],
  ] as const)
    it(`have ${file}, which \`${task}\` could name`, async () => {
      const files = {
        'inventory.yaml': inventory,
        'site.yml': play(task),
      };
      const edit = { [file]: 'a: 1\n', 'README.md': '' };
      const { stdout } = await diff(files, edit, ['--json']);
      expect(describeFiles(stdout)).to.equal(`${file}: web1`);
    });

  const callers = {
    'group_vars/web.yml': 'file: more.yml\n',
    'more.yml': '- include_role: {name: app}\n',
    'roles/app/meta/main.yml': 'dependencies: [base]\n',
  };
  for (const [title, task, others, file, text = 'a: 1\n'] of [
    [
      'a role of a task file with an open name',
      'include_tasks: "{{ file }}"',
      callers,
      'roles/app/files/a',
    ],
    ['a dependency of such a role', 'include_tasks: "{{ file }}"', callers, 'roles/base/files/a'],
    [
      'such a role in a loop',
      '{include_tasks: "{{ item }}", loop: [a.yml, "{{ file }}"]}',
      { ...callers, 'a.yml': '[]\n' },
      'roles/app/files/a',
    ],
    [
      'what a template of any name includes',
      'template: {src: conf/app.ini, dest: /a}',
      { 'conf/app.ini': "{% include 'parts/db.ini' %}\n" },
      'conf/parts/db.ini',
    ],
    [
      'what a variables file of any name names',
      'include_vars: vars/app.vars',
      { 'vars/app.vars': 'banner: texts/banner.txt\n' },
      'texts/banner.txt',
    ],
    [
      'tasks in which a key has become a string',
      'import_tasks: a.yml',
      { 'a.yml': '- debug: {msg: {1: a}}\n' },
      'a.yml',
      '- debug: {msg: {"1": a}}\n',
    ],
  ] as const)
    it(`have ${title}`, async () => {
      const files = { 'inventory.yaml': inventory, 'site.yml': play(task), ...others };
      const { stdout } = await diff(files, { [file]: text, 'roles/idle/files/a': '' }, ['--json']);
      expect(describeFiles(stdout)).to.equal(`${file}: web1`);
    });

  it('omit a file of which only the name is written down, for a path of two variables', async () => {
    const files = {
      'inventory.yaml': inventory,
      'site.yml': play('{copy: {src: "{{ a }}/{{ b }}", dest: /a}, vars: {b: app.ini}}'),
    };
    const { stdout } = await diff(files, { 'docs/app.ini': '' }, ['--json']);
    expect(describeFiles(stdout)).to.equal('');
  });

  const ofCollection = 'collections/ansible_collections/acme/web/roles/app_small';
  for (const [name, value, role, keyword = ''] of [
    ['acme.web.app_{{ own }}', 'small', ofCollection],
    ['acme.web.app_{{ ansible_facts.size }}', '', ofCollection],
    ['app_{{ own }}', 'small', ofCollection, 'collections: [acme.web], '],
    ['{{ own }}_small', 'acme.web.app', ofCollection],
    ['{{ own }}', 'acme.web.app_small', ofCollection],
    ['{{ own }}.{{ own }}.{{ ansible_facts.size }}', 'acme', ofCollection],
    ['app_{{ own }}', 'small', 'app_small'],
    ['{{ own }}', 'app_small', 'app_small'],
    ['{{ own }}', 'apps/small', 'roles/apps/small'],
    ['{{ own }}', 'lib/small', 'lib/small'],
    ['{{ own }}_small', 'apps/app', 'roles/apps/app_small'],
    ['{{ playbook_dir }}/lib/app_{{ own }}', 'small', 'lib/app_small'],
  ] as const)
    it(`have ${role}, which \`${name}\` names with \`${value}\``, async () => {
      const files = {
        'inventory.yaml': inventory,
        'site.yml': `- {hosts: web, vars: {own: "${value}"}, ${keyword}tasks: [include_role: {name: "${name}"}]}\n`,
        'roles/app_big/tasks/main.yml': '- ping:\n',
        [`${role}/tasks/main.yml`]: '- ping:\n',
      };
      const edit = { [`${role}/tasks/main.yml`]: '- setup:\n', 'docs/templates/page.html': '' };
      const { stdout } = await diff(files, edit, ['--json', '--all-playbooks']);
      expect(describeFiles(stdout)).to.equal(`${role}/tasks/main.yml: web1`);
    });

  it('have the roles that only settings outside the project lead to', async () => {
    const files = {
      'inventory.yaml': inventory,
      'plays/groups/web.yml': '- {hosts: web, roles: [web/app]}\n',
      'roles/web/app/meta/main.yml': 'dependencies:\n  - base\n',
    };
    const edit = { 'roles/base/files/a': '', 'roles/unused/files/a': '' };
    const { stdout } = await diff(files, edit, ['--json']);
    expect(describeFiles(stdout)).to.equal('roles/base/files/a: web1');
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
    expect(describeFiles(stdout)).to.equal(
      'files/a: web1\ntemplates/db.j2: db1\ntemplates/nginx/shop.j2: web1',
    );
  });

  it('count localhost apart, and say if other plays were compared', async () => {
    const files = {
      ...project,
      'local.yml': '- {hosts: localhost, roles: [app]}\n',
    };
    const edit = {
      'roles/app/defaults/main.yml': 'port: 81\n',
      'roles/base/tasks/main.yml': '[]\n',
    };
    const { stdout } = await diff(files, edit, ['--all-playbooks']);
    expect(stdout)
      .to.include('defaults/main.yml (compared only for other plays)  reaches localhost\n')
      .and.include('roles/base/tasks/main.yml  reaches localhost and 2 hosts: web1, db1\n');
  });

  it('take few lines, however many they are', async () => {
    const names = Array.from({ length: 30 }, (_, index) => `r${index}`);
    const roles = (text: string): Files =>
      Object.fromEntries(
        names.flatMap((name) => ['a', 'b'].map((file) => [`roles/${name}/files/${file}`, text])),
      );
    const playbook = `- {hosts: web, roles: [${names.join()}]}\n`;
    const files = { ...project, 'site.yml': playbook, ...roles('') };
    const edit = roles('new');
    const lines = (await diff(files, edit, [])).stdout.trimEnd().split('\n');
    expect(lines).to.have.length(18);
    expect(lines.at(-1)).to.equal('  … and 36 more files; --json lists all');
  });
});

describe('the files that diff does not compare, in two copies', () => {
  const files: Files = {
    'inventory.yaml': inventory,
    'site.yml': '- {hosts: web, roles: [app], tasks: [copy: {src: .env, dest: /a}]}\n',
    'roles/app': { linkTo: '../versions/one' },
    'roles/same': { linkTo: '../versions/one' },
    'versions/one/tasks/main.yml': '- ping:\n',
    'versions/two/tasks/main.yml': '- setup:\n',
  };
  const list = async (edit: Files): Promise<string> =>
    describeFiles((await diffFolders(files, edit, ['--json'])).stdout);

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

  it('omit a file whose mode has changed, and have both names of a renamed one', async () => {
    const { root, commit, system } = testRepository(project);
    chmodSync(join(root, 'templates/motd.j2'), 0o755);
    commit({ 'roles/app/templates/app.yml': undefined, 'roles/app/templates/b.yml': 'a: 1\n' });
    const { stdout } = await runCommandLine(system(), ['diff', 'HEAD~1', 'HEAD']);
    expect(stdout.split('\n').slice(2)).to.deep.equal([
      '2 changed files not compared; the compared values are the same',
      '',
      'Not compared',
      '  roles/app/: templates/app.yml (removed), templates/b.yml (added)  reaches 1 host: web1',
      '',
    ]);
  });

  it('are found in two folders', async () => {
    const copy = (folder: string): Files =>
      Object.fromEntries(
        Object.entries(project).map(([path, text]) => [`${folder}/${path}`, text]),
      );
    const { system } = testRepository({ ...copy('a'), ...copy('b'), 'b/tasks/more.yml': '[]\n' });
    const { stdout } = await runCommandLine(system(), ['diff', 'a', 'b', '--json']);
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
      expect(exitCode).to.equal(0);
      expect(stdout).to.include(`b/site.yml (${action})  reaches 1 host: web1`);
      expect(stdout).not.to.match(/no differences|outer/);
    });

  it('are in the comment for several inventories, which changes neither the exit code nor `equal`', async () => {
    const { commit, system } = testRepository({ ...project, 'lab/inventory.yaml': 'hosts: 1\n' });
    commit({ 'templates/macros.j2': '' });
    const run = (format: string) =>
      runCommandLine(system(), ['diff', '-r', 'HEAD~1', 'HEAD', format]);
    const { exitCode, stdout } = await run('--markdown');
    expect(exitCode).to.equal(0);
    expect(stdout).to.include('templates/macros.j2 (added)  reaches 1 host: web1');
    expect(stdout).to.include('<!-- inventory-script: notices -->').and.not.include('No changes');
    expect(JSON.parse((await run('--json')).stdout)).to.deep.include({
      equal: true,
      not_compared: [{ file: 'templates/macros.j2', action: 'added', kind: 'content' }],
    });
  });
});
