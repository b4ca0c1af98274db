/** `import` in a project with variables files: what it writes, what it refuses, and that it leaves every other file alone. */
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { exampleVersions } from '../../support/ansible.js';
import { readTree } from '../../support/tools/eject.js';
import { useImport } from '../../support/import.js';
import { runIn, writeFolder } from '../../support/plugin.js';
import { writeFiles } from '../../support/repository.js';
import {
  accepted,
  hosts,
  inline,
  keep,
  project,
  refused,
  seal,
  type Row,
} from './keep-files-rows.js';

for (const ansible of await exampleVersions())
  describe(`import beside variables files with ${ansible.label}`, function () {
    const run = useImport(ansible);

    /** Returns the text of the new inventory, after checking that no other file has changed. */
    async function convert({ files, line = keep, says }: Row, code: number) {
      const cwd = writeFolder({ ...project, ...files });
      const before = readTree(cwd);
      const { exitCode, stdout, stderr } = await run(cwd, line);
      expect(exitCode, stderr).to.equal(code);
      for (const text of says) expect(stdout + stderr, stdout + stderr).to.include(text);
      expect(stdout + stderr).not.to.include('zqv');
      const after = readTree(cwd);
      const { 'inventory.yaml': written = '', ...others } = after;
      expect(code === 0 ? others : after).to.deep.equal(before);
      if (code === 0)
        expect((await runIn(cwd, 'validate inventory.yaml')).stderr).not.to.match(/error|order/);
      return written;
    }

    for (const [title, row] of Object.entries(accepted))
      it(`converts ${title}`, async () => {
        expect(await convert(row, 0))
          .to.include(row.has ?? 'w1')
          .and.not.include(row.lacks ?? 'kept')
          .and.not.include('zqv');
      });

    for (const [title, row] of Object.entries(refused))
      it(`refuses ${title}`, async () => {
        await convert(row, 1);
      });

    for (const [line, text] of [
      ['--switch --all-variables', 'exclude each other'],
      ['-r -i hosts', 'exclude each other'],
      [`${keep} --keep-files --json hosts`, 'only static files'],
      [`${keep} --keep-files --rename-variables`, 'cannot rename'],
      [`${keep} --keep-files --all-variables`, 'exclude each other'],
    ] as const)
      it(`explains the misuse ${line}`, async () => {
        await convert({ line, says: [text] }, 2);
      });

    it('writes into a folder of sources, and checks that folder without its own output', async () => {
      const cwd = writeFolder({ 'lists/hosts': inline, 'lists/group_vars/all.yml': 'port: 80\n' });
      const { stdout } = await run(cwd, '--split -i lists -o lists/inventory.yaml');
      expect(stdout).to.include('import --switch -i lists -o lists/inventory.yaml');
      const check = '--check -i lists';
      writeFiles(cwd, { 'lists/group_vars/web.yml': 'later: 1\n' });
      expect(await run(cwd, check)).to.include({ exitCode: 0 });
      writeFiles(cwd, { 'lists/hosts': inline.replace('w2\n', '') });
      expect((await run(cwd, check)).stderr).to.include('host `w2`: only in the inventory');
    });

    it('copies the files for a flag that needs it, and a check must then say so', async () => {
      const cwd = writeFolder(project);
      expect((await run(cwd, `${keep} --drop-losing`)).stdout).to.include(
        '--check -i hosts --all-variables',
      );
      expect(readTree(cwd)['inventory.yaml']).to.include('kept: zqv');
      expect((await run(cwd, `--check ${keep}`)).stderr).to.include(
        'pass `--all-variables` here too',
      );
    });

    it('prints `defaults` also in a project without variables files, and keeps those beside playbooks', async () => {
      const cwd = writeFolder({ hosts: inline, 'plays/site.yml': '- hosts: all\n' });
      expect((await run(cwd, '-i hosts -o -')).stdout).to.include('defaults:\n      port: 8080');
      expect(readTree(cwd)).not.to.have.property('inventory.yaml');
      writeFiles(cwd, { 'plays/group_vars/all.yml': 'port: 80\n' });
      expect((await run(cwd, keep)).stdout).to.include('still needed');
    });

    it('gives one warning for the groups whose order changes for the same reason', async () => {
      const parents = '[p:children]\na\nb\n[q:children]\nb\na\n[r:children]\nb\na\n';
      const cwd = writeFolder({ ...project, hosts: `[a]\nw1\n[b]\nw2\n${parents}` });
      const { stdout, stderr } = await run(cwd, keep);
      expect(stdout).to.include('(1 warning)');
      expect(stderr).to.include('in the groups `q`, `r` changes');
    });

    /** Lets Ansible assert the value of `port` on a host. */
    async function expectPort(cwd: string, line: string, port: number): Promise<void> {
      const args = [
        ...line.split(' '),
        '-m',
        'assert',
        '-a',
        JSON.stringify({ that: `port == ${port}` }),
      ];
      const { stdout, stderr } = await ansible.run('ansible', args, { cwd });
      expect(stdout, stderr).to.include('All assertions passed');
    }

    it('lets a later edit of a vault reach the hosts', async () => {
      const cwd = writeFolder({ ...project, 'group_vars/all.yml': seal('port: 1\n') });
      expect(await run(cwd, `${keep} --vault-id key`)).to.include({ exitCode: 0 });
      writeFiles(cwd, { 'group_vars/all.yml': seal('port: 2\n') });
      await expectPort(cwd, '-i inventory.yaml --vault-id key w1', 2);
    });

    it('lets a file override an inline value on a host that another source puts into its group', async () => {
      const cwd = writeFolder({
        hosts: inline,
        more: '[big]\nw1\n',
        'group_vars/big.yml': 'port: 1\n',
      });
      expect(await run(cwd, keep)).to.include({ exitCode: 0 });
      await expectPort(cwd, '-i inventory.yaml -i more w1', 1);
    });

    it('keeps an inline value that only the hosts of another source get', async () => {
      const cwd = writeFolder({
        hosts: `${hosts}[all:vars]\nport=2\n`,
        more: 'vm\n',
        'group_vars/web.yml': 'port: 1\n',
      });
      expect(await run(cwd, keep)).to.include({ exitCode: 0 });
      await expectPort(cwd, '-i more -i inventory.yaml vm', 2);
    });

    it('lets --check find a priority that ranks the files differently', async () => {
      const cwd = writeFolder({ ...project, 'group_vars/eu.yml': 'kept: other\n' });
      expect(await run(cwd, keep)).to.include({ exitCode: 0 });
      writeFiles(cwd, { hosts: `${hosts}[eu:vars]\nansible_group_priority=5\n` });
      const { exitCode, stderr } = await run(cwd, `--check ${keep}`);
      expect(exitCode).to.equal(1);
      expect(stderr).to.include('another definition of `kept` would win on `w1`');
    });

    it('accepts another folder whose group_vars is a link to the same files', async () => {
      const cwd = writeFolder({ ...project, 'new/.keep': '' });
      symlinkSync('../group_vars', join(cwd, 'new/group_vars'));
      expect(await run(cwd, keep.replace('-o ', '-o new/'))).to.include({ exitCode: 0 });
    });

    it('names the kept and the uncompared files in JSON', async () => {
      const cwd = writeFolder({ ...project, 'host_vars/w1.yml': seal('token: zqv\n') });
      expect(JSON.parse((await run(cwd, `${keep} --format json`)).stdout)).to.deep.include({
        files: ['group_vars/web.yml', 'host_vars/w1.yml'].map((file) => ({ file, status: 'kept' })),
        uncompared: ['host_vars/w1.yml'],
      });
    });

    it('says what a full import copies', async () => {
      const licence = '# Free to use.\n\n';
      const cwd = writeFolder({
        hosts,
        'group_vars/all.yml': `${licence}limits: {cpu: 1}\n`,
        'group_vars/web.yml': `---\n${licence}limits: {memory: 2}\n`,
        'group_vars/eu/a.yml': `${licence}a: 1\n`,
        'group_vars/eu/b.yml': 'b: 1\n',
        'host_vars/w1.yml': 'c: 1\n',
      });
      const full = '--all-variables -i hosts -o inventory.yaml';
      expect((await run(cwd, full.replace('inventory', 'few'))).stdout)
        .to.include('verified')
        .and.not.match(/links/);
      symlinkSync('w1.yml', join(cwd, 'host_vars/w2.yml'));
      const { stdout } = await run(cwd, full);
      expect(stdout)
        .to.include('`host_vars/w1.yml` was shared through links, and its values now stand 2 times')
        .and.include('`group_vars/all.yml` starts 3 files')
        .and.include('`!replace`, on which ansible-lint fails');
      expect(
        readFileSync(join(cwd, 'inventory.yaml'), 'utf8').match(/Free to use/g),
      ).to.have.length(3);
    });
  });
