/** The folder of the cache: whose it must be, what is tidied away, and disks that are full. */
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
import { nodeDisk } from '../../src/cache/disk.js';
import { tidyFolder } from '../../src/cache/tidy.js';
import { temporaryFolder } from '../support/ansible.js';
import { entryOf, fresh, run, createSandbox } from '../support/cached.js';
import { inventory, warm } from '../support/cache-entries.js';

describe('the folder of the cache', () => {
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
    // Only root can make one; other users meet it as a folder that they cannot read.
    [
      'of another user',
      (path) => {
        makeFolder(path, process.getuid?.() === 0 ? 0o700 : 0o077);
        if (process.getuid?.() === 0) chownSync(path, 1, 1);
      },
    ],
  ];
  for (const [what, act] of states) {
    it(`is silently ignored if it is ${what}`, () => {
      const made = createSandbox({ 'inventory.yaml': inventory });
      act(made.cache);
      for (let round = 0; round < 2; round++)
        expect(run(made)).to.deep.equal({
          from: 'computed',
          text: fresh(made),
          exitCode: 0,
          stderr: '',
        });
      const stats = statSync(made.cache, { throwIfNoEntry: false });
      if (stats?.isDirectory() === true && (stats.mode & 0o700) !== 0)
        expect(readdirSync(made.cache)).to.deep.equal([]);
    });
  }

  it('is not created if this is impossible', () => {
    const made = createSandbox({ 'inventory.yaml': inventory, file: '' });
    const env = { ...made.env, INVENTORY_SCRIPT_CACHE_DIR: made.at('file/cache') };
    for (let round = 0; round < 2; round++)
      expect(run({ ...made, env })).to.include({ from: 'computed', text: fresh(made), stderr: '' });
  });

  it('can be a link to a folder of the user', () => {
    const made = createSandbox({ 'inventory.yaml': inventory });
    mkdirSync(`${made.cache}-real`, { mode: 0o700 });
    symlinkSync(`${made.cache}-real`, made.cache);
    run(made);
    expect(run(made).from).to.equal('cache');
  });

  const hands: [what: string, act: (path: string) => void][] = [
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
  for (const [what, act] of hands) {
    it(`ignores an entry that ${what}`, () => {
      const made = warm();
      act(entryOf(made));
      expect(run(made)).to.deep.equal({
        from: 'computed',
        text: fresh(made),
        exitCode: 0,
        stderr: '',
      });
    });
  }

  it('loses its oldest entries if it is too large, and leftovers of runs that died', () => {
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
