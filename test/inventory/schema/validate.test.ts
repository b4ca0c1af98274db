/**
 * The fast check of hosts accepts only what the schema accepts. Sections that the first validator
 * skips are checked by the second.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import * as validators from '../../../src/inventory/schema/inventory-validator.generated.js';
import { isSimpleHost } from '../../../src/inventory/schema/simple-host.js';
import { toPlain } from '../../../src/inventory/schema/plain.js';
import { sections } from '../../../src/inventory/schema/sections-validator.generated.js';
import { findEntry } from '../../../src/formats/yaml/node.js';
import { parseDocument } from '../../../src/formats/yaml/read/parse.js';

const scalar = fc.constantFrom(
  '"x"',
  'z',
  'a.b',
  '""',
  'y',
  'yes',
  '1',
  '0',
  '22',
  '65535',
  '65536',
  '1.0',
  '~',
  '[a]',
  '{a: b}',
  '!vault x',
);
const transport = fc
  .dictionary(
    fc.constantFrom(
      'host',
      'user',
      'port',
      'identity_file',
      'proxy_jump',
      'extra_args',
      'connection',
      'options',
      'other',
    ),
    scalar,
    { maxKeys: 3 },
  )
  .chain((fields) =>
    fc
      .constantFrom('local', 'ssh', 'plugin', 'other', undefined)
      .map((type) => ({ ...(type === undefined ? {} : { type }), ...fields })),
  );
const host = fc.record(
  {
    name: fc.oneof({ weight: 19, arbitrary: fc.constantFrom('gena', 'web[1:2]') }, scalar),
    tags: fc.oneof(
      { weight: 4, arbitrary: fc.constantFrom('[]', '[a]', '[a, b]', '[a, "b"]', '[1]') },
      scalar,
    ),
    vars: fc.constantFrom('{}', '{a: 1}', '{b: [x]}', '~', 'x'),
    transport: fc.oneof(
      transport.map(
        (fields) =>
          `{${Object.entries(fields)
            .map(([key, value]) => `${key}: ${value}`)
            .join(', ')}}`,
      ),
      scalar,
    ),
  },
  { requiredKeys: [] },
);

describe('hosts that bypass the validator', () => {
  it('are always valid according to the schema', () => {
    let ordinary = 0;
    fc.assert(
      fc.property(host, fc.integer({ min: 0, max: 7 }), (baseHost, unknown) => {
        const fields = unknown === 0 ? { ...baseHost, other: 'x' } : baseHost;
        const lines = Object.entries(fields).map(([key, value]) => `    ${key}: ${value}\n`);
        const { root } = parseDocument({
          path: '/t.yaml',
          name: 't.yaml',
          text: `hosts:\n  -\n${lines.join('')}`,
        }).value;
        const hosts = root?.kind === 'map' ? findEntry(root, 'hosts')?.value : undefined;
        const node = hosts?.kind === 'list' ? hosts.items[0] : undefined;
        if (node === undefined || !isSimpleHost(node)) return;
        ordinary++;
        expect(
          validators.inventory({ hosts: [toPlain(node, undefined)] }),
          JSON.stringify(fields),
        ).to.equal(true);
      }),
      { numRuns: 1500 },
    );
    expect(ordinary).to.be.greaterThan(30);
  });
});

describe('sections with a validator of their own', () => {
  it('are those of host sources, defaults, types and upstreams', () => {
    expect(validators.lateSections).to.deep.equal([
      'host_sources',
      'host_defaults',
      'types',
      'variables',
      'upstreams',
      'exports',
      'state',
    ]);
  });

  for (const name of validators.lateSections) {
    it(`are checked once: ${name}`, () => {
      expect([
        validators.inventory({ hosts: [], [name]: 5 }),
        sections({ [name]: 5 }),
      ]).to.deep.equal([true, false]);
      expect(sections.errors?.map((error) => error.instancePath)).to.deep.equal([`/${name}`]);
      expect(sections({})).to.equal(true);
    });
  }
});
