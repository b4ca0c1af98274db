/** A change that only adds or removes a reference to a secret hides what the reference replaces, and nothing else. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { diffFolders } from '../../support/diff/diff-edits.js';
import { testRepository, type Files } from '../../support/repository.js';

const encrypted = (hex: string): string =>
  `!vault |\n  $ANSIBLE_VAULT;1.1;AES256\n  ${hex.repeat(20)}\n`;
const unreadVault = `$ANSIBLE_VAULT;1.1;AES256\n${'6162'.repeat(20)}\n`;
const [vars, template] = ['group_vars/all/main.yml', 'templates/a.j2'];
const play = (...tasks: string[]): string =>
  `- hosts: all\n  gather_facts: false\n  tasks:\n    - template: {src: a.j2, dest: /etc/a}\n${tasks.map((task) => `    - ${task}\n`).join('')}`;
const inventory = (host: string): string =>
  `plugin: inventory-script\ntags: {web: {}, db: {}}\nhosts: [{name: ${host}, tags: [web]}]\n`;
const project: Files = {
  'inventory.yaml': inventory('web1'),
  'site.yml': play(),
  'group_vars/all/vault.yml': `vault_pin: ${encrypted('6162')}`,
  [vars]: 'colour: red\n',
  [template]: 'colour {{ colour }}\n',
};

async function review(files: Files, edit: Files, flags = '--tasks'): Promise<string> {
  const run = await diffFolders({ ...project, ...files }, edit, flags.match(/\S+/g) ?? []);
  expect(run.exitCode, run.stderr).to.be.below(2);
  return run.stdout + run.stderr;
}

describe('a reference to a secret', () => {
  /** Each pair has `zebra` as the plain text of the secret, and harmless `maple` on one side and `birch` on the other. */
  const rows: Record<string, readonly [plain: Files, withReference: Files]> = {
    'in a variable': [
      { [vars]: 'colour: red\nlink: zebra1\nold_tree: maple\n' },
      { [vars]: 'colour: red\nlink: "{{ vault_pin }}"\nnew_wood: [birch]\n' },
    ],
    'in a variable that has copies': [
      { [vars]: 'colour: red\nlink: zebra1\nnote: ask for zebra1\nold_tree: maple\n' },
      { [vars]: 'colour: red\nlink: "{{ vault_pin }}"\nnew_wood: [birch]\n' },
    ],
    'in a variable that read another': [
      { [vars]: 'half: zebra1\ncolour: red\nlink: "{{ half }}"\nold_tree: maple\n' },
      { [vars]: 'colour: red\nlink: "{{ vault_pin }}"\nnew_wood: [birch]\n' },
    ],
    'in a renamed variable': [
      { [vars]: 'link: zebra1\ncolour: red\nold_tree: maple\n' },
      { [vars]: 'uplink: "{{ vault_pin }}"\ncolour: red\nnew_wood: [birch]\n' },
    ],
    'in a line of a template': [
      { [template]: 'link zebra1\ncolour {{ colour }}\n', 'site.yml': play('command: echo maple') },
      {
        [template]: 'link {{ vault_pin }}\ncolour {{ colour }}\n',
        'site.yml': play('command: echo birch'),
      },
    ],
    'in a line that read a variable': [
      {
        [template]: 'link {{ half }}\n',
        [vars]: 'half: zebra1\n',
        'site.yml': play('{name: Tree, command: echo maple}'),
      },
      { [template]: 'link {{ vault_pin }}\n', [vars]: 'wood: birch\n', 'site.yml': play() },
    ],
    'in a line whose text a removed task has too': [
      {
        [template]: 'link zebra1\n',
        'site.yml': play('{name: Join, command: join zebra1}', '{name: Tree, command: echo maple}'),
      },
      { [template]: 'link {{ vault_pin }}\n', [vars]: 'colour: birch\n', 'site.yml': play() },
    ],
    'in a command': [
      {
        'site.yml': play('{name: Join, command: join zebra1}', '{name: Tree, command: echo maple}'),
      },
      {
        'site.yml': play('{name: Join, command: "join {{ vault_pin }}"}'),
        [vars]: 'colour: birch\n',
      },
    ],
  };
  for (const [title, [plain, withReference]] of Object.entries(rows))
    it(`${title} hides the plain text, and shows the other edits`, async () => {
      for (const [before, after] of [
        [plain, withReference],
        [withReference, plain],
      ] as const)
        for (const flags of ['--tasks', '--tasks --markdown']) {
          const text = await review(before, { ...project, ...after }, flags);
          expect(text, text).to.include('maple').and.include('birch').and.not.include('zebra');
        }
    });

  it('that is removed with its line hides no new command', async () => {
    const text = await review(
      { [template]: 'colour {{ colour }}\nLOGIN={{ vault_pin }}\n' },
      { [template]: 'colour {{ colour }}\n', 'site.yml': play('command: echo shelves --sorted') },
    );
    expect(text, text).to.include('echo shelves --sorted').and.not.include('are hidden');
  });

  it('that has become undefined is not removed', async () => {
    const text = await review(
      {
        [template]: 'link {{ vault_other }}\n',
        'group_vars/web.yml': `vault_other: ${encrypted('6364')}`,
      },
      {
        'group_vars/web.yml': `vault_another: ${encrypted('6364')}`,
        'site.yml': play('command: echo shelves'),
      },
    );
    expect(text, text).to.include('echo shelves');
  });
});

describe('a variable that is removed while a vault is edited', () => {
  const edit = {
    'group_vars/all/vault.yml': `vault_pin: ${encrypted('6162')}vault_link: ${encrypted('6364')}`,
    [vars]: 'colour: red\n',
    'site.yml': play(),
  };
  const before = {
    [vars]: 'colour: red\nhalf: zebra1\n',
    'site.yml': play('command: join {{ half | upper }}'),
  };

  for (const flags of ['', '--tasks', '--tasks --markdown'])
    it(`is hidden with its readers, which is said once with "${flags}"`, async () => {
      const text = await review(before, edit, flags);
      expect(text, text).not.to.match(/zebra/i);
      expect(text.match(/are hidden because/g), text).to.have.length(1);
    });

  it('leaves the words of an added task and the value of an added variable', async () => {
    const task = 'file: {path: /srv/cache, state: directory, owner: "{{ vault_link }}"}';
    const text = await review(before, { ...edit, [vars]: 'wood: birch\n', 'site.yml': play(task) });
    expect(text, text).to.include('path=/srv/cache state=directory').and.include('"birch"');
  });
});

describe('an untouched vault without its password', () => {
  const files = { 'group_vars/all/vault.yml': unreadVault, [template]: 'listen {{ port }}\n' };

  for (const value of ['8443', 'true'])
    it(`does not hide the new value ${value}`, async () => {
      const text = await review(files, { 'group_vars/web.yml': `port: ${value}\n` });
      expect(text, text).to.match(new RegExp(`listen ${value}`, 'i'));
    });
});

describe('a variable in the name of a secret', () => {
  for (const line of [
    'API_KEY=$(read_secret shop-{{ stage }}-key)',
    'export API_KEY="$(read_secret shop-{{ stage }}-key)"',
    'API_KEY=`read_secret shop-{{ stage }}-key`',
    'API_KEY=$(cat /run/keys/{{ stage }})',
  ])
    it(`is shown for ${line}`, async () => {
      const files = { [template]: `${line}\n`, [vars]: 'stage: prod\n' };
      for (const flags of ['', '--tasks']) {
        const text = await review(files, { [vars]: 'stage: staging\n' }, flags);
        expect(text, text).to.include('"prod" → "staging"');
      }
    });

  for (const command of [
    'echo a-{{ link }} | base64 -d',
    'unwrap {{ link }}',
    'unwrap -p{{ link }}',
  ])
    it(`is hidden if it may be the secret, as in ${command}`, async () => {
      const files = { [template]: `API_KEY=$(${command})\n`, [vars]: 'link: zebra1\n' };
      for (const flags of ['', '--tasks'])
        expect(await review(files, { [vars]: 'link: zebra2\n' }, flags)).not.to.include('zebra');
    });
});

describe('the fallback of a secret', () => {
  const rows = [
    `db_password: "{{ vault_db | default('VALUE') }}"`,
    `db_password: "{{ vault_db | d('VALUE', true) }}"`,
    `db_password: '{{ vault_db | default("VALUE") }}'`,
    `db_password: "{{ other or 'VALUE' }}"`,
    `db_password: "{{ live | ternary(other, 'VALUE') }}"`,
    `db_password: "{{ 'VALUE' if colour == 'red' else other }}"`,
    `db_password: "{{ other if colour == 'blue' else 'VALUE' }}"`,
    `db: {user: app, password: "{{ vault_db | default('VALUE') }}"}`,
    `db_password: "{{ link }}"\nlink: "{{ vault_db | default('VALUE') }}"`,
    `db_password: "{{ vault_db | default(link) }}"\nlink: VALUE`,
  ];
  for (const row of rows)
    it(`is hidden in ${row}`, async () => {
      const withValue = (value: string): Files => ({
        [vars]: `colour: red\nlive: false\nother: ""\n${row.replace('VALUE', value)}\n`,
      });
      const files = { [template]: 'login {{ db_password | default(db) }}\n' };
      for (const flags of ['', '--markdown', '--tasks'])
        for (const before of [{}, withValue('zebra1')]) {
          const text = await review({ ...files, ...before }, withValue('zebra2'), flags);
          expect(text, text)
            .to.match(/db|link/)
            .and.not.include('zebra');
        }
    });

  it('leaves the condition and the names', async () => {
    const edit = { [vars]: `db_password: "{{ vault_db if stage == 'maple' else 'zebra' }}"\n` };
    expect(await review({}, edit, ''))
      .to.include("vault_db if stage == 'maple'")
      .and.not.include('zebra');
  });
});

describe('a variable that a template writes into a secret file', () => {
  for (const task of [
    'template: {src: client.j2, dest: "{{ home }}/.pgpass"}',
    'template: src=client.j2 dest=/root/.pgpass',
    '{template: {src: "{{ item.src }}", dest: "{{ item.dest }}"}, loop: [{src: client.j2, dest: /root/.pgpass}]}',
  ])
    it(`is hidden without --tasks for ${task}`, async () => {
      const files = {
        'site.yml': play(task),
        'templates/client.j2': 'db:5432:*:{{ colour }}:{{ link }}\n',
        [vars]: 'colour: maple\nlink: zebra1\n',
      };
      const text = await review(files, { [vars]: 'colour: birch\nlink: zebra2\n' }, '');
      expect(text, text).to.include('"maple" → "birch"').and.not.include('zebra');
    });
});

describe('a review of several inventories', () => {
  it('hides in all of them what a reference replaces in one', async () => {
    const folder = (name: string): Files => ({
      [`inventories/${name}/inventory.yaml`]: inventory(`${name}1`),
      [`inventories/${name}/group_vars/all.yml`]: 'link: zebra1\ncolour: maple\n',
    });
    const { write, system } = testRepository({
      ...folder('live'),
      ...folder('stage'),
      'site.yml': play('command: join {{ link }}'),
      [template]: 'link {{ link }}\n',
    });
    write({
      'inventories/live/group_vars/all.yml': 'link: "{{ vault_link }}"\ncolour: maple\n',
      'inventories/stage/group_vars/all.yml': 'link: none\ncolour: birch\n',
    });
    for (const flags of [[], ['--tasks'], ['--tasks', '--markdown']]) {
      const { stdout, stderr } = await runCommandLine(system(), ['diff', '-r', ...flags]);
      expect(stdout + stderr, stdout)
        .to.include('birch')
        .and.not.include('zebra');
    }
  });
});

describe('a file that the change encrypts or decrypts', () => {
  for (const task of [
    'copy: {src: word, dest: /etc/word}',
    `copy: {content: "word {{ lookup('file', 'word') }}", dest: /etc/word}`,
    `command: join {{ lookup('file', 'word') | upper }}`,
    `{command: "join {{ item }}", with_file: word}`,
    'template: {src: files/word, dest: /etc/word}',
  ])
    it(`shows no plain text for ${task}`, async () => {
      const [plain, locked] = [{ 'files/word': 'zebra1\n' }, { 'files/word': unreadVault }];
      for (const [before, after] of [
        [plain, locked],
        [locked, plain],
      ] as const)
        expect(await review({ ...before, 'site.yml': play(task) }, after)).not.to.match(/zebra/i);
    });
});

it('a copied file shows its changed lines without their passwords', async () => {
  const env = (number: number): Files => ({
    'files/app.env': `WORKERS=${number}\nAPI_TOKEN=zebra${number}\n`,
    'site.yml': play('copy: {src: app.env, dest: /etc/app.env}'),
  });
  const text = await review(env(1), env(2));
  expect(text)
    .to.include('+ WORKERS=2')
    .and.include('API_TOKEN=<redacted>')
    .and.not.include('zebra');
});
