/** A small project with each kind of file. */
export const template = 'roles/nginx/templates/nginx.conf.j2';
export const tasks = 'roles/nginx/tasks/main.yml';
export const defaults = 'roles/nginx/defaults/main.yml';

/** All but the inventory. */
export const shopFiles = {
  'site.yml': `- name: Web
  hosts: web
  vars_files: [vars/common.yml]
  roles:
    - nginx
  tasks:
    - debug: {msg: "{{ http_port }} {{ motd }}"}
    - include_tasks: tasks/report.yml
  handlers:
    - name: Report
      debug: {msg: done}
- name: Databases
  hosts: db
  vars: {motd: careful}
  tasks:
    - debug: {msg: "{{ motd }} {{ ansible_distribution }} {{ nowhere }}"}
- import_playbook: other.yml
`,
  'other.yml': '- hosts: db1\n  tasks:\n    - include_role: {name: backup, tasks_from: now}\n',
  'vars/common.yml': 'motd: welcome\n',
  'tasks/report.yml': `- debug: {msg: "{{ groups['web'] }}"}\n  notify: Report\n`,
  'group_vars/web.yml': 'http_port: 8080\ntls: {enabled: true, port: 443}\n',
  'host_vars/web3.yml': 'http_port: 9090\n',
  [defaults]: 'http_port: 80\nworkers: 2\nurl: "http://{{ inventory_hostname }}:{{ http_port }}"\n',
  [tasks]: `- name: Configure
  template:
    src: nginx.conf.j2
    dest: /etc/nginx.conf
  when: tls.enabled
  notify: [Reload nginx]
- include_vars: late.yml
- set_fact: {workers: 8}
- debug: {msg: "{{ workers }}"}
`,
  'roles/nginx/vars/late.yml': 'is_late: true\n',
  'roles/nginx/meta/main.yml': 'dependencies: [{role: base}]\n',
  'roles/nginx/handlers/main.yml': '- name: Reload nginx\n  debug: {msg: "{{ url }}"}\n',
  [template]: `listen {{ http_port }};
workers {{ workers }};
url {{ url }} {{ tls.port }} {{ tls['enabled'] }};
{% for peer in groups.web %}{{ hostvars[peer].http_port }}{% endfor %}
{% include 'extra.j2' %}
`,
  'roles/nginx/templates/extra.j2': '# extra\n',
  'roles/base/tasks/main.yml': '- debug: {msg: base}\n',
  'roles/backup/defaults/main.yml': 'backup_hour: 3\n',
  'roles/backup/tasks/now.yml': '- debug: {msg: "{{ backup_hour }}"}\n',
  'roles/unused/defaults/main.yml': 'http_port: 1\nunused_flag: true\n',
  'roles/unused/tasks/main.yml': '- debug: {msg: "{{ http_port }} {{ unused_flag }}"}\n',
};

export const shop = {
  ...shopFiles,
  'inventory.yaml': `tags:
  web: {}
  db: {vars: {pool: 5}}
hosts:
  - {name: "web[1:3]", tags: [web]}
  - {name: db1, tags: [db]}
`,
};
