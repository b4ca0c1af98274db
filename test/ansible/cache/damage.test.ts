/**
 * Cache entries with silent corruption: their time stamps are unchanged, or the disk returns
 * different bytes.
 */
import { readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { crc32 as zlibCrc32 } from 'node:zlib';
import { expect } from 'chai';
import fc from 'fast-check';
import { plainCrc32 } from '../../../src/ansible/cache/checksum.js';
import { nodeDisk, type Disk } from '../../../src/ansible/cache/disk.js';
import {
  entryOf,
  fresh,
  host,
  list,
  run,
  createSandbox,
  type Sandbox,
} from '../../support/cached.js';

const names = Array.from({ length: 30 }, (_, index) => `host${index}`);
const inventory = `hosts: [${names.map((name, index) => `{name: ${name}, vars: {at: ${index}}}`).join(', ')}]\n`;

async function warm(): Promise<Sandbox> {
  const sandbox = createSandbox({ 'inventory.yaml': inventory });
  await run(sandbox);
  expect((await run(sandbox)).from).to.equal('cache');
  return sandbox;
}

function flipped(bytes: Buffer, index: number, bits: number): Buffer {
  const copy = Buffer.from(bytes);
  copy[index] = (copy[index] ?? 0) ^ bits;
  return copy;
}

describe('a hit reads a large entry once', () => {
  const large = `vars: {text: "${'x'.repeat(1000)}"}\nhosts: [{name: "web[001:200]"}]\n`;
  const pause = (): unknown => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 30);
  const countPasses = async (sandbox: Sandbox): Promise<number> => {
    let bytes = 0;
    const readAt: Disk['readAt'] = (descriptor, target, position) => {
      bytes += target.length;
      return nodeDisk.readAt(descriptor, target, position);
    };
    const { from, text } = await run(sandbox, list, { disk: { ...nodeDisk, readAt } });
    expect(from).to.equal('cache');
    return Math.round(bytes / text.length);
  };

  it('if the rename was slow, and the process was interrupted while it sealed the entry', async () => {
    const sandbox = createSandbox({ 'inventory.yaml': large });
    let seals = 0;
    const disk: Disk = {
      ...nodeDisk,
      rename(from, to) {
        pause();
        return nodeDisk.rename(from, to);
      },
      setTime(descriptor, time) {
        if (seals++ === 0) pause();
        return nodeDisk.setTime(descriptor, time);
      },
    };
    await run(sandbox, list, { disk });
    expect(await countPasses(sandbox)).to.equal(1);
  });

  it('after the first hit has verified an entry that lost its seal', async () => {
    const sandbox = createSandbox({ 'inventory.yaml': large });
    await run(sandbox);
    utimesSync(entryOf(sandbox), 1, 1);
    expect([await countPasses(sandbox), await countPasses(sandbox)]).to.deep.equal([2, 1]);
  });
});

describe('an entry with damage that its time stamps do not show', () => {
  it('returns the correct output or none, whichever byte is damaged', async () => {
    const sandbox = await warm();
    const path = entryOf(sandbox);
    const whole = readFileSync(path);
    const { atimeMs, mtimeMs } = statSync(path);
    const expected = await fresh(sandbox);
    const places = fc.oneof(
      fc.nat(whole.length - 1),
      fc.integer({ min: whole.length - 1200, max: whole.length - 1 }),
    );
    await fc.assert(
      fc.asyncProperty(
        places,
        fc.integer({ min: 1, max: 255 }),
        fc.constantFrom(...names),
        async (offset, bits, name) => {
          writeFileSync(path, flipped(whole, offset, bits));
          utimesSync(path, atimeMs / 1000, mtimeMs / 1000);
          expect((await run(sandbox, host(name))).text).to.equal(await fresh(sandbox, host(name)));
          expect((await run(sandbox)).text).to.equal(expected);
        },
      ),
      { numRuns: 150 },
    );
  });

  it('returns the correct output or none if the disk itself reads different bytes', async () => {
    const sandbox = await warm();
    const size = statSync(entryOf(sandbox)).size;
    const expected = await fresh(sandbox);
    await fc.assert(
      fc.asyncProperty(
        fc.nat(size - 1),
        fc.integer({ min: 1, max: 255 }),
        async (damagedOffset, bits) => {
          const disk: Disk = {
            ...nodeDisk,
            readAt(descriptor, target, position) {
              const isRead = nodeDisk.readAt(descriptor, target, position);
              const offset = damagedOffset - position;
              const byte = target[offset];
              if (byte !== undefined) target[offset] = byte ^ bits;
              return isRead;
            },
          };
          expect((await run(sandbox, list, { disk })).text).to.equal(expected);
          expect((await run(sandbox, host('host7'), { disk })).text).to.equal(
            await fresh(sandbox, host('host7')),
          );
        },
      ),
      { numRuns: 150 },
    );
    for (let allowed = 0; allowed < 4; allowed++) {
      let reads = 0;
      const disk: Disk = {
        ...nodeDisk,
        readAt: (...args) => reads++ < allowed && nodeDisk.readAt(...args),
      };
      expect((await run(sandbox, list, { disk })).text).to.equal(expected);
    }
  });

  it('is detected by its ctime if the body is large', async () => {
    const sandbox = createSandbox({
      'inventory.yaml': `vars: {text: "${'x'.repeat(1000)}"}\nhosts: [{name: "web[001:200]"}]\n`,
    });
    await run(sandbox);
    expect((await run(sandbox)).from).to.equal('cache');
    const path = entryOf(sandbox);
    const { atimeMs, mtimeMs } = statSync(path);
    const expected = await fresh(sandbox);
    // Within one clock tick, a change is indistinguishable from the one that created the entry.
    await new Promise((resolve) => setTimeout(resolve, 20));
    writeFileSync(path, flipped(readFileSync(path), 100_000, 1));
    utimesSync(path, atimeMs / 1000, mtimeMs / 1000);
    expect(await run(sandbox)).to.include({ from: 'computed', text: expected });
    expect(await run(sandbox)).to.include({ from: 'cache', text: expected });
  });

  it('is verified with the same checksums as zlib computes', () => {
    fc.assert(
      fc.property(
        fc.uint8Array({ maxLength: 500 }),
        fc.uint8Array({ maxLength: 500 }),
        (first, second) => {
          expect(plainCrc32(second, plainCrc32(first))).to.equal(
            zlibCrc32(second, zlibCrc32(first)),
          );
        },
      ),
    );
  });
});
