/** `import --keep-files`: what it writes, what it refuses, and that it leaves every other file alone. */
import { readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { exampleVersions } from '../../support/ansible.js';
import { readTree } from '../../support/eject.js';
import { useImport } from '../../support/import.js';
import { writeFolder } from '../../support/plugin.js';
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
  describe(`import --keep-files with ${ansible.label}`, function () {
    this.timeout(60_000);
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
      ['--keep-files -i hosts', 'requires --output'],
      [`${keep} --json hosts`, 'only static files'],
      [`${keep} --rename-variables`, 'cannot rename'],
    ] as const)
      it(`explains the misuse ${line}`, async () => {
        await convert({ line, says: [text] }, 2);
      });

    it('writes into a folder of sources, and checks that folder without its own output', async () => {
      const cwd = writeFolder({ 'lists/hosts': inline, 'lists/group_vars/all.yml': 'port: 80\n' });
      const { stdout } = await run(cwd, '--keep-files --split -i lists -o lists/inventory.yaml');
      expect(stdout).to.include('name `lists/inventory.yaml` instead of the folder');
      const [check = ''] = /--check .*/.exec(stdout) ?? [];
      writeFiles(cwd, { 'lists/group_vars/web.yml': 'later: 1\n' });
      expect(await run(cwd, check)).to.include({ exitCode: 0 });
      writeFiles(cwd, { 'lists/hosts': inline.replace('w2\n', '') });
      expect((await run(cwd, check)).stderr).to.include('host `w2`: only in the inventory');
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

    it('is mentioned by a full import of many files, which also says what it copies', async () => {
      const licence = '# Free to use.\n\n';
      const cwd = writeFolder({
        hosts,
        'group_vars/all.yml': `${licence}limits: {cpu: 1}\n`,
        'group_vars/web.yml': `---\n${licence}limits: {memory: 2}\n`,
        'group_vars/eu/a.yml': `${licence}a: 1\n`,
        'group_vars/eu/b.yml': 'b: 1\n',
        'host_vars/w1.yml': 'c: 1\n',
      });
      const full = '-i hosts -o inventory.yaml';
      expect((await run(cwd, full.replace('inventory', 'few'))).stdout)
        .to.include('verified')
        .and.not.match(/--keep-files|links/);
      symlinkSync('w1.yml', join(cwd, 'host_vars/w2.yml'));
      const { stdout } = await run(cwd, full);
      expect(stdout.match(/--keep-files/g)).to.have.length(1);
      expect(stdout)
        .to.include('`host_vars/w1.yml` was shared through links, and its values now stand 2 times')
        .and.include('`group_vars/all.yml` starts 3 files')
        .and.include('`!replace`, on which ansible-lint fails');
      expect(
        readFileSync(join(cwd, 'inventory.yaml'), 'utf8').match(/Free to use/g),
      ).to.have.length(3);
    });
  });
