/** The variables that keywords give a task. The values are those that ansible-core 2.22 prints. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

const show = (name: string): string => `debug: {msg: "<{{ ${name} | default('unset') }}>"}`;
const user = show('ansible_user');

async function run(play: string, args: readonly string[]): Promise<string> {
  const files = {
    '/p/inventory.yaml': 'hosts: [{name: web1}]',
    '/p/group_vars/all.yml': 'home: /home/{{ ansible_user }}',
    '/p/site.yml': `- {hosts: all, gather_facts: false, ${play}}`,
    '/p/roles/r/tasks/main.yml': `- ${user}`,
  };
  const { stdout, stderr } = await runCommandLine(memorySystem(files, { cwd: '/p' }), args);
  return stdout + stderr;
}

const rows = [
  [`remote_user: a, tasks: [{${user}}]`, '<a>'],
  [`user: a, tasks: [{${show('ansible_ssh_user')}}]`, '<a>'],
  ['remote_user: a, roles: [{role: r, remote_user: b}]', '<b>'],
  [`remote_user: a, tasks: [{remote_user: b, block: [{${user}}]}]`, '<b>'],
  ['tasks: [{include_role: {name: r, apply: {remote_user: a}}}]', '<a>'],
  [`vars: {who: a}, tasks: [{${user}, remote_user: "{{ who }}"}]`, '<a>'],
  [`remote_user: "{{ ansible_user | default('a') }}", tasks: [{${user}}]`, '<a>'],
  [`remote_user: a, vars: {ansible_user: b}, tasks: [{${user}}]`, '<b>'],
  [`remote_user: a, tasks: [{${user}, remote_user: null}]`, '<unset>'],
  [`remote_user: a, tasks: [{${user}, delegate_to: other}]`, '<⟦ansible_user'],
  [`remote_user: a, tasks: [{${user}, when: ansible_user == 'a'}]`, '1 task runs\n'],
  [`remote_user: a, tasks: [{${show('hostvars.web1.ansible_user')}}]`, '<unset>'],
  [`remote_user: a, tasks: [{${show('item')}, loop: ["{{ ansible_user | d('b') }}"]}]`, '<b>'],
  [`connection: local, tasks: [{${show('ansible_connection')}}]`, '<local>'],
  [`port: 2222, tasks: [{${show('ansible_port')}}]`, '<unset>'],
  [`become: true, tasks: [{${show('ansible_become')}}]`, '<unset>'],
  [`become: true, become_user: a, tasks: [{${show('ansible_become_user')}}]`, '<unset>'],
] as const;

describe('the variables of keywords', () => {
  for (const [play, expected] of rows)
    it(play, async () => {
      expect(await run(play, ['tasks', 'web1', '-v'])).to.contain(expected);
    });

  it('reach the values that `explain` evaluates', async () => {
    const play = `remote_user: deploy, tasks: [{${show('home')}}]`;
    expect(await run(play, ['explain', 'web1', 'home'])).to.contain('"/home/deploy"');
  });
});
