/** Plain scalars that YAML 1.2 reads in another way: one warning for each spelling, with both readings and a count. */
import { expect } from 'chai';
import { findDifferentReadings } from '../../../src/formats/yaml/readings.js';
import scalars from '../../data/yaml-scalars.json' with { type: 'json' };
import { parse } from '../../support/formats/syntax.js';

function warningsOf(text: string): string[] {
  return findDifferentReadings(parse(text).value).map(
    ({ code, span, message, help }) => `${code} ${span.start}: ${message} (${help ?? ''})`,
  );
}

const rows: readonly (readonly [written: string, message: string, help: string])[] = [
  [
    'yes',
    '`yes` is true to Ansible and text in YAML 1.2',
    'write `"yes"` if it is text, `true` if not',
  ],
  [
    'Off',
    '`Off` is false to Ansible and text in YAML 1.2',
    'write `"Off"` if it is text, `false` if not',
  ],
  [
    '0644',
    '`0644` is 420 to Ansible and 644 in YAML 1.2',
    'write `"0644"` if it is text, `420` if not',
  ],
  ['0o644', '`0o644` is text to Ansible and 420 in YAML 1.2', 'write `"0o644"` if it is text'],
  [
    '1e567',
    '`1e567` is text to Ansible and a number that is too large in YAML 1.2',
    'write `"1e567"` if it is text',
  ],
  ['08', '`08` is text to Ansible and 8 in YAML 1.2', 'write `"08"` if it is text'],
  ['1e3', '`1e3` is text to Ansible and 1000 in YAML 1.2', 'write `"1e3"` if it is text'],
  [
    '1_000',
    '`1_000` is 1000 to Ansible and text in YAML 1.2',
    'write `"1_000"` if it is text, `1000` if not',
  ],
  [
    '22:22',
    '`22:22` is 1342 to Ansible and text in YAML 1.2',
    'write `"22:22"` if it is text, `1342` if not',
  ],
  ['-.5', '`-.5` is text to Ansible and -0.5 in YAML 1.2', 'write `"-.5"` if it is text'],
  [
    '2001-12-14',
    '`2001-12-14` is the date `2001-12-14` to Ansible and text in YAML 1.2',
    'write `"2001-12-14"` if it is text',
  ],
];

describe('the check for ambiguous scalars', () => {
  for (const [spelling, message, help] of rows) {
    it(`reports ${spelling} in a value, in brackets and in a list`, () => {
      const warning = [`syntax/reads-differently 3: ${message} (${help})`];
      expect(warningsOf(`a: ${spelling}\n`)).to.deep.equal(warning);
      expect(warningsOf(`a: [${spelling}]\n`)).to.deep.equal([warning[0]?.replace(' 3:', ' 4:')]);
      expect(warningsOf(`- ${spelling}\n`)).to.deep.equal([warning[0]?.replace(' 3:', ' 2:')]);
    });
  }

  it('warns of exactly the plain scalars that were measured to differ', () => {
    const plain = scalars.filter(({ written }) => !/^["'[{!&*?]|: /.test(written));
    const differing = plain.filter(
      ({ same12, ansible }) => !same12 && !ansible.startsWith('ERROR'),
    );
    expect(differing.length).to.be.greaterThan(40);
    for (const { written } of plain) {
      if (parse(`a: ${written}\n`).diagnostics.length > 0) continue;
      const expected = differing.some((each) => each.written === written) ? 1 : 0;
      expect(warningsOf(`a: ${written}\n`), written).to.have.length(expected);
    }
  });

  it('counts the occurrences of each spelling, and points at the first', () => {
    const text = 'a: {b: no, c: [yes, no]}\nd: no\n08: x\ne: 08\n';
    expect(warningsOf(text)).to.deep.equal([
      'syntax/reads-differently 7: `no` is false to Ansible and text in YAML 1.2, here and in 2 more places (write `"no"` if it is text, `false` if not)',
      'syntax/reads-differently 15: `yes` is true to Ansible and text in YAML 1.2 (write `"yes"` if it is text, `true` if not)',
      'syntax/reads-differently 31: `08` is text to Ansible and 8 in YAML 1.2, here and in 1 more place (write `"08"` if it is text)',
    ]);
  });

  it('does not count repetitions through aliases and merge keys', () => {
    expect(
      warningsOf('a: &a {b: yes}\nc: [*a, *a]\nd: {<<: *a}\ne: &e yes\nf: *e\n'),
    ).to.deep.equal([
      'syntax/reads-differently 10: `yes` is true to Ansible and text in YAML 1.2, here and in 1 more place (write `"yes"` if it is text, `true` if not)',
    ]);
  });

  it('ignores scalars that are quoted, tagged, blocks, or the same in both YAML versions', () => {
    const text =
      'a: "yes"\nb: \'08\'\nc: |\n  yes\nd: !!str 08\ne: !!str &x 1e3\nf: !unsafe yes\ng: !vault 08\nh: [true, False, null, ~, 12, -1.5, 0x1F, +1, .5]\ni:\n"08": x\n!!str 012: y\n';
    expect(parse(text).diagnostics).to.deep.equal([]);
    expect(warningsOf(text)).to.deep.equal([]);
  });

  it('reports nothing for a document that does not parse', () => {
    expect(warningsOf('a: [yes\n')).to.deep.equal([]);
  });
});
