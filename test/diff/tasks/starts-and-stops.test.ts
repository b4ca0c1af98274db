/** What a review shows when tasks start to run, and when a host leaves. `«old→new»` is the edit. */
import { expect } from 'chai';
import { diffFolders } from '../../support/diff/diff-edits.js';
import { vaultText } from '../../support/vault.js';

type Texts = Readonly<Record<string, string>>;

const defaults = 'roles/kiln/defaults/main.yml';
const tasks = 'roles/kiln/tasks/main.yml';
const project: Texts = {
  'inventory.yaml': 'hosts: [{name: web1}, {name: web2}]',
  'group_vars/all.yml': `is_on: «false→true»\nlocked: !vault ${JSON.stringify(vaultText('a', 'b'))}`,
  'site.yml': '- {hosts: all, roles: [kiln]}',
  [defaults]: 'limit: «1180→1260»',
  [tasks]: '- {command: "set {{ limit }}", when: is_on}',
};

async function review(files: Texts, flags: readonly string[] = []): Promise<string> {
  const side = (part: string): Texts =>
    Object.fromEntries(
      Object.entries({ ...project, ...files }).map(([path, text]) => [
        path,
        `${text.replaceAll(/«([^→]*)→([^»]*)»/g, part)}\n`,
      ]),
    );
  const { exitCode, stdout, stderr } = await diffFolders(side('$1'), side('$2'), [
    '--tasks',
    ...flags,
  ]);
  expect(exitCode, stdout + stderr).to.equal(1);
  return stdout;
}

const edit = /from .*\blimit\b/;

describe('a task that starts to run names the edited variable', () => {
  const rows: readonly (readonly [title: string, files: Texts, line?: RegExp])[] = [
    ['of a default', {}],
    [
      'in a template',
      {
        [tasks]: '- {template: {src: a.j2, dest: /a}, when: is_on}',
        'roles/kiln/templates/a.j2': '{{ limit }}',
      },
    ],
    [
      'through another variable',
      {
        [defaults]: 'limit: «1180→1260»\nmax: "{{ limit + 1 }}"',
        [tasks]: '- {command: "set {{ max }}", when: is_on}',
      },
    ],
    [
      'that switches it on',
      { [defaults]: 'hot: «false→true»', [tasks]: '- {command: a, when: hot}' },
      /from hot\b/,
    ],
    ['that is new', { [defaults]: 'a: 1\n«→limit: 1260»' }],
    [
      'of a list',
      {
        [defaults]: 'limit: [north«→, south»]',
        [tasks]: '- {command: "set {{ item }}", loop: "{{ limit }}", when: is_on}',
      },
    ],
    [
      'of its play',
      {
        [defaults]: 'limit: 1',
        'site.yml': '- {hosts: all, vars: {limit: «1180→1260»}, roles: [kiln]}',
      },
    ],
  ];
  for (const [title, files, line = edit] of rows)
    it(title, async () => {
      const text = await review(files);
      expect(text).to.match(line);
      expect(text).not.to.match(/change no task|no effect was found/);
    });

  it('but not one that it does not read', async () => {
    const text = await review({ [tasks]: '- {command: a, when: is_on}' });
    expect(text).not.to.match(edit);
  });

  const secrets: readonly (readonly [title: string, files: Texts])[] = [
    [
      'named like a secret',
      {
        [defaults]: 'db_password: «Zq7old→Zq7new»',
        [tasks]: '- {command: "a {{ db_password }}", when: is_on}',
      },
    ],
    [
      'read under no_log',
      {
        [defaults]: 'limit: «Zq7old→Zq7new»',
        [tasks]: '- {command: "a {{ limit }}", when: is_on, no_log: true}',
      },
    ],
    [
      'passed as a password',
      {
        [defaults]: 'limit: «Zq7old→Zq7new»',
        [tasks]: '- {user: {name: a, password: "{{ limit }}"}, when: is_on}',
      },
    ],
    [
      'labelled in a template',
      {
        [defaults]: 'limit: «Zq7old→Zq7new»',
        [tasks]: '- {template: {src: a.j2, dest: /a}, when: is_on}',
        'roles/kiln/templates/a.j2': 'PrivateKey = {{ limit }}',
      },
    ],
    ['replaced by a reference', { [defaults]: 'limit: «Zq7old→"{{ locked }}"»' }],
    ['put in place of a reference', { [defaults]: 'limit: «"{{ locked }}"→Zq7new»' }],
  ];
  for (const [title, files] of secrets)
    it(`without its text, if it is ${title}`, async () => {
      const text = await review(files, ['-v']);
      expect(text).to.match(/from .*(?:limit|db_password)/);
      expect(text).not.to.include('Zq7');
    });
});

describe('a role that is not installed', () => {
  const play = {
    'group_vars/all.yml': 'a: 1',
    [defaults]: 'b: 1',
    'site.yml': '- {hosts: all, vars_files: [apps.yml], roles: [acme.brew]}',
  };

  it('names a variable that it may use', async () => {
    const text = await review({ ...play, 'apps.yml': 'apps: [git, «→vim, »zip]' });
    expect(text).to.include('may use apps');
  });

  it('has no text of an edited password', async () => {
    const text = await review({ ...play, 'apps.yml': 'db_password: «Zq7old→Zq7new»' });
    expect(text).to.include('may use db_password').and.not.include('Zq7');
  });
});

describe('a file with two writers', () => {
  const writers = {
    'group_vars/all.yml': 'a: 1',
    [defaults]: 'b: 1',
    [tasks]: [
      '- {copy: {content: a, dest: /a}, when: ansible_os_family == "Debian"}',
      '- {copy: {content: b, dest: /a}, when: ansible_os_family != "Debian"}',
    ].join('\n'),
  };

  it('is no longer written on a removed host, where nothing may change', async () => {
    const text = await review(
      {
        ...writers,
        'inventory.yaml': 'hosts: [{name: web1}«, {name: web2}→»]',
        'site.yml': '- {hosts: all, roles: [kiln], tasks: [include_tasks: "{{ ansible_lsb.id }}"]}',
      },
      ['-v'],
    );
    expect(text).to.include('- /a  no longer written');
    expect(text).not.to.match(/may change|^\?/m);
  });

  it('is added on a new host', async () => {
    const text = await review(
      {
        ...writers,
        'inventory.yaml': 'hosts: [{name: web1}«→, {name: web2}»]',
      },
      ['-v'],
    );
    expect(text.match(/^. \/a /gm)).to.deep.equal(['+ /a ', '+ /a ']);
  });
});
