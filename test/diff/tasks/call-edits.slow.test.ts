/** `diff --tasks` finds each of these edits, and none of the refactorings. `«old→new»` gives both sides. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

/** The tasks of a role, its defaults, and other files. */
type Row = readonly [tasks: string, defaults?: string, files?: Record<string, string>];

const onDebian = 'when: ansible_os_family == "Debian"';
const play = (text: string) => ({ 'site.yml': `- hosts: all\n  ${text}` });
const inRole = (files: Record<string, string>) =>
  Object.fromEntries(Object.entries(files).map(([path, text]) => [`roles/app/${path}`, text]));
const template = (text: string, defaults: string): Row => [
  '- template: src=a.j2 dest=/a',
  defaults,
  inRole({ 'templates/a.j2': text }),
];
const bySystem = '- include_vars: "{{ ansible_os_family }}.yml"\n- apt: name={{ p }}';
const vault = '$ANSIBLE_VAULT;1.1;AES256\n6162';

const changes: Record<string, Row> = {
  'a default behind another': ['- apt: name={{ p }}', 'p: "x{{ n }}"\nn: «1→2»'],
  'the type of an argument': ['- uri: {body: {size: «1→"1"»}}'],
  'a mode that loses its zero': ['- file: {path: /a, mode: «0644→644»}'],
  'two spellings in a text': ['- ini_file: path=/a value=«on→yes»'],
  'the order of a list': ['- command: {argv: [«a, b→b, a»]}'],
  'the order of a loop': ['- {command: "{{ item }}", loop: [«a, b→b, a»]}'],
  'the collection of a module': ['- «acme→other».net.port: {name: a}'],
  'the later of two equal results': [
    '- {stat: path=/a, register: r}\n- {stat: path=/a, register: s}\n- {command: b, when: «r→s».stat.exists}',
  ],
  'the options of a connection': ['- {command: a, vars: {ansible_ssh_common_args: «a→b»}}'],
  'the default of a prompt': [
    '- command: a {{ p }}',
    '',
    play('vars_prompt: [{name: p, default: «a→b»}]\n  roles: [app]'),
  ],
  'the computed name of a handler': [
    '- {command: a, notify: stop x}',
    'p: «x→y»',
    inRole({ 'handlers/main.yml': '- {name: "stop {{ p }}", command: b}' }),
  ],
  'handlers that swap their names': [
    '- {command: a, notify: h}',
    '',
    inRole({ 'handlers/main.yml': '[{name: «h→i», command: b}, {name: «i→h», command: c}]' }),
  ],
  'a fact that notifies': ['- {set_fact: {z: 1}, changed_when: true«→, notify: h»}'],
  'a cached fact': ['- set_fact: {z: «1→2», cacheable: true}'],
  'a condition in a variable': ['- {command: a, when: "{{ c }}"}', 'c: p > 1\np: «2→0»'],
  'an assertion in an item': ['- {assert: {that: "{{ item }} is defined"}, loop: [p]}', '«p→o»: 1'],
  'the defaults of a backend': [
    '- {package: name=a, module_defaults: {apt: {force: «true→false»}}}',
  ],
  'a line that becomes a boolean': ['- lineinfile: «path=/a line=yes→{path: /a, line: yes}»'],
  'a repeated task': ['- command: a«→\n- command: a»'],
  'a keyword of a block': ['- {block: [command: a], become_user: "{{ u }}"}', 'u: «a→b»'],
  'a task that leaves its rescue': [
    '«- {block: [command: a], rescue: [command: b]}→- command: a\n- command: b»',
  ],
  'the user of a role': ['- command: a', '', inRole({ 'vars/main.yml': 'ansible_user: «a→b»' })],
  'the batches of a play': ['- command: a', '', play('serial: «1→2»\n  roles: [app]')],
  'a variable of a play': ['- command: "{{ p }}"', '', play('vars: {p: «a→b»}\n  roles: [app]')],
  'the defaults of a module': [
    '- file: path=/a',
    '',
    play('module_defaults: {file: {owner: «a→b»}}\n  roles: [app]'),
  ],
  'a value in failed_when': ['- {command: a, register: r, failed_when: r.rc > n}', 'n: «1→2»'],
  'a value in an assertion': ['- assert: {that: ansible_memtotal_mb > n}', 'n: «1→2»'],
  'two values that swap beside a fact': [
    '- command: "{{ a ~ ansible_fqdn ~ b }}"',
    'a: «x→y»\nb: «y→x»',
  ],
  'another fact': ['- command: "{{ p }}"', 'p: "{{ ansible_«fqdn→domain» }}"'],
  'another operator': ['- command: "{{ ansible_memtotal_mb «*→+» 2 }}"'],
  'the text whose method gets a fact': ['- command: "{{ p.format(ansible_fqdn) }}"', 'p: «a→b»{}'],
  'a map that a fact indexes': ['- apt: name={{ m[ansible_os_family] }}', 'm: {Debian: «a→b»}'],
  'the condition of a fact': [
    '- {set_fact: {p: 2}, when: ansible_fqdn == "«a→b»"}\n- command: a {{ p }}',
    'p: 1',
  ],
  'the condition around a fact': [
    '- {include_tasks: s.yml, when: ansible_fqdn == "«a→b»"}\n- command: a {{ p }}',
    'p: 1',
    inRole({ 'tasks/s.yml': '- set_fact: {p: 2}' }),
  ],
  'a system that takes the value of another': [
    bySystem,
    '',
    inRole({ 'vars/Alpine.yml': 'p: a', 'vars/Debian.yml': 'p: «a→b»', 'vars/Suse.yml': 'p: b' }),
  ],
  'a value that moves to another system': [
    bySystem,
    'p: z',
    inRole({ 'vars/Alpine.yml': '«p→o»: a', 'vars/Debian.yml': '«o→p»: a' }),
  ],
  'variables below a name': [
    '- include_vars: {file: "{{ ansible_os_family }}.yml", name: os}\n- apt: name={{ os.p }}',
    '',
    inRole({ 'vars/Debian.yml': 'p: «a→b»' }),
  ],
  'two results that swap': [
    '- {command: a, register: «r→s»}\n- {command: b, register: «s→r»}\n- command: "{{ r.stdout }}"',
  ],
  'two names of a loop that swap': template(
    '{% for a, b in ansible_env.items() %}{{ «a→b» }}{% endfor %}',
    '',
  ),
  'what a template may append': template(
    '{% set l = [] %}{% if ansible_fips %}{% set _ = l.append(p) %}{% endif %}{{ l }}',
    'p: «1→2»',
  ),
  'what a template may replace': template(
    '{% if ansible_fips %}{% set p = 0 %}{% endif %}{{ p }}',
    'p: «1→2»',
  ),
  'a value for an include that a fact names': template('{% include ansible_system %}', 'p: «1→2»'),
  'a value for an encrypted template': template(vault, 'p: «1→2»'),
  'an item for an encrypted template': [
    '- {template: src=a.j2 dest=/a, loop: [«1→2»]}',
    '',
    inRole({ 'templates/a.j2': vault }),
  ],
  'the vars of a task with an encrypted template': [
    '- {template: src=a.j2 dest=/a, vars: {p: «1→2»}}',
    '',
    inRole({ 'templates/a.j2': vault }),
  ],
  'encrypted tasks': [`${vault}«63→64»`],
  'a value for encrypted tasks': [vault, 'p: «1→2»'],
  'a value for broken tasks': ['- ]: [', 'p: «1→2»'],
  'a value for a lookup that we lack': ['- command: a {{ lookup("own", "x") }}', 'p: «1→2»'],
  'a fact for a missing role': ['- set_fact: {p: «1→2»}\n- include_role: {name: absent}'],
  'the vars around a missing role': ['- {block: [include_role: {name: absent}], vars: {p: «1→2»}}'],
  'a name that a fact completes': [
    '- command: a {{ vars["p_" ~ ansible_system] }}',
    'p_Linux: «1→2»',
  ],
  'a computed name': ['- command: a {{ lookup("vars", "p" ~ "x") }}', 'px: «1→2»'],
  'a file that is looked up': [
    '- command: a {{ lookup("file", "a.txt") }}',
    '',
    inRole({ 'files/a.txt': '«a→b»' }),
  ],
  'a file with a computed name': [
    '- command: a {{ lookup("file", "keys/" ~ p ~ ".pub") }}',
    'p: ann',
    { 'keys/ann.pub': '«a→b»' },
  ],
  'a script': ['- script: s.sh now', '', inRole({ 'files/s.sh': '«a→b»' })],
  'a handler that starts to listen': [
    '- {command: a, notify: h}',
    '',
    inRole({
      'handlers/main.yml': '- {name: h, command: b}\n- {name: i, command: c, listen: «j→h»}',
    }),
  ],
  'the time of the handlers': [
    '- command: b',
    '',
    play(
      '«pre_→»tasks: [{command: a, notify: h}]\n  post_tasks: []\n  handlers: [{name: h, command: c}]\n  roles: [app]',
    ),
  ],
  'the condition that ends a host': ['- {meta: end_host, when: ansible_memtotal_mb > «1→2»}'],
};

/** Each changes a file beside the playbook that nothing visible names. */
const encryptedReaders: Record<string, Row> = {
  'an encrypted template of a role': [
    '- template: src=a.j2 dest=/a',
    '',
    { ...inRole({ 'templates/a.j2': vault }), 'files/key.txt': '«a→b»' },
  ],
  'an encrypted template beside the playbook': [
    '- template: src=a.j2 dest=/a',
    '',
    { 'templates/a.j2': vault, 'templates/key.txt': '«a→b»' },
  ],
  'encrypted tasks': [vault, '', { 'files/key.txt': '«a→b»' }],
};

const refactorings: Record<string, Row> = {
  'full names': ['«- ufw: port=80 log=yes→- community.general.ufw: {log: true, port: 80}»'],
  'a quoted mode': ['- file: {path: /a, mode: «0644→"0644"»}'],
  'a quoted mode with a reader': [
    '- {file: {path: /a, mode: «0644→"0644"»}, register: r}\n- {command: a, when: r.changed}',
  ],
  'spaces in a computed include': [
    '- include_tasks: "{{«ansible_system→ ansible_facts.system »}}.yml"',
  ],
  'the full name of a lookup': ['- command: a {{ lookup("«→ansible.builtin.»env", "A") }}'],
  'a switch that is off': ['- {command: a«→, ignore_errors: false»}'],
  'a command below cmd': ['- command: «a chdir=/b→{cmd: a, chdir: /b}»'],
  'a loop': ['«- user: name=a\n- user: name=b→- {user: "name={{ item }}", loop: [a, b]}»'],
  'loop for with_items': [
    '- {command: "{{ item }}", «with_items→loop»: "{{ ansible_interfaces }}"}',
  ],
  'a renamed variable': ['- command: a {{ ansible_memtotal_mb * «a→b» }}', '«a→b»: 2'],
  'an extracted variable': [
    '- command: a {{ «ansible_memtotal_mb*2→p» }}',
    '«→p: "{{ ansible_memtotal_mb * 2 }}"»',
  ],
  'an included file': [
    '«- command: a→- include_tasks: s.yml»',
    '',
    inRole({ 'tasks/s.yml': '- command: a' }),
  ],
  'a block': [`- {«command: a→block: [command: a]», become: true, ${onDebian}}`],
  'a condition on an include': [
    `- {«command: a→include_tasks: s.yml», ${onDebian}}`,
    '',
    inRole({ 'tasks/s.yml': '- command: a' }),
  ],
  'a list of conditions': [
    '- {command: a, when: «ansible_fips and ansible_lvm→[ansible_facts.fips, ansible_lvm]»}',
  ],
  'a renamed result': [
    '- {«→ansible.builtin.»command: a, register: «r→s», changed_when: «r→s».rc}\n- command: "{{ «r→s».stdout }}"',
  ],
  'a renamed fact': [`- {set_fact: {«p→o»: 2}, ${onDebian}}\n- command: a {{ «p→o» }}`, '«p→o»: 1'],
  'a renamed handler': [
    '- {command: a, notify: «h→Reload»}',
    '',
    inRole({ 'handlers/main.yml': '- {name: «h→Reload», command: b}' }),
  ],
  'a renamed template': [
    '- template: src=«a→b».j2 dest=/a',
    '',
    inRole({ 'templates/«a→b».j2': '{{ ansible_fqdn }}' }),
  ],
  'a role': ['- command: a', '', play('«tasks: [command: a]→roles: [app]»')],
  'a name beside a missing role': [
    '- {name: «a→b», command: a, register: r}',
    '',
    play('roles: [app, absent]'),
  ],
};

async function compare([tasks, defaults = '', others]: Row): Promise<{
  exitCode: number;
  stdout: string;
}> {
  const files = {
    'inventory.yaml': 'hosts: [{name: web1}]',
    ...play('roles: [app]'),
    ...inRole({ 'tasks/main.yml': tasks, 'defaults/main.yml': defaults }),
    ...others,
  };
  const entries = ['1', '2'].flatMap((side) =>
    Object.entries(files).map(([path, text]) =>
      [`/side${side}/${path}`, `${text}\n`].map((one) =>
        one.replaceAll(/«([^→]*)→([^»]*)»/g, `$${side}`),
      ),
    ),
  );
  const system = memorySystem(Object.fromEntries(entries) as Record<string, string>, { cwd: '/' });
  const run = (value: string) =>
    runCommandLine({ ...system, env: { INVENTORY_SCRIPT_COMPARE_ALL: value } }, [
      'diff',
      '/side1',
      '/side2',
      '--tasks',
    ]);
  const result = await run('0');
  expect(await run('1')).to.deep.equal(result);
  return result;
}

describe('diff --tasks', () => {
  for (const [title, row] of Object.entries(changes))
    it(`names the host for ${title}`, async () => {
      const { exitCode, stdout } = await compare(row);
      expect(stdout)
        .to.match(
          /^(?:Changes|May change|Fails on|May fail on) 1 of 1 host \(web1\)|^\? .* on web1\b/m,
        )
        .and.not.include('cannot tell what this changes')
        .and.not.include('changed, but');
      expect(exitCode).to.equal(1);
    });

  for (const [title, row] of Object.entries(encryptedReaders))
    it(`names the host for a file that ${title} may read`, async () => {
      const { exitCode, stdout } = await compare(row);
      expect(stdout).to.include('key.txt  cannot tell what this changes on web1');
      expect(exitCode).to.equal(1);
    });

  for (const [title, row] of Object.entries(refactorings))
    it(`finds no change in ${title}`, async () => {
      const { exitCode, stdout } = await compare(row);
      expect(exitCode, stdout).to.equal(0);
      expect(stdout).to.match(/^(?:no differences\n|No task or file changes\.)/);
    });

  it('pairs an edited task whose file also fits the name in an `include_vars`', async () => {
    const { stdout } = await compare([
      '- include_vars: "{{ ansible_system }}_{{ ansible_machine }}.yml"\n- import_tasks: start_app.yml',
      '',
      inRole({
        'vars/Linux_arm.yml': 'p: 1',
        'tasks/start_app.yml': '- {name: Start, command: start «1→2»}',
      }),
    ]);
    expect(stdout).to.match(/\n\n~ app : Start .* start 1 → start 2 .*\n\n/);
  });
});
