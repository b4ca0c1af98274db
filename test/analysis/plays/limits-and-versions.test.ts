/** What `get` and `explain` say of plays at the limits of the analysis, beside a missing role, and with an older Ansible. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

function run(files: Readonly<Record<string, string>>, line: string) {
  const all = { 'inventory.yaml': 'hosts: [{name: h, vars: {x: own, omit: own}}]\n', ...files };
  const entries = Object.entries(all).map(([path, text]) => [`/p/${path}`, text] as const);
  const system = memorySystem(Object.fromEntries(entries), {
    cwd: '/p',
    env: { PYTHONPATH: '/p/python' },
  });
  return runCommandLine(system, line.split(' '));
}

const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, at) => at + 1);

describe('at the limits,', () => {
  const fitting = (count: number, folder: string, text: string): Record<string, string> =>
    Object.fromEntries(upTo(count).map((at) => [`${folder}/os${at}.yml`, text]));
  const name = '"more/{{ ansible_os_family }}.yml"';
  for (const [play, text, line] of [
    [`vars_files: [${name}]`, 'x: 1', 'lint'],
    [`vars_files: [${name}]`, 'x: 1', 'get h x --playbook site.yml'],
    [`tasks: [{include_vars: ${name}}]`, 'x: 1', 'get h x --playbook site.yml'],
    [`tasks: [{include_tasks: ${name}}]`, '[]', 'lint'],
  ] as const)
    it(`\`${line}\` says that too many files fit ${play}`, async () => {
      const files = { ...fitting(1001, 'more', text), 'site.yml': `- {hosts: all, ${play}}\n` };
      const { stdout, stderr } = await run(files, line);
      expect(stdout + stderr).to.include('more than 1000 files fit');
    });

  for (const [line, keyword, message] of [
    ['lint', 'size', 'in more than 8 ways'],
    [
      'tasks h --playbook site.yml --tags t9',
      'tags',
      'the role `base` is named too often to follow',
    ],
  ] as const)
    it(`\`${line}\` says that a dependency is reached in too many ways`, async () => {
      const say = async (count: number) => {
        const roles = upTo(count).map((at) => `{role: app, ${keyword}: t${at}}`);
        const files = {
          'site.yml': `- {hosts: all, roles: [${roles.join(', ')}]}\n`,
          'roles/app/meta/main.yml': 'dependencies: [base]\n',
          'roles/base/tasks/main.yml': '- ping:\n',
        };
        const { stdout, stderr } = await run(files, line);
        return stdout + stderr;
      };
      expect(await say(8)).to.not.include(message);
      expect(await say(9)).to.include(message);
    });

  it('a play reads a variable through 19 others, but not visibly through 20', async () => {
    const chain = upTo(20).map((at) => `v${at}: "{{ ${at === 1 ? 'x' : `v${at - 1}`} }}"`);
    const explain = async (name: string) => {
      const site = `- {hosts: all, tasks: [{debug: {var: ${name}}}]}\n`;
      return (
        await run({ 'site.yml': site, 'group_vars/all.yml': chain.join('\n') }, 'explain h x -v')
      ).stdout;
    };
    expect(await explain('v19')).to.include('seen by the play at site.yml:1');
    expect(await explain('v20')).to.include('does not visibly read it');
  });

  it('includes are followed to a depth of 64', async () => {
    const get = (depth: number) => {
      const chain = upTo(depth).map(
        (at) =>
          [
            `${at}.yml`,
            at === depth ? '- set_fact: {x: deep}\n' : `- include_tasks: ${at + 1}.yml\n`,
          ] as const,
      );
      const site = '- {hosts: all, tasks: [{include_tasks: 1.yml}]}\n';
      return run({ ...Object.fromEntries(chain), 'site.yml': site }, 'get h x --playbook site.yml');
    };
    expect(await get(64)).to.include({ stdout: 'deep\n', stderr: '' });
    const { stdout, stderr } = await get(65);
    expect(stdout).to.equal('own\n');
    expect(stderr).to.include('nested too deeply');
  });
});

it('a missing role puts the results of later plays in doubt, but not those of earlier ones', async () => {
  const plays = ['- {hosts: all, vars: {z: "{{ x }}"}}\n', '- {hosts: all, roles: [absent]}\n'];
  const describeLeaves = async (list: readonly string[]) => {
    const { stdout } = await run(
      { 'site.yml': list.join('') },
      'explain h z --playbook site.yml --json',
    );
    return JSON.stringify((JSON.parse(stdout) as { leaves: unknown }).leaves);
  };
  expect(await describeLeaves(plays)).to.not.include('absent');
  expect(await describeLeaves(plays.toReversed())).to.include('`absent` is not installed');
});

describe('`module_defaults` reach a task with `action` only from ansible-core 2.16.8 and 2.17.1', () => {
  const owners = {
    '2.14.18': undefined,
    '2.16.7': undefined,
    '2.16.14': 'app',
    '2.17.0': undefined,
    '2.17.1': 'app',
  };
  for (const [version, owner] of Object.entries(owners))
    it(version, async () => {
      const { stdout } = await run(
        {
          'python/ansible/release.py': `__version__ = '${version}'\n`,
          'site.yml': `- hosts: all
  gather_facts: false
  module_defaults: {file: {owner: app}}
  tasks: [{action: file path=/a}, {file: path=/b}]\n`,
        },
        'tasks h --json --playbook site.yml',
      );
      const { tasks } = JSON.parse(stdout) as { tasks: { args: { owner?: string } }[] };
      expect(tasks.map(({ args }) => args.owner)).to.deep.equal([owner, 'app']);
    });
});

describe('an older ansible-core may repeat `run_once` after a flush that only some hosts take:', () => {
  const flush = '{meta: flush_handlers, when: inventory_hostname == "first"}';
  const rows = [
    ...['2.14.18', '2.16.9', '2.17.2'].map((version) => [version, flush, 'may_run']),
    ...['2.16.10', '2.17.3', '2.22.0'].map((version) => [version, flush, 'skipped']),
    ['2.14.18', flush, 'may_run', 'serial: 2'],
    ['2.14.18', '{include_tasks: flush.yml, when: inventory_hostname == "first"}', 'may_run'],
    ['2.14.18', '{meta: flush_handlers, when: ansible_memtotal_mb > 1}', 'may_run'],
    ['2.14.18', '{meta: flush_handlers, when: inventory_hostname != "other"}', 'skipped'],
    ['2.14.18', '{meta: flush_handlers}', 'skipped'],
    ['2.14.18', `{meta: flush_handlers}, ${flush}`, 'skipped'],
  ];
  for (const [version, task, expected, keyword = ''] of rows)
    it(`${version} ${task} ${keyword}`, async () => {
      const { stdout } = await run(
        {
          'python/ansible/release.py': `__version__ = '${version}'\n`,
          'inventory.yaml': 'hosts: [{name: first}, {name: h}]\n',
          'flush.yml': '- meta: flush_handlers\n',
          'site.yml': `- hosts: all
  handlers: [{name: restart, ping: {}}]
  tasks: [{command: before, run_once: true, notify: restart}, ${task}, {command: after, run_once: true}]
  ${keyword}\n`,
        },
        'tasks h --json --playbook site.yml',
      );
      const { tasks } = JSON.parse(stdout) as { tasks: { module: string; status: string }[] };
      expect(
        tasks.filter(({ module }) => module === 'command').map(({ status }) => status),
      ).to.deep.equal(['skipped', expected]);
    });
});

describe('a variable named `omit`', () => {
  const ask = (version: string, line: string) =>
    run(
      {
        'python/ansible/release.py': `__version__ = '${version}'\n`,
        'site.yml': '- {hosts: all, tasks: [{debug: {var: omit}}]}\n',
      },
      `${line} --playbook site.yml`,
    );

  it('is hidden from plays up to ansible-core 2.18', async () => {
    const { stdout, stderr } = await ask('2.18.1', 'get h omit');
    expect(stdout).to.equal('');
    expect(stderr).to.include('Ansible sets `omit` itself');
    expect((await ask('2.18.1', 'explain h omit')).stdout).to.include("Ansible's own variable");
    expect((await ask('2.18.1', 'get h x')).stdout).to.equal('own\n');
  });

  it('reaches plays from ansible-core 2.19', async () => {
    expect(await ask('2.19.0', 'get h omit')).to.include({ stdout: 'own\n', stderr: '' });
  });
});
