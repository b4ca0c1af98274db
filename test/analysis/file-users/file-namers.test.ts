/** Who reaches a file that a task, template or variable names. */
import {
  copy,
  inRole,
  plays,
  ruledOut,
  site,
  testUsers,
  type Row,
} from '../../support/analysis/file-users.js';

const rows: readonly Row[] = [
  [
    'a name in one play of a playbook',
    site(copy('one.conf'), copy('./conf/two/'), copy('../p/three.conf')),
    {
      'one.conf': 'content: a',
      'files/one.conf': 'content: a',
      'inventory/one.conf': 'content: a',
      'vars/one.conf': '',
      'other/one.conf': ruledOut,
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
      'extra/a': ruledOut,
    },
  ],
  [
    'a name that a role finds in the roles above it',
    {
      ...site('roles: [app]', 'roles: [other]'),
      'roles/app/meta/main.yml': 'dependencies: [middle]\n',
      'roles/middle/tasks/main.yml': '- include_role: {name: base}\n',
      'roles/base/tasks/main.yml':
        '- template: {src: extra/a.j2, dest: /a}\n- template: {src: ../more/b.j2, dest: /b}\n',
      'roles/other/tasks/main.yml': '- ping:\n',
    },
    {
      'roles/app/extra/a.j2': 'content: a',
      'roles/app/more/b.j2': 'content: a',
      'roles/middle/extra/a.j2': 'content: a',
      'roles/other/extra/a.j2': '',
    },
  ],
  [
    'a template of a role whose dependency another play uses too',
    {
      ...site('roles: [app]', 'roles: [base]'),
      'roles/app/meta/main.yml': 'dependencies: [base]\n',
      'roles/base/tasks/main.yml': '- template: {src: a.j2, dest: /a}\n',
    },
    { 'roles/app/templates/a.j2': 'content of app: a' },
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
      'other/two.conf': ruledOut,
      'two.conf': ruledOut,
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
    'a file of tasks outside a role',
    {
      ...site('tasks: [include_tasks: "{{ playbook_dir }}/lib/a.yml"]', 'tasks: []'),
      'lib/a.yml': '- copy: {src: "{{ name }}.conf", dest: /a}\n',
    },
    {
      'lib/any.conf': 'content: a',
      'any.conf': 'content: a',
    },
  ],
  [
    'a name in a file that both a play and a group have',
    {
      'ops/site.yml': plays('vars_files: [../inventory/group_vars/web.yml]'),
      'inventory/group_vars/web.yml': 'key: key.pub\n',
    },
    {
      'key.pub': 'content: group_vars web a',
    },
  ],
  [
    'a variable that names a file of a role',
    { ...inRole('ping:'), 'inventory/group_vars/web.yml': 'key: roles/app/files/key.pub\n' },
    {
      'roles/app/files/key.pub': 'content of app: a group_vars web',
    },
  ],
  [
    'short names and links',
    { ...site(copy('ca/k1'), copy('{{ name }}.conf')), 'docs/link': { linkTo: '../ca/k1' } },
    {
      'ca/k1': 'content: a',
      'docs/link': '',
      'ca/k2': ruledOut,
    },
  ],
  [
    'a template in a role, for the folders of all its plays',
    {
      'ops/site.yml': plays('roles: [app]'),
      'ops/roles/app/tasks/main.yml': '- copy: {src: "{{ name }}.conf", dest: /a}\n',
    },
    {
      'ops/any.conf': 'content: a',
      'ops/roles/app/any.conf': 'content: a',
      'any.conf': '',
    },
  ],
  [
    'a name that leads through a link',
    {
      'ops/site.yml': plays(copy('one'), copy('two')),
      'ops/files': { linkTo: '../shared' },
      'ops/two': { linkTo: '../keys/second' },
    },
    { 'shared/one': 'content: a', 'keys/second': 'content: b', 'shared/other': '' },
  ],
  [
    'a name in JSON, in a hidden file, and in a file without an extension',
    {
      ...site('vars_files: [a.json]', 'roles: [app]', 'tasks: [import_tasks: .ci/a.yml]'),
      'a.json': '{"key": "keys/one.pub"}',
      'unused.json': '{"key": "keys/unused.pub"}',
      'roles/app/tasks/main': '- copy: {src: keys/two.pub, dest: /a}\n',
      'roles/app/tasks/notes.txt': 'keys/unused.pub\n',
      'roles/app/files/a.json': '{"key": "keys/unused.pub"}',
      '.ci/a.yml': '- copy: {src: three.pub, dest: /a}\n',
    },
    {
      'keys/one.pub': 'content: a',
      'keys/two.pub': 'content: b',
      'files/three.pub': 'content: c',
      'keys/unused.pub': '',
    },
  ],
  [
    'a name in the template of a role that another play renders',
    {
      ...site('roles: [app]', 'tasks: [template: {src: roles/app/templates/a.j2, dest: /a}]'),
      'roles/app/templates/a.j2': '{% include "part" %}',
    },
    { 'roles/app/templates/part': 'content of app: a b' },
  ],
  [
    'no name in a backup, nor a word of a template',
    {
      ...site(copy('a.yml.bak'), 'tasks: [template: {src: a.conf, dest: /a}]', copy('a.j2.yml')),
      'a.yml.bak': 'key: one.pub\n',
      'templates/a.conf': 'key: two.pub\n',
      'a.j2.yml': 'key: three.pub\n',
    },
    { 'one.pub': ruledOut, 'two.pub': ruledOut, 'three.pub': 'content: c' },
  ],
  [
    'a template that could name the settings, or the files of a role',
    {
      ...site(
        'roles: [app], vars_files: [a.yml]',
        copy('{{ name }}.cfg'),
        copy('{{ base }}/../conf/a.txt'),
      ),
      'unused.yml': '- copy: {src: a.yml, dest: /a}\n',
      'ops/b.yml': '- {name: Play d, hosts: all, tasks: [copy: {src: "../{{ name }}.yml"}]}\n',
    },
    { 'deep/conf/a.txt': 'content: c', 'ansible.cfg': 'settings: a b c d all' },
  ],
  [
    'variables that only an unused file copies',
    { ...site('vars_files: [a.yml]'), 'unused.yml': '- copy: {src: a.yml, dest: /a}\n' },
    { 'a.yml': 'variables: a' },
  ],
  [
    'a folder that a task copies from a role of another play',
    site('roles: [app]', copy('roles/app/files/'), copy('{{ base }}/app/files_old/{{ name }}')),
    { 'roles/app/files/a': 'content of app: a b', 'roles/app/files_old/a': '' },
  ],
  [
    'a template with an extension, some folders higher',
    { 'a/b/site.yml': plays(copy('../../{{ name }}.txt'), copy('./{{ name }}.conf')) },
    {
      'a.txt': 'content: a',
      'a/b/a.conf': 'content: b',
      'a/b/deep/a.conf': ruledOut,
    },
  ],
  [
    'a long chain of templates',
    {
      ...site('tasks: [template: {src: part0.j2, dest: /a}]'),
      ...Object.fromEntries(
        Array.from({ length: 12 }, (_, at) => [`part${at}.j2`, `{% include "part${at + 1}.j2" %}`]),
      ),
    },
    { 'part12.j2': 'content: a' },
  ],
  [
    'names of few letters',
    site(copy('é'), copy('k/1'), copy('42')),
    { é: 'content: a', 'k/1': 'content: b', 42: 'content: c' },
  ],
  [
    'a name in a later play, and a dot inside a templated name',
    {
      'site.yml': `${plays('tasks: []')}- name: Play b\n  hosts: all\n  ${copy('one.conf')}\n`,
      'inventory/group_vars/web.yml': 'a: "{{ name }}.keys/id"\n',
    },
    { 'one.conf': 'content: b', 'a.keys/id': 'content: group_vars web' },
  ],
];

describe('the users of a file that something names', () => {
  testUsers(rows);
});
