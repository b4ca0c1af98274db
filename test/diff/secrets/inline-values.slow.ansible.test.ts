/** `diff` on the values that the sources of an ordinary inventory set inline: the types of keys, and added hosts. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository } from '../../support/repository.js';

const [server] = await importServers(1);

const site = `- {hosts: all, tasks: [command: "name {{ vlans[10] | default('unused') }}"]}`;

/** `«old→new»` marks the edits. Returns the lines of the variables and tasks, without their places. */
async function diff(name: string, text: string): Promise<readonly string[]> {
  const version = (group: string) => ({ [name]: text.replaceAll(/«(.*?)→(.*?)»/gs, group) });
  const { root, commit } = testRepository({ ...version('$1'), 'site.yml': site });
  commit(version('$2'));
  const args = ['diff', '-v', '-i', name, 'HEAD~1', 'HEAD'];
  const { stdout, stderr, exitCode } = await runCommandLine(server.systemIn(root), args);
  expect(exitCode, stderr).to.equal(1);
  const lines = stdout.match(/^[-+~?] (?!the play).*/gm) ?? [];
  return lines.map((line) => line.replace(/ +\S+:\d+.*/, '').replaceAll(/ +/g, ' '));
}

const retyped = ['- vlans[10] "users"', '+ vlans["10"] "users"'];

const rows: readonly (readonly [
  title: string,
  name: string,
  text: string,
  lines: readonly string[],
])[] = [
  ['a key in YAML', 'hosts.yml', 'all: {hosts: {a: }, vars: {vlans: {«10→"10"»: users}}}', retyped],
  [
    'a key in a section of INI',
    'hosts',
    `a\n[all:vars]\nvlans={«10→'10'»: 'users', 20: '10: x'}`,
    retyped,
  ],
  ['a key on a line of INI', 'hosts', `a vlans="{«10→'10'»:'users'}"`, retyped],
  [
    'one of two equal keys in INI',
    'hosts',
    `a\n[all:vars]\nup={'a': {True: 1}, 'b': {«True→'true'»: 1}}`,
    ['- up.b[true] 1', '+ up.b["true"] 1'],
  ],
  [
    'a key inside a list',
    'hosts.yml',
    'all: {hosts: {a: {ports: [{«80→"80"»: http}]}}}',
    ['~ ports [{80: "http"}] → [{"80": "http"}]'],
  ],
  [
    'a replaced host',
    'hosts',
    '[db]\n«db1→db2» ansible_host=10.0.0.«1→2» joiner=t0k3n\n[db:vars]\npg_version=«14→16»\nreplica=s3cr3t',
    ['~ pg_version 14 → 16'],
  ],
  [
    'the first host of a group',
    'hosts',
    'a\n[db]\n«→db1»\n[db:vars]\npg_version=«14→16»\nreplica=s3cr3t\n[all:vars]\nlicence=ABCD',
    ['~ pg_version 14 → 16'],
  ],
  ['an added host', 'hosts', '[db]\ndb1\n«→db2»\n[db:vars]\nreplica=s3cr3t', []],
];

describe('diff of inline values', () => {
  for (const [title, name, text, lines] of rows)
    it(title, async () => {
      const variables = (await diff(name, text)).filter((line) => line.includes(' variable '));
      expect(
        variables.map((line) => line.replace(/ variable| because of.*| on a\b/g, '')),
      ).to.deep.equal(lines);
    });

  it('follows the type of a key in INI to a task', async () => {
    const lines = await diff('hosts', `a vlans="{«10→'10'»: 'users'}"`);
    expect(lines.join('\n')).to.match(/^[~?] command/m);
  });
});
