/**
 * A document without a warning about merge keys has the same values here as in the PyYAML of every
 * tested ansible-core.
 */
import { expect } from 'chai';
import fc from 'fast-check';
import { findMergeOverlaps } from '../../../src/inventory/resolve/merge-overlaps.js';
import { ansibleVersions } from '../../support/ansible.js';
import { parse, treeOf } from '../../support/formats/syntax.js';

const versions = await ansibleVersions();

describe('merge keys compared with PyYAML', () => {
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
      const samples = [...new Set(fc.sample(documents, { numRuns: 2000 }))];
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
