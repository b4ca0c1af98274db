/** The report of an ordinary inventory has the findings of `lint`. */
import { chmodSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import type { PageData } from '@inventory-script/report-page/shape';
import { temporaryFolder } from '../../support/ansible.js';
import { runCommandLine } from '../../support/command-line.js';
import { importServers } from '../../support/import.js';
import { writeFiles, type Files } from '../../support/repository.js';
import { vaultText } from '../../support/vault.js';

const [oldest] = await importServers(1);

function openProject(files: Files) {
  const folder = temporaryFolder('findings');
  writeFiles(folder, { 'hosts.ini': '[web]\nweb1\n[db]\ndb1\n', ...files });
  const system = oldest.systemIn(folder);
  const env = { ...system.env, ANSIBLE_CONFIG: undefined };
  const run = (line: string) =>
    runCommandLine({ ...system, env }, `${line} -i hosts.ini`.split(' '));
  return { folder, run };
}

const dataOf = (page: string): PageData =>
  JSON.parse(/id="data">([^<]*)/.exec(page)?.[1] ?? '') as PageData;
const listCodes = ({
  diagnostics,
}: {
  diagnostics: readonly { severity: string; code: string }[];
}) => diagnostics.map(({ severity, code }) => `${severity} ${code}`);

describe('the report of an ordinary project', function () {
  const flawed = {
    'hosts.ini': '[web]\nweb1\nweb1\n[db]\ndb1\n',
    'group_vars/wbe.yml': 'a: 1\n',
    'group_vars/db.yml': 'b: 1\n',
  };

  it('lists what `lint` lists, whichever hosts are selected', async () => {
    const { run } = openProject(flawed);
    const linted = listCodes(JSON.parse((await run('lint --json')).stdout) as PageData);
    expect(linted).to.include('warning import/unused-vars-file').and.have.length(2);
    for (const line of ['report -o -', 'report -o - --host web1'])
      expect(listCodes(dataOf((await run(line)).stdout)), line).to.deep.equal(linted);
  });

  it('counts encrypted files as `lint` does', async () => {
    const secret = vaultText('pin: 1\n', 'pw');
    const { run } = openProject({ 'group_vars/db.yml': secret, 'group_vars/web.yml': secret });
    const linted = listCodes(JSON.parse((await run('lint --json')).stdout) as PageData);
    expect(linted).to.include('hint ansible/unread-vars-file');
    expect(listCodes(dataOf((await run('report -o -')).stdout))).to.deep.equal(linted);
  });

  it('succeeds even if a finding has the level `error`', async () => {
    const levels =
      '[inventory_script_lint]\nimport/unused-vars-file = error\nlint/duplicate-host = hint\n';
    const { run } = openProject({ ...flawed, 'ansible.cfg': levels });
    expect(await run('report -o page.html')).to.deep.include({
      exitCode: 0,
      stdout: 'wrote page.html: 2 hosts, 2 groups (1 error, 0 warnings)\n',
      stderr: '',
    });
    expect(dataOf((await run('report -o -')).stdout)).to.include({
      errors: 1,
      warnings: 0,
      hints: 1,
    });
  });

  it('does not make `lint` take the files that it names for used', async () => {
    const { run } = openProject(flawed);
    const before = await run('lint');
    await run('report -o page.html');
    expect(await run('lint')).to.deep.equal(before);
  });

  it('has no secret in the lines that it quotes', async () => {
    const { run } = openProject({
      'group_vars/wbe.yml': 'db_password: hunter2-unused\n',
      'group_vars/db.yml': vaultText('pin: hunter2-first\npin: hunter2-second\n', 'pw'),
      'site.yml':
        '- hosts: web\n  tasks:\n    - {debug: {}, vars: {api_password: hunter2-task}, when: "[1]"}\n',
      password: 'pw\n',
    });
    const { stdout } = await run('report -o - --vault-password-file password');
    expect(listCodes(dataOf(stdout))).to.include.members([
      'warning import/unused-vars-file',
      'warning lint/broken-condition',
    ]);
    expect(stdout.match(/hunter2-\w+/g)).to.equal(null);
  });

  it('is as private as the files that it quotes', async () => {
    const { folder, run } = openProject(flawed);
    chmodSync(join(folder, 'group_vars/wbe.yml'), 0o600);
    await run('report -o page.html');
    expect(statSync(join(folder, 'page.html')).mode & 0o077).to.equal(0);
  });
});
