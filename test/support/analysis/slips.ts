/** A valid project, of which Ansible loads every file with `site.yml`, and random slips of the hand in it. */
import fc from 'fast-check';

export const validProject: Readonly<Record<string, string>> = {
  'site.yml': `- name: Web servers
  hosts: web
  become: true
  gather_facts: false
  vars:
    http_port: 80
    users:
      - name: ann
        shell: /bin/sh
  pre_tasks:
    - name: Update the cache
      apt:
        update_cache: true
      tags: [packages]
  roles:
    - role: shop
      shop_port: 8080
      tags: shop
  tasks:
    - name: Create the users
      user:
        name: "{{ account.name }}"
      loop: "{{ users }}"
      loop_control:
        loop_var: account
        label: "{{ account.name }}"
    - import_tasks: common.yml
      when: http_port > 0
  handlers:
    - name: Reload
      command: reload
      listen: reloads
- import_playbook: db.yml
  tags: db
`,
  'db.yml': `- hosts: db
  serial: 1
  remote_user: admin
  environment:
    LANG: C
  tasks:
    - name: Back up
      import_role:
        name: base
        tasks_from: backup
      become: true
  post_tasks:
    - debug:
        msg: done
      run_once: true
`,
  'common.yml': `- name: Set the message
  copy:
    content: hello
    dest: /etc/motd
  notify: reloads
- shell: uptime
  args:
    chdir: /tmp
  changed_when: false
`,
  'roles/shop/meta/main.yml': `galaxy_info:
  author: ann
  license: MIT
allow_duplicates: false
dependencies:
  - role: base
    vars:
      level: 1
`,
  'roles/shop/tasks/main.yml': `- name: Create the folder
  ansible.builtin.file:
    path: /srv/shop
    state: directory
    mode: "0700"
  become_user: shop
- name: Migrate
  block:
    - name: Run the migration
      command: migrate
      register: migration
      until: migration.rc == 0
      retries: 3
    - name: Install
      package:
        name: "{{ item }}"
      with_items:
        - git
        - curl
  rescue:
    - fail:
        msg: no luck
  always:
    - meta: flush_handlers
  when: shop_port is defined
- name: Do the rest
  include_tasks:
    file: rest.yml
  vars:
    step: 2
- include_role:
    name: base
  when: false
`,
  'roles/shop/handlers/main.yml': `- name: Restart
  service:
    name: shop
    state: restarted
  throttle: 1
`,
  'roles/base/tasks/main.yml': `- name: Check
  assert:
    that:
      - level | default(1) > 0
  delegate_to: localhost
`,
  'roles/base/tasks/backup.yml': `- name: Dump
  local_action: command dump
  no_log: true
  tags:
    - backup
`,
};

/** Ansible reads these only in a run. */
export const otherFiles = {
  'roles/shop/tasks/rest.yml': '- command: rest\n',
  'inventory.yaml':
    'tags: {web: {}, db: {}}\nhosts: [{name: web1, tags: [web]}, {name: db1, tags: [db]}]\n',
};

const keywords =
  `become: true|loop: [1]|listen: topic|hosts: all|serial: 2|when: true|register: result|notify: Reload
  |tags: [x]|gather_facts: false|delegate_to: localhost|retries: 2|with_items: [1]|changed_when: false|roles: []
  |loop_var: x|vars_files: []|ignore_errors: true|always: []`.split(/\s*\|/);

/** Each takes a line and a random number. It returns the line itself if it does not fit. */
const slips: Readonly<Record<string, (line: string, choice: number) => string>> = {
  indentation(line, choice) {
    const shift = [-2, -2, -2, 2, -4, 1, -1][choice % 7] ?? 0;
    return ' '.repeat(Math.max(0, line.search(/\S/) + shift)) + line.trimStart();
  },
  typo: (line, choice) =>
    line.replace(/[a-z_]{3,}(?=:)/, (key) => {
      const at = (choice >> 2) % (key.length - 1);
      const [first = '', second = ''] = key.slice(at, at + 2);
      const typed = [first, second + first, first + first + second, `${first}e`][choice % 4] ?? '';
      return key.slice(0, at) + typed + key.slice(at + 2);
    }),
  'lost dash': (line) => line.replace(/^( *)- /, '$1  '),
  'misplaced keyword': (line, choice) =>
    /^ *(?:- )?[\w.]+: \S/.test(line)
      ? `${line}\n${' '.repeat(line.search(/\w/))}${keywords[choice % keywords.length] ?? ''}`
      : line,
};

export interface Slip {
  readonly description: string;
  readonly files: Readonly<Record<string, string>>;
}

export function makeSlip(seed: number): Slip {
  const [kind = 0, place = 0, choice = 0] = fc.sample(fc.noBias(fc.nat(1_000_000)), {
    seed,
    numRuns: 3,
  });
  const [name = '', slip = String] = Object.entries(slips)[kind % 4] ?? [];
  const candidates = Object.entries(validProject).flatMap(([path, text]) =>
    text.split('\n').flatMap((line, index, lines) => {
      const edited = line === '' ? line : slip(line, choice);
      return edited === line ? [] : { path, index, edited, lines };
    }),
  );
  const chosen = candidates[place % candidates.length];
  if (chosen === undefined) throw new Error(`no line fits the slip of seed ${seed}`);
  const { path, index, edited, lines } = chosen;
  return {
    description: `seed ${seed}, ${name} at ${path}:${index + 1}: ${JSON.stringify(edited)}`,
    files: { ...validProject, [path]: lines.with(index, edited).join('\n') },
  };
}
