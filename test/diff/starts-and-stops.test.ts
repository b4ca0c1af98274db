/** What a review shows when tasks start to run, and when a host leaves. `«old→new»` is the edit. */
import { expect } from 'chai';
import { diffFolders } from '../support/diff-edits.js';
import { vaultText } from '../support/vault.js';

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

const edit = `~ variable limit  1180 → 1260  ${defaults}:1`;

describe('a task that starts to run shows the edited value', () => {
  const rows: readonly (readonly [title: string, files: Texts, line?: string])[] = [
    ['of a default', {}],
    [
      'in a template',
      {
        [tasks]: '- {template: {src: a.j2, dest: /a}, when: is_on}',
        'roles/kiln/templates/a.j2': '{{ limit }}',
      },
    ],
    [
      'in the template of a new task',
      {
        [tasks]: '- ping:\n«→- template: {src: a.j2, dest: /a}»',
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
      'if its own condition is edited',
      { [tasks]: '- {command: "set {{ limit }}", when: «false→true»}' },
    ],
    [
      'if its role is added, whose tasks are folded',
      {
        'site.yml': '- {hosts: all, roles: [«→kiln»]}',
        [tasks]: '- command: "set {{ limit }}"\n- ping:',
      },
    ],
    [
      'that switches it on',
      { [defaults]: 'hot: «false→true»', [tasks]: '- {command: a, when: hot}' },
      `~ variable hot  false → true  ${defaults}:1`,
    ],
    [
      'that is new',
      { [defaults]: 'a: 1\n«→limit: 1260»' },
      `+ variable limit  1260  ${defaults}:2`,
    ],
    [
      'of a list',
      {
        [defaults]: 'limit: [north«→, south»]',
        [tasks]: '- {command: "set {{ item }}", loop: "{{ limit }}", when: is_on}',
      },
      'south',
    ],
    [
      'of its play',
      {
        [defaults]: 'limit: 1',
        'site.yml': '- {hosts: all, vars: {limit: «1180→1260»}, roles: [kiln]}',
      },
      '~ variable limit  1180 → 1260  site.yml:1',
    ],
    [
      'of the entry of its role',
      {
        [defaults]: 'limit: 1',
        'site.yml': '- {hosts: all, roles: [{role: kiln, limit: «1180→1260»}]}',
      },
      'limit  1180 → 1260',
    ],
  ];
  for (const [title, files, line = edit] of rows)
    it(title, async () => {
      const text = await review(files, ['-v']);
      expect(text).to.include(line);
      expect(text).not.to.match(/change no task|no effect was found/);
    });

  it('only for the hosts on which that value wins', async () => {
    const text = await review({ 'host_vars/web2.yml': 'limit: 7' });
    expect(text).to.match(/^On web1\b.*\n~ variable limit /m);
  });

  it('but not one that it does not read', async () => {
    const text = await review({ [tasks]: '- {command: a, when: is_on}' });
    expect(text).not.to.include('variable limit');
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
      expect(text).to.match(/variable (?:limit|db_password)/);
      expect(text).not.to.include('Zq7');
    });
});

describe('a role that is not installed', () => {
  const play = {
    'group_vars/all.yml': 'a: 1',
    [defaults]: 'b: 1',
    'site.yml': '- {hosts: all, vars_files: [apps.yml], roles: [acme.brew]}',
  };

  it('has the edit of a variable that it may use', async () => {
    const text = await review({ ...play, 'apps.yml': 'apps: [git, «→vim, »zip]' });
    expect(text)
      .to.match(/^~ variable apps {2}apps.yml:1\n +\+ .*vim/m)
      .and.include('may use apps');
  });

  it('has no text of an edited password', async () => {
    const text = await review({ ...play, 'apps.yml': 'db_password: «Zq7old→Zq7new»' });
    expect(text).to.include('variable db_password').and.not.include('Zq7');
  });
});

describe('a role that gains a task', () => {
  it('shows the edited settings of its entry, and no others', async () => {
    const text = await review({
      'site.yml': '- {hosts: all, roles: [{role: kiln, cone: 6, mode: fast, release: «1→2»}]}',
      [defaults]: 'a: 1',
      [tasks]: '- ping:\n«→- command: fire {{ cone }} {{ mode }} {{ release }}»',
    });
    expect(text).to.include('gets these settings\n    release  1 → 2\n');
    expect(text).not.to.match(/\+ +(?:cone|mode)/);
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
    const text = await review({
      ...writers,
      'inventory.yaml': 'hosts: [{name: web1}«, {name: web2}→»]',
      'site.yml': '- {hosts: all, roles: [kiln], tasks: [include_tasks: "{{ ansible_lsb.id }}"]}',
    });
    expect(text).to.include('On web2\n- /a  no longer written');
    expect(text).not.to.match(/may change|^\?/m);
  });

  it('is added on a new host', async () => {
    const text = await review({
      ...writers,
      'inventory.yaml': 'hosts: [{name: web1}«→, {name: web2}»]',
    });
    expect(text.match(/^. \/a /gm)).to.deep.equal(['+ /a ', '+ /a ']);
  });
});
