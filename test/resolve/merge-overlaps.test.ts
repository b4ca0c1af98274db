/**
 * Merge keys whose result depends on the PyYAML version: a table of cases, and the property that we
 * read a document without warnings exactly as the PyYAML of every tested ansible-core does.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { findMergeOverlaps } from '../../src/resolve/merge-overlaps.js';
import { ansibleVersions } from '../support/ansible.js';
import { parse, treeOf } from '../support/syntax.js';

const versions = await ansibleVersions();

const maps = `base: &base {port: 80, name: base, s: 1}
other: &other {port: 81, zone: eu}
same: &same {port: 80}
derived: &derived {<<: *base, port: 82}
short: &short {<<: *base, s: 2}
both: &both [*base, *other]
`;

/** Summarizes each warning about a document with `maps`: the offset of the `<<`, then the keys. */
function keysOf(text: string): string[] {
  return warningsOf(text).map(
    ({ message }) =>
      /(?:set|overrides) (.*?) (?:to|of a map)/.exec(message)?.[1]?.replaceAll('`', '') ?? message,
  );
}

function warningsOf(text: string): ReturnType<typeof findMergeOverlaps> {
  const { value, diagnostics } = parse(`${maps}${text}\n`);
  expect(diagnostics).to.deep.equal([]);
  return findMergeOverlaps(value);
}

describe('merge keys that depend on the PyYAML version', () => {
  const rows: readonly (readonly [text: string, keys: readonly string[]])[] = [
    ['x: {<<: *base}', []],
    ['x: {<<: [*base]}', []],
    ['x: {<<: []}', []],
    ['x: {<<: [*base, *other]}', ['port']],
    ['x: {<<: *both}', ['port']],
    ['x:\n  <<:\n    - *base\n    - *other', ['port']],
    // Equal values, and keys that the map sets itself, are the same everywhere.
    ['x: {<<: [*base, *same]}', []],
    ['x: {<<: [*base, *base]}', []],
    ['x: {<<: [{a: {p: 1, q: [x]}}, {a: {q: [x], p: 1}}]}', []],
    ['x: {<<: [{aa: 1}, {aa: 1.0}]}', ['aa']],
    ['x: {<<: [{aa: 1}, {aa: "1"}]}', ['aa']],
    ['x: {<<: [*base, *other], port: 1}', []],
    ['x: {port: 1, <<: [*base, *other]}', []],
    // If a map inherits from another map in the list, their order matters.
    ['x: {<<: [*derived, *base]}', []],
    ['x: {<<: [*base, *derived]}', ['port']],
    ['x: {<<: *derived}', []],
    ['x: {<<: [*derived, *other]}', ['port']],
    // A warning is not repeated for maps that merge the affected map.
    ['y: &y {<<: [*base, *other]}\nx: {<<: *y}', ['port']],
    ['y: &y {<<: [*base, *other]}\nx: {<<: [*y, {zone: us}]}', ['port', 'zone']],
    // A pair that the affected map inherits still belongs to the map that defined it.
    [
      'a: &a {k: 2}\nb: &b {bb: 2, k: 1}\nc: &c {<<: *b, bb: 1}\nd: &d {<<: [*c, *a]}\nx: {<<: [*d, *b]}',
      ['k'],
    ],
    // CPython shares one object between equal single-character keys, so overriding an inherited one
    // has no effect.
    ['x: {<<: [{k: 1}, {k: 2}]}', ['k']],
    ['x: {<<: *short}', ['s']],
    ['x: {<<: *short, s: 3}', []],
    ['y: &y {<<: *short}\nx: {<<: *y}', ['s']],
    [
      'x: {<<: [{aa: 1, bb: 1, cc: 1, dd: 1, ee: 1}, {aa: 2, bb: 2, cc: 2, dd: 2, ee: 1}]}',
      ['aa, bb, cc and 1 more'],
    ],
  ];
  for (const [text, keys] of rows) {
    it(JSON.stringify(text), () => {
      expect(keysOf(text)).to.deep.equal(keys);
    });
  }

  it('get a warning with both locations and a portable alternative', () => {
    const [warning] = warningsOf('x: {<<: [*base, *other]}');
    expect(warning?.code).to.equal('check/merge-overlap');
    expect(warning?.severity).to.equal('warning');
    expect(warning?.help).to.equal(
      'set it in this map next to `<<`: its own keys win in every version',
    );
    const { text } = warning?.span.source ?? { text: '' };
    expect(text.slice(warning?.span.start, (warning?.span.start ?? 0) + 18)).to.equal(
      '<<: [*base, *other',
    );
    expect(
      warning?.related.map(({ span, message }) => [
        text.slice(span.start, span.start + 8),
        message,
      ]),
    ).to.deep.equal([
      ['port: 80', 'the first map with `port` wins here and up to PyYAML 6.0.3'],
      ['port: 81', 'the last map with `port` wins in PyYAML 6.0.4'],
    ]);
  });

  it('are not reported for three hundred merges of a map with a thousand keys', () => {
    const keys = Array.from({ length: 1000 }, (_, index) => `k${index}: ${index}`).join(', ');
    const merges = Array.from(
      { length: 300 },
      (_, index) => `m${index}: {<<: *large, own: ${index}}`,
    );
    const { value } = parse(`large: &large {${keys}}\n${merges.join('\n')}\n`);
    expect(findMergeOverlaps(value)).to.deep.equal([]);
  });

  /** A document of anchored maps that merge earlier ones. */
  const documents = fc
    .array(
      fc.record({
        merges: fc.array(fc.nat(5), { maxLength: 3 }),
        isList: fc.boolean(),
        own: fc.dictionary(
          fc.constantFrom('k', 'é', 'aa', 'bb', 'cc'),
          fc.integer({ min: 1, max: 2 }),
          {
            maxKeys: 3,
          },
        ),
      }),
      { minLength: 2, maxLength: 6 },
    )
    .map((definitions) =>
      definitions
        .map(({ merges, isList, own }, index) => {
          const aliases = merges.filter((target) => target < index).map((target) => `*m${target}`);
          const [first] = aliases;
          const value = isList || aliases.length > 1 ? `[${aliases.join(', ')}]` : first;
          const pairs = Object.entries(own).map(([key, number]) => `${key}: ${number}`);
          const merge = first === undefined ? [] : [`<<: ${value ?? ''}`];
          return `m${index}: &m${index} {${[...merge, ...pairs].join(', ')}}\n`;
        })
        .join(''),
    );

  it('have an ansible-core to be compared with', () => {
    expect(versions).to.have.length.greaterThan(0);
  });

  for (const ansible of versions) {
    it(`always get a warning if ${ansible.label} reads them differently`, async () => {
      const samples = [...new Set(fc.sample(documents, { numRuns: 2000, seed: 1 }))];
      const { stdout, stderr } = await ansible.run(
        'python',
        [
          '-c',
          'import json, sys, yaml; print(yaml.__version__); [print(json.dumps(yaml.load(text, getattr(yaml, "CSafeLoader", yaml.SafeLoader)))) for text in json.load(sys.stdin)]',
        ],
        { input: JSON.stringify(samples) },
      );
      expect(stderr).to.equal('');
      const [version, ...answers] = stdout.trimEnd().split('\n');
      let warned = 0;
      for (const [index, text] of samples.entries()) {
        const { value, diagnostics } = parse(text);
        expect(diagnostics, text).to.deep.equal([]);
        const warnings = findMergeOverlaps(value);
        const ours = value.root === undefined ? null : plainOf(treeOf(value.root));
        const isSame = sorted(ours) === sorted(JSON.parse(answers[index] ?? ''));
        if (warnings.length === 0) expect(isSame, `${text}${answers[index] ?? ''}`).to.equal(true);
        else warned++;
        // On the version that differs, only single-character keys may cause false warnings.
        const isAboutLong = warnings.some((warning) => /`(?:aa|bb|cc)`/.test(warning.message));
        if (version === '6.0.4' && isAboutLong) expect(isSame, text).to.equal(false);
      }
      expect(warned).to.be.greaterThan(50);
    });
  }
});

/** The tree of maps and integers as plain data. */
function plainOf(tree: unknown): unknown {
  const [kind, value] = tree as [string, unknown];
  if (kind !== 'm') return Number(value);
  return Object.fromEntries(
    (value as [string, unknown][]).map(([key, inner]) => [key, plainOf(inner)]),
  );
}

function sorted(value: unknown): string {
  return JSON.stringify(value, (_, inner: unknown) =>
    typeof inner === 'object' && inner !== null
      ? Object.fromEntries(Object.entries(inner).sort(([a], [b]) => (a < b ? -1 : 1)))
      : inner,
  );
}
