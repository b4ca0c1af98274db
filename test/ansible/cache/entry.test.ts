/**
 * Cache entries that are damaged, truncated, foreign, too numerous, owned by another user, or
 * written to a full disk.
 */
import {
  copyFileSync,
  readdirSync,
  readFileSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { nodeDisk, type Disk } from '../../../src/ansible/cache/disk.js';
import { closeEntry, openEntry, readHost } from '../../../src/ansible/cache/read-entry.js';
import { recordEntry, type Chunk } from '../../../src/ansible/cache/write-entry.js';
import { temporaryFolder } from '../../support/ansible.js';
import { entryOf, filesOf, fresh, host, list, run, createSandbox } from '../../support/cached.js';
import { names, inventory, warm } from '../../support/cache-entries.js';

const header = {
  key: '',
  options: { path: '', compact: false, tags: [], services: [] },
  createdAt: 0,
  timeout: null,
  enabledBy: 'inventory' as const,
  observations: [],
};

describe('an entry', () => {
  it('is accessible only to the user, like its folder', async () => {
    const sandbox = await warm();
    expect(statSync(entryOf(sandbox)).mode & 0o777).to.equal(0o600);
    expect(statSync(sandbox.cache).mode & 0o777).to.equal(0o700);
  });

  it('returns the correct output or none, whichever byte of it is damaged', async () => {
    const sandbox = await warm();
    const path = entryOf(sandbox);
    const whole = readFileSync(path);
    const expected = await fresh(sandbox);
    const damage = fc.oneof(
      fc
        .record({ offset: fc.nat(whole.length - 1), bits: fc.integer({ min: 1, max: 255 }) })
        .map(({ offset, bits }) => flipped(whole, offset, bits)),
      // The tail is much smaller than the body, but everything depends on it.
      fc
        .record({
          offset: fc.integer({ min: whole.length - 600, max: whole.length - 1 }),
          bits: fc.integer({ min: 1, max: 255 }),
        })
        .map(({ offset, bits }) => flipped(whole, offset, bits)),
      fc.nat(whole.length - 1).map((length) => whole.subarray(0, length)),
      fc
        .record({ from: fc.nat(whole.length - 1), length: fc.integer({ min: 1, max: 5000 }) })
        .map(({ from, length }) =>
          Buffer.from(whole).fill(0, from, Math.min(whole.length, from + length)),
        ),
      fc
        .uint8Array({ minLength: 1, maxLength: 50 })
        .map((extraBytes) => Buffer.concat([whole, extraBytes])),
      fc
        .uint8Array({ minLength: 1, maxLength: 50 })
        .map((extraBytes) => Buffer.concat([extraBytes, whole])),
      fc.constant(Buffer.alloc(0)),
    );
    let used = 0;
    await fc.assert(
      fc.asyncProperty(damage, fc.constantFrom(...names), async (bytes, name) => {
        writeFileSync(path, bytes);
        const hostAnswer = await run(sandbox, host(name));
        expect(hostAnswer.text).to.equal(await fresh(sandbox, host(name)));
        used += hostAnswer.from === 'cache' ? 1 : 0;
        const listAnswer = await run(sandbox);
        expect(listAnswer.text).to.equal(expected);
        expect(listAnswer.from === 'cache').to.equal(
          bytes.equals(whole) || isIndexOnly(bytes, whole),
        );
        expect(await run(sandbox)).to.deep.equal({ ...listAnswer, from: 'cache' });
      }),
      { numRuns: 150 },
    );
    expect(used).to.be.greaterThan(0);
  });

  it('is not used if its key differs, even if its name is the same', async () => {
    const sandbox = await warm();
    const path = entryOf(sandbox);
    const otherRequest = { ...list, tags: [], compact: true };
    await run(sandbox, otherRequest);
    const second =
      filesOf(sandbox)
        .map((name) => join(sandbox.cache, name))
        .find((each) => each !== path) ?? '';
    copyFileSync(path, second);
    expect(await run(sandbox, otherRequest)).to.include({
      from: 'computed',
      text: await fresh(sandbox, otherRequest),
    });
    expect((await run(sandbox, otherRequest)).from).to.equal('cache');
  });

  it('is checked completely after a restart of the machine, and if it was copied', async () => {
    const sandbox = await warm();
    const path = entryOf(sandbox);
    const bytes = readFileSync(path);
    const rebooted: Disk = { ...nodeDisk, uptime: () => 0 };
    expect((await run(sandbox, list, { disk: rebooted })).from).to.equal('cache');
    const { atimeMs, mtimeMs } = statSync(path);
    writeFileSync(path, flipped(bytes, 100, 1));
    utimesSync(path, atimeMs / 1000, mtimeMs / 1000);
    expect(await run(sandbox, list, { disk: rebooted })).to.include({
      from: 'computed',
      text: await fresh(sandbox),
    });
    writeFileSync(path, bytes);
    expect((await run(sandbox)).from).to.equal('cache');
  });

  it('is not renewed if it may be damaged', async () => {
    const sandbox = await warm();
    const path = entryOf(sandbox);
    const bytes = readFileSync(path);
    writeFileSync(path, flipped(bytes, 100, 1));
    await run(sandbox, host('host29'), { later: 10_000 });
    expect(readFileSync(path).equals(flipped(bytes, 100, 1))).to.equal(true);
    expect(await run(sandbox)).to.include({ from: 'computed', text: await fresh(sandbox) });
  });

  it('is not cached if the reader disconnects at any point', async () => {
    const length = (await fresh(await warm())).length;
    await fc.assert(
      fc.asyncProperty(fc.nat(length - 1), async (takes) => {
        const sandbox = createSandbox({ 'inventory.yaml': inventory });
        await run(sandbox, list, { takes });
        expect(filesOf(sandbox)).to.deep.equal([]);
      }),
      { numRuns: 10 },
    );
  });

  it('is not cached if the end of the output cannot be delivered', () => {
    const folder = temporaryFolder('undelivered');
    const recording = recordEntry(
      nodeDisk,
      { folder, path: join(folder, 'x.entry') },
      [{ text: '{}\n' }],
      header,
    );
    expect(
      [...(recording?.output ?? [])].map((piece) => Buffer.from(piece).toString()),
    ).to.deep.equal(['{}\n']);
    recording?.finish(false);
    expect(readdirSync(folder)).to.deep.equal([]);
  });

  it('is not cached if the disk is full at any point, but the output is complete', async () => {
    const reference = await warm();
    const size = statSync(entryOf(reference)).size;
    await fc.assert(
      fc.asyncProperty(fc.nat(size - 1), async (room) => {
        const sandbox = createSandbox({ 'inventory.yaml': inventory });
        expect(await run(sandbox, list, { disk: diskWith(room) })).to.deep.equal({
          from: 'computed',
          text: await fresh(sandbox),
          exitCode: 0,
          stderr: '',
        });
        expect(filesOf(sandbox)).to.deep.equal([]);
      }),
      { numRuns: 20 },
    );
    expect(
      (await run(reference, { ...list, cache: 'refresh' }, { disk: diskWith(size) })).exitCode,
    ).to.equal(0);
    expect((await run(reference)).from).to.equal('cache');
  });

  for (const refused of ['create', 'rename'] as const) {
    it(`is not cached if the disk fails to ${refused}`, async () => {
      const sandbox = createSandbox({ 'inventory.yaml': inventory });
      const disk: Disk = {
        ...nodeDisk,
        [refused]: refused === 'create' ? (): undefined => undefined : (): boolean => false,
      };
      expect((await run(sandbox, list, { disk })).text).to.equal(await fresh(sandbox));
      expect(filesOf(sandbox)).to.deep.equal([]);
    });
  }

  it('finds each of many hosts, and no others', () => {
    const folder = temporaryFolder('many');
    const path = join(folder, 'x.entry');
    fc.assert(
      fc.property(
        fc.uniqueArray(fc.stringMatching(/^[a-z0-9.]{1,4}$/), { maxLength: 400 }),
        fc.stringMatching(/^[a-z0-9.]{1,4}$/),
        (hosts, otherName) => {
          const chunks = hosts.flatMap((name): Chunk[] => [
            { text: ',\n' },
            { text: `"${name}": {é: ${name}}`, host: name },
          ]);
          const recording = recordEntry(nodeDisk, { folder, path }, chunks, header);
          for (const piece of recording?.output ?? []) expect(piece.length).to.be.greaterThan(0);
          recording?.finish(true);
          const entry = openEntry(nodeDisk, path, Date.now());
          if (entry === undefined) throw new Error('no entry');
          for (const name of hosts)
            expect(readHost(nodeDisk, entry, name)?.toString()).to.equal(`{é: ${name}}`);
          if (!hosts.includes(otherName))
            expect(readHost(nodeDisk, entry, otherName)).to.equal(undefined);
          closeEntry(nodeDisk, entry);
        },
      ),
      { numRuns: 30 },
    );
  });

  it('is written correctly if the output is larger than any buffer', () => {
    const folder = temporaryFolder('large');
    const path = join(folder, 'x.entry');
    const chunks = [10, 300_000, 5, 100_000, 200_000, 1].map((length, index): Chunk => ({
      text: `"h${index}": ${'€'.repeat(length)}`,
      host: `h${index}`,
    }));
    const recording = recordEntry(nodeDisk, { folder, path }, chunks, header);
    const output = Buffer.concat([...(recording?.output ?? [])].map((piece) => Buffer.from(piece)));
    recording?.finish(true);
    expect(output.length).to.equal(readFileSync(path).indexOf('"h5"') + 9);
    const entry = openEntry(nodeDisk, path, Date.now());
    if (entry === undefined) throw new Error('no entry');
    for (const { text, host: name = '' } of chunks)
      expect(`"${name}": ${readHost(nodeDisk, entry, name)?.toString() ?? ''}`).to.equal(text);
    closeEntry(nodeDisk, entry);
  });
});

function flipped(bytes: Buffer, index: number, bits: number): Buffer {
  const copy = Buffer.from(bytes);
  copy[index] = (copy[index] ?? 0) ^ bits;
  return copy;
}

/**
 * Whether two entries differ only in the index between body and header, which `--list` does not
 * need.
 */
function isIndexOnly(bytes: Buffer, whole: Buffer): boolean {
  const bodyLength = whole.readDoubleLE(whole.length - 36);
  const headerLength = whole.readUInt32LE(whole.length - 12);
  const headerAt = whole.length - 44 - headerLength;
  return (
    bytes.length === whole.length &&
    bytes.subarray(0, bodyLength).equals(whole.subarray(0, bodyLength)) &&
    bytes.subarray(headerAt).equals(whole.subarray(headerAt))
  );
}

/** A disk with `room` bytes of free space. */
function diskWith(room: number): Disk {
  let left = room;
  return {
    ...nodeDisk,
    write(descriptor, bytes) {
      const fitting = bytes.subarray(0, left);
      left -= fitting.length;
      return nodeDisk.write(descriptor, fitting) && fitting.length === bytes.length;
    },
  };
}
