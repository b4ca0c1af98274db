/** `diff` says that nothing changes only if nothing can. */
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, type Files } from '../../support/repository.js';

import { vaultText } from '../../support/vault.js';

const play = (line: string): Files => ({
  'site.yml': `- {hosts: all, tasks: [lineinfile: {path: /etc/a, line: "${line}"}]}\n`,
});
const port = (value: number): Files => ({ 'group_vars/all.yml': `port: ${value}\n` });

async function diff(files: Files, edit: Files, flags: string): Promise<string> {
  const inventory = 'plugin: inventory-script\nhosts: [{name: web1}]\n';
  const repository = testRepository({
    'inventory.yaml': inventory,
    ...play('a'),
    ...port(1),
    ...files,
  });
  repository.write(edit);
  return (await runCommandLine(repository.system(), `diff ${flags}`.split(' '))).stdout;
}

describe('the summary of diff, with Git', () => {
  it('says that no file changes if nothing reads the changed variable', async () => {
    expect(await diff({}, port(2), '--files')).to.include(', but no task or file changes.\n');
  });

  for (const [title, files, edit, summary] of [
    ['another task is edited', {}, play('b'), '~ lineinfile'],
    ['another task reads the variable', play('{{ port }}'), port(2), '~ lineinfile'],
    [
      'a role is missing',
      { 'site.yml': '- {hosts: all, roles: [absent]}\n' },
      port(2),
      '1 variable changes',
    ],
    [
      'a task reads what an encrypted file may set',
      { ...play('{{ url }}'), 'host_vars/web1.yml': '$ANSIBLE_VAULT;1.1;AES256\n6162\n' },
      port(2),
      ', and no task is known to change',
    ],
    [
      'a file is not compared',
      {},
      { ...port(2), 'library/lineinfile.py': 'pass\n' },
      '? library/lineinfile.py (added)  cannot tell',
    ],
  ] as const)
    it(`does not say so if ${title}`, async () => {
      expect(await diff(files, edit, '--files'))
        .to.include(summary)
        .and.not.include('no task or file');
    });

  it('states that a missing role is assumed not to read a file that nothing names', async () => {
    const files = { 'site.yml': '- {hosts: all, roles: [acme.compose]}\n' };
    expect(await diff(files, { 'services/web1/compose.yaml': 'a: 1\n' }, '--tasks'))
      .to.include('no differences in what could be read')
      .and.include('Not read: 1 role or file.');
    expect(await diff(files, { 'services/web1/compose.yaml': 'a: 1\n' }, '--tasks -r -v')).to.match(
      /is assumed to read only .*: acme\.compose/,
    );
    expect(await diff(files, { 'README.md': 'a\n' }, '--tasks'))
      .to.include('no differences\n')
      .and.not.include('assum');
  });

  it('does not call the tasks of an added inventory unchanged', async () => {
    const edit = { 'new.yaml': 'hosts: [{name: db1}]\n', ...play('b') };
    expect(await diff({}, edit, '-i new.yaml --tasks -v'))
      .to.include('is only on the new side, so the tasks of its hosts are not compared')
      .and.not.match(/no task or file changes/i);
  });

  for (const flags of ['-r --markdown', '-r --files --markdown'])
    it(`calls an inventory unchanged only without an edited task, with ${flags}`, async () => {
      const lab = { 'lab/inventory.yaml': 'plugin: inventory-script\nhosts: [{name: lab1}]\n' };
      expect(await diff(lab, play('b'), flags))
        .to.include('Changes 2 hosts')
        .and.not.match(/no differences|not affected/);
      expect(await diff(lab, { 'README.md': 'a\n' }, flags)).to.match(/^\*\*no differences/i);
    });
});

describe('diff -r --tasks', () => {
  for (const [title, edit, verdict, isEqual] of [
    ['an edited task', play('b'), 'Changes 1 of 1 host', false],
    ['a refactoring', play("{{ 'a' }}"), 'no differences\n', true],
    ['a new module', { 'library/own.py': 'pass\n' }, 'Cannot tell what changes.', false],
    ['variables for -e', { 'vars/job.yml': 'port: 3\n' }, 'Cannot tell what changes.', false],
  ] as const)
    it(`gives its verdict on ${title}`, async () => {
      expect(await diff({}, edit, '-r --tasks')).to.include(verdict);
      expect(JSON.parse(await diff({}, edit, '-r --tasks --json'))).to.include({ equal: isEqual });
    });
});

describe('diff --tasks with a vault password', () => {
  const vault = (text: string): Files => ({ 'secrets.yml': vaultText(text, 'sesame') });
  const files = {
    'password.txt': 'sesame',
    'site.yml':
      '- {hosts: all, vars_files: [secrets.yml], tasks: [command: "a {{ one }}", command: "b {{ two }}"]}\n',
    ...vault('one: hush1\ntwo: hush2\n'),
  };
  const flags = '--tasks --vault-password-file password.txt';

  it('names only the reader of the value that has changed', async () => {
    expect(await diff(files, vault('one: hush3\ntwo: hush2\n'), flags))
      .to.include('\n\n? command  may change  from one  site.yml:1\n\n')
      .and.not.include('hush');
  });

  it('finds no change in a file that is only encrypted again', async () => {
    expect(await diff(files, vault('two: hush2\none: hush1\n'), flags)).to.include(
      'no differences',
    );
  });
});
