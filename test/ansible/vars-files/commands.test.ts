/** `group_vars` and `host_vars` in `diff`, `report` and `affected`, and their encrypted files. */
import { chmodSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { runCommandLine } from '../../support/command-line.js';
import { testRepository, type Files } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

const inventory = 'tags: {web: {vars: {workers: 2}}}\nhosts: [{name: "web[1:2]", tags: [web]}]\n';

function project(files: Files) {
  const repository = testRepository({ 'fleet/inventory.yaml': inventory, ...files });
  const run = (...args: string[]) => runCommandLine(repository.system(), [...args, '-i', 'fleet']);
  return { ...repository, run };
}

describe('with group_vars and host_vars,', () => {
  it('diff reports a file that wins, and ignores one that loses', async () => {
    const { write, run } = project({
      'ansible.cfg': '[defaults]\n',
      'site.yml': '- hosts: all\n',
      'host_vars/web1.yml': 'workers: 99\n',
      'group_vars/web.yml': 'workers: 5\n',
    });
    write({ 'group_vars/web.yml': 'workers: 6\n' });
    expect((await run('diff')).exitCode).to.equal(0);
    write({ 'host_vars/web1.yml': 'workers: 98\n' });
    const { exitCode, stdout } = await run('diff');
    expect(exitCode).to.equal(1);
    expect(stdout).to.include('~ variable workers  99 → 98  host_vars/web1.yml:1\n');
    expect((await run('diff', '--recursive')).stdout).to.include('99 → 98');
  });

  it('diff reports an encrypted file, and hides what it held before', async () => {
    const { write, run } = project({ 'fleet/host_vars/web1.yml': 'password: hunter2\n', pw: 'pw' });
    write({ 'fleet/host_vars/web1.yml': vaultText('password: hunter2\n', 'pw') });
    const unread = await run('diff');
    expect(unread.stdout).to.include(
      '+ file fleet/host_vars/web1.yml  <redacted>  on 1 host: web1',
    );
    const read = await run('diff', '--vault-password-file', 'pw');
    expect(JSON.stringify([unread, read])).to.not.include('hunter2');
  });

  for (const [count, lines, text, flag] of [
    [5, 5, '`fleet/group_vars/web/5.yml` is encrypted', ' --verbose'],
    [2, 1, '2 encrypted files were not read, and may override values', ''],
  ] as const)
    it(`diff, hosts and get print ${lines === 1 ? 'one warning' : 'a warning each'} for ${count} encrypted files`, async () => {
      const { run } = project(
        Object.fromEntries(
          Array.from({ length: count }, (_, index) => [
            `fleet/group_vars/web/${index + 1}.yml`,
            vaultText('a: 1\n', 'pw'),
          ]),
        ),
      );
      for (const command of ['diff --json', 'hosts --json --vars', 'get web1 ansible_user']) {
        const { stderr } = await run(...(command + flag).split(' '));
        expect(stderr.match(/unread-vars-file/g), command).to.have.length(lines);
        expect(stderr).to.include(text).and.include('--vault-password-file');
      }
      const { stdout } = await run(...`diff${flag}`.split(' '));
      expect(stdout).to.include(flag ? '--vault-password-file' : 'Not read: 2 vaults.');
    });

  it('the report has the values of each host', async () => {
    const { run } = project({
      'fleet/host_vars/web1.yml': 'workers: 9876\n',
      'fleet/group_vars/web.yml': 'only: 5432\n',
    });
    const { stdout } = await run('report', '-o', '-');
    const data = /<script[^>]* id="data"[^>]*>(.*?)<\/script>/s.exec(stdout)?.[1] ?? stdout;
    for (const text of ['9876', '5432', 'host_vars/web1.yml']) expect(data).to.include(text);
  });

  describe('an encrypted file', () => {
    const files = {
      'fleet/host_vars/web1.yml': vaultText('workers: 4242\nansible_user: s3cr3t\n', 'pw'),
      pw: 'pw',
    };

    it('is read with a password, and its values stay secret', async () => {
      const { run } = project({
        ...files,
        'ansible.cfg': '[defaults]\nvault_password_file = pw\n',
      });
      expect((await run('get', 'web1', 'workers', '--reveal')).stdout).to.equal('4242\n');
      const outputs = [
        await run('explain', 'web1', 'workers'),
        await run('get', 'web1', 'workers'),
        await run('hosts', '--format', 'json', '--vars'),
        await run('hosts', '--where', 'ansible_user | int(base=workers) > nope'),
      ];
      expect(outputs[0]?.stdout).to.include(
        'wins       "<redacted>"  fleet/host_vars/web1.yml:1:10',
      );
      expect(JSON.stringify(outputs)).to.not.match(/4242|s3cr3t/);
    });

    it('may define what a template lacks', async () => {
      const { run } = project({ ...files, 'fleet/group_vars/web.yml': 'key: "{{ vault_key }}"\n' });
      const reason = async (host: string) => (await run('get', host, 'key', '--evaluate')).stderr;
      expect(await reason('web1')).to.include(
        '`vault_key` is not defined, unless a file that was not read sets it (',
      );
      expect(await reason('web2')).to.include('`vault_key` is not defined (');
    });

    it('does not start a password script that only ansible.cfg names', async () => {
      const { root, run } = project({
        ...files,
        'ansible.cfg': '[defaults]\nvault_password_file = script\n',
        script: '#!/bin/sh\ntouch "$0.ran"; echo pw\n',
      });
      chmodSync(join(root, 'script'), 0o755);
      const { stdout, stderr } = await run('get', 'web1', 'workers');
      expect([stdout, existsSync(join(root, 'script.ran'))]).to.deep.equal(['2\n', false]);
      expect(stderr).to.include('is encrypted, and may override');
      const named = await run(
        'get',
        'web1',
        'workers',
        '--reveal',
        '--vault-password-file',
        'script',
      );
      expect(named.stdout).to.equal('4242\n');
    });
  });
});
