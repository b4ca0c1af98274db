/** A review names the files that a task delivers, and has no doubt about a file that a host cannot get. */
import { expect } from 'chai';
import { diffFolders, diffWorkingTree } from '../../support/diff/diff-edits.js';
import type { Files } from '../../support/repository.js';

function project(tasks: readonly string[], more: Files = {}): Files {
  return {
    'inventory.yaml': 'plugin: inventory-script\nhosts: [{name: web1}, {name: web2}]\n',
    'group_vars/all.yml': 'users: [ann]\nport: 80\n',
    'site.yml': `- hosts: all\n  tasks:\n${tasks.map((task) => `  - ${task}\n`).join('')}`,
    'keys/ann.pub': 'CONTENT ann\n',
    'keys/bob.pub': 'CONTENT bob\n',
    ...more,
  };
}

const key = (code: string): string => `authorized_key: {user: root, key: "{{ ${code} }}"}`;
const eachKey =
  "{% for path in query('fileglob', 'keys/*') %}{{ lookup('file', path) }}{% endfor %}";
const ofUser = `{${key("lookup('file', 'keys/' + item + '.pub')")}, loop: "{{ users }}"}`;

const added = { 'keys/cid.pub': 'CONTENT cid\n' };
const removed = { 'keys/bob.pub': undefined };
const edited = { 'keys/ann.pub': 'CONTENT other\n' };

/** Each of these tasks delivers the whole folder. */
const ofFolder = [
  `{${key("lookup('file', item)")}, with_fileglob: keys/*.pub}`,
  `{${key("lookup('file', item)")}, with_fileglob: keys/*.pub, no_log: true}`,
  `{${key('item')}, with_file: "{{ query('fileglob', 'keys/*.pub') }}"}`,
  `{${key("lookup('file', item.src)")}, with_community.general.filetree: keys/}`,
  `{blockinfile: {path: /etc/keys, block: "${eachKey}"}}`,
  `{copy: {dest: /etc/keys, content: "${eachKey}"}}`,
  `{copy: {dest: /etc/keys, content: "${eachKey}"}, diff: false}`,
  '{script: "{{ item }}", with_fileglob: keys/*}',
  '{unarchive: {src: "{{ item }}", dest: /srv}, with_fileglob: keys/*}',
  '{assemble: {src: keys, dest: /etc/keys, remote_src: false}}',
  '{synchronize: {src: keys/, dest: /etc/keys}}',
];

describe('diff --tasks on a task that delivers a folder', () => {
  for (const task of ofFolder)
    for (const [edit, expected, other] of [
      [added, 'keys/cid.pub', 'ann.pub'],
      [removed, 'keys/bob.pub', 'ann.pub'],
      [edited, 'keys/ann.pub', 'bob.pub'],
    ] as const)
      it(`names ${expected} for ${task}`, async () => {
        const { stdout } = await diffFolders(project([task]), edit, ['--tasks']);
        expect(stdout).to.include(expected).and.not.include(other);
        expect(stdout).not.to.match(/^\? /m);
      });

  it('names the file in Markdown', async () => {
    const { stdout } = await diffFolders(project(ofFolder), added, ['--markdown']);
    expect(stdout).to.include('keys/cid.pub');
  });
});

const withCid = { ...added, 'group_vars/all.yml': 'users: [ann, cid]\nport: 80\n' };
const withBob = { 'group_vars/all.yml': 'users: [ann, bob]\nport: 80\n' };
const withoutAnn = { 'keys/ann.pub': undefined, 'group_vars/all.yml': 'users: []\nport: 80\n' };
const homeFile = (source: string): string =>
  `{copy: {dest: "/home/{{ item }}/keys", ${source}}, loop: "{{ users }}"}`;
const byLookup = homeFile(`content: "{{ lookup('file', 'keys/' + item + '.pub') }}"`);
const firstKey = `{${key("lookup('file', item)")}, with_first_found: [keys/cid.pub, keys/ann.pub]}`;

const rows: readonly (readonly [string, readonly string[], Files, string])[] = [
  ['a new item', [ofUser], withCid, 'keys/cid.pub'],
  ['a new item with an old file', [ofUser], withBob, 'key=CONTENT bob'],
  ['the last item', [ofUser], withoutAnn, 'keys/ann.pub'],
  ['a new destination', [byLookup], withCid, 'keys/cid.pub'],
  ['a lost destination', [byLookup], withoutAnn, 'keys/ann.pub'],
  ['a lost copy', [homeFile('src: "keys/{{ item }}.pub"')], withoutAnn, 'keys/ann.pub'],
  ['a file that is found first', [firstKey], added, 'keys/cid.pub'],
  [
    'a glob of which only the names count',
    ['{user: {name: "{{ item | basename }}"}, with_fileglob: keys/*}'],
    added,
    'keys/cid.pub',
  ],
  [
    'a new task',
    ['{ping: }'],
    { ...project(['{ping: }', `{${key("lookup('file', 'keys/cid.pub')")}}`]), ...added },
    'keys/cid.pub',
  ],
  [
    'a renamed file in a folder',
    ['{synchronize: {src: keys/, dest: /etc/keys}}'],
    { ...removed, 'keys/cid.pub': 'CONTENT bob\n' },
    'keys/cid.pub',
  ],
];

describe('diff --tasks names the file, or shows the text, of', () => {
  for (const [title, tasks, edit, expected] of rows)
    it(title, async () => {
      const { stdout } = await diffFolders(project(tasks), edit, ['--tasks']);
      expect(stdout).to.include(expected);
    });

  it('no unchanged file that an item with no_log picks', async () => {
    const task = ofUser.replace('loop:', 'no_log: true, loop:');
    const { stdout } = await diffFolders(project([task]), withBob, ['--tasks']);
    expect(stdout).to.include('authorized_key').and.not.include('bob.pub');
  });
});

describe('diff --tasks on a file that fits a computed name', () => {
  const copyFrom = (folder: string): string => `{copy: {src: "{{ ${folder} }}/keys/", dest: /k/}}`;
  const elsewhere = {
    'assets/keys/a.pub': 'a\n',
    'host_vars/web1.yml': 'base: assets\n',
    'host_vars/web2.yml': 'base: assets\n',
  };
  for (const [title, tasks, isUnused] of [
    ['no item picks it', [ofUser], true],
    ['another folder has that name', [copyFrom('base')], true],
    ['a fact picks it', [`{${key("lookup('file', 'keys/' + ansible_hostname + '.pub')")}}`], false],
    [
      'a fact is the folder',
      [ofUser, '{synchronize: {src: "{{ ansible_user_dir }}/keys/", dest: /k}}'],
      false,
    ],
    ['a command names its folder', [ofUser, '{local_action: command tar cf k.tar ./keys/}'], false],
    ['every host skips the task', [ofUser.replace('loop:', 'when: port == 1, loop:')], false],
  ] as const)
    it(`has ${isUnused ? 'no' : 'a'} doubt if ${title}`, async () => {
      const { stdout, exitCode } = await diffFolders(project(tasks, elsewhere), added, ['--tasks']);
      expect(exitCode, stdout).to.equal(isUnused ? 0 : 1);
      expect(stdout.includes('Also changed: keys/cid.pub'), stdout).to.equal(isUnused);
    });
});

describe('diff --tasks on a file that a variable hands to a missing role', () => {
  for (const [src, path, hosts] of [
    ['files/{{ inventory_hostname }}/app.conf', 'files/web1/app.conf', 'web1'],
    ['{{ playbook_dir }}/files/{{ inventory_hostname }}/app.conf', 'files/web1/app.conf', 'web1'],
    ['files/{{ inventory_hostname }}.conf', 'files/web1.conf', 'web1'],
    ['files/{{ ansible_hostname }}/app.conf', 'files/web1/app.conf', 'web1, web2'],
    ['files/web1/app.conf', 'files/web1/app.conf', 'web1, web2'],
  ] as const)
    it(`names ${hosts} for ${src}`, async () => {
      const files = project([], {
        'site.yml': '- {hosts: all, roles: [vendor.app]}\n',
        'group_vars/all.yml': `app_files: [{src: "${src}", dest: /etc/app.conf}]\n`,
        [path]: 'a\n',
        [path.replace('web1', 'web2')]: 'b\n',
      });
      const { stdout } = await diffFolders(files, { [path]: 'c\n' }, ['--tasks']);
      const shown = stdout.replaceAll('web[1:2]', 'web1, web2');
      expect(shown).to.include(`may use ${path}  on ${hosts}\n`).and.not.include('cannot tell');
    });
});

describe('diff --tasks on an include for which stat looks first', () => {
  const stat = (path: string): string => `{local_action: "stat path=${path}", register: hook}`;
  const [look, ofHost] = [stat('extra.yml'), stat('{{ inventory_hostname }}.yml')];
  const include = (when: string): string => `{include_tasks: extra.yml, when: "${when}"}`;
  const guarded = include('hook.stat.exists');
  const ofResult = '{include_tasks: "{{ hook.stat.path }}", when: hook.stat.exists}';
  for (const [title, tasks, more, hosts] of [
    ['the file is absent', [look, guarded], {}, undefined],
    [
      'the test is one of several',
      [look, include('port and hook.stat.exists | bool')],
      {},
      undefined,
    ],
    [
      'a block has the test',
      [look, '{block: [include_tasks: extra.yml], when: hook.stat.exists}'],
      {},
      undefined,
    ],
    ['it loads variables', [look, guarded.replace('_tasks', '_vars')], {}, undefined],
    ['one host has its file', [ofHost, ofResult], { 'web2.yml': '- ping:\n' }, 'web2'],
    ['Git ignores the file', [look, guarded], { '.gitignore': 'extra.yml\n' }, 'web1'],
    ['stat looks for another file', [stat('/etc/motd'), guarded], {}, 'web1'],
    ['the file is outside the project', [stat('/etc/extra.yml'), ofResult], {}, 'web1'],
    ['the test is negated', [look, include('not hook.stat.exists')], {}, 'web1'],
    ['another test suffices', [look, include('hook.stat.exists or port')], {}, 'web1'],
  ] as const)
    it(`has ${hosts ? 'a' : 'no'} doubt if ${title}`, async () => {
      const files = project(['command: echo {{ port }}', ...tasks], more);
      const edit = { 'group_vars/all.yml': 'users: [ann]\nport: 81\n' };
      const { stdout } = await diffWorkingTree(files, edit, ['--tasks']);
      expect(stdout).to.include('echo 81');
      expect(
        /may read `port` {2}on (web\d)/.exec(stdout.replaceAll('[1:2]', '1'))?.[1],
        stdout,
      ).to.equal(hosts);
    });

  it('heeds a .gitignore above the project', async () => {
    const files = Object.entries(project(['command: echo {{ port }}', look, guarded]));
    const { stdout } = await diffWorkingTree(
      {
        ...Object.fromEntries(files.map(([path, text]) => [`ansible/${path}`, text])),
        '.gitignore': 'extra.yml\n',
      },
      { 'ansible/group_vars/all.yml': 'users: [ann]\nport: 81\n' },
      ['ansible/inventory.yaml', '--tasks'],
    );
    expect(stdout).to.include('may read `port`');
  });
});
