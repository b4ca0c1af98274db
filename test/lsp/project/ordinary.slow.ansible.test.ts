import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import type { Hover, ShowMessageParams } from 'vscode-languageserver/node';
import { overlay } from '../../../src/base/platform/system.js';
import { ansibleVersions, type Ansible } from '../../support/ansible.js';
import { startClient } from '../../support/editor/language-client.js';
import { createDisk, useProjectEditors, type Disk } from '../../support/editor/project-editor.js';
import type { Files } from '../../support/editor/protocol-editor.js';
import { checkParity } from './parity.js';
import { defaults, shopFiles, template } from './shop.js';

const ini = '[web]\nweb[1:3]\n[db]\ndb1 pool=7\n[db:vars]\npool=5\ndsn="{{ pool }}"\n';
const yaml =
  'web:\n  hosts:\n    web[1:3]:\ndb:\n  hosts:\n    db1: {pool: 7}\n  vars:\n    pool: 5\n    dsn: "{{ pool }}"\n';
const shop = { ...shopFiles, 'ansible.cfg': '[defaults]\ninventory = hosts\n', hosts: ini };
const withMistake = { ...shop, 'group_vars/db.yml': 'a: 1\na: 2\n' };
const mistake = 'group_vars/db.yml:1 lint/duplicate-key';

describe('the editor in an ordinary project', function () {
  const start = useProjectEditors();
  let cores: Ansible[] = [];
  before(async () => {
    cores = await ansibleVersions();
    expect(cores).to.have.length.above(0);
  });

  /** Records the programs that are started. */
  function watchedDisk(files: Files, path?: string): Disk & { readonly started: string[] } {
    const disk = createDisk(files, cores.at(-1));
    const started: string[] = [];
    const system = overlay(disk.system, {
      env: { ...disk.system.env, ...(path !== undefined && { PATH: path }) },
      run(program, ...rest) {
        started.push(program);
        return disk.system.run(program, ...rest);
      },
    });
    return { ...disk, system, started };
  }

  for (const [name, text, group] of [
    ['hosts', ini, 3],
    ['hosts.yml', yaml, 4],
  ] as const)
    it(`works in the inventory \`${name}\`, which Ansible reads when it is saved`, async () => {
      const editor = await start(
        watchedDisk({
          ...shopFiles,
          'ansible.cfg': `[defaults]\ninventory = ${name}\n`,
          [name]: text,
        }),
      );
      const groupValue = name === 'hosts' ? 'p|>ool=5' : 'p|>ool: 5';
      expect(await editor.hover(name, groupValue)).to.include(
        '**Loses** on 1 host: `db1`\n- to `7` in',
      );
      expect(await editor.hover(name, '{{ p|>ool')).to.include('`7` on 1 host: `db1`');
      expect(await editor.places('definition', name, '{{ p|>ool')).to.deep.equal(
        name === 'hosts' ? ['hosts:4', 'hosts:6'] : ['hosts.yml:6', 'hosts.yml:8'],
      );
      expect(await editor.places('definition', 'site.yml', 'hosts: d|>b')).to.include(
        `${name}:${group}`,
      );
      expect(
        (await editor.complete(name, text.replace('{{ pool', '{{ |>pool'))).map(
          ({ label }) => label,
        ),
      ).to.include('pool');
      const more = text.replace('1:3', '1:4');
      await editor.type(name, more);
      expect(await editor.hover(template, '{{ |>http'))
        .to.include('`8080` on 2 hosts')
        .and.include(`Ansible reads \`${name}\` only when it is saved`);
      await editor.save(name, more);
      expect(await editor.hover(template, '{{ |>http'))
        .to.include('`8080` on 3 hosts')
        .and.not.include('saved');
    });

  it('keeps the lines of the inventory after an edit of another file', async () => {
    const editor = await start(
      watchedDisk({ ...withMistake, hosts: `${ini}db_password=hunter1\n` }),
    );
    const before = await editor.hover('hosts', 'p|>ool=5');
    expect(before).to.include('to `7` in `hosts:4`');
    await editor.finding(mistake);
    await editor.type('group_vars/db.yml', 'a: 1\n');
    expect(await editor.hover('hosts', 'p|>ool=5')).to.equal(before);
    await editor.finding(mistake, false);
    expect(editor.findings()).to.include('hosts:8 lint/plain-secret');
  });

  it('starts no program after a role or a variables file was edited or saved', async () => {
    const disk = watchedDisk(withMistake);
    const editor = await start(disk);
    await editor.hover(template, '{{ |>http');
    await editor.finding(mistake);
    expect(disk.started.splice(0)).to.have.length.above(0);
    await editor.type(defaults, 'workers: 5\n');
    await editor.save('host_vars/web3.yml', 'http_port: 1\n');
    await editor.type('group_vars/db.yml', 'a: 1\n');
    expect(await editor.hover(template, '{{ |>workers')).to.include('`5` on 3 hosts');
    expect(await editor.hover(template, '{{ |>http')).to.include('`1` on 1 host');
    await editor.finding(mistake, false);
    expect(disk.started).to.deep.equal([]);
  });

  for (const [title, settings, path, message] of [
    [
      'in a workspace that is not trusted, starts neither Ansible nor Git',
      { isTrusted: false },
      undefined,
      'do not trust',
    ],
    ['without Ansible, says so once', {}, '/nowhere', 'inventoryScript.ansiblePath'],
  ] as const)
    it(`${title}, and does what needs no hosts`, async () => {
      const disk = watchedDisk({ ...withMistake, '.git/HEAD': 'ref: refs/heads/main\n' }, path);
      const editor = await start(disk, {
        ...settings,
        ansiblePath: path ? '' : cores.at(-1)?.programs,
      });
      expect(await editor.hover(template, '{{ |>http'))
        .to.include('- `8080` in `group_vars/web.yml:1`')
        .and.include('The hosts are not known without Ansible.');
      expect(await editor.places('definition', 'site.yml', '- n|>ginx')).to.have.length(1);
      expect(await editor.places('references', template, '{{ w|>orkers')).to.have.length(2);
      expect((await editor.complete(template, '{{ |> }}')).map(({ label }) => label)).to.include(
        'workers',
      );
      await editor.finding(mistake);
      const [only, ...others] = editor.received<ShowMessageParams>('window/showMessage');
      expect([only?.message.includes(message), others]).to.deep.equal([true, []]);
      if (path === undefined) expect(disk.started).to.deep.equal([]);
    });

  it('runs no script of the project, and decrypts nothing', async () => {
    const script = '#!/bin/sh\ntouch "$(dirname "$0")/ran"\n# --list --host\necho word\n';
    const disk = watchedDisk({
      ...withMistake,
      'ansible.cfg': '[defaults]\ninventory = hosts, cloud.sh\nvault_password_file = password.sh\n',
      'cloud.sh': script,
      'password.sh': script,
      password: 'word\n',
      'host_vars/web1.yml': 'http_port: hunter1\n',
    });
    const { cwd } = disk.system;
    const encryption = await cores
      .at(-1)
      ?.run('ansible-vault', [
        'encrypt',
        '--vault-password-file',
        join(cwd, 'password'),
        join(cwd, 'host_vars/web1.yml'),
      ]);
    expect(encryption?.code).to.equal(0);
    const editor = await start(disk);
    for (const name of ['password.sh', 'password']) {
      await editor.save(
        'ansible.cfg',
        `[defaults]\ninventory = hosts, cloud.sh\nvault_password_file = ${name}\n`,
      );
      expect(await editor.hover(template, '{{ |>http'))
        .to.include('may be set in the encrypted file `host_vars/web1.yml`')
        .and.include('`cloud.sh` was not read')
        .and.not.include('hunter');
      await editor.finding(mistake);
    }
    expect(existsSync(join(cwd, 'ran'))).to.equal(false);
  });

  it('works in the built program, with the Ansible that the setting names', async () => {
    const { cwd } = createDisk(withMistake, cores[0]).system;
    const client = await startClient(cwd);
    await client.connection.sendNotification('workspace/didChangeConfiguration', {
      settings: { inventoryScript: { ansiblePath: cores[0]?.programs } },
    });
    await client.open(join(cwd, template), shopFiles[template]);
    const hover = await client.connection.sendRequest<Hover>('textDocument/hover', {
      textDocument: { uri: `file://${join(cwd, template)}` },
      position: { line: 0, character: 12 },
    });
    expect(JSON.stringify(hover)).to.include('`9090` on 1 host');
    await client.diagnostics(
      join(cwd, 'group_vars/db.yml'),
      ([first]) => first?.code === 'lint/duplicate-key',
    );
    expect(await client.end()).to.deep.equal({ code: 0, stderr: '' });
  });

  it('shows what `explain` and `lint` show, after any edits', async () => {
    const counts = { values: 0, findings: 0 };
    await checkParity(start, Number(process.env.SEED ?? 1), counts, cores.at(-1));
    expect(counts.findings).to.be.at.least(3);
  });
});
