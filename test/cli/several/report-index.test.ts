/** The files that `report --index` writes and removes. */
import { expect } from 'chai';
import { overlay, type System } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem, type MemoryEntry } from '../../support/memory-system.js';

const run = (system: System, line: string) => runCommandLine(system, line.split(' '));
const inventory = (host: string, tag = 'base'): string =>
  `include: [../common.yaml]\nhosts: [{name: ${host}, tags: [${tag}]}]\n`;
const files = {
  '/common.yaml': 'tags: {base: {vars: {up: yes}}}\n',
  '/a/inventory.yaml': inventory('a1'),
  '/b/inventory.yaml': inventory('b1', 'bsae'),
};

describe('report --index', () => {
  it('replaces its own pages, and writes nothing if another file is in the way', async () => {
    const system = memorySystem({ ...files, '/out/index.html': 'mine' });
    expect((await run(system, 'report a --index out')).stderr).to.include(
      'is not an inventory report',
    );
    expect(system.listFolder('/out')).to.deep.equal(['index.html']);
    expect((await run(system, 'report a --index out --force')).exitCode).to.equal(0);
    expect((await run(system, 'report a --index out')).exitCode).to.equal(0);
  });

  it('keeps all old pages if the disk is full at one of them', async () => {
    const system = memorySystem({ ...files, '/c/inventory.yaml': inventory('c1') });
    const disk = system.files as Map<string, MemoryEntry>;
    await run(system, 'report --index out');
    disk.delete('/c/inventory.yaml');
    disk.set('/a/inventory.yaml', inventory('a2'));
    const before = new Map(disk);
    const real = system.machine();
    const createDurably: typeof real.createDurably = (path, ...rest) =>
      path.startsWith('/out/inventories/b/')
        ? { failure: 'io-error', detail: 'the disk is full' }
        : real.createDurably(path, ...rest);
    const full = overlay(system, { machine: () => ({ ...real, createDurably }) });
    expect((await run(full, 'report --index out')).stderr).to.include('the disk is full');
    expect(disk).to.deep.equal(before);
  });

  describe('after an inventory is removed', () => {
    const page = '/out/inventories/c/inventory.yaml.html';
    async function reportTwice(change?: (disk: Map<string, MemoryEntry>) => void) {
      const system = memorySystem({ ...files, '/c/inventory.yaml': inventory('c1') });
      const disk = system.files as Map<string, MemoryEntry>;
      await run(system, 'report --index out');
      disk.delete('/c/inventory.yaml');
      change?.(disk);
      const { stdout } = await run(system, 'report --index out');
      expect(stdout).to.include('out/index.html');
      return { system, stdout };
    }

    it('removes its page and the empty folder', async () => {
      const { system, stdout } = await reportTwice();
      expect(stdout).to.include(`removed ${page.slice(1)}\n`);
      expect(system.listFolder('/out/inventories')).to.deep.equal(['a', 'b']);
    });

    it('keeps a copy of the page', async () => {
      const { system } = await reportTwice((disk) =>
        disk.set('/out/inventories/c/copy.html', disk.get(page) ?? ''),
      );
      expect(system.listFolder('/out/inventories/c')).to.deep.equal(['copy.html']);
    });

    it('keeps a file that has replaced the page', async () => {
      const { system } = await reportTwice((disk) => disk.set(page, 'mine'));
      expect(system.files.get(page)).to.equal('mine');
    });

    it('does not follow links', async () => {
      const { system } = await reportTwice((disk) => {
        disk.set('/archive/inventory.yaml.html', disk.get(page) ?? '');
        disk.set('/out/inventories/c', { linkTo: '/archive' });
      });
      expect(system.listFolder('/archive')).to.deep.equal(['inventory.yaml.html']);
    });

    it('ignores paths in the index that leave the folder', async () => {
      const { system } = await reportTwice((disk) => {
        const index = disk.get('/out/index.html') as string;
        disk.set('/c/inventory.yaml.html', disk.get(page) ?? '');
        disk.set('/out/index.html', index.replaceAll('inventories/c/', 'inventories/../../c/'));
      });
      expect(system.listFolder('/c')).to.deep.equal(['inventory.yaml.html']);
    });
  });
});
