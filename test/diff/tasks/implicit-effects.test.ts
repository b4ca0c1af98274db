/** Edits that leave the text of each task as it is, and still change a run. */
import { expect } from 'chai';
import { diffFolders } from '../../support/diff/diff-edits.js';
import type { Files } from '../../support/repository.js';

const inventory = { 'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1}]\n' };

async function review(old: Files, edit: Files): Promise<{ stdout: string; exitCode: number }> {
  const { stdout, stderr, exitCode } = await diffFolders({ ...inventory, ...old }, edit, []);
  expect(exitCode, stderr).to.be.below(2);
  return { stdout, exitCode };
}

describe('a value that moves between set_fact and vars', () => {
  const play = (vars: object, facts: readonly object[], read = 'n'): Files => ({
    'site.yml': JSON.stringify([
      {
        hosts: 'all',
        vars,
        tasks: [...facts.map((set_fact) => ({ set_fact })), { command: `echo {{ ${read} }}` }],
      },
    ]),
  });
  const chance = '{{ 100 | random }}';
  const ofCode = (code: string): readonly [Files, Files] => [
    play({}, [{ n: `{{ ${code} }}` }]),
    play({ n: `{{ ${code} }}` }, []),
  ];
  const volatile = [
    '100 | random',
    '[1, 2] | ansible.builtin.shuffle | first',
    'now().year',
    "'%s' | strftime",
    "'a' | password_hash('sha512')",
    "lookup('pipe', 'date')",
    "lookup('password', '/dev/null length=8')",
    "lookup('community.general.random_string')",
  ];
  const changes: Record<string, readonly [Files, Files]> = {
    ...Object.fromEntries(volatile.map((code) => [code, ofCode(code)])),
    'a part of a map': [
      play({}, [{ n: { a: chance } }], 'n.a'),
      play({ n: { a: chance } }, [], 'n.a'),
    ],
    'a fact that pins a variable': [
      play({ n: chance }, [{ n: '{{ n }}' }]),
      play({ n: chance }, []),
    ],
  };
  for (const [title, [one, other]] of Object.entries(changes))
    it(`may change its reader, in both directions: ${title}`, async () => {
      for (const { stdout, exitCode } of [await review(one, other), await review(other, one)]) {
        expect(stdout).to.match(/^\? command/m);
        expect(exitCode).to.equal(1);
      }
    });

  const steady = [
    'ansible_fqdn',
    '100 | random(seed=inventory_hostname)',
    "'a' | password_hash('sha512', 'salt')",
    "lookup('env', 'HOME')",
    "lookup('password', '/srv/kept')",
  ];
  const same: Record<string, readonly [Files, Files]> = {
    ...Object.fromEntries(steady.map((code) => [code, ofCode(code)])),
    'a renamed fact': [play({}, [{ n: chance }]), play({}, [{ m: chance }], 'm')],
    'a copy of a fact': [
      play({}, [{ m: chance }, { n: '{{ m }}' }]),
      play({ n: '{{ m }}' }, [{ m: chance }]),
    ],
  };
  for (const [title, [old, current]] of Object.entries(same))
    it(`changes nothing: ${title}`, async () => {
      const { stdout, exitCode } = await review(old, current);
      expect(exitCode, stdout).to.equal(0);
    });
});

describe('the argument_specs of a role', () => {
  const project = (option: object, vars: object, entry: object = {}): Files => ({
    'site.yml': JSON.stringify([{ hosts: 'all', vars, roles: [{ role: 'r', ...entry }] }]),
    'roles/r/meta/argument_specs.yml': JSON.stringify({
      argument_specs: { main: { options: { v: option } } },
    }),
    'roles/r/tasks/main.yml': `- command: echo {{ ${Object.keys(vars)[0]} }}\n`,
  });
  const check = /^[?x] r : Validating arguments/m;
  const users = { type: 'list', elements: 'dict', options: { name: { required: true } } };
  const rows: readonly (readonly [
    option: object,
    old: unknown,
    fitting: unknown,
    refused: unknown,
  ])[] = [
    [{ type: 'int' }, 80, 81, 'abc'],
    [{ type: 'int' }, 80, '{{ 80 + 1 }}', "{{ 'a' ~ 1 }}"],
    [{}, '{{ ansible_fqdn }}:80', '{{ ansible_fqdn }}:81', '{{ [] | first }}'],
    [{ type: 'bool' }, true, false, 'maybe'],
    [{ choices: ['a', 'b'] }, 'a', 'b', 'c'],
    [{ choices: ['a', 'b'] }, 'a', "{{ 'B' | lower }}", '{{ ansible_fqdn }}'],
    [users, [{ name: 'a' }], [{ name: 'b' }], [{ name: 'a', uid: 1 }]],
    [users, [{ name: 'a' }], [], [{}]],
  ];
  for (const [option, old, fitting, refused] of rows)
    it(`lets the check change for ${JSON.stringify(refused)}, but not for ${JSON.stringify(fitting)}`, async () => {
      const edit = async (v: unknown): Promise<string> =>
        (await review(project(option, { v: old }), project(option, { v }))).stdout;
      expect(await edit(refused)).to.match(check);
      expect(await edit(fitting))
        .to.include('~ r : command')
        .and.not.match(check);
    });

  it('notices that a required variable is renamed, together with its uses', async () => {
    const option = { required: true };
    const { stdout, exitCode } = await review(project(option, { v: 1 }), project(option, { w: 1 }));
    expect(stdout).to.match(/^x v is no longer defined.*\n.*Validating arguments/m);
    expect(exitCode).to.equal(1);
  });

  it('notices that a variable becomes a parameter which is no option', async () => {
    const { stdout } = await review(
      project({}, { w: 1 }, { vars: { w: 2 } }),
      project({}, { w: 1 }, { w: 2 }),
    );
    expect(stdout).to.match(check);
  });

  it('passes the renaming of another variable, beside a value that only a run knows', async () => {
    const v = "{{ lookup('pipe', 'id -u') }}";
    const { stdout, exitCode } = await review(
      project({ type: 'int' }, { a: 1, v }),
      project({ type: 'int' }, { b: 1, v }),
    );
    expect(exitCode, stdout).to.equal(0);
  });
});

describe('a setting of the connection that the inventory computes from a variable', () => {
  const task = { command: 'uptime' };
  const project = (tasks: readonly object[], admin = 'ann'): Files => ({
    'inventory.yaml': `plugin: inventory-script\nhosts: [{name: web1, vars: {admin: ${admin}}}]\n`,
    'group_vars/all.yml':
      'ansible_become_user: "{{ login }}"\nlogin: "{{ account }}"\naccount: root\n',
    'site.yml': JSON.stringify([{ hosts: 'all', gather_facts: false, tasks }]),
    'roles/r/tasks/main.yml': JSON.stringify([task]),
  });
  const ways: Record<string, (account: string) => Files> = {
    'the vars of a task': (account) => project([{ ...task, vars: { account } }]),
    'the vars of a block': (account) => project([{ block: [task], vars: { account } }]),
    'the vars of an include': (account) =>
      project([{ include_role: { name: 'r' }, vars: { account } }]),
    set_fact: (account) => project([{ set_fact: { account } }, task]),
    'a fact from the inventory': (admin) =>
      project([{ set_fact: { account: '{{ admin }}' } }, task], admin),
  };
  for (const [title, withAccount] of Object.entries(ways))
    it(`changes the tasks that see another value through ${title}`, async () => {
      const { stdout } = await review(withAccount('ann'), withAccount('bob'));
      expect(stdout).to.match(/^~ (?:r : )?command[^]*ansible_become_user +ann → bob/m);
    });
});
