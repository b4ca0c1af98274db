/** For any inventory, the cached output equals the computed output. */
import { cpSync, readdirSync } from 'node:fs';
import { expect } from 'chai';
import fc from 'fast-check';
import {
  filesOf,
  fresh,
  host,
  list,
  run,
  createSandbox,
  type Sandbox,
} from '../../support/cache/cached.js';
import { fixtureFolder, readRequest } from '../../support/golden.js';
import { warm } from '../../support/cache/cached-fleet.js';

describe('cached output', () => {
  for (const name of readdirSync(fixtureFolder('list'))) {
    it(`equals what was printed, for the list and every host: fixture ${name}`, async () => {
      const sandbox = createSandbox({});
      cpSync(fixtureFolder('list', name), sandbox.folder, { recursive: true });
      const { tags, services } = readRequest(sandbox.folder);
      for (const request of [list, { ...list, compact: true }, { ...list, tags, services }]) {
        const first = await run(sandbox, request);
        expect(first.exitCode).to.equal(0);
        expect(await run(sandbox, request)).to.deep.equal({ ...first, from: 'cache' });
        expect(first.text).to.equal(await fresh(sandbox, request));
      }
      await expectEveryHost(sandbox);
    });
  }

  const text = fc.oneof(
    fc.string({ unit: 'grapheme' }),
    fc.constantFrom(
      '\n            x',
      '": {',
      '\\',
      '\u2028',
      '😀',
      ' '.repeat(30),
      '}\n}',
      '{{ x }}',
    ),
  );
  const value = fc.letrec((tie) => ({
    any: fc.oneof(
      { depthSize: 'small' },
      text,
      fc.integer(),
      fc.boolean(),
      fc.constant(null),
      fc.array(tie('any'), { maxLength: 3 }),
      fc.dictionary(fc.stringMatching(/^[a-z]{1,5}$/), tie('any'), { maxKeys: 3 }),
    ),
  })).any;
  const inventory = fc.record({
    vars: fc.dictionary(fc.stringMatching(/^v[a-z]{1,5}$/), value, { maxKeys: 4 }),
    names: fc.uniqueArray(fc.stringMatching(/^[b-z0-9][a-z0-9]{0,5}(\.[a-z]{1,3})?$/), {
      maxLength: 20,
    }),
    tagged: fc.dictionary(fc.stringMatching(/^w[a-z]{1,5}$/), value, { maxKeys: 4 }),
  });

  it('equals what was printed, for the list and every host: random inventories', async () => {
    await fc.assert(
      fc.asyncProperty(inventory, async ({ vars, names, tagged }) => {
        const hosts = names.map((name, index) => ({
          name,
          tags: index % 2 === 0 ? ['Tag'] : [],
          vars: { at: index },
        }));
        const sandbox = createSandbox({
          'inventory.yaml': JSON.stringify({ hosts, vars, tags: { Tag: { vars: tagged } } }),
        });
        const first = await run(sandbox);
        expect(first.exitCode, first.stderr).to.equal(0);
        expect(await run(sandbox)).to.deep.equal({ ...first, from: 'cache' });
        await run(sandbox, { ...list, compact: true });
        await expectEveryHost(sandbox);
      }),
      { numRuns: 60 },
    );
  });

  it('does not answer for unknown hosts', async () => {
    const sandbox = await warm();
    expect(await run(sandbox, host('gen'))).to.deep.include({ from: 'computed', text: '{}\n' });
    expect((await run(sandbox, host('gena'))).from).to.equal('cache');
    expect((await run(sandbox, host('gena', true))).from).to.equal('computed');
  });

  it('is neither used nor written for a selection', async () => {
    const sandbox = await warm();
    const tagged = { ...list, tags: ['home'] };
    expect((await run(sandbox, tagged)).from).to.equal('computed');
    expect((await run(sandbox, tagged)).from).to.equal('cache');
    expect((await run(sandbox, { ...list, services: ['app'] })).from).to.equal('computed');
    expect(filesOf(sandbox)).to.have.length(3);
  });
});

/** Asserts that the cached list gives the same variables for every host as an uncached `--host`. */
async function expectEveryHost(sandbox: Sandbox): Promise<void> {
  const { _meta } = JSON.parse(await fresh(sandbox)) as {
    _meta: { hostvars: Record<string, unknown> };
  };
  for (const name of Object.keys(_meta.hostvars)) {
    for (const compact of [false, true]) {
      const answer = await run(sandbox, host(name, compact));
      expect(answer.from, name).to.equal(compact ? 'computed' : 'cache');
      expect(answer.text).to.equal(await fresh(sandbox, host(name, compact)));
    }
  }
}
