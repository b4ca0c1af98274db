/** What may be published hides the unencrypted secrets that `lint` recognises; what prints values on request does not. */
import { expect } from 'chai';
import { findWrittenSecrets } from '../../src/base/secrecy/written-secrets.js';
import { renderText } from '../../src/base/diagnostics/render-text.js';
import { diagnostic } from '../../src/base/diagnostics/diagnostic.js';
import { temporaryFolder } from '../support/ansible.js';
import { runCommandLine } from '../support/command-line.js';
import { importServers } from '../support/import.js';
import { testRepository, writeFiles, type Files } from '../support/repository.js';
import { sourceOf } from '../support/formats/syntax.js';

const [oldest] = await importServers(1);
const marker = /s3cr|73519|30289/;

const runIn = (folder: string, line: string) =>
  runCommandLine(oldest.systemIn(folder), line.split(' '));

describe('unencrypted secrets', () => {
  for (const [text, ...secrets] of [
    ['web1 ansible_password=one two port=22 token="a b" # c', 'one two', 'a b'],
    ['ansible_become_pass = /x y=z\r\nkey_pass=/path', '/x y=z'],
    ['ansible_password:one # c\nuser: x', 'one'],
    ["- {db_pass: one, api-key: 'it''s', port: 1}", 'one', "it''s"],
    ['{"password": "a\\"b", "x": 1}', 'a\\"b'],
    ['- token: &t !unsafe "{{ x"\n  user: x', '{{ x'],
    ['a:\n  secret: |\n    one\n\n    two\n  b: x', 'one\n\n    two'],
    ['pass: "open\nb: 1', '"open'],
    ['secret:\n  token: one\n  b: 2\npass: {token: two}', 'one', '2', 'two'],
    ['pass: "{{ x }}"\ntoken: !vault |\n  00\nsecret: no\nbypass: x\nx: &a 1\ny: *a\npasswd:'],
    ['a: x\rtokens:\r- one\r\n- two\rb: x', 'one', 'two'],
    ['x: &a one\napikey: *a', 'one'],
    ['tokens: [one, "t w o"]\ndb_passwords: {app: three, user: x}', 'one', 't w o', 'three'],
    ['api_token:\n- one # c\n- name: x\nb:\n- x', 'one'],
    ['db_passwords:\n  app: &a one\n\n  web: "two"\n  other: *a\nb: x', 'one', 'two'],
    ['url: mysql://app:o@ne@db/x?ssl=1&password=two', 'o@ne', 'two'],
    ['a: http://db:80/x@y\nb: ssh://git@db:22\nc: db://app:{{pw}}@db\nmax_tokens: 100'],
  ] as const)
    it(`are found in ${JSON.stringify(text)}`, () => {
      const written = findWrittenSecrets(text).map(({ start, end }) => text.slice(start, end));
      expect(written).to.deep.equal(secrets);
    });

  it('are hidden in the excerpt of another finding', () => {
    const source = sourceOf('web1 ansible_password=s3cr port=x\n');
    const finding = diagnostic('import/value', { source, start: 27, end: 31 }, 'bad `port`');
    expect(renderText([finding], { colour: false, excerpts: true, limit: 1 })).to.include(
      'web1 ansible_password=<redacted> port=x',
    );
  });

  const own = (tag: string, password: string): Files => ({
    'inventory.yaml': `tags:
  web: {order: 1, vars: {db: {password: s3cr-lost}}}
  db: {order: 2, vars: {db: {password: ${password}}, users: [{name: ann, pass: s3cr-list}]}}
hosts:
  - {name: web1, tags: [web${tag}], vars: {ansible_password: /${password}}}
exports: {token: {type: string, value: ${password}}}
`,
    'group_vars/db.yml': 'api_key: 73519\n',
  });
  const ordinary = (tag: string, password: string): Files => ({
    'hosts.ini': `[web]\nweb1 ansible_password=/${password}\n[db]\n${tag && 'web1'}\n[db:vars]\nusers=[{"name": "ann", "pass": "s3cr-list"}]\n`,
    'group_vars/db.yml': 'api_key: 73519\n',
  });
  for (const [file, project] of [
    ['inventory.yaml', own],
    ['hosts.ini', ordinary],
  ] as const) {
    const repository = testRepository();
    repository.commit(project('', 's3cr-old'));
    repository.write(project(', db', 's3cr-new'));
    for (const line of ['diff', 'diff --markdown', 'report -o -'])
      it(`are hidden by ${line} of ${file}`, async () => {
        const { stdout, stderr } = await runIn(repository.root, `-i ${file} ${line}`);
        expect(stdout + stderr).not.to.match(marker);
        expect(stdout).to.include('api_key').and.include('ann');
        if (line.startsWith('diff'))
          expect(stdout).to.include('ansible_password  different value (not shown)');
      });
    for (const line of ['diff --json', 'get web1 ansible_password', 'explain web1'])
      it(`are shown by ${line} of ${file}`, async () => {
        expect((await runIn(repository.root, `-i ${file} ${line}`)).stdout).to.include('/s3cr-new');
      });
  }

  for (const [file, text] of [
    ['hosts.yml', 'all:\n  hosts:\n    web1:\n      ansible_password:s3cr-et\n'],
    ['hosts.yml', 'all:\n  hosts:\n    web1:\n      ansible_password: s3cr: et\n'],
    ['hosts.ini', '[web]\nweb1 ansible_password=two s3cr\n'],
    ['hosts.ini', '[web:children]\nansible_become_pass=s3cr\n'],
    ['inventory.yaml', 'hosts: []\nvars:\n  db_password: 073519\n  pin_pass: 073121\n'],
    ['inventory.yaml', 'hosts: []\nvars:\n  db_password: @s3cr\n'],
    ['inventory.yaml', 'hosts: []\nvars:\n  db_password: [s3cr\n'],
    ['inventory.yaml', 'hosts: []\nvars:\n  db_password: !s3cr\n'],
    ['inventory.yaml', 'hosts: []\nvars:\n  db_password: *s3cr\n'],
    ['inventory.yaml', 'variables: {token: int}\nhosts: [{name: a, vars: {token: s3cr}}]\n'],
    [
      'inventory.yaml',
      `variables: {token: int}\nhosts: [{name: a}]\nvars:\n  token: ${'s3cr'.repeat(40)}\n`,
    ],
    [
      'inventory.yaml',
      'tags:\n  a: {vars: {pass: s3cr1}}\n  b: {vars: {pass: s3cr2}}\nhosts: [{name: h, tags: [a, b]}]\n',
    ],
  ] as const)
    it(`are hidden in the messages about ${JSON.stringify(text.slice(0, 70))}`, async () => {
      const folder = temporaryFolder('secrets');
      writeFiles(folder, { [file]: text });
      for (const format of file === 'inventory.yaml'
        ? ['text', 'json', 'sarif', 'github']
        : ['sarif']) {
        const { stdout, stderr } = await runIn(folder, `-i ${file} lint --format ${format}`);
        expect(stdout + stderr, format)
          .to.include(file)
          .and.not.match(marker);
      }
    });
});

describe('files that Git ignores', () => {
  for (const [file, text] of [
    ['inventory.yaml', 'include: [parts/*.yaml]\nhosts: [{name: web1}]\n'],
    ['parts', 'all: {hosts: {web1: }}\n'],
  ] as const)
    it(`are no change of ${file}`, async () => {
      const repository = testRepository();
      const isOwn = file === 'inventory.yaml';
      repository.commit({
        '.gitignore': 'local*\nhost_vars/\n',
        'parts/a.yaml': isOwn ? 'vars: {a: 1}\n' : text,
        ...(isOwn && { [file]: text }),
      });
      repository.write({
        'parts/local.yaml': isOwn ? 'vars: {b: 1}\n' : 'all: {hosts: {web2: }}\n',
        'group_vars/all/local.yml': 'c: 1\n',
        'host_vars/web1.yml': 'd: 1\n',
      });
      const line = `-i ${file} diff --playbook-dir .`;
      const unchanged = await runIn(repository.root, line);
      expect(unchanged).to.include({ exitCode: 0, stderr: '' });
      expect(unchanged.stdout).to.match(/^no differences\nCompared .*\n$/);
      repository.write({ 'group_vars/all/new.yml': 'untracked: 1\n' });
      const { stdout } = await runIn(repository.root, line);
      expect(stdout)
        .to.include('+ variable untracked  1  group_vars/all/new.yml:1')
        .and.match(/^1 variable changes on 1 of 1 host/);
    });

  it('cannot be compared if they are the inventory', async () => {
    const repository = testRepository();
    repository.commit({ '.gitignore': 'inventory.yaml\n' });
    repository.write({ 'inventory.yaml': 'hosts: [{name: web1}]\n' });
    const { exitCode, stderr } = await runIn(repository.root, 'diff');
    expect(exitCode).to.equal(2);
    expect(stderr).to.include('Git ignores the inventory inventory.yaml');
  });
});
