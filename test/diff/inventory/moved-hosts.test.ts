/** A host that comes, goes or changes its groups neither adds nor removes a secret, so `diff` hides no other text for it. */
import { expect } from 'chai';
import { diffFolders } from '../../support/diff/diff-edits.js';

type Files = Record<string, string>;

const inventory = (hosts: string): string =>
  `tags: {kilns: {}, wheels: {}}\nhosts: [{name: wheel1, tags: [wheels]}, ${hosts}]\n`;
const kiln = (name: string, rest = ''): string => `{name: ${name}, tags: [kilns]${rest}}`;
const site = (folder: string): string => `
- hosts: kilns
  tasks:
    - template: {src: logins.j2, dest: /etc/logins}
    - command: enrol --as {{ db_user }} --with {{ vault_x }}
- hosts: wheels
  tasks:
    - template: {src: peers.j2, dest: /etc/peers}
    - command: greet {{ item }} --with {{ vault_x }}
      loop: "{{ groups.kilns | default([]) }}"
    - command: mix --with ${folder}
`;
const project = (hosts: string, folder: string): Files => ({
  'inventory.yaml': inventory(hosts),
  'group_vars/all.yml': 'db_user: potter\nvault_x: !vault "6162"\n',
  'templates/logins.j2': 'ledger:5432:*:{{ db_user }}:{{ vault_x }}\n',
  'templates/peers.j2':
    '{% for name in groups.kilns | default([]) %}\n# potter {{ name }}\nseal {{ hostvars[name].vault_x }}\n{% endfor %}\n',
  'site.yml': site(folder),
});

async function review(old: Files, current: Files): Promise<string> {
  const gone = Object.fromEntries(Object.keys(old).map((path) => [path, undefined]));
  const { stdout, stderr, exitCode } = await diffFolders(old, { ...gone, ...current }, [
    '--tasks',
    '-v',
  ]);
  expect(exitCode, stderr).to.equal(1);
  return stdout;
}

describe('diff hides no unrelated word', () => {
  const [first, second] = [kiln('first'), kiln('second')];
  const rows: Record<string, readonly [string, string]> = {
    'if a host is renamed': [first, second],
    'if a host is added or removed': [first, `${first}, ${second}`],
    'if the only host of a play is added or removed': ['{name: idle}', `{name: idle}, ${first}`],
    'if two hosts replace one': [first, `${second}, ${kiln('third')}`],
    'if a host is disabled or enabled': [first, kiln('first', ', disabled: true')],
    'if a host joins or leaves a group': [first, '{name: first}'],
    'if a host changes its group': [first, '{name: first, tags: [wheels]}'],
  };
  for (const [title, [before, after]] of Object.entries(rows))
    it(title, async () => {
      const [old, current] = [project(before, '/srv/clay'), project(after, '/srv/pottery')];
      for (const text of [await review(old, current), await review(current, old)])
        expect(text)
          .to.include('/srv/clay')
          .and.include('/srv/pottery')
          .and.not.include('redacted');
    });

  it('if the task that reads the secret is edited while its host is renamed', async () => {
    const [old, current] = [project(first, '/srv/clay'), project(second, '/srv/pottery')];
    const edit = (files: Files, flag: string): Files => ({
      ...files,
      'site.yml': `- {hosts: kilns, tasks: [command: "enrol ${flag} --as {{ db_user }} --with {{ vault_x }}"]}`,
    });
    expect(await review(edit(old, '--slow'), edit(current, '--fast')))
      .to.include('--fast')
      .and.not.include('redacted');
  });
});

describe('diff hides the copies of a value that a secret replaces while its host is renamed', () => {
  const side = (host: string, vars: string, line: string, note: string): Files => ({
    'inventory.yaml': inventory(kiln(host, `, vars: {${vars}}`)),
    'templates/a.j2': `${line}\n`,
    'site.yml': `- {hosts: kilns, tasks: [template: {src: a.j2, dest: /etc/a}]}
- {hosts: wheels, tasks: [command: "note ${note}"]}`,
  });
  const rows = {
    'in a variable': [
      side('first', 'seed: hush1', 'seed {{ seed }}', 'hush1'),
      side('second', 'seed: "{{ vault_seed }}"', 'seed {{ seed }}', 'done'),
    ],
  } as const;
  const vault = { 'group_vars/all.yml': 'vault_seed: !vault "6162"\n' };
  for (const [title, [old, current]] of Object.entries(rows))
    it(title, async () => {
      expect(await review({ ...old, ...vault }, { ...current, ...vault }))
        .to.include('note done')
        .and.not.include('hush');
    });
});
