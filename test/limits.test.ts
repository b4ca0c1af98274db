/** Input beyond a limit gets one error that names it. */
import { expect } from 'chai';
import { validatePath } from '../src/inventory/pipeline.js';
import { decodeState } from '../src/inventory/state/decode-state.js';
import { memorySystem } from './support/memory-system.js';

const repeat = <T>(length: number, item: (index: number) => T): T[] =>
  Array.from({ length }, (_, index) => item(index));

const includes = (length: number): Record<string, string> =>
  Object.fromEntries(
    repeat(length, (index) => [
      `/0/${index || 'inventory'}.yaml`,
      index + 1 < length ? `include: [${index + 1}.yaml]\n` : 'hosts: []\n',
    ]),
  );

const upstreams = (length: number): Record<string, string> =>
  Object.fromEntries(
    repeat(length, (index) => [
      `/${index}/inventory.yaml`,
      index + 1 < length
        ? `hosts: []\nupstreams: {u: {source: ../${index + 1}}}\nexports: {a: {value: "\${u.a}"}}\n`
        : 'hosts: []\nexports: {a: {value: 1}}\n',
    ]),
  );

const aliases = (name: string): string => repeat(60, () => `*${name}`).join();

const cases: readonly (readonly [string, Record<string, string>, string | undefined])[] = [
  ['500 includes', includes(500), undefined],
  ['501 includes', includes(501), 'more than 500 files'],
  ['100 upstreams', upstreams(101), undefined],
  ['101 upstreams', upstreams(102), 'more than 100 inventories'],
  [
    'large ranges',
    {
      '/0/inventory.yaml': `hosts:\n${repeat(6, (index) => `- name: h${index}-[0:999]-[000:999]\n`).join('')}`,
    },
    'more than 5000000 hosts',
  ],
  [
    'nested aliases of a long text',
    {
      '/0/inventory.yaml': `hosts: []\nvars: {a: &a ${'a'.repeat(100_000)}, b: &b [${aliases('a')}], c: [${aliases('b')}]}\n`,
    },
    'more than 268435456 characters',
  ],
];

describe('limits', () => {
  for (const [name, files, limit] of cases)
    it(`${limit === undefined ? 'allow' : 'refuse'} ${name}`, () => {
      const { diagnostics } = validatePath(memorySystem(files), '/0/inventory.yaml');
      const messages = diagnostics
        .filter(({ severity }) => severity === 'error')
        .map(({ message }) => message);
      if (limit === undefined) expect(messages).to.deep.equal([]);
      else expect(messages.filter((message) => message.includes(limit))).to.have.length(1);
    });

  it('refuse a huge state', () => {
    expect(JSON.stringify(decodeState('s', new Uint8Array(2 ** 27 + 1)))).to.include(
      'the limit is 134217728',
    );
  });
});
