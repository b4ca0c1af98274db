/** Another order of the hosts in a group is a difference, because plays take `groups[NAME][0]`. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { testRepository, type Files } from '../../support/repository.js';

const [server] = await importServers(1);

async function diff(files: Files, edit: Files, ...flags: string[]) {
  const { root, write } = testRepository(files);
  write(edit);
  return await runCommandLine(server.systemIn(root), ['diff', ...flags]);
}

/** The hosts come first, so that their own order stays. */
const ini = (groups: string): Files => ({
  'hosts.ini': `[every]\na\nb\nc\n${groups.replaceAll(' ', '\n')}\n`,
});

const rows: readonly (readonly [string, string, string, readonly string[]])[] = [
  ['hosts swap', '[db] a b c', '[db] b a c', ['db']],
  ['hosts swap in a child', '[db] a b [top:children] db', '[db] b a [top:children] db', ['db']],
  ['children swap', '[x] a [y] b [top:children] x y', '[x] a [y] b [top:children] y x', ['top']],
  ['a host is added in front', '[db] b c', '[db] a b c', []],
  ['hosts swap and one leaves', '[db] a b c', '[db] c a', ['db']],
  ['sections swap', '[x] a [y] b', '[y] b [x] a', []],
  ['an empty child moves', '[x] a [y] [top:children] x y', '[x] a [y] [top:children] y x', []],
];

describe('the order of the hosts in a group', () => {
  for (const [title, before, after, groups] of rows)
    it(`is ${groups.length === 0 ? 'the same' : 'a difference'} if ${title}`, async () => {
      const { stdout } = await diff(ini(before), ini(after), '-i', 'hosts.ini', '--json');
      const { changes } = JSON.parse(stdout) as { changes: { action: string; name: string }[] };
      const moved = changes.filter(({ action }) => action === 'moved');
      expect(moved.map(({ name }) => name)).to.deep.equal(groups);
    });

  it('is shown with the values that read it', async () => {
    const files = { ...ini('[db] a b'), 'group_vars/all.yml': 'primary: "{{ groups.db[0] }}"' };
    const { stdout, exitCode } = await diff(files, ini('[db] b a'), '-i', 'hosts.ini');
    expect(stdout)
      .to.include('~ group db, order of hosts  ["a", "b"] → ["b", "a"]  hosts.ini:5:')
      .and.include('~ primary  "a" → "b"  on 3 hosts');
    expect(exitCode).to.equal(1);
  });

  it('is compared across a conversion', async () => {
    const typed = 'plugin: inventory-script\ntags: {every: {}, db: {}}\nhosts:\n';
    const hosts = ['a, tags: [every, db]', 'b, tags: [every, db]', 'c, tags: [every]'];
    const edit = { 'inventory.yaml': typed + hosts.map((host) => `- {name: ${host}}\n`).join('') };
    const { stdout } = await diff(ini('[db] b a'), edit, 'hosts.ini', 'inventory.yaml');
    expect(stdout).to.include('~ group db, order of hosts  ["b", "a"] → ["a", "b"]');
  });
});
