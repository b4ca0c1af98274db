/** The laws of amendments to tags, on generated inventories with maps, merge markers and transports. */
import { expect } from 'chai';
import fc from 'fast-check';
import { explainLeaves, foldValue, isConflict } from '../../../src/ansible/layers/fold.js';
import { layersOf } from '../../../src/ansible/layers/host-layers.js';
import type { Node } from '../../../src/formats/yaml/node.js';
import { nodeToJson } from '../../../src/inventory/model/json.js';
import { resolvePath, type Resolution } from '../../../src/inventory/pipeline.js';
import { transportVariables } from '../../../src/inventory/resolve/transport.js';
import { fixInventory } from '../../../src/lint/fix.js';
import { memorySystem } from '../../support/memory-system.js';
import { propertyRuns } from '../../support/property-runs.js';

type Files = Readonly<Record<string, string>>;

const flowMap = (fields: Readonly<Record<string, string | undefined>>): string =>
  `{${Object.entries(fields)
    .flatMap(([key, text]) => (text === undefined ? [] : `${key}: ${text} `))
    .join(', ')}}`;
const someOf = (fields: Record<string, fc.Arbitrary<string>>): fc.Arbitrary<string> =>
  fc.record(fields, { requiredKeys: [] }).map(flowMap);

const scalar = fc.constantFrom('1', '2', '!unset');
const list = fc.constantFrom('[1]', '[1, 2]', '!append [1]', '!append [2]', '!unset');
const mapOrMarker = (map: fc.Arbitrary<string>): fc.Arbitrary<string> =>
  fc.oneof(
    { weight: 6, arbitrary: map },
    map.filter((text) => !text.includes('!')).map((text) => `!replace ${text}`),
    scalar,
  );
const inner = mapOrMarker(someOf({ port: scalar, ciphers: list }));
const vars = someOf({
  level: scalar,
  ports: list,
  nginx: mapOrMarker(someOf({ workers: scalar, modules: list, tls: inner })),
});
const transport = fc.constantFrom(
  '{user: ann}',
  '{user: bob, port: 2222}',
  '{user: null}',
  '{proxy_jump: gate.example.org}',
  '{proxy_jump: {host: gate}}',
  '{type: ssh, port: 22}',
  '{type: ssh, user: bob, proxy_jump: null}',
  '{type: local}',
  '{type: plugin, connection: winrm}',
  '{type: plugin, connection: winrm, options: {ansible_user: bob, ansible_winrm_port: 5986}}',
  'null',
);
const withVars = fc.record({ vars });
const withTransport = fc.record({ transport });
const withBoth = fc.record({ vars, transport }, { requiredKeys: ['vars'] });

type Fields = Readonly<Record<string, string>>;

function fleetOf(fields: fc.Arbitrary<Fields>) {
  const sometimes = fc.oneof(fields, fc.constant<Fields>({}));
  const fleet = fc.record({
    inventoryVars: vars,
    low: sometimes,
    web: fields,
    amendment: fields,
    high: sometimes,
    host: sometimes,
    peer: fc.option(fields, { freq: 2 }),
  });
  // A peer that repeats the amendment is often valid, although it contradicts the definition.
  return fleet.map((parts) => ({ ...parts, peer: parts.peer ?? parts.amendment }));
}

type Fleet = ReturnType<typeof fleetOf> extends fc.Arbitrary<infer T> ? T : never;

/** `entry` is the only tag of the main file. `peer` has the order of `web`, and is on a host only if `tags` name it. */
function writeFleet(fleet: Fleet, entry: string, tags: string): Files {
  const definitions = flowMap({
    low: flowMap({ order: '5', ...fleet.low }),
    web: flowMap({ order: '10', ...fleet.web }),
    peer: flowMap({ order: '10', ...fleet.peer }),
    high: flowMap({ order: '20', ...fleet.high }),
  });
  const hosts = [
    flowMap({ name: 'gate', tags: `[${tags}]` }),
    flowMap({ name: 'web1', tags: `[low, ${tags}]` }),
    flowMap({ name: 'web2', tags: `[low, high, ${tags}]`, ...fleet.host }),
  ];
  return {
    '/w/common.yaml': `vars: ${fleet.inventoryVars}\ntags: ${definitions}\n`,
    '/w/inventory.yaml': `include: [common.yaml]\ntags: {${entry}}\nhosts: [${hosts.join(', ')}]\n`,
  };
}

const amend = (fleet: Fleet, tags: string): Files =>
  writeFleet(fleet, `web: ${flowMap({ amends: 'true', ...fleet.amendment })}`, tags);

const resolve = (files: Files): Resolution => resolvePath(memorySystem(files), '/w/inventory.yaml');

const toJson = (node: Node | undefined): string | undefined =>
  node && nodeToJson(node, { unit: '', redact: false, markTemplates: false }, '');

/** One line for each variable of each host. The keys of maps keep their order. */
function listValues({ resolved }: Resolution): string[] {
  return resolved.hosts.flatMap((host) =>
    [...host.variables(), ...transportVariables(host.host)].map(
      ({ name, value }) => `${host.host.name} ${name} ${toJson(value)}`,
    ),
  );
}

/** Runs a law that returns false for an invalid inventory, and demands enough valid ones. */
function assertLaw(
  fleets: fc.Arbitrary<Fleet>,
  count: number,
  law: (fleet: Fleet) => boolean,
): void {
  const runs = propertyRuns(count);
  let validCount = 0;
  fc.assert(
    fc.property(fleets, (fleet) => {
      if (law(fleet)) validCount++;
    }),
    runs,
  );
  expect(validCount, 'valid inventories').to.be.above(runs.numRuns / 10);
}

describe('an amendment of a tag', () => {
  it('equals a second tag just above it', () => {
    assertLaw(fleetOf(withBoth), 300, (fleet) => {
      const second = `second: ${flowMap({ order: '11', ...fleet.amendment })}`;
      const expected = resolve(writeFleet(fleet, second, 'web, second'));
      if (!expected.valid) return false;
      const actual = resolve(amend(fleet, 'web'));
      expect(actual.valid).to.equal(true);
      expect(listValues(actual)).to.deep.equal(listValues(expected));
      return true;
    });
  });

  it('gives a transport that does not depend on the name of another tag of its order', () => {
    assertLaw(fleetOf(withTransport), 300, (fleet) => {
      const files = amend(fleet, 'web, peer');
      const renamed = Object.entries(files).map(
        ([path, text]) => [path, text.replaceAll('peer', 'zone')] as const,
      );
      const before = resolve(files);
      const after = resolve(Object.fromEntries(renamed));
      expect(after.valid).to.equal(before.valid);
      if (before.valid) expect(listValues(after)).to.have.members(listValues(before));
      return before.valid;
    });
  });

  for (const [subject, fields] of [
    ['variables', withVars],
    ['transports', withTransport],
  ] as const)
    it(`is explained with the ${subject} that hosts get, also beside a tag of its order`, () => {
      assertLaw(fleetOf(fields), 300, (fleet) => {
        const { valid, resolved } = resolve(amend(fleet, 'web, peer'));
        for (const host of valid ? resolved.hosts : []) {
          const layers = layersOf(host, resolved.inventory);
          for (const { name, value } of [...host.variables(), ...transportVariables(host.host)])
            expect(toJson(foldValue(layers, name)), name).to.equal(toJson(value));
          expect(explainLeaves(layers, []).filter(isConflict)).to.deep.equal([]);
        }
        return valid;
      });
    });

  for (const tags of ['web', 'web, peer'])
    it(`keeps all values through lint --fix, on hosts with ${tags}`, () => {
      assertLaw(fleetOf(withVars), 100, (fleet) => {
        const files = amend(fleet, tags);
        const before = resolve(files);
        if (!before.valid) return false;
        const fixed = fixInventory(memorySystem(files), '/w/inventory.yaml', []).files;
        const after = resolve({
          ...files,
          ...Object.fromEntries(fixed.map((file) => [file.path, file.after])),
        });
        expect(after.valid).to.equal(true);
        expect(listValues(after)).to.deep.equal(listValues(before));
        return true;
      });
    });
});
