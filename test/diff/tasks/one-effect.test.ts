/** A review says each effect once, names what an edit is about, and gives no all-clear for what it has not compared. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, type Files } from '../../support/repository.js';

const typed = (hosts: string): string =>
  `plugin: inventory-script\ntags: {web: {}, ci: {}}\nhosts: [${hosts}]\n`;
const play = (...tasks: string[]): string =>
  `- hosts: web\n  gather_facts: false\n  tasks:\n${tasks.map((task) => `    - ${task}\n`).join('')}`;
const web1 = { 'inventory.yaml': typed('{name: web1, tags: [web]}') };

async function review(before: Files, after: Files, ...flags: string[]) {
  const { commit, system } = testRepository(before);
  commit(after);
  const args = ['diff', 'HEAD~1', 'HEAD', ...flags];
  const { stdout, stderr, exitCode } = await runCommandLine(system(), args);
  expect(exitCode, stderr).to.be.below(2);
  return { stdout, exitCode };
}

describe('diff without a flag', () => {
  const pool = (size: number, last: number): Files => ({
    'inventory.yaml': typed(`{name: lb, tags: [web]}, {name: "app[1:${size}]", tags: [ci]}`),
    'group_vars/ci.yml': `port: ${last}\n`,
    'site.yml': `- {hosts: all, tasks: [copy: {dest: /etc/pool, content: "{{ hostvars.app1.port }}"}]}`,
  });

  it('shows the file of a host that reads the changed variable of another', async () => {
    expect((await review(pool(1, 80), pool(1, 81))).stdout).to.match(
      /\(lb, app1\)\.\n\n~ \/etc\/pool/,
    );
  });

  it('counts all hosts of a variable whose tasks are too many, and offers --tasks', async () => {
    const site = `- hosts: all\n  tasks:\n${'    - command: echo {{ port }}\n'.repeat(100)}`;
    const { stdout } = await review(
      { ...pool(400, 80), 'site.yml': site },
      { 'group_vars/ci.yml': 'port: 81\n' },
    );
    expect(stdout)
      .to.match(/^1 variable changes on 400 of 401 hosts \(app\[1:400\]\)\.\n/)
      .and.include('only with --tasks');
  });

  const environments = {
    'ansible.cfg': '[defaults]\ninventory = live/inventory.yaml\n',
    'live/inventory.yaml': web1['inventory.yaml'],
    'build/inventory.yaml': typed('{name: ci1, tags: [ci]}'),
    'site.yml': play('command: serve --slow') + '- {hosts: ci, tasks: [command: build --slow]}\n',
  };
  const faster = { 'site.yml': environments['site.yml'].replaceAll('slow', 'fast') };

  it('compares every environment, and makes up no host for a play that has one elsewhere', async () => {
    const { stdout } = await review(environments, faster);
    expect(stdout.match(/\w+ --slow/g)).to.have.members(['serve --slow', 'build --slow']);
    expect(stdout).not.to.include('a host of');
  });

  it('has all environments in JSON, and the default one at the top', async () => {
    const { stdout } = await review(environments, faster, '--json');
    const json = JSON.parse(stdout) as { inventories: unknown[]; host_sets: string[][] };
    expect(json.inventories).to.have.length(2);
    expect(json.host_sets).to.deep.equal([['web1']]);
  });
});

describe('a review', () => {
  const keys = (installed: string, revoked: string): Files => ({
    'site.yml': play(
      `{name: Install, authorized_key: {user: root, key: "{{ item }}"}, loop: [${installed}]}`,
      `{name: Revoke, authorized_key: {user: root, key: "{{ item }}", state: absent}, loop: [${revoked}]}`,
    ),
  });
  const named = (host: string): Files => ({
    'inventory.yaml': typed(`{name: ${host}, tags: [web], transport: {host: 192.0.2.1}}`),
    'site.yml': play(
      'copy: {dest: /etc/motd, content: hello}',
      'copy: {dest: /etc/hostname, content: "{{ inventory_hostname }}"}',
    ),
  });
  const count = (access: string): Files => ({
    'site.yml': play(
      '{command: list, register: all}',
      `debug: {msg: "{{ (all.stdout | from_json)${access} }}"}`,
    ),
  });
  const vault = '$ANSIBLE_VAULT;1.1;AES256\n6162\n';
  const rows: readonly (readonly [string, Files, Files, shown: RegExp, absent: RegExp])[] = [
    [
      'names an item that moves to another loop',
      keys('ann, bob', 'cy'),
      keys('ann', 'cy, bob'),
      /- Install .*\n.*bob/,
      /ann|order/,
    ],
    [
      'pairs a renamed host with its old self',
      named('old1'),
      named('new1'),
      /~ \/etc\/hostname\n +- old1\n +\+ new1/,
      /motd/,
    ],
    [
      'takes `.items` for a method',
      count("['items']"),
      count('.items'),
      /^May change/,
      /no differences/,
    ],
    ['takes `.kind` for a key', count("['kind']"), count('.kind'), /no differences/, /^May change/],
    [
      'shows a role that enters Git',
      { 'site.yml': '- {hosts: web, roles: [clock]}' },
      { 'roles/clock/tasks/main.yml': '- command: chronyc makestep' },
      /chronyc makestep/,
      /Not known/,
    ],
    [
      'doubts a file that `-e` may choose',
      {
        'site.yml': play('include_vars: "vars/{{ stage }}.yml"', 'command: start {{ workers }}'),
        'group_vars/all.yml': 'stage: dev',
        'vars/dev.yml': 'workers: 1',
        'vars/live.yml': 'workers: 2',
      },
      { 'vars/live.yml': 'workers: 3' },
      /\? workers .*vars\/live.yml/,
      /no differences/,
    ],
    [
      'names each unread template of a loop',
      {
        'site.yml': play(
          '{template: {src: "{{ item }}.j2", dest: "/etc/{{ item }}"}, loop: [one, two]}',
        ),
        'templates/one.j2': vault,
        'templates/two.j2': vault,
        'group_vars/all.yml': 'port: 1',
      },
      { 'group_vars/all.yml': 'port: 2' },
      /one\.j2.*two\.j2/,
      /no task or file changes/,
    ],
    [
      'says why a misspelled file of variables has no effect',
      { 'site.yml': play('ping:'), 'group_vars/wbe.yml': 'port: 1' },
      { 'group_vars/wbe.yml': 'port: 2' },
      /wbe.yml \(no group has this name; did you mean web\?\)/,
      /Not known/,
    ],
  ];
  for (const [title, before, after, shown, absent] of rows)
    it(title, async () => {
      const { stdout } = await review({ ...web1, ...before }, after);
      expect(stdout, stdout).to.match(shown).and.not.match(absent);
    });
});
