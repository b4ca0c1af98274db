/** What `tasks` and `render` say about an expression that fails, on an old and a new core. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import {
  conditionRows,
  resultRows,
  silentRows,
  taskOf,
  templates,
  variables,
} from './expression-rows.js';

interface Project {
  readonly task: object;
  readonly core?: string | undefined;
  readonly vars?: object;
  readonly template?: string;
}

async function run(
  { task, core, vars = variables, template = '' }: Project,
  line: string,
): Promise<string> {
  const files = {
    'inventory.yaml': 'hosts: [{name: web1}]',
    'group_vars/all.yml': JSON.stringify(vars),
    'site.yml': JSON.stringify([{ hosts: 'all', gather_facts: false, tasks: [task] }]),
    'a.j2': template,
    ...templates,
    ...(core && { 'python/ansible/release.py': `__version__ = '${core}'\n` }),
  };
  const system = memorySystem(
    Object.fromEntries(Object.entries(files).map(([path, text]) => [`/p/${path}`, text])),
    { cwd: '/p', env: { PYTHONPATH: '/p/python' } },
  );
  const { stdout, stderr } = await runCommandLine(system, line.split(' '));
  return stdout + stderr;
}

interface Listed {
  readonly reason: string | null;
  readonly args: { readonly msg?: unknown };
}

async function listTask(project: Project): Promise<Listed> {
  const { tasks } = JSON.parse(await run(project, 'tasks web1 --json')) as {
    tasks: Listed[];
  };
  return tasks[0] ?? expect.fail('no task');
}

describe('the reason why an expression fails', () => {
  const rows = [
    ...conditionRows.map(([code, ...rest]) => [`{{ ${code} }}`, ...rest] as const),
    ...resultRows,
  ];
  for (const [code, reason, worksBefore] of rows)
    it(code, async () => {
      const task = taskOf(code);
      expect((await listTask({ task, core: '2.19.0' })).reason).to.equal(reason);
      expect((await listTask({ task, core: '2.14.18' })).reason).to.equal(
        worksBefore ? null : reason,
      );
    });

  it('is that of new cores if no version is known', async () => {
    expect((await listTask({ task: taskOf('{{ range(2) }}') })).reason).to.include('add `| list`');
  });

  it('is shortened', async () => {
    const { reason } = await listTask({
      task: taskOf(`{{ port${' | int'.repeat(40)} | length }}`),
    });
    expect(reason).to.match(/^in `port.{1,40}….{1,50}length`, a number has no length$/);
  });
});

describe('a template without output', () => {
  for (const [code, current, before] of silentRows)
    it(code, async () => {
      const task = taskOf(code);
      expect((await listTask({ task, core: '2.19.0' })).args.msg).to.equal(current);
      expect((await listTask({ task, core: '2.14.18' })).args.msg).to.equal(before);
    });
});

describe('a reason quotes no secret', () => {
  const rows = [
    ["{{ 'hush' + 1 }}", {}, "in `'…' + 1`"],
    [String.raw`{{ "a\"hush" + 1 }}`, {}, "in `'…' + 1`"],
    ["{{ ['hush'] + 1 }}", {}, "in `['…'] + 1`"],
    ["{{ nope | default('hush') + 1 }}", {}, "in `nope | default('…') + 1`"],
    ["{{ 'hush' in db_password }}", { db_password: null }, "in `'…' in db_password`"],
    ["{{ 'hush' in db['password'] }}", { db: { password: null } }, "in `'…' in db['password']`"],
    ['{{ db_password | from_json }}', { db_password: 'hush' }, 'the text is not JSON'],
    ['{{ {}[db_password] }}', { db_password: 'hush' }, 'a map lacks this key'],
    ['{{ nope | mandatory(db_password) }}', { db_password: 'hush' }, 'the value is not defined'],
    [
      '{{ db_password }}',
      { db_password: 'a{{ hush + 1 }}', hush: 'a' },
      'in the template of `db_password`',
    ],
    [
      '{{ db_password }}',
      { db_password: 'a\r\n{{ hush + 1 }}\n', hush: 'a' },
      'in the template of `db_password`',
    ],
    [
      '{{ db_password.a }}',
      { db_password: { a: '{% if hush + 1 %}{% endif %}' }, hush: 'a' },
      'in the template of `db_password`',
    ],
    [
      "{{ lookup('file', '{' ~ '{ ' ~ db_password ~ ' + 1 }}') }}",
      { db_password: 'hush', hush: 'a' },
      'in `lookup(',
    ],
  ] as const;
  for (const [code, vars, expected] of rows)
    it(`in ${code} with ${JSON.stringify(vars)}`, async () => {
      const { reason } = await listTask({ task: taskOf(code), vars });
      const task = { template: { src: 'a.j2', dest: '/a' } };
      const rendered = await run({ task, vars, template: code }, 'render web1 /a');
      for (const text of [reason, /: (in .*)/.exec(rendered)?.[1]])
        expect(text, rendered).to.include(expected).and.not.include('hush');
    });
});
