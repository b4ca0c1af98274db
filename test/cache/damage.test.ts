/** Entries of the cache that are damaged while nothing shows it: their times stay, or the disk itself reads other bytes. */
import { readFileSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { crc32 as zlibCrc32 } from 'node:zlib';
import { expect } from 'chai';
import fc from 'fast-check';
import { plainCrc32 } from '../../src/cache/checksum.js';
import { nodeDisk, type Disk } from '../../src/cache/disk.js';
import { entryOf, fresh, host, list, run, createSandbox, type Sandbox } from '../support/cached.js';

const names = Array.from({ length: 30 }, (_, index) => `host${index}`);
const inventory = `hosts: [${names.map((name, index) => `{name: ${name}, vars: {at: ${index}}}`).join(', ')}]\n`;

function warm(): Sandbox {
  const made = createSandbox({ 'inventory.yaml': inventory });
  run(made);
  expect(run(made).from).to.equal('cache');
  return made;
}

function flipped(bytes: Buffer, index: number, bits: number): Buffer {
  const copy = Buffer.from(bytes);
  copy[index] = (copy[index] ?? 0) ^ bits;
  return copy;
}

describe('an entry with damage that its time stamps do not show', () => {
  it('returns the correct output or none, whichever byte is damaged', () => {
    const made = warm();
    const path = entryOf(made);
    const whole = readFileSync(path);
    const { atimeMs, mtimeMs } = statSync(path);
    const expected = fresh(made);
    const places = fc.oneof(
      fc.nat(whole.length - 1),
      fc.integer({ min: whole.length - 1200, max: whole.length - 1 }),
    );
    fc.assert(
      fc.property(
        places,
        fc.integer({ min: 1, max: 255 }),
        fc.constantFrom(...names),
        (at, bits, name) => {
          writeFileSync(path, flipped(whole, at, bits));
          utimesSync(path, atimeMs / 1000, mtimeMs / 1000);
          expect(run(made, host(name)).text).to.equal(fresh(made, host(name)));
          expect(run(made).text).to.equal(expected);
        },
      ),
      { numRuns: 150 },
    );
  });

  it('returns the correct output or none if the disk itself reads different bytes', () => {
    const made = warm();
    const size = statSync(entryOf(made)).size;
    const expected = fresh(made);
    fc.assert(
      fc.property(fc.nat(size - 1), fc.integer({ min: 1, max: 255 }), (place, bits) => {
        const disk: Disk = {
          ...nodeDisk,
          readAt(descriptor, target, position) {
            const isRead = nodeDisk.readAt(descriptor, target, position);
            const at = place - position;
            const byte = target[at];
            if (byte !== undefined) target[at] = byte ^ bits;
            return isRead;
          },
        };
        expect(run(made, list, { disk }).text).to.equal(expected);
        expect(run(made, host('host7'), { disk }).text).to.equal(fresh(made, host('host7')));
      }),
      { numRuns: 150 },
    );
    for (let allowed = 0; allowed < 4; allowed++) {
      let reads = 0;
      const disk: Disk = {
        ...nodeDisk,
        readAt: (...place) => reads++ < allowed && nodeDisk.readAt(...place),
      };
      expect(run(made, list, { disk }).text).to.equal(expected);
    }
  });

  it('detects damage in a large body by the time of the inode', async () => {
    const made = createSandbox({
      'inventory.yaml': `vars: {text: "${'x'.repeat(1000)}"}\nhosts: [{name: "web[001:200]"}]\n`,
    });
    run(made);
    expect(run(made).from).to.equal('cache');
    const path = entryOf(made);
    const { atimeMs, mtimeMs } = statSync(path);
    const expected = fresh(made);
    // Within one clock tick, a change is indistinguishable from the one that created the entry.
    await new Promise((resolve) => setTimeout(resolve, 20));
    writeFileSync(path, flipped(readFileSync(path), 100_000, 1));
    utimesSync(path, atimeMs / 1000, mtimeMs / 1000);
    expect(run(made)).to.include({ from: 'computed', text: expected });
    expect(run(made)).to.include({ from: 'cache', text: expected });
  });

  it('has the same checksums as zlib', () => {
    fc.assert(
      fc.property(
        fc.uint8Array({ maxLength: 500 }),
        fc.uint8Array({ maxLength: 500 }),
        (one, two) => {
          expect(plainCrc32(two, plainCrc32(one))).to.equal(zlibCrc32(two, zlibCrc32(one)));
        },
      ),
    );
  });
});
