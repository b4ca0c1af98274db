/** Who reaches a file. The quick tests that spare this search must never rule out a file that it finds. */
import { expect } from 'chai';
import { openAnalysis } from '../../../src/ansible/analysis/analysis.js';
import { isPlay, openFileUses, type FileUse } from '../../../src/ansible/analysis/file-users.js';
import { mayBeReached } from '../../../src/ansible/analysis/may-be-reached.js';
import { openProject } from '../../../src/ansible/playbooks/project.js';
import { memorySystem, type MemoryEntry } from '../../support/memory-system.js';

type Files = Readonly<Record<string, MemoryEntry>>;

/** For a file that nothing reaches, the answer is this or empty. */
const ruledOut = 'ruled out without reading a play';

/** The answers call the plays `a`, `b` and `c`. */
const plays = (...fields: readonly string[]): string =>
  fields.map((own, index) => `- {name: Play ${'abc'[index]}, hosts: all, ${own}}\n`).join('');
const site = (...fields: readonly string[]): Files => ({ 'site.yml': plays(...fields) });
const copy = (name: string): string => `tasks: [copy: {src: "${name}", dest: /a}]`;
const inRole = (task: string): Files => ({
  ...site('roles: [app]'),
  'roles/app/tasks/main.yml': `- ${task}\n`,
});
const vault = '$ANSIBLE_VAULT;1.1;AES256\n3030\n';

/** The files of the answers are empty unless the project has them. */
const rows: readonly (readonly [string, Files, answers: Readonly<Record<string, string>>])[] = [
  [
    'the parts of a role',
    { ...site('roles: [app]', 'tasks: []'), 'other.yml': '- {name: Play c, hosts: all}' },
    {
      'roles/app/tasks/a.yml': 'tasks of app: a',
      'roles/app/vars/a.yml': 'variables of app: a',
      'roles/app/files/a': 'content of app: a',
      'roles/app/filter_plugins/a.py': 'content of app: a b',
      'roles/app/module_utils/a.py': 'content of app: a b',
      'roles/app/old_tasks/a.yml': ruledOut,
      'roles/app/tasks_old/a.yml': ruledOut,
      'roles/app/old_vars/a.yml': ruledOut,
      'roles/app/vars_old/a.yml': ruledOut,
      'roles/app/old_files/a.txt': ruledOut,
      'roles/app/files_old/a.txt': ruledOut,
      'roles/app/old_library/a.txt': ruledOut,
      'roles/app/library_old/a.txt': ruledOut,
      'roles/app': 'content of app: a b',
    },
  ],
  [
    'playbooks',
    {
      'site.yml': '- {import_playbook: a.yml, vars: {a: 1}}\n',
      'a.yml': plays('tasks: [import_tasks: more.yml, include_vars: "{{ name }}.yml"]'),
      'b.yml': '- {name: Play b, hosts: all}\n',
      'broken.yml': '- hosts: [all\n',
      'lost.yml': '- import_playbook: nowhere.yml\n',
      'more.yml': '- ping:\n',
    },
    {
      'site.yml': 'playbook: a',
      'b.yml': 'playbook: b',
      'broken.yml': 'playbook: all',
      'more.yml': 'tasks: a',
      'inventory/hosts': 'variables: all',
    },
  ],
  [
    'folders of variables',
    site('vars_files: [group_vars/db.yml]'),
    {
      'group_vars/db.yml': 'variables: group_vars db a',
      'group_vars/web/a.json': 'variables: group_vars web',
      'group_vars/web/plain': 'variables: group_vars web',
      'group_vars/web/a.yml.bak': '',
      'group_vars/web/a.txt': '',
      'inventory/host_vars/a.yml.org': 'variables: host_vars a.yml.org',
      'inventory/host_vars/b.yaml': 'variables: host_vars b',
      'other/group_vars/web.yml': '',
    },
  ],
  [
    'plugins and settings',
    {
      ...site('tasks: []'),
      'ops/b.yml': '- {name: Play b, hosts: all}\n',
      'ansible.cfg': '[defaults]\nlibrary = modules\nvars_plugins = extra/vars\n',
      'own/galaxy.yml': 'namespace: acme\n',
      'ops/roles/galaxy.yml': '- name: a\n  src: acme.a\n',
      'roles/galaxy.yml': 'old_src: acme.a\n',
    },
    {
      'ansible.cfg': 'settings: a b all',
      'modules/a.py': 'content: a b',
      'extra/vars/a.py': 'content: a b all',
      'ops/lookup_plugins/a.py': 'content: b',
      'ops/module_utils/a.py': 'content: b',
      'ops/other/a.py': '',
      'inventory/inventory_plugins/a.py': 'content: all',
      'inventory/filter_plugins/a.py': '',
      'own/plugins/a.py': 'content: a b',
      'own/meta/runtime.yml': 'content: a b',
      'collections/ansible_collections/acme/web/plugins/a.py': 'content: a b',
      'collections/ansible_collections/acme/web/docs/a.txt': ruledOut,
      'collections/requirements-live.yaml': 'settings: a b',
      'ops/requirements.yml': 'settings: b',
      'requirements.yml.bak': ruledOut,
      'ops/roles/galaxy.yml': 'settings: b',
      'roles/galaxy.yml': '',
    },
  ],
  [
    'a role with a templated name',
    site(
      'tasks: [include_role: {name: "roles/web_{{ kind }}"}]',
      'tasks: [include_tasks: "x/{{ kind }}.yml"]',
    ),
    {
      'roles/web_a/defaults/main.yml': 'variables of web_a: a',
      'roles/db/defaults/main.yml': '',
      'files/any': '',
    },
  ],
  [
    'the roles that an encrypted file may call',
    { ...site('tasks: [import_tasks: a.yml]'), 'a.yml': vault },
    {
      'roles/any/defaults/main.yml': 'variables of any: a',
    },
  ],
  [
    'the roles that `roles_path` may lead to',
    {
      'plays/deep/site.yml': plays('roles: [../gone/roles/app]', 'tasks: [include_tasks: idle]'),
      'roles/app/meta/main.yml': 'galaxy_info: {role_name: idle}\ndependencies: [base]\n',
      'roles/app/tasks/main.yml':
        '- debug: {msg: idle}\n- include_role:\n    name: "called"\n- import_role: name=short\n',
      'roles/base/handlers/main.yml': '- import_role: {"role" : os/late}\n',
    },
    {
      'roles/app/files/a': 'content of app: a',
      'roles/base/files/a': 'content of base: a',
      'roles/called/files/a': 'content of called: a',
      'roles/short/files/a': 'content of short: a',
      'roles/os/late/files/a': 'content of late: a',
      'roles/idle/files/a': '',
      'plays/deep/templates/a.j2': 'content: a',
    },
  ],
  [
    'a name in one play of a playbook',
    site(copy('one.conf'), copy('./conf/two/'), copy('../p/three.conf')),
    {
      'one.conf': 'content: a',
      'files/one.conf': 'content: a',
      'inventory/one.conf': 'content: a',
      'vars/one.conf': '',
      'other/one.conf': '',
      'conf/two/deep/any': 'content: b',
      'conf/twofold': ruledOut,
      'three.conf': 'content: c',
    },
  ],
  [
    'a name in a playbook of another folder',
    { 'a/site.yml': plays(copy('one.conf')), 'b/site.yml': '- {name: Play b, hosts: all}\n' },
    {
      'a/one.conf': 'content: a',
      'b/one.conf': '',
      'one.conf': '',
    },
  ],
  [
    'a name in a variable',
    {
      'ops/site.yml': plays('roles: [app]'),
      'group_vars/all.yml': 'unread: unread.conf\n',
      'inventory/group_vars/web.yml':
        'a: one.conf\nb: docs\nc: keys/old\nd: "{{ home }}/scripts"\ne: "{{ name }}.pem"\nf: roles/app\ng: "{{ user }}.rc.j2"\nh: "motd_{{ a }}"\n',
    },
    {
      'one.conf': 'content: group_vars web',
      'ops/files/one.conf': 'content: group_vars web',
      'inventory/one.conf': 'content: group_vars web',
      'keys/old/a': 'content: group_vars web',
      motd_a: 'content: group_vars web',
      'docs/guide': ruledOut,
      'scripts/run': ruledOut,
      'a.pem': ruledOut,
      'a.rc.j2': ruledOut,
      'unread.conf': '',
      'ops/roles/app/tasks/main.yml': 'tasks of app: a',
    },
  ],
  [
    'a name in the inventory',
    { 'inventory/hosts': 'web1 key=keys/a.pub\n' },
    {
      'keys/a.pub': 'content: all',
      'keys/b.pub': ruledOut,
    },
  ],
  [
    'a name in a file that a template includes',
    {
      ...site('tasks: [template: {src: parts/a.jinja, dest: /a}]'),
      'parts/a.jinja': '{% include "b.jinja2" %} other.txt',
      'parts/b.jinja2': '{{ lookup("file", "c.txt") }}',
      'parts/unused.j2': '{% include "d.txt" %}',
    },
    {
      'parts/c.txt': 'content: a',
      'parts/d.txt': ruledOut,
      'parts/other.txt': ruledOut,
    },
  ],
  [
    'a name in a template without an extension',
    { ...inRole('ping:'), 'roles/app/templates/a': '{% include "part" %} other.txt' },
    {
      'templates/part': 'content: a',
      'other.txt': ruledOut,
    },
  ],
  [
    '`role_path`',
    inRole('copy: {src: "{{ role_path }}/extra/a", dest: /a}'),
    {
      'roles/app/extra/a': 'content: a',
      'extra/a': '',
    },
  ],
  [
    'a name beside a role and its tasks',
    inRole('copy: {src: one.conf, dest: /a}'),
    {
      'roles/app/one.conf': 'content: a',
      'roles/app/tasks/one.conf': 'content of app: a',
    },
  ],
  [
    'an absolute name',
    site(copy('/p/one.conf'), copy('/srv/conf/{{ name }}.conf'), copy('/srv/{{ name }}/two.conf')),
    {
      'one.conf': 'content: a',
      'conf/any.conf': 'content: b',
      'other/two.conf': '',
      'two.conf': '',
    },
  ],
  [
    'a name below any folder',
    site(copy('{{ base }}/nginx/{{ name }}'), copy('{{ base }}/../db/files/a')),
    {
      'deep/nginx/a': 'content: a',
      'roles/nginx/README': '',
      'roles/db/files/a': 'content: b',
    },
  ],
  [
    'a name that is only a template',
    site(copy('{{ name }}'), copy('{{ base }}/{{ name }}.conf')),
    {
      'files/a': 'content: a',
      'files/a.conf': 'content: a b',
      'other/a.conf': 'content: b',
      'other/deep/a.conf': ruledOut,
      'a.txt': ruledOut,
    },
  ],
  [
    'a template with an extension',
    {
      'ops/site.yml': plays(
        copy('{{ name }}.conf'),
        copy('../{{ name }}.txt'),
        copy('site_{{ name }}'),
      ),
    },
    {
      'ops/a.conf': 'content: a',
      'inventory/a.conf': 'content: a',
      'ops/deep/a.conf': ruledOut,
      'a.txt': 'content: b',
      'other/a.txt': '',
      'ops/site_a/b': 'content: c',
    },
  ],
  [
    'a file of variables that is copied too',
    site(
      'vars_files: [a.yml, b.yml]',
      copy('a.yml'),
      "tasks: [debug: {msg: \"{{ lookup('first_found', 'b.yml') }}\"}]",
    ),
    {
      'a.yml': 'content: a b',
      'b.yml': 'variables: a c',
    },
  ],
  [
    'a link',
    { ...site('roles: [app]'), 'roles/app': { linkTo: '../shared/app' } },
    {
      'shared/app/files/a': 'content of app: a',
    },
  ],
];

function describeUse(use: FileUse | undefined): string {
  if (use === undefined) return '';
  const users = use.users.map((user) => {
    if (isPlay(user)) return user.name?.replace('Play ', '');
    return user === 'all' ? user : `${user.kind} ${user.owner}`;
  });
  const role = use.role === undefined ? '' : ` of ${use.role.replace(/.*\//, '')}`;
  return `${use.kind}${role}: ${[...new Set(users)].join(' ')}`;
}

describe('the users of a file', () => {
  for (const [title, own, answers] of rows)
    it(`are found for ${title}`, () => {
      const paths = Object.keys(answers);
      const isFile = (path: string): boolean =>
        !paths.some((other) => other.startsWith(`${path}/`));
      const empty = paths.filter(isFile).map((path) => [path, ''] as const);
      const entries = [...empty, ['inventory/hosts', 'web1\n'] as const, ...Object.entries(own)];
      const { files } = openAnalysis(
        memorySystem(Object.fromEntries(entries.map(([path, entry]) => [`/p/${path}`, entry])), {
          cwd: '/p',
        }),
      );
      const sources = ['/p/inventory/hosts'];
      const findUse = openFileUses(
        openProject(files, { inventories: sources, root: '/p' }),
        sources,
      );
      const answer = (path: string): string => {
        const use = describeUse(findUse(`/p/${path}`));
        return mayBeReached(files, '/p', sources, `/p/${path}`) ? use : ruledOut + use;
      };
      expect(Object.fromEntries(paths.map((path) => [path, answer(path)]))).to.deep.equal(answers);
    });
});
