/**
 * Which values are worth a carrier group. `carriers.test.ts` checks that any choice leaves the
 * variables of hosts unchanged.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { shareValues } from '../../../src/ansible/output/carriers.js';
import { foldCarriers } from '../../../src/ansible/output/fold-carriers.js';
import { HostEntries, variableOf } from '../../../src/ansible/output/host-entries.js';
import { NumberLists } from '../../../src/ansible/output/number-lists.js';

/** A variable, its JSON, and the range of hosts that have it, without the end. */
type Value = readonly [name: string, json: string, start: number, end: number];

const none: ReadonlySet<string> = new Set();
const noExceptions = { hosts: none, variables: none, names: none };

/** Describes each carrier as `variables: number of hosts`. */
function carriersOf(hostCount: number, values: readonly Value[]): string[] {
  const hosts = new HostEntries();
  for (let index = 0; index < hostCount; index++) {
    const hostValues = values.filter(([, , start, end]) => start <= index && index < end);
    hosts.add(
      `h${index}`,
      hostValues.map(([name, json]) => hosts.numberOf(`"${name}": ${json}`)),
    );
  }
  return shareValues(hosts, noExceptions)
    .carriers.map((carrier) => `${carrier.entries.map(variableOf).join()}: ${carrier.hosts.length}`)
    .sort();
}

/** A number that makes the entry of a one-letter variable this long. */
const sized = (length: number): string => '1'.repeat(length - '"a": '.length);

describe('a carrier group', () => {
  for (const [json, isCarried] of [
    [sized(60), false],
    [sized(61), true],
    ['[]', false],
    ['{}', false],
    ['"[1]"', false],
    ['[1]', true],
    ['{"b": 1}', true],
  ] as const)
    it(`is ${isCarried ? '' : 'not '}created for the single value ${json}`, () => {
      expect(carriersOf(2, [['a', json, 0, 2]])).to.deep.equal(isCarried ? ['a: 2'] : []);
    });

  it('needs one host in a thousand', () => {
    expect(
      carriersOf(2001, [
        ['a', '[1]', 0, 2],
        ['b', '[1]', 2, 5],
      ]),
    ).to.deep.equal(['b: 3']);
  });

  it('does not mix sets of hosts that only have the same size', () => {
    expect(
      carriersOf(4, [
        ['a', '[1]', 0, 2],
        ['b', '[1]', 2, 4],
      ]),
    ).to.deep.equal(['a: 2', 'b: 2']);
  });

  it('lists a host that has the value on its own, outside a shared list', () => {
    const hosts = new HostEntries();
    const entry = hosts.numberOf('"a": [1]');
    hosts.addShared([]);
    const list = hosts.addShared([entry]);
    hosts.add('w', []);
    hosts.add('x', [entry]);
    for (const name of ['y', 'z']) hosts.add(name, [], list);
    expect(shareValues(hosts, noExceptions).carriers[0]?.hosts).to.deep.equal(['x', 'y', 'z']);
  });

  it('is not divided by a host that it may not list', () => {
    const hosts = new HostEntries();
    const entries = ['a', 'b'].map((name) => hosts.numberOf(`"${name}": ${sized(2000)}`));
    for (const name of ['x', 'y']) hosts.add(name, entries);
    hosts.add('z', entries.slice(1));
    const { carriers } = shareValues(hosts, { ...noExceptions, hosts: new Set(['z']) });
    expect(carriers.map((carrier) => carrier.hosts)).to.deep.equal([['x', 'y']]);
  });

  it('takes in a subset although an unrelated group is larger', () => {
    const values: readonly Value[] = [
      ['a', '[1]', 0, 60],
      ['b', '[1]', 60, 100],
      ['c', '[1]', 61, 100],
    ];
    expect(carriersOf(100, values)).to.deep.equal(['a: 60', 'b,c: 39']);
  });

  // Listing a host in another group costs 24 characters; a host that leaves a group repeats its values.
  const rows: readonly (readonly [string, readonly Value[], readonly string[]])[] = [
    [
      'takes in a subset if that is shorter',
      [
        ['b', sized(99), 0, 90],
        ['a', sized(215), 0, 100],
      ],
      ['a,b: 90'],
    ],
    [
      'leaves a subset alone at equal cost',
      [
        ['b', sized(99), 0, 90],
        ['a', sized(216), 0, 100],
      ],
      ['a: 100', 'b: 90'],
    ],
    [
      'does not lose hosts for a short value',
      [
        ['a', sized(99), 0, 100],
        ['b', sized(6), 0, 90],
      ],
      ['a: 100'],
    ],
    [
      'counts the hosts that have only the smaller set',
      [
        ['a', sized(99), 0, 98],
        ['b', sized(2000), 3, 100],
      ],
      ['a: 98', 'b: 97'],
    ],
    [
      'counts the hosts that it has already lost',
      [
        ['a', sized(99), 0, 100],
        ['b', sized(99), 0, 98],
        ['c', sized(999), 0, 97],
      ],
      ['a,b: 98', 'c: 97'],
    ],
    [
      'counts the values that it has already taken in',
      [
        ['a', sized(99), 0, 100],
        ['b', sized(999), 0, 98],
        ['c', sized(99), 0, 97],
      ],
      ['a,b: 98', 'c: 97'],
    ],
  ];
  for (const [title, values, expected] of rows)
    it(title, () => {
      expect(carriersOf(100, values)).to.deep.equal(expected);
    });
});

describe('a large carrier group', () => {
  for (const [title, length, start, end, expected] of [
    ['is folded into groups that partition it', 600, 50, 100, ['a,b: 50', 'a,c: 50']],
    ['stays if its values are too long to repeat', 601, 50, 100, ['a: 100', 'b: 50', 'c: 50']],
    ['stays if a host is in no smaller group', 99, 51, 100, ['a: 100', 'b: 50', 'c: 49']],
    ['stays if the smaller groups overlap', 99, 49, 100, ['a: 100', 'b: 50', 'c: 51']],
    ['stays if a smaller group has another host', 99, 50, 101, ['a: 100', 'b: 50', 'c: 51']],
  ] as const)
    it(title, () => {
      const values: readonly Value[] = [
        ['a', sized(length), 0, 100],
        ['b', '[1]', 0, 50],
        ['c', '[1]', start, end],
      ];
      expect(carriersOf(101, values)).to.deep.equal(expected);
    });

  it('is folded without changing the entries of any host', () => {
    const hosts = [0, 1, 2, 3];
    const entriesByHost = (carriers: ReturnType<typeof foldCarriers>): string[][] =>
      hosts.map((host) =>
        carriers.flatMap(({ members, entries }) => (members.includes(host) ? entries : [])).sort(),
      );
    fc.assert(
      fc.property(fc.array(fc.subarray(hosts, { minLength: 1 })), (sets) => {
        const drafts = sets.map((members, index) => ({
          members,
          entries: [`${index}`],
          length: 1,
        }));
        expect(entriesByHost(foldCarriers(drafts, hosts.length))).to.deep.equal(
          entriesByHost(drafts),
        );
      }),
    );
  });
});

describe('many carrier groups', () => {
  it('are sorted by names of equal length', () => {
    const hosts = new HostEntries();
    for (let index = 0; index < 60; index++)
      hosts.add(`h${index}`, [hosts.numberOf(`"a": [${index >> 1}]`)]);
    const names = shareValues(hosts, noExceptions).carriers.map(({ name }) => name);
    expect(names).to.have.length(30).and.deep.equal(names.toSorted());
    for (const name of names) expect(name).to.match(/_[JQXZ]{32}$/);
  });
});

describe('lists of numbers', () => {
  it('keep their items when the storage grows', () => {
    const lists = [3, 0, 20_000, 2].map((length) =>
      Array.from({ length }, (_, index) => index + 1),
    );
    const stored = new NumberLists();
    for (const list of lists) stored.push(list);
    for (const [index, list] of lists.entries())
      expect(stored.at(index).join()).to.equal(list.join());
  });
});
