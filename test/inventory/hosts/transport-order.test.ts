/** The order in which tags, amendments and included files are written never changes a transport. */
import { expect } from 'chai';
import fc from 'fast-check';
import { transportVariables } from '../../../src/inventory/resolve/transport.js';
import { nodeToJson } from '../../../src/inventory/model/json.js';
import { resolvePath } from '../../../src/inventory/pipeline.js';
import { memorySystem } from '../../support/memory-system.js';

const hosts = ['gate1', 'gate2', 'web1', 'web2', 'web3'];
const tagNames = ['a', 'b', 'c', 'd'];

const some = (fields: Record<string, fc.Arbitrary<unknown>>, required: string[] = []) =>
  fc.record(fields, { requiredKeys: required, noNullPrototype: true });
const user = fc.constantFrom('ann', 'bob', null);
const port = fc.constantFrom(22, 2222, null);
const typed = fc.oneof(
  {
    weight: 6,
    arbitrary: some(
      {
        type: fc.constant('ssh'),
        user,
        port,
        proxy_jump: fc.constantFrom({ host: 'gate1' }, { host: 'gate2' }, 'gate1', null),
      },
      ['type'],
    ),
  },
  {
    weight: 2,
    arbitrary: some(
      {
        type: fc.constant('plugin'),
        connection: fc.constant('winrm'),
        options: some({ ansible_user: user, ansible_winrm_port: port }),
      },
      ['type', 'connection'],
    ),
  },
  { weight: 1, arbitrary: fc.constant(null) },
);
const untyped = fc.constantFrom({ user: 'ann' }, { port: 2222 }, { host: '192.0.2.9' });
const shared = fc.constantFrom(
  { user: 'ann' },
  { port: 2222, user: null },
  { proxy_jump: { host: 'gate1' } },
);
const tagList = fc.subarray(tagNames, { maxLength: 2 });

const fleet = fc.record({
  tags: fc.tuple(
    ...tagNames.map(() =>
      some({ order: fc.nat(3), transport: fc.oneof(typed, shared) }, ['order']),
    ),
  ),
  gateTags: tagList,
  webTags: tagList,
  amendments: fc.array(
    some(
      {
        name: fc.constantFrom('web1', 'web2', 'web[2:3]'),
        amends: fc.constant(true),
        tags: tagList,
        transport: fc.oneof(typed, untyped),
      },
      ['name', 'amends'],
    ),
    { maxLength: 3 },
  ),
});

type Fleet = typeof fleet extends fc.Arbitrary<infer T> ? T : never;

/** Writes each tag, host and amendment into a file of its own. `shuffle` orders every list. */
function listTransports(
  { tags, gateTags, webTags, amendments }: Fleet,
  names: readonly string[],
  shuffle: <T>(items: readonly T[]) => T[],
): unknown {
  const rename = (list: unknown) =>
    shuffle((list as string[] | undefined) ?? []).map((tag) => names[tagNames.indexOf(tag)]);
  const entries = [
    { name: 'gate[1:2]', tags: gateTags, transport: { host: '192.0.2.[1:2]' } },
    { name: 'web[1:3]', tags: webTags, transport: { host: '10.0.0.[1:3]' } },
    ...amendments,
  ];
  const parts = shuffle([
    ...tags.map((tag, index) => ({ tags: { [names[index] ?? '']: tag } })),
    ...entries.map((entry) => ({ hosts: [{ ...entry, tags: rename(entry.tags) }] })),
  ]);
  const files = Object.fromEntries(
    parts.map((part, index) => [`/w/${index}.yaml`, JSON.stringify(part)]),
  );
  const include = parts.map((_, index) => `${index}.yaml`);
  const system = memorySystem({ ...files, '/w/inventory.yaml': JSON.stringify({ include }) });
  const { resolved, valid } = resolvePath(system, '/w/inventory.yaml');
  if (!valid) return 'invalid';
  const style = { unit: '', redact: false, markTemplates: false };
  return hosts.map((name) =>
    resolved.hosts
      .filter(({ host }) => host.name === name)
      .flatMap(({ host }) => transportVariables(host))
      .map((variable) => `${variable.name}=${nodeToJson(variable.value, style, '')}`),
  );
}

describe('the transport of a host', () => {
  it('does not depend on the names of tags, or on the order of tags, amendments and files', () => {
    let validCount = 0;
    const keys = fc.array(fc.nat(), { minLength: 12, maxLength: 12 });
    const names = fc.shuffledSubarray(tagNames, { minLength: tagNames.length });
    fc.assert(
      fc.property(fleet, names, keys, (generated, otherNames, sortKeys) => {
        const shuffle = <T>(items: readonly T[]): T[] =>
          items
            .map((item, index) => ({ item, key: sortKeys[index] ?? 0 }))
            .sort((left, right) => left.key - right.key)
            .map(({ item }) => item);
        const expected = listTransports(generated, tagNames, (items) => [...items]);
        if (expected !== 'invalid') validCount++;
        expect(listTransports(generated, otherNames, shuffle)).to.deep.equal(expected);
      }),
      { numRuns: 400 },
    );
    expect(validCount, 'valid inventories').to.be.above(150);
  });
});
