/** `diff --playbook` compares what tasks see, for exactly the hosts that see it. */
import { expect } from 'chai';
import { describeBothWays, type DiffEdit } from '../support/diff-edits.js';

interface Report {
  readonly changes: readonly {
    readonly name: string;
    readonly old?: { readonly value: string | number };
    readonly new?: { readonly value: string | number };
    readonly host_set: number;
  }[];
  readonly host_sets: readonly (readonly string[])[];
}

const project: Readonly<Record<string, string>> = {
  'inventory.yaml': 'hosts: [{name: a}, {name: b}]\n',
  'group_vars/all.yml': 'port: 1\nlogin: hunter2\n',
  'group_vars/g_small.yml': 'port: 5\n',
  'host_vars/a.yml': 'size: small\n',
  'host_vars/b.yml': 'size: large\n',
  'vars/common.yml': 'port: 7\n',
  'vars/reading.yml': 'url: "x:{{ port }}"\n',
  'vars/small.yml': 'port: 10\n',
  'vars/large.yml': 'other: 20\n',
  'tasks/work.yml': '- ping:\n',
  'roles/r_small/defaults/main.yml': 'level: 1\n',
  'roles/r_small/vars/small.yml': 'level: 3\n',
  'roles/r_small/tasks/main.yml': '- ping:\n',
  'roles/r_large/tasks/main.yml': '- ping:\n',
};

const bySize = '{include_vars: "{{ size }}.yml"}';
const grouping = '{group_by: {key: "g_{{ size }}"}}';

type Edit = readonly [file: string, from: string, to: string];

async function compare(
  diff: DiffEdit,
  tasks: string,
  [file, from, to]: Edit,
  flags: readonly string[],
): Promise<string> {
  const files: Record<string, string> = {
    ...project,
    'site.yml': `- {hosts: all, tasks: [${tasks}]}\n`,
  };
  const edit = { [file]: files[file]?.replace(from, to) };
  return (await diff(files, edit, ['--playbook', 'site.yml', ...flags])).stdout;
}

describeBothWays('diff, task by task', (diff) => {
  const rows: readonly (readonly [title: string, tasks: string, Edit, changes: string])[] = [
    ['the vars of a task', '{ping: , vars: {port: 2}}', ['site.yml', '2', '3'], 'port 2 3 a,b'],
    [
      'the vars of a block',
      '{block: [ping: ], vars: {port: 2}}',
      ['site.yml', 'port', 'x'],
      'port 2 1 a,b; x - 2 a,b',
    ],
    [
      'the vars of an include',
      '{include_tasks: tasks/work.yml, vars: {port: 2}}',
      ['site.yml', '2', '3'],
      'port 2 3 a,b',
    ],
    [
      'a fact',
      '{set_fact: {port: 2}, when: size == "small"}, ping: ',
      ['site.yml', '2', '3'],
      'port 2 3 a',
    ],
    [
      'a hidden change that a task reads through hostvars',
      '{debug: {msg: "{{ hostvars.a.port }}"}, vars: {port: 2}}',
      ['group_vars/all.yml', '1', '3'],
      'port 1 3 a,b',
    ],
    [
      'a hidden change that a task extracts from hostvars',
      `{debug: {msg: "{{ ['a'] | map('extract', hostvars, 'port') }}"}, vars: {port: 2}}`,
      ['group_vars/all.yml', '1', '3'],
      'port 1 3 a,b',
    ],
    [
      'a hidden change that a task prints with all of hostvars',
      '{debug: {msg: "{{ hostvars.a }}"}, vars: {port: 2}}',
      ['group_vars/all.yml', '1', '3'],
      'port 1 3 a,b',
    ],
    [
      'a hidden change that a task reads by name, beside hostvars',
      '{debug: {msg: "{{ port }} {{ hostvars.a.size }}"}, vars: {port: 2}}',
      ['group_vars/all.yml', '1', '3'],
      '',
    ],
    [
      'a fact that hides the change',
      '{set_fact: {port: 2}}, ping: ',
      ['group_vars/all.yml', '1', '3'],
      '',
    ],
    [
      'a task before that fact',
      'ping: , {set_fact: {port: 2}}',
      ['group_vars/all.yml', '1', '3'],
      'port 1 3 a,b',
    ],
    [
      'a fact that reads it first',
      '{set_fact: {x: "{{ port }}", port: 2}}, ping: ',
      ['group_vars/all.yml', '1', '3'],
      'port 1 3 a,b',
    ],
    ['a loaded file', `${bySize}, ping: `, ['vars/small.yml', '10', '11'], 'port 10 11 a'],
    [
      'a file that a later one overrides',
      `{include_vars: common.yml}, ${bySize}, ping: `,
      ['vars/common.yml', '7', '8'],
      'port 7 8 b',
    ],
    [
      'a file that a fact picks',
      '{include_vars: "{{ ansible_os }}.yml"}, ping: ',
      ['vars/small.yml', '10', '11'],
      'port 10 11 a,b',
    ],
    [
      'a switched file',
      '{include_vars: small.yml}, ping: ',
      ['site.yml', 'small', 'common'],
      'port 10 7 a,b',
    ],
    [
      'a variable in the name of a file',
      `${bySize}, ping: `,
      ['host_vars/b.yml', 'large', 'small'],
      'other 20 - b; port 1 10 b; size large small b',
    ],
    [
      'a role with a templated name',
      '{include_role: {name: "r_{{ size }}"}}',
      ['roles/r_small/defaults/main.yml', '1', '2'],
      'level 1 2 a',
    ],
    [
      'a role whose whole name is a template',
      '{include_role: {name: "{{ kind }}"}, vars: {kind: r_small}}',
      ['roles/r_small/defaults/main.yml', '1', '2'],
      'level 1 2 a,b',
    ],
    [
      'a templated vars_from',
      '{include_role: {name: r_small, vars_from: "{{ kind }}"}, vars: {kind: small}}',
      ['roles/r_small/vars/small.yml', '3', '4'],
      'level 3 4 a,b',
    ],
    [
      'a group that the play fills',
      `${grouping}, ping: `,
      ['group_vars/g_small.yml', '5', '6'],
      'port 5 6 a',
    ],
    [
      'a group that hides the change',
      `${grouping}, ping: `,
      ['group_vars/all.yml', '1', '3'],
      'port 1 3 b',
    ],
  ];
  for (const [title, tasks, edit, expected] of rows)
    it(`compares ${title}`, async () => {
      const { changes, host_sets: sets } = JSON.parse(
        await compare(diff, tasks, edit, ['--json']),
      ) as Report;
      const lines = changes.map(({ name, old, new: current, host_set: set }) =>
        [name, old?.value ?? '-', current?.value ?? '-', sets[set]?.join()].join(' '),
      );
      expect(lines.sort().join('; ')).to.equal(expected);
    });

  it('reports a file of a role that one host can pass on to the others as possible for all', async () => {
    const text = await compare(
      diff,
      '{include_role: {name: r_small, vars_from: "{{ size }}"}}',
      ['roles/r_small/vars/small.yml', '3', '4'],
      [],
    );
    expect(text).to.include('    possibly a, b\n~ level  3 → 4  roles/r_small/vars/small.yml');
  });

  it('compares unchanged files whose order has changed', async () => {
    const play = (files: string): string => `- {hosts: all, vars_files: [${files}]}`;
    const { stdout } = await diff(
      { ...project, 'site.yml': play('vars/large.yml, vars/common.yml, vars/small.yml') },
      { 'site.yml': play('vars/large.yml, vars/small.yml, vars/common.yml') },
      ['--all-playbooks'],
    );
    expect(stdout).to.include('~ port  10 → 7');
  });

  it('follows a change into the templates of a loaded file', async () => {
    const text = await compare(
      diff,
      '{include_vars: reading.yml}, ping: ',
      ['group_vars/all.yml', '1', '3'],
      [],
    );
    expect(text).to.include('url  "x:1" → "x:3"');
  });

  it('prints a fact as it is written, because its result may hold a credential', async () => {
    const text = await compare(
      diff,
      '{set_fact: {url: "{{ login }}@a"}}, ping: ',
      ['site.yml', '@a', '@b'],
      [],
    );
    expect(text).to.include('"{{ login }}@a" → "{{ login }}@b"').and.not.include('hunter2');
  });
});

describeBothWays('diff, with a value that wins only in some versions of Ansible', (diff) => {
  const entry = '{role: inner, vars: {level: 2}}';
  const rows = [
    ['site.yml', `- {hosts: all, roles: [${entry}]}`],
    ['roles/outer/meta/main.yml', `dependencies: [${entry}]`],
  ] as const;
  for (const [path, text] of rows)
    it(`names ${path} as not compared`, async () => {
      const files = {
        'inventory.yaml': 'hosts: [{name: a}]\n',
        'site.yml': '- {hosts: all, roles: [outer]}',
        'roles/inner/vars/main.yml': 'level: 1\n',
        'roles/inner/tasks/main.yml': '- debug: {var: level}\n',
        [path]: text,
      };
      const edit = { [path]: text.replace('2', '3') };
      const { stdout } = await diff(files, edit, ['--playbook=site.yml']);
      expect(stdout).to.include(`Not known\n? ${path}  cannot tell what this changes on a\n`);
    });
});

describeBothWays('diff, with a value that is read through hostvars', (diff) => {
  const rows = [
    [
      'its own play sees the change',
      '- {hosts: a, tasks: [ping: ]}\n- {hosts: b, tasks: [ping: ]}',
    ],
    ['the play hides the change', '- {hosts: all, vars: {port: 9}, tasks: [ping: ]}'],
    ['the reader is in no play', '- {hosts: a, tasks: [ping: ]}'],
  ] as const;
  for (const [title, playbook] of rows)
    it(`shows the result on the other host if ${title}`, async () => {
      const files = {
        'inventory.yaml': 'hosts: [{name: a}, {name: b}]\n',
        'host_vars/a.yml': 'port: 1\n',
        'host_vars/b.yml': 'url: "x:{{ hostvars.a.port }}"\n',
        'site.yml': playbook,
      };
      const edit = { 'host_vars/a.yml': 'port: 2\n' };
      const { stdout, exitCode } = await diff(files, edit, ['--playbook=site.yml']);
      expect(exitCode).to.equal(1);
      expect(stdout.match(/^ *~ (?:port|url) .*?→ \S+/gm)).to.deep.equal([
        '~ port  1 → 2',
        '    ~ url  "x:1" → "x:2"',
      ]);
    });
});
