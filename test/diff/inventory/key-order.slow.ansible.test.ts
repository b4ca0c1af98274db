/** A reordered map is a difference if a result or a task shows it, and is nothing otherwise. */
import { expect } from 'chai';
import { ansibleVersions } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

type Files = Readonly<Record<string, string>>;

const [server] = await importServers(1);

const maps = (pair: string): string =>
  `{rules: {${pair}}, deep: {inner: {${pair}}}, users: [{${pair}}]}`;
const [before, after] = [maps('a: 1, b: 2'), maps('b: 2, a: 1')];
const play = (keys: string): string => `- {hosts: all, gather_facts: false, ${keys}}`;
const task = (code: string): string => `[debug: {msg: "{{ ${code} }}"}]`;
const typed = (keys: string): string => `{plugin: inventory-script, hosts: [{name: h}], ${keys}}`;

type Verdict = 'same' | 'changes a task' | 'changes' | 'may change';

interface Report {
  readonly changes: readonly { readonly derived?: readonly { results: { new: object }[] }[] }[];
  readonly tasks?: readonly unknown[];
  readonly host_files?: readonly unknown[];
}

/** `MAPS` in a file stands for the variables whose keys are swapped. */
async function diff(files: Files, ...flags: string[]) {
  const fill = (text: string): Files =>
    Object.fromEntries(
      Object.entries(files).map(([path, own]) => [path, own.replace('MAPS', text)]),
    );
  const { root, commit } = testRepository(fill(before));
  commit(fill(after));
  return await runCommandLine(server.systemIn(root), ['diff', 'HEAD~1', 'HEAD', ...flags]);
}

async function judge(files: Files, ...flags: string[]): Promise<Verdict> {
  const { stdout, stderr, exitCode } = await diff(files, '--json', ...flags);
  const { changes, tasks = [], host_files: written = [] } = JSON.parse(stdout) as Report;
  const changesTask = tasks.length + written.length > 0;
  expect(exitCode, stdout + stderr).to.equal(changes.length > 0 || changesTask ? 1 : 0);
  if (changes.length === 0) return changesTask ? 'changes a task' : 'same';
  return 'unknown' in (changes[0]?.derived?.[0]?.results[0]?.new ?? {}) ? 'may change' : 'changes';
}

const inGroupVars = { 'inventory.yaml': typed(''), 'group_vars/all.yml': 'MAPS' };
const withReader = (code: string): Files => ({
  ...inGroupVars,
  'host_vars/h.yml': `reader: "{{ ${code} }}"`,
});

/** Whether the result depends on the order. */
const expressions = {
  "rules | join(',')": true,
  'rules | dict2items | first': true,
  'rules | to_json': true,
  'deep.inner.values() | first': true,
  'users[0] | first': true,
  'rules.a': false,
  "deep['inner'].b": false,
  'rules | dictsort | first | first': false,
  'rules | length': false,
};

describe('a map whose keys are swapped', () => {
  for (const [code, depends] of Object.entries(expressions))
    it(`in a variable with ${code}`, async () => {
      expect(await judge(withReader(code))).to.equal(depends ? 'changes' : 'same');
    });

  const inPlay = (keys: string): Files => ({ ...inGroupVars, 'site.yml': play(keys) });
  const inRole = (files: Files): Files => ({
    'inventory.yaml': typed(''),
    'site.yml': play('roles: [app]'),
    'roles/app/defaults/main.yml': 'MAPS',
    ...files,
  });
  const rows: readonly (readonly [string, Files, Verdict, ...string[]])[] = [
    ['that nothing reads', inPlay(`tasks: ${task('other')}`), 'same'],
    ['beside a fact', withReader('ansible_fqdn ~ rules'), 'may change'],
    ['with one key beside a fact', withReader('ansible_fqdn ~ rules.a'), 'same'],
    ['that a lookup may read', withReader("lookup('template', 'x.j2')"), 'may change'],
    [
      'in a typed inventory',
      { 'inventory.yaml': typed('vars: MAPS'), 'host_vars/h.yml': 'reader: "{{ rules | first }}"' },
      'changes',
    ],
    [
      'in a YAML inventory',
      { 'hosts.yml': 'all: {vars: MAPS, hosts: {h: {reader: "{{ rules | first }}"}}}' },
      'changes',
      '-i',
      'hosts.yml',
    ],
    ['that a task reads', inPlay(`tasks: ${task('rules | first')}`), 'changes a task'],
    ['that a task puts into a text', inPlay(`tasks: ${task("'x' ~ rules")}`), 'changes a task'],
    ['that a module gets as a map', inPlay(`tasks: ${task('rules')}`), 'same'],
    ['of which a task reads a key', inPlay(`tasks: ${task("rules.a ~ deep['inner'].b")}`), 'same'],
    ['in a list that a task reads', inPlay(`tasks: ${task('users.0 | first')}`), 'changes a task'],
    [
      'that a task reads through a variable',
      { ...withReader('rules | combine({})'), ...inPlay(`tasks: ${task('reader | first')}`) },
      'changes a task',
    ],
    [
      "that a play's variable reads",
      inPlay(`vars: {reader: "{{ rules | first }}"}, tasks: ${task('reader')}`),
      'changes a task',
    ],
    [
      "in a play's vars",
      {
        'inventory.yaml': typed(''),
        'site.yml': play(`vars: MAPS, tasks: ${task('rules.items()')}`),
      },
      'changes a task',
    ],
    [
      "that a role's template reads",
      inRole({
        'roles/app/tasks/main.yml': '- template: {src: acl.j2, dest: /etc/acl}',
        'roles/app/templates/acl.j2': '{% for net in rules %}{{ net }}{% endfor %}',
      }),
      'changes a task',
    ],
    ['in a role that does not read it', inRole({}), 'same'],
    [
      'in a file of include_vars',
      {
        'inventory.yaml': typed(''),
        'vars/more.yml': 'MAPS',
        'site.yml': play(`pre_tasks: [include_vars: more.yml], tasks: ${task('rules | first')}`),
      },
      'changes a task',
    ],
  ];
  for (const [title, files, verdict, ...flags] of rows)
    it(title, async () => {
      expect(await judge(files, ...flags)).to.equal(verdict);
    });

  it('keeps the keys of a secret hidden', async () => {
    const encrypt = (pair: string) => ({
      'group_vars/all.yml': vaultText(`rules: {${pair}}`, 'pw'),
    });
    const { root, commit } = testRepository({
      ...withReader('rules | first'),
      ...encrypt('hunter1: 1, hunter2: 2'),
      pw: 'pw',
    });
    commit(encrypt('hunter2: 2, hunter1: 1'));
    for (const format of [[], ['--json']]) {
      const args = ['diff', 'HEAD~1', '--vault-password-file', 'pw', ...format];
      const { stdout, exitCode } = await runCommandLine(server.systemIn(root), args);
      expect(stdout).to.include('reader').and.not.to.include('hunter');
      expect(exitCode).to.equal(1);
    }
  });

  it('is shown with its keys, and without its values', async () => {
    const { stdout } = await diff({
      ...withReader('rules | first'),
      ...inPlay(`tasks: ${task('deep.inner | first')}`),
    });
    expect(stdout).to.include('rules, order of keys  ["a", "b"] → ["b", "a"]');
    expect(stdout).to.match(/^~ debug {2}msg /m);
  });
});

for (const ansible of await ansibleVersions())
  it(`the same results depend on the order of keys in ${ansible.label}`, async () => {
    const codes = Object.keys(expressions);
    const show = JSON.stringify({
      msg: codes.map((code, index) => `SAW ${index} {{ (${code}) | to_json | b64encode }}`),
    });
    const { root } = testRepository({
      'site.yml': [before, after]
        .map((vars) => play(`vars: ${vars}, tasks: [debug: ${show}]`))
        .join('\n'),
    });
    const { stdout } = await ansible.run(
      'ansible-playbook',
      ['-i', 'h,', '-c', 'local', 'site.yml'],
      { cwd: root },
    );
    const counts = codes.map(
      (_, index) => new Set(stdout.match(new RegExp(`SAW ${index} \\S+`, 'g'))).size,
    );
    expect(counts).to.deep.equal(Object.values(expressions).map((depends) => (depends ? 2 : 1)));
  });
