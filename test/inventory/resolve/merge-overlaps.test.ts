/** Warnings about merge keys whose value depends on the version of PyYAML. */
import { expect } from 'chai';
import { findMergeOverlaps } from '../../../src/inventory/resolve/merge-overlaps.js';
import { parse } from '../../support/formats/syntax.js';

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
      /(?:set|overrides) (.*?) (?:to|from a nested)/.exec(message)?.[1]?.replaceAll('`', '') ??
      message,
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
    ['x: {<<: {<<: {ÿ: 1, Ā: 1, aa: 1}, ÿ: 2, Ā: 2, aa: 2}}', ['ÿ']],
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
      'set it in this map next to `<<`: explicit keys win in every version',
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
      ['port: 80', 'the first map with `port` wins here, as in PyYAML up to 6.0.3'],
      ['port: 81', 'the last map with `port` wins in PyYAML 6.0.4'],
    ]);
  });

  it('are reported if PyYAML 6.0.5 takes the first map for a part of the last', () => {
    const warnings = warningsOf(
      'last: &last {<<: *base, port: 80}\nx: {<<: [*base, *other, *last]}',
    );
    expect(warnings.flatMap(({ related }) => related.map(({ message }) => message))).to.deep.equal([
      '`port` has this value here',
      '`port` has this value in PyYAML 6.0.5',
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
});
