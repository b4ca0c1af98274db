/** The cache folder: ownership, cleanup and full disks. */
import {
  chmodSync,
  chownSync,
  copyFileSync,
  mkdirSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { nodeDisk } from '../../../src/ansible/cache/disk.js';
import { tidyFolder } from '../../../src/ansible/cache/tidy.js';
import { temporaryFolder } from '../../support/ansible.js';
import { entryOf, fresh, run, createSandbox } from '../../support/cache/cached.js';
import { inventory, warm } from '../../support/cache/cache-entries.js';

describe('the cache folder', () => {
  const states: [what: string, act: (path: string) => void][] = [
    [
      'a file',
      (path) => {
        writeFileSync(path, '');
      },
    ],
    [
      'open to others',
      (path) => {
        makeFolder(path, 0o777);
      },
    ],
    [
      'readable by others',
      (path) => {
        makeFolder(path, 0o755);
      },
    ],
    [
      'a link that leads nowhere',
      (path) => {
        symlinkSync('nowhere', path);
      },
    ],
    [
      'a link to a folder that is open to others',
      (path) => {
        makeFolder(`${path}-open`, 0o777);
        symlinkSync(`${path}-open`, path);
      },
    ],
    // Only root can create one. For other users, it appears as an unreadable folder.
    [
      'of another user',
      (path) => {
        makeFolder(path, process.getuid?.() === 0 ? 0o700 : 0o077);
        if (process.getuid?.() === 0) chownSync(path, 1, 1);
      },
    ],
  ];
  for (const [title, act] of states) {
    it(`is silently ignored if it is ${title}`, async () => {
      const sandbox = createSandbox({ 'inventory.yaml': inventory });
      act(sandbox.cache);
      for (let round = 0; round < 2; round++)
        expect(await run(sandbox)).to.deep.equal({
          from: 'computed',
          text: await fresh(sandbox),
          exitCode: 0,
          stderr: '',
        });
      const stats = statSync(sandbox.cache, { throwIfNoEntry: false });
      if (stats?.isDirectory() === true && (stats.mode & 0o700) !== 0)
        expect(readdirSync(sandbox.cache)).to.deep.equal([]);
    });
  }

  it('is not created if this is impossible', async () => {
    const sandbox = createSandbox({ 'inventory.yaml': inventory, file: '' });
    const env = { ...sandbox.env, INVENTORY_SCRIPT_CACHE_DIR: sandbox.pathOf('file/cache') };
    for (let round = 0; round < 2; round++)
      expect(await run({ ...sandbox, env })).to.include({
        from: 'computed',
        text: await fresh(sandbox),
        stderr: '',
      });
  });

  it('can be a link to a folder that the user owns', async () => {
    const sandbox = createSandbox({ 'inventory.yaml': inventory });
    mkdirSync(`${sandbox.cache}-real`, { mode: 0o700 });
    symlinkSync(`${sandbox.cache}-real`, sandbox.cache);
    await run(sandbox);
    expect((await run(sandbox)).from).to.equal('cache');
  });

  const unsafeEntries: [what: string, act: (path: string) => void][] = [
    [
      'others may read',
      (path) => {
        chmodSync(path, 0o644);
      },
    ],
    [
      'is a link to one',
      (path) => {
        copyFileSync(path, `${path}-elsewhere`);
        chmodSync(`${path}-elsewhere`, 0o600);
        rmSync(path);
        symlinkSync(`${path}-elsewhere`, path);
      },
    ],
    [
      'is a folder',
      (path) => {
        rmSync(path);
        mkdirSync(path);
      },
    ],
  ];
  for (const [title, act] of unsafeEntries) {
    it(`ignores an entry that ${title}`, async () => {
      const sandbox = await warm();
      act(entryOf(sandbox));
      expect(await run(sandbox)).to.deep.equal({
        from: 'computed',
        text: await fresh(sandbox),
        exitCode: 0,
        stderr: '',
      });
    });
  }

  it('is cleared of leftovers from crashed runs, and of its oldest entries if it is too large', () => {
    const folder = temporaryFolder('tidy');
    const now = 10_000_000;
    const put = (name: string, bytes: number, modifiedAt: number): void => {
      writeFileSync(join(folder, name), 'x'.repeat(bytes));
      utimesSync(join(folder, name), modifiedAt / 1000, modifiedAt / 1000);
    };
    put('a.entry', 40, 3000);
    put('b.entry', 40, 1000);
    put('c.entry', 40, 2000);
    put('note', 400, 1000);
    const alive = `d.entry.${process.pid}.x.part`;
    put(alive, 10, now);
    put(`e.entry.${process.pid}.x.part`, 10, now - 2 * 60 * 60 * 1000);
    put('f.entry.99999999.x.part', 10, now);
    tidyFolder(nodeDisk, folder, now, 80);
    expect(readdirSync(folder).sort()).to.deep.equal(['a.entry', 'c.entry', alive, 'note']);
    tidyFolder(nodeDisk, folder, now, 79);
    expect(readdirSync(folder).sort()).to.deep.equal(['a.entry', alive, 'note']);
  });
});

function makeFolder(path: string, mode: number): void {
  mkdirSync(path);
  chmodSync(path, mode);
}
