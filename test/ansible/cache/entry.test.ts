/**
 * Cache entries that are damaged, truncated, foreign, or not delivered, and the hosts that are cut out of them.
 */
import { copyFileSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { nodeDisk } from '../../../src/ansible/cache/disk.js';
import { recordEntry } from '../../../src/ansible/cache/record-entry.js';
import { temporaryFolder } from '../../support/ansible.js';
import {
  entryOf,
  filesOf,
  fresh,
  host,
  list,
  run,
  createSandbox,
} from '../../support/cache/cached.js';
import { names, inventory, warm } from '../../support/cache/cache-entries.js';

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
      // The header is much smaller than the output, but everything depends on it.
      fc
        .record({ offset: fc.nat(600), bits: fc.integer({ min: 1, max: 255 }) })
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
      fc.constantFrom(whole, Buffer.alloc(0), Buffer.from('00000000\n')),
    );
    await fc.assert(
      fc.asyncProperty(damage, fc.constantFrom(...names), async (bytes, name) => {
        writeFileSync(path, bytes);
        const hostAnswer = await run(sandbox, host(name));
        expect(hostAnswer.text).to.equal(await fresh(sandbox, host(name)));
        const from = bytes.equals(whole) ? 'cache' : 'computed';
        expect(hostAnswer.from).to.equal(from);
        const listAnswer = await run(sandbox);
        expect(listAnswer.text).to.equal(expected);
        expect(listAnswer.from).to.equal(from);
        expect(await run(sandbox)).to.deep.equal({ ...listAnswer, from: 'cache' });
      }),
      { numRuns: 150 },
    );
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
    const recording = recordEntry(nodeDisk, join(folder, 'x.entry'), [{ text: '{}\n' }], header);
    expect([...recording.output].map((piece) => Buffer.from(piece).toString())).to.deep.equal([
      '{}\n',
    ]);
    recording.finish(false);
    expect(readdirSync(folder)).to.deep.equal([]);
  });

  it('holds an output of many pieces', async () => {
    const sandbox = createSandbox({
      'inventory.yaml': `vars: {text: "${'€'.repeat(1000)}"}\nhosts: [{name: "web[001:200]"}]\n`,
    });
    const text = await fresh(sandbox);
    expect(await run(sandbox)).to.include({ from: 'computed', text });
    expect(await run(sandbox)).to.include({ from: 'cache', text });
  });
});

describe('a host from the cached list', () => {
  const namesakes = `
ansible: {group_variables: true}
tags:
  Above: {vars: {web: {of: group}, absent: {of: group}}}
  below: {vars: {last: {of: group}, absent: {of: group}}}
hosts:
  - {name: db, tags: [Above], vars: {last: {of: db}, text: "\\n            }", é: [{}]}}
  - {name: empty}
  - {name: web1, tags: [below]}
  - {name: web, vars: {db: {}}}
  - {name: last, vars: {own: 1}}
`;
  for (const name of ['db', 'empty', 'web', 'last', 'absent', 'hostvars'])
    it(`is not confused with a variable or another host: ${name}`, async () => {
      const sandbox = createSandbox({ 'inventory.yaml': namesakes });
      expect(await run(sandbox)).to.include({ exitCode: 0, stderr: '' });
      expect(await run(sandbox, host(name))).to.include({
        from: namesakes.includes(`name: ${name}`) ? 'cache' : 'computed',
        text: await fresh(sandbox, host(name)),
      });
    });
});

function flipped(bytes: Buffer, index: number, bits: number): Buffer {
  const copy = Buffer.from(bytes);
  copy[index] = (copy[index] ?? 0) ^ bits;
  return copy;
}
