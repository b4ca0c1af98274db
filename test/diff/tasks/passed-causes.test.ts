/** A task whose outcome stays the same passes no cause on. That saves work, and never hides a change. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { diffFolders, systemWithSides } from '../../support/diff/diff-edits.js';

type Files = Record<string, string>;

const inventory = 'hosts: [{name: a}, {name: b}]\n';
const play = (...tasks: readonly string[]): string =>
  `- hosts: all\n  tasks:\n${tasks.map((task) => `  - ${task}\n`).join('')}`;
const vars = (old: string, current: string): readonly [Files, Files] => [
  { 'group_vars/all.yml': `${old}\n` },
  { 'group_vars/all.yml': `${current}\n` },
];
const usePick = 'command: "use {{ pick }}"';

const rows: readonly (readonly [string, Files, readonly [Files, Files], RegExp])[] = [
  [
    'a condition that picks another item of a loop',
    {
      'site.yml': play(
        '{set_fact: {pick: "{{ item }}"}, loop: [x, y], when: item == wanted}',
        usePick,
      ),
    },
    vars('wanted: x', 'wanted: y'),
    /use x → use y/,
  ],
  [
    'a value that is read only if there is an item',
    {
      'site.yml': play(
        '{set_fact: {pick: "{{ wanted if item is defined else 0 }}"}, loop: [1]}',
        usePick,
      ),
    },
    vars('wanted: x', 'wanted: y'),
    /use x → use y/,
  ],
  [
    'the `vars` of an include, which read a fact that is set later',
    {
      'site.yml': play('{include_tasks: inner.yml, vars: {pick: "{{ late | default(0) }}"}}'),
      'inner.yml': `- set_fact: {late: "{{ wanted }}"}\n- ${usePick}\n`,
    },
    vars('wanted: x', 'wanted: y'),
    /use x → use y/,
  ],
  [
    'the defaults of a public role that a condition now includes',
    {
      'site.yml': play(
        '{include_role: {name: app, public: true}, when: wanted == "y"}',
        'command: "use {{ pick | default(\'x\') }}"',
      ),
      'roles/app/defaults/main.yml': 'pick: y\n',
    },
    vars('wanted: x', 'wanted: y'),
    /use x → use y/,
  ],
  [
    'the defaults of a private role, which read its `vars`',
    {
      'site.yml': play('{include_role: {name: app}, vars: {given: "{{ wanted }}"}}'),
      'roles/app/defaults/main.yml': 'pick: "{{ given }}"\n',
      'roles/app/tasks/main.yml': `- ${usePick}\n`,
    },
    vars('wanted: x', 'wanted: y'),
    /use x → use y/,
  ],
  [
    'a setting of the connection in a private role',
    {
      'site.yml': play('{include_role: {name: app}}'),
      'roles/app/vars/main.yml': 'ansible_user: "{{ wanted }}"\n',
      'roles/app/tasks/main.yml': '- command: work\n',
    },
    vars('wanted: x', 'wanted: y'),
    /ansible_user +x → y/,
  ],
  [
    'the items of an include',
    {
      'site.yml': play('{include_tasks: inner.yml, loop: "{{ [wanted] }}"}'),
      'inner.yml': '- command: "use {{ item }}"\n',
    },
    vars('wanted: x', 'wanted: y'),
    /use x → use y/,
  ],
  [
    'a value that one host sets for all',
    { 'site.yml': play('{set_fact: {pick: "{{ wanted }}"}, run_once: true}', usePick) },
    [{ 'host_vars/a.yml': 'wanted: x\n' }, { 'host_vars/a.yml': 'wanted: y\n' }],
    /2 of 2 hosts[^]*use x → use y/,
  ],
  [
    'a file that an equal fact names',
    {
      'site.yml': play('set_fact: {pick: conf/motd.txt}', 'copy: {src: "{{ pick }}", dest: /motd}'),
    },
    [{ 'conf/motd.txt': 'Hello\n' }, { 'conf/motd.txt': 'Welcome\n' }],
    /Welcome/,
  ],
  ...(
    [
      ['a later play', 'set_fact: {pick: "{{ wanted }}"}', usePick],
      ['another host', 'set_fact: {pick: "{{ wanted }}"}', 'command: use {{ hostvars.a.pick }}'],
      ['an open read', 'set_fact: {pick: "{{ wanted }}"}', 'command: use {{ hostvars.a[key] }}'],
    ] as const
  ).map(
    ([title, store, read]) =>
      [
        `the default of a role through a fact into ${title}`,
        {
          'site.yml': `- {hosts: all, roles: [app]}\n${play(read)}  vars: {key: pick}\n`,
          'roles/app/tasks/main.yml': `- ${store}\n`,
        },
        [
          { 'roles/app/defaults/main.yml': 'wanted: x\n' },
          { 'roles/app/defaults/main.yml': 'wanted: y\n' },
        ],
        /use x → use y/,
      ] as const,
  ),
  [
    'the default of a private role into its handler',
    {
      'site.yml': play('include_role: {name: app}'),
      'roles/app/tasks/main.yml': '- {command: work, notify: Use}\n',
      'roles/app/handlers/main.yml': `- {name: Use, ${usePick}}\n`,
    },
    [
      { 'roles/app/defaults/main.yml': 'pick: x\n' },
      { 'roles/app/defaults/main.yml': 'pick: y\n' },
    ],
    /use x → use y/,
  ],
  ...(
    [
      ['a parameter of a role', '- {hosts: all, roles: [{role: app, pick: VALUE}]}\n'],
      ['the `vars` of a role entry', '- {hosts: all, roles: [{role: app, vars: {pick: VALUE}}]}\n'],
      ['the `vars` of a block', play(`{block: [${usePick}], vars: {pick: VALUE}}`)],
      [
        'the `vars` of an imported playbook',
        '- {import_playbook: lib/x.yml, vars: {pick: VALUE}}\n',
      ],
      [
        'the `vars` of one of two includes',
        play(...['z', 'VALUE'].map((pick) => `{include_role: {name: app}, vars: {pick: ${pick}}}`)),
      ],
    ] as const
  ).map(
    ([title, site]) =>
      [
        title,
        { 'roles/app/tasks/main.yml': `- ${usePick}\n`, 'lib/x.yml': play(usePick) },
        [{ 'site.yml': site.replace('VALUE', 'x') }, { 'site.yml': site.replace('VALUE', 'y') }],
        /use x → use y/,
      ] as const,
  ),
  [
    'the default of a private role into a public one that it includes',
    {
      'site.yml': play('include_role: {name: app}', 'command: use {{ pick | default("x") }}'),
      'roles/app/tasks/main.yml':
        '- {include_role: {name: lib, public: true}, when: wanted == "y"}\n',
      'roles/lib/defaults/main.yml': 'pick: y\n',
    },
    [
      { 'roles/app/defaults/main.yml': 'wanted: x\n' },
      { 'roles/app/defaults/main.yml': 'wanted: y\n' },
    ],
    /use x → use y/,
  ],
  ...[['its own', [1, 1], [1, 2]] as const, ['an earlier', [1, 1], [2, 1]] as const].map(
    ([title, ...sides]) => {
      const [old = '', current = ''] = sides.map(
        (values) =>
          `- {hosts: all, roles: [${values.map((x) => `{role: app, x: ${x}, tags: t}`).join()}]}\n`,
      );
      return [
        `the parameter of ${title} entry into a role that now runs twice`,
        { 'roles/app/tasks/main.yml': '- command: reboot\n' },
        [{ 'site.yml': old }, { 'site.yml': current }],
        /^\+ app : command/m,
      ] as const;
    },
  ),
  [
    'the default of a removed role into the rest of its play',
    { 'roles/app/defaults/main.yml': 'pick: x\n' },
    [
      { 'site.yml': `${play('command: use {{ pick | default("y") }}')}  roles: [app]\n` },
      { 'site.yml': play('command: use {{ pick | default("y") }}') },
    ],
    /use x → use y/,
  ],
  [
    'a condition that decides whether a repeated role has run',
    {
      'site.yml': '- {hosts: all, roles: [first, second]}\n',
      'roles/first/meta/main.yml': 'dependencies: [base]\n',
      'roles/first/defaults/main.yml': 'unused: 1\n',
      'roles/second/meta/main.yml': 'dependencies: [base]\n',
      'roles/base/tasks/main.yml': '- {command: prepare, when: wanted == "y"}\n',
    },
    vars('wanted: x', 'wanted: y'),
    /^\+ base : command/m,
  ],
];

describe('diff follows', () => {
  for (const [title, files, [old, current], expected] of rows)
    it(title, async () => {
      const project = { 'inventory.yaml': inventory, ...files };
      const system = systemWithSides({ ...project, ...old }, { ...project, ...current });
      const diff = async (value: string): Promise<string> => {
        const env = { ...system.env, INVENTORY_SCRIPT_COMPARE_ALL: value };
        return (await runCommandLine({ ...system, env }, ['diff', '/old', '/new', '--tasks']))
          .stdout;
      };
      const text = await diff('');
      expect(text).to.match(expected);
      expect(text).to.equal(await diff('1'));
    });
});

describe('diff, within the lower limit on the work,', () => {
  const costly =
    '{command: "{{ pick }} {{ item }} {{ inventory_hostname }}", loop: "{{ range(1000) | list }}"}';
  const project = {
    'inventory.yaml': 'hosts: [{name: "web[1:20]"}]\n',
    'group_vars/all.yml': 'ports: {web: 80, db: 1}\n',
    'inner.yml': `- ${costly}\n- command: reload\n`,
    'play-vars.yml': 'pick: 1\nword: reload\n',
    'other.yml': '- {hosts: web1, tasks: [command: first]}\n',
  };
  const ofMap = { 'group_vars/all.yml': 'ports: {web: 80, db: 2}\n' };
  const saved: readonly (readonly [string, string, Files])[] = [
    ['a fact that reads another key', play('set_fact: {pick: "{{ ports.web }}"}', costly), ofMap],
    [
      'an include with the same items',
      play('{include_tasks: inner.yml, loop: "{{ [ports.web] }}", loop_control: {loop_var: pick}}'),
      ofMap,
    ],
    [
      'another task of an included file',
      play('{include_tasks: inner.yml, vars: {pick: 1}}'),
      { 'inner.yml': project['inner.yml'].replace('reload', 'restart') },
    ],
    [
      'another variable in `vars_files`',
      `${play(costly, 'command: "{{ word }}"')}  vars_files: [play-vars.yml]\n`,
      { 'play-vars.yml': 'pick: 1\nword: restart\n' },
    ],
    [
      'a variable of another play',
      `${play('command: "{{ word }}"')}  vars_files: [play-vars.yml]\n${play(costly)}  vars: {pick: 1}\n`,
      { 'play-vars.yml': 'pick: 2\nword: reload\n' },
    ],
    [
      'a renamed include',
      play('{name: First, include_tasks: inner.yml, vars: {pick: 1}}'),
      { 'site.yml': play('{name: Second, include_tasks: inner.yml, vars: {pick: 1}}') },
    ],
    [
      'another variable of an include',
      play('{include_tasks: inner.yml, vars: {pick: 1, size: 1}}'),
      { 'site.yml': play('{include_tasks: inner.yml, vars: {pick: 1, size: 2}}') },
    ],
    [
      'a renamed block',
      play(`{name: First, block: [${costly}], vars: {pick: 1}}`),
      { 'site.yml': play(`{name: Second, block: [${costly}], vars: {pick: 1}}`) },
    ],
    [
      'a new private role with the same variable',
      `${play(costly)}  vars: {pick: 1}\n`,
      {
        'site.yml': `${play('include_role: {name: app}', costly)}  vars: {pick: 1}\n`,
        'roles/app/defaults/main.yml': 'pick: 2\n',
        'roles/app/tasks/main.yml': `- ${usePick}\n`,
      },
    ],
    [
      'a new file in `group_vars`',
      play(costly.replace('pick', '1')),
      { 'group_vars/ungrouped.yml': 'size: 1\n' },
    ],
  ];
  for (const [title, site, edit] of saved)
    it(`does not evaluate the tasks behind ${title}`, async () => {
      const other = { 'other.yml': project['other.yml'].replace('first', 'second') };
      const { stdout } = await diffFolders(
        { ...project, 'site.yml': site },
        { ...edit, ...other },
        [],
      );
      expect(stdout).to.include('first → second').and.not.include('too many tasks');
    });
});

describe('a changed default of a role', () => {
  it('is no doubt for the unreadable parts of another play', async () => {
    const files = {
      'inventory.yaml': inventory,
      'site.yml': `- {hosts: a, roles: [app]}\n${play('template: {src: "{{ ansible_system }}", dest: /x}')}`,
      'roles/app/defaults/main.yml': 'pick: x\n',
      'roles/app/tasks/main.yml': `- ${usePick}\n`,
    };
    const { stdout } = await diffFolders(files, { 'roles/app/defaults/main.yml': 'pick: y\n' }, []);
    expect(stdout).to.include('use x → use y').and.not.include('may change');
  });
});
