/** `diff` compares what tasks see, for exactly the hosts that see it. */
import { expect } from 'chai';
import { describeBothWays, type DiffEdit } from '../../support/diff/diff-edits.js';

interface Report {
  readonly tasks: readonly { readonly host_set: number }[];
  readonly host_sets: readonly (readonly string[])[];
}

const reader = 'ping: {data: "{{ port }} {{ level | default(0) }}"}';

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
  'tasks/work.yml': `- ${reader}\n`,
  'roles/r_small/defaults/main.yml': 'level: 1\n',
  'roles/r_small/vars/small.yml': 'level: 3\n',
  'roles/r_small/tasks/main.yml': `- ${reader}\n`,
  'roles/r_large/tasks/main.yml': `- ${reader}\n`,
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
  return (await diff(files, edit, ['--tasks', ...flags])).stdout;
}

describeBothWays('diff, task by task', (diff) => {
  const rows: readonly (readonly [title: string, tasks: string, Edit, hosts: string])[] = [
    ['the vars of a task', `{${reader}, vars: {port: 2}}`, ['site.yml', '2', '3'], 'a,b'],
    [
      'the vars of a block',
      `{block: [${reader}], vars: {port: 2}}`,
      ['site.yml', 'port', 'x'],
      'a,b',
    ],
    [
      'the vars of an include',
      '{include_tasks: tasks/work.yml, vars: {port: 2}}',
      ['site.yml', '2', '3'],
      'a,b',
    ],
    [
      'a fact',
      `{set_fact: {port: 2}, when: size == "small"}, ${reader}`,
      ['site.yml', '2', '3'],
      'a',
    ],
    [
      'a hidden change that a task reads through hostvars',
      '{debug: {msg: "{{ hostvars.a.port }}"}, vars: {port: 2}}',
      ['group_vars/all.yml', '1', '3'],
      'a,b',
    ],
    [
      'a hidden change that a task extracts from hostvars',
      `{debug: {msg: "{{ ['a'] | map('extract', hostvars, 'port') }}"}, vars: {port: 2}}`,
      ['group_vars/all.yml', '1', '3'],
      'a,b',
    ],
    [
      'a hidden change that a task prints with all of hostvars',
      '{debug: {msg: "{{ hostvars.a }}"}, vars: {port: 2}}',
      ['group_vars/all.yml', '1', '3'],
      'a,b',
    ],
    [
      'a hidden change that a task reads by name, beside hostvars',
      '{debug: {msg: "{{ port }} {{ hostvars.a.size }}"}, vars: {port: 2}}',
      ['group_vars/all.yml', '1', '3'],
      '',
    ],
    [
      'a fact that hides the change',
      `{set_fact: {port: 2}}, ${reader}`,
      ['group_vars/all.yml', '1', '3'],
      '',
    ],
    [
      'a task before that fact',
      `${reader}, {set_fact: {port: 2}}`,
      ['group_vars/all.yml', '1', '3'],
      'a,b',
    ],
    [
      'a fact that reads it first',
      `{set_fact: {x: "{{ port }}", port: 2}}, ping: {data: "{{ x }}"}`,
      ['group_vars/all.yml', '1', '3'],
      'a,b',
    ],
    ['a loaded file', `${bySize}, ${reader}`, ['vars/small.yml', '10', '11'], 'a'],
    [
      'a file that a later one overrides',
      `{include_vars: common.yml}, ${bySize}, ${reader}`,
      ['vars/common.yml', '7', '8'],
      'b',
    ],
    [
      'a file that a fact picks',
      `{include_vars: "{{ ansible_os }}.yml"}, ${reader}`,
      ['vars/small.yml', '10', '11'],
      'a,b',
    ],
    [
      'a switched file',
      `{include_vars: small.yml}, ${reader}`,
      ['site.yml', 'small', 'common'],
      'a,b',
    ],
    [
      'a variable in the name of a file',
      `${bySize}, ${reader}`,
      ['host_vars/b.yml', 'large', 'small'],
      'b',
    ],
    [
      'a role with a templated name',
      '{include_role: {name: "r_{{ size }}"}}',
      ['roles/r_small/defaults/main.yml', '1', '2'],
      'a',
    ],
    [
      'a role whose whole name is a template',
      '{include_role: {name: "{{ kind }}"}, vars: {kind: r_small}}',
      ['roles/r_small/defaults/main.yml', '1', '2'],
      'a,b',
    ],
    [
      'a templated vars_from',
      '{include_role: {name: r_small, vars_from: "{{ kind }}"}, vars: {kind: small}}',
      ['roles/r_small/vars/small.yml', '3', '4'],
      'a,b',
    ],
    [
      'a group that the play fills',
      `${grouping}, ${reader}`,
      ['group_vars/g_small.yml', '5', '6'],
      'a',
    ],
    [
      'a group that hides the change',
      `${grouping}, ${reader}`,
      ['group_vars/all.yml', '1', '3'],
      'b',
    ],
  ];
  for (const [title, tasks, edit, expected] of rows)
    it(`compares ${title}`, async () => {
      const report = JSON.parse(await compare(diff, tasks, edit, ['--json'])) as Report;
      const hosts = new Set(
        report.tasks.flatMap(({ host_set: set }) => report.host_sets[set] ?? []),
      );
      expect([...hosts].sort().join()).to.equal(expected);
    });

  it('compares unchanged files whose order has changed', async () => {
    const play = (files: string): string =>
      `- {hosts: all, vars_files: [${files}], tasks: [${reader}]}`;
    const { stdout } = await diff(
      { ...project, 'site.yml': play('vars/large.yml, vars/common.yml, vars/small.yml') },
      { 'site.yml': play('vars/large.yml, vars/small.yml, vars/common.yml') },
      [],
    );
    expect(stdout).to.include('data  10 0 → 7 0');
  });

  it('follows a change into the templates of a loaded file', async () => {
    const tasks = '{include_vars: reading.yml}, ping: {data: "{{ url }}"}';
    const text = await compare(diff, tasks, ['group_vars/all.yml', '1', '3'], []);
    expect(text).to.include('~ ping  data  x:1 → x:3');
  });
});

describeBothWays('diff, with a value that wins only in some versions of Ansible', (diff) => {
  const entry = '{role: inner, vars: {level: 2}}';
  const rows = [
    ['site.yml', `- {hosts: all, roles: [${entry}]}`],
    ['roles/outer/meta/main.yml', `dependencies: [${entry}]`],
  ] as const;
  for (const [path, text] of rows)
    it(`says that its reader may change after an edit of ${path}`, async () => {
      const files = {
        'inventory.yaml': 'hosts: [{name: a}]\n',
        'site.yml': '- {hosts: all, roles: [outer]}',
        'roles/inner/vars/main.yml': 'level: 1\n',
        'roles/inner/tasks/main.yml': '- debug: {var: level}\n',
        [path]: text,
      };
      const edit = { [path]: text.replace('2', '3') };
      const { stdout } = await diff(files, edit, ['--playbook=site.yml']);
      expect(stdout).to.include('? inner : debug').and.include('may change  from level');
    });
});

describeBothWays('diff, with a value that is read through hostvars', (diff) => {
  const rows = [
    [
      'its own play sees the change',
      `- {hosts: a, tasks: [${reader}]}\n- {hosts: b, tasks: [${reader}]}`,
    ],
    ['the play hides the change', `- {hosts: all, vars: {port: 9}, tasks: [${reader}]}`],
    ['the reader is in no play', `- {hosts: a, tasks: [${reader}]}`],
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
      const { stdout, exitCode } = await diff(files, edit, ['--playbook=site.yml', '-v']);
      expect(exitCode).to.equal(1);
      expect(stdout.replace('~ variable', '~').match(/^ *~ (?:port|url) .*?→ \S+/gm)).to.deep.equal(
        ['~ port  1 → 2', '    ~ url  "x:1" → "x:2"'],
      );
    });
});
