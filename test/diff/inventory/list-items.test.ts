/** The text of `diff` shows what has changed in the items of a long list. */
import { expect } from 'chai';
import { diffFolders, withoutSides } from '../../support/diff/diff-edits.js';

const long = 'x'.repeat(130);
const user = (name: string, more: object = {}): object => ({ name, home: long, uid: 1, ...more });
const rule = (port: number, more: object = {}): object => ({
  kind: 'tcp',
  note: long,
  port,
  ...more,
});

async function diff(before: unknown, after: unknown, ...flags: string[]): Promise<string> {
  const write = (list: unknown) => ({
    'inventory.yaml': JSON.stringify({ vars: { list }, hosts: [{ name: 'h' }] }),
  });
  return (await diffFolders(write(before), write(after), flags)).stdout;
}

const rows: readonly (readonly [string, unknown, unknown, readonly string[]])[] = [
  [
    'keys are changed, added and removed',
    [user('a'), user('b', { shell: 'sh' }), user('c')],
    [user('a', { uid: 2 }), user('b'), user('c', { keys: { ssh: 'k' } })],
    ['    ~ [name=a].uid  1 → 2', '    - [name=b].shell  "sh"', '    + [name=c].keys.ssh  "k"'],
  ],
  ['the only item changes', [user('a')], [user('a', { uid: 2 })], ['    ~ [name=a].uid  1 → 2']],
  [
    'an item is renamed',
    [user('a'), user('b')],
    [user('a'), user('c')],
    ['    ~ [name=c].name  "b" → "c"'],
  ],
  [
    'items move, come and go',
    [user('a'), user('b'), { name: 'gone' }],
    [{ name: 'new', x: 1 }, user('b', { uid: 2 }), user('a')],
    [
      '    - [name=gone]  {"name": "gone"}',
      '    + [name=new]  {"name": "new", "x": 1}',
      '    ~ [name=b].uid  1 → 2',
      '    in a different order',
    ],
  ],
  [
    'items have no names',
    [rule(1), rule(2), rule(3)],
    [rule(1), rule(3, { from: 'lan' })],
    [`    - [1]  {"kind": "tcp", "note": "${'x'.repeat(94)}…`, '    + [1].from  "lan"'],
  ],
  [
    'an item has a list of maps',
    [user('a', { jobs: [user('x'), user('y')] })],
    [user('a', { jobs: [user('x'), user('y', { uid: 2 })] })],
    ['    ~ [name=a].jobs[name=y].uid  1 → 2'],
  ],
  [
    'a password changes beside another key',
    [user('a', { password: 'hunter2' }), user('b')],
    [user('a', { password: 'hunter3' }), user('b', { uid: 2 })],
    ['    ~ [name=a].password  different value (not shown)', '    ~ [name=b].uid  1 → 2'],
  ],
  [
    'a line changes in a text that has a password',
    `# ${long}\nDB_PASSWORD=hunter2\nPORT=1\n`,
    `# ${long}\nDB_PASSWORD=hunter2\nPORT=2\n`,
    ['    - PORT=1', '    + PORT=2'],
  ],
  [
    'long strings differ at their ends',
    ['a', 'b', `${long}-old`],
    ['a', 'b', `${long}-new`],
    [`    - …${'x'.repeat(29)}-old"`, `    + …${'x'.repeat(29)}-new"`],
  ],
];

describe('diff of a long list shows what differs if', () => {
  for (const [title, before, after, expected] of rows)
    it(title, async () => {
      const lines = withoutSides(await diff(before, after))
        .trimEnd()
        .split('\n');
      const start = lines.findIndex((line) => line.startsWith('~ variable list'));
      expect(lines.slice(start + 1)).to.deep.equal(expected);
    });

  it('the output is not JSON, which keeps whole lists', async () => {
    const after = [user('a', { uid: 2 }), user('b')];
    const text = await diff([user('a'), user('b')], after, '--json');
    expect(JSON.parse(text)).to.have.deep.nested.property('changes[0].new.value', after);
  });
});
