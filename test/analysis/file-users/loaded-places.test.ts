/** Who reaches a file that Ansible loads. */
import { maxLength } from '../../../src/analysis/playbooks/project-files.js';
import { plays, ruledOut, site, testUsers, type Row } from '../../support/analysis/file-users.js';

const rows: readonly Row[] = [
  [
    'the parts of a role',
    { ...site('roles: [app]', 'tasks: []'), 'other.yml': '- {name: Play c, hosts: all}' },
    {
      'roles/app/tasks/a.yml': 'tasks of app: a',
      'roles/app/vars/a.yml': 'variables of app: a',
      'roles/app/files/a': 'content of app: a',
      'roles/app/filter_plugins/a.py': 'content of app: a b',
      'roles/app/module_utils/a.py': 'content of app: a b',
      'roles/app/old_tasks/a.yml': '',
      'roles/app/tasks_old/a.yml': '',
      'roles/app/old_vars/a.yml': '',
      'roles/app/vars_old/a.yml': '',
      'roles/app/old_files/a.txt': '',
      'roles/app/files_old/a.txt': '',
      'roles/app/old_library/a.txt': '',
      'roles/app/library_old/a.txt': '',
      'roles/app': 'content of app: a b',
    },
  ],
  [
    'a computed source, if a value leads to the folder of a role or of its tasks',
    {
      ...site('roles: [app]', 'roles: [time, log]'),
      'roles/app/tasks/main.yml':
        '- template: {src: "templates/{{ kind }}/{{ name }}", dest: /a}\n',
      'values.yml': 'other: ../../../roles/time\nsteps: ../../../roles/log/tasks\n',
    },
    {
      'roles/time/tasks/main.yml': 'tasks of time: b',
      'roles/time/templates/a.j2': 'content of time: b a',
      'roles/log/tasks/main.yml': 'content of log: b a',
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
    { ...site('tasks: [import_tasks: a.yml]'), 'a.yml': '$ANSIBLE_VAULT;1.1;AES256\n3030\n' },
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
    'the files beside a playbook whose role is not installed',
    {
      ...site(
        'roles: [gone]',
        'tasks: [copy: {src: named.conf, dest: /a}, copy: {src: "{{ name }}.txt", dest: /a}]',
      ),
    },
    {
      'files/other': 'content: a',
      'templates/other': 'content: a',
      'vars/other': '',
      'files/named.conf': 'content: b',
      'files/any.txt': 'content: a b',
      'roles/idle/defaults/main.yml': '',
      'roles/gone': 'content of gone: a',
    },
  ],
  [
    'a role that is named in full, and one by a template',
    site(
      'roles: [gone], tasks: [include_role: {name: "web_{{ a }}"}, include_role: {name: "db_{{ a / 2 }}"}]',
    ),
    {
      'roles/web_a/defaults/main.yml': 'variables of web_a: a',
      'roles/db_a/defaults/main.yml': 'variables of db_a: a',
      'roles/idle/defaults/main.yml': '',
    },
  ],
  [
    'a file of a role that is loaded as variables',
    site('vars_files: [roles/app/files/a.yml, roles/app/vars/a.yml], roles: [app]'),
    {
      'roles/app/files/a.yml': 'content of app: a',
      'roles/app/vars/a.yml': 'variables of app: a',
      'roles/app/vars': 'content of app: a',
    },
  ],
  [
    'a link',
    { ...site('roles: [app]'), 'roles/app': { linkTo: '../shared/app' } },
    {
      'shared/app/files/a': 'content of app: a',
    },
  ],
  [
    'the targets of links',
    {
      ...site('roles: [app]', 'vars_files: [shared/both.yml]'),
      'roles/app/tasks/main.yml': { linkTo: '../../../shared/main.yml' },
      'roles/app/files/both.yml': { linkTo: '../../../shared/both.yml' },
      'roles/app/files/deep': { linkTo: '../../../module/deep' },
      'roles/app/files/up': { linkTo: '../../..' },
      'library/probe.py': { linkTo: '../shared/probe.py' },
    },
    {
      'shared/main.yml': 'tasks of app: a',
      'shared/both.yml': 'content: b a',
      'shared/probe.py': 'content: a b',
      'module/deep/a.txt': 'content of app: a',
      module: 'content of app: a',
      'shared/other.txt': ruledOut,
    },
  ],
  [
    'the plugins of a playbook that only imports, and of a hidden collection',
    {
      'site.yml': '- import_playbook: plays/a.yml\n',
      'plays/a.yml': plays('tasks: []'),
      'ops/b.yml': '- {name: Play b, hosts: all}\n',
      'ansible.cfg': '[defaults]\ncollections_path = .ansible\n',
      'ops/roles/sources.yml': '- src: acme.a\n',
    },
    {
      'library/a.py': 'content: a',
      'ops/httpapi_plugins/a.py': 'content: b',
      '.ansible/ansible_collections/acme/web/plugins/a.py': 'content: a b',
      '.ansible/ansible_collections/acme/web/meta/other.yml': '',
      'ops/roles/sources.yml': '',
      'plays/group_vars/web/a.yml': 'variables: group_vars web',
    },
  ],
  [
    'a role that may have any name, beside other gaps',
    site(
      'tasks: [include_role: {name: "{{ a }}"}, import_tasks: gone.yml]',
      'tasks: [include_role: {name: "lib/deep/acme.web.db_{{ a }}"}, import_tasks: gone.yml]',
    ),
    {
      'roles/any/tasks/main.yml': 'tasks of any: a',
      'roles/db_a/tasks/main.yml': 'tasks of db_a: a b',
      'roles/any/docs/files/a': '',
      'docs/deep/files/a': '',
    },
  ],
  [
    'the roles that a file which is too large may call',
    { ...site('tasks: [import_tasks: a.yml]'), 'a.yml': '#'.repeat(maxLength + 1) },
    { 'roles/any/defaults/main.yml': 'variables of any: a' },
  ],
  [
    'the roles that `roles_path` may lead to, and no others',
    {
      'plays/site.yml': plays('roles: [app]', 'tasks: [include_role: {name: "idle{{ a }}"}]'),
      'roles/app/meta/main.yml': 'dependencies: [file, base]\n',
      'roles/app/meta/other.yml': 'a: 1\n',
      'roles/app/README.md': 'dependencies: none. include_role: name=idle\n',
      'roles/file': '',
    },
    {
      'roles/base/files/a': 'content of base: a',
      'roles/idle/files/a': '',
    },
  ],
  [
    'no file beside a playbook that cannot be read, nor a role for a file of tasks that is missing',
    {
      ...site('tasks: [import_tasks: gone, include_tasks: "x/{{ a }}"]'),
      'broken.yml': '- hosts: [all\n',
    },
    { 'other/files/a': '', 'roles/gone/files/a': '', 'roles/any/files/a': '' },
  ],
  [
    'a file that is loaded both as tasks and by a templated name of variables',
    {
      ...site('tasks: [import_tasks: a.yml]', 'tasks: [include_vars: "{{ a }}.yml"]'),
      'a.yml': '- ping:\n',
    },
    { 'a.yml': 'tasks: a b' },
  ],
  [
    'a role with a dot in its templated name',
    site('tasks: [include_role: {name: "lib/acme.{{ a }}"}]'),
    { 'roles/acme.web/tasks/main.yml': 'tasks of acme.web: a' },
  ],
];

describe('the users of a file that Ansible loads', () => {
  testUsers(rows);
});
