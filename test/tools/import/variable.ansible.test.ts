/** `import --variable`: what it writes, what it refuses, and that a failure leaves every file as it was. */
import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { overlay } from '../../../src/base/platform/system.js';
import { startAnsible, type AnsibleServer } from '../../support/ansible-server.js';
import { exampleVersions } from '../../support/ansible.js';
import { readTree } from '../../support/tools/eject.js';
import { importIn } from '../../support/import.js';
import { writeFolder } from '../../support/plugin.js';
import { accepted, project, refused, type Row } from './variable-rows.js';

for (const ansible of await exampleVersions())
  describe(`import --variable with ${ansible.label}`, function () {
    let server: AnsibleServer;
    before(async () => {
      server = await startAnsible(ansible);
    });
    after(() => {
      server.stop();
    });

    const systemIn = (cwd: string) =>
      existsSync(join(cwd, 'ansible.cfg')) ? server.realSystemIn(cwd) : server.systemIn(cwd);

    async function move(row: Row, code: number, open = systemIn) {
      const cwd = writeFolder({ ...project, ...row.files });
      const system = open(cwd);
      const expected = Object.entries({ ...readTree(cwd), ...row.after });
      const args = ['--variable', 'token', ...(row.flags?.split(' ') ?? [])];
      const { exitCode, stdout, stderr } = await importIn(system, ...args);
      expect(exitCode, stderr).to.equal(code);
      for (const text of row.says) expect(stdout + stderr, stdout + stderr).to.include(text);
      expect(stdout + stderr).not.to.include('zqv');
      expect(readTree(cwd)).to.deep.equal(
        Object.fromEntries(expected.filter(([, text]) => text !== null)),
      );
    }

    for (const [title, row] of Object.entries(accepted)) it(`moves ${title}`, () => move(row, 0));

    for (const [title, row] of Object.entries(refused)) it(`refuses ${title}`, () => move(row, 1));

    it('refuses a file that a link shares', () =>
      move({ files: {}, says: ['a link shares that file'] }, 1, (cwd) => {
        symlinkSync('web.yml', join(cwd, 'group_vars/zone.yml'));
        return server.systemIn(cwd);
      }));

    it('refuses a file that fewer users can read', () =>
      move({ files: {}, says: ['more users can read `inventory.yaml`'] }, 1, (cwd) => {
        chmodSync(join(cwd, 'group_vars/web.yml'), 0o600);
        return server.systemIn(cwd);
      }));

    it('refuses a file that Git ignores', () =>
      move(
        { files: { '.gitignore': 'group_vars\n' }, says: ['Git ignores `group_vars/web.yml`'] },
        1,
        (cwd) => {
          execFileSync('git', ['init', '--quiet'], { cwd });
          return server.systemIn(cwd);
        },
      ));

    for (const name of ['inventory.yaml', 'web.yml'])
      it(`changes no file if the disk is full at ${name}`, () =>
        move(
          {
            files: { 'group_vars/web.yml': 'token: zqv\nother: 1\n' },
            says: ['no space left', 'import/not-written'],
          },
          1,
          (cwd) => {
            const system = server.systemIn(cwd);
            const machine = system.machine();
            const createDurably: typeof machine.createDurably = (path, content, mode) =>
              path.includes(name)
                ? { failure: 'io-error', detail: 'no space left on device' }
                : machine.createDurably(path, content, mode);
            return overlay(system, { machine: () => ({ ...machine, createDurably }) });
          },
        ));

    it('says which file has changed if that cannot be put back', async () => {
      const cwd = writeFolder(project);
      const system = server.systemIn(cwd);
      const machine = system.machine();
      const broken = { failure: 'io-error', detail: 'input/output error' } as const;
      let renames = 0;
      const rename: typeof machine.rename = (from, to) =>
        renames++ > 0 ? broken : machine.rename(from, to);
      const remove: typeof machine.remove = (path) =>
        path.endsWith('/web.yml') ? broken : machine.remove(path);
      const failing = overlay(system, { machine: () => ({ ...machine, rename, remove }) });
      const { stderr } = await importIn(failing, '--variable', 'token');
      expect(stderr)
        .to.match(/inventory.yaml` had changed/)
        .and.not.include('no file was changed');
    });

    for (const [flags, text] of [
      ['-o new.yaml', 'remove --output'],
      ['--keep-files', 'remove --keep-files'],
      ['--format json', 'remove --format'],
      ['-i a -i b', 'pass -i once'],
      ['-i old.ini', 'is an ordinary one'],
    ] as const)
      it(`explains the misuse ${flags}`, () =>
        move({ files: { 'old.ini': '[web]\nw1\n' }, flags, says: [text] }, 2));
  });
