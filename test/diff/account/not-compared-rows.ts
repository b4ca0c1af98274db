/** Edits of a project, and the hosts for which `diff` lists the file as not compared if another playbook is chosen. */
import { expect } from 'chai';
import type { DiffEdit } from '../../support/diff/diff-edits.js';
import type { Files } from '../../support/repository.js';

interface Report {
  readonly equal: boolean;
  readonly not_compared: readonly { readonly file: string; readonly host_set: number }[];
  readonly host_sets: readonly (readonly string[])[];
}

export const inventory =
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
const unrelated = { 'unrelated.yml': '- {hosts: nobody}\n' };
const ofUnrelated = ['--json', '--playbook', 'unrelated.yml'];
export const project = {
  ...unrelated,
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

export function describeFiles(stdout: string): string {
  const report = JSON.parse(stdout) as Report;
  return report.not_compared
    .map(({ file, host_set: set }) => `${file}: ${report.host_sets[set]?.join(' ') ?? ''}`)
    .join('\n');
}

const all = 'web1 db1';
/** The hosts are `null` if it is not listed. */
type Row = readonly [string, string | undefined, string | null];
const rows: readonly Row[] = [
  ['vars/app.yml', 'size: 2\n', 'web1'],
  ['vars/app.yml', '# A comment.\nsize:   1\n', null],
  ['vars/unused.yml', 'size: 2\n', all],
  ['site.yml', site.replace('size: 1', 'size: 2'), all],
  ['site.yml', site.replace('level: 1', 'level: 3'), all],
  ['site.yml', site.replace('size: 1', 'size: 2').replace('--now', '--later'), all],
  ['site.yml', '- {hosts: web', all],
  ['site.yml', undefined, all],
  ['tasks/more.yml', '- setup:\n', 'web1'],
  ['roles/app/defaults/main.yml', 'port: 81\nhome: /srv\n', 'web1'],
  ['roles/app/vars/other.yml', 'port: 81\n', 'web1'],
  ['roles/app/meta/main.yml', 'dependencies: [{role: base, level: 3}]\n', 'web1'],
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
export const defineRows = (
  compare: (edit: Files, flags: readonly string[]) => ReturnType<DiffEdit>,
): void => {
  for (const [file, text, hosts] of rows)
    it(`${hosts === null ? 'omit' : 'have'} ${file} as ${JSON.stringify(text?.slice(-30))}`, async () => {
      // Plugins and settings are never compared, and reach the hosts of the chosen playbooks.
      const flags = hosts === `${all} localhost` ? ['--json'] : ofUnrelated;
      const { stdout, exitCode } = await compare({ [file]: text }, flags);
      expect(describeFiles(stdout)).to.equal(hosts === null ? '' : `${file}: ${hosts}`);
      expect(exitCode).to.equal(hosts === null ? 0 : 1);
    });
};

/** The files that only a template or a variable names. */
export function defineOpenNames(compare: DiffEdit): void {
  const diff = (files: Files, edit: Files) =>
    compare({ ...unrelated, ...files }, edit, ofUnrelated);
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
      const { stdout } = await diff(files, edit);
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
      const { stdout } = await diff(files, { [file]: text, 'roles/idle/files/a': '' });
      expect(describeFiles(stdout)).to.equal(`${file}: web1`);
    });

  it('omit a file of which only the name is written down, for a path of two variables', async () => {
    const files = {
      'inventory.yaml': inventory,
      'site.yml': play('{copy: {src: "{{ a }}/{{ b }}", dest: /a}, vars: {b: app.ini}}'),
    };
    const { stdout } = await diff(files, { 'docs/app.ini': '' });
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
      const { stdout } = await diff(files, edit);
      expect(describeFiles(stdout)).to.equal(`${role}/tasks/main.yml: web1`);
    });
}
