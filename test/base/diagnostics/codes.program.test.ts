/** Every code is covered by a fixture or a test table, and is listed in the reference. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import * as catalogue from '../../../src/base/diagnostics/catalogue.js';
import { codes, type Code } from '../../../src/base/diagnostics/codes.js';
import { codesPage } from '../../../scripts/build/codes-page.mjs';
import { fixtureFolder } from '../../support/golden.js';

/** Returns the expected output of all fixtures of one kind. */
function printed(kind: string, file = 'expected.txt'): string {
  return readdirSync(fixtureFolder(kind))
    .map((name) => readFileSync(join(fixtureFolder(kind, name), file), 'utf8'))
    .join('\n');
}

/** Matches a code in each form: `code: `, `code  place` in a review, or `[code]` at the end of a line, also in a regular expression. */
function normalizeCodes(text: string): string {
  return text.replace(/([\w-]+)\\?\/([\w-]+)(?:: | {2}(?=\S)|\\?\])/g, ' $1/$2: ');
}

const tests = fileURLToPath(new URL('../..', import.meta.url));

const covered = [
  printed('diagnostics'),
  printed('lint'),
  normalizeCodes(printed('state')),
  normalizeCodes(printed('import', 'report.txt')),
  normalizeCodes(
    readFileSync(join(fixtureFolder('import', 'printed-differently'), 'report.oldest.txt'), 'utf8'),
  ),
  normalizeCodes(printed('upstreams')),
  normalizeCodes(printed('hosts')),
  // Test tables cover the codes that need a network, a broken disk or a conflicting file.
  ...readdirSync(tests, { recursive: true, encoding: 'utf8' })
    .filter(
      (name) => /(?:\.test|-rows)\.ts$/.test(name) || name.startsWith('fixtures/transcripts/'),
    )
    .map((name) => normalizeCodes(readFileSync(join(tests, name), 'utf8'))),
].join('\n');

describe('codes', () => {
  for (const code of Object.keys(codes)) {
    it(`${code} has a fixture`, () => {
      expect(covered).to.include(` ${code}: `);
    });
  }
});

describe('the reference of codes', () => {
  const page = readFileSync(new URL('../../../docs/codes.md', import.meta.url), 'utf8');
  const allCodes = Object.keys(codes) as Code[];
  const entryOf = (code: Code): string =>
    `### ${code}\n\n*${catalogue.describeSeverity(code)}* · ${catalogue.markdownOfCode(code)}`;

  it('is up to date', () => {
    expect(page).to.equal(codesPage(codes, catalogue), 'run `npm run docs`');
  });

  it('has a link to each code, and its entry with its severity', () => {
    const incomplete = allCodes.filter(
      (code) =>
        !page.includes(entryOf(code)) || !page.includes(`](#${catalogue.anchorOfCode(code)})`),
    );
    expect(incomplete).to.deep.equal([]);
  });

  it('describes each code only in its entry', () => {
    const rest = allCodes.reduce((text, code) => text.replace(entryOf(code), ''), page);
    expect(allCodes.filter((code) => rest.includes(catalogue.summarizeCode(code)))).to.deep.equal(
      [],
    );
  });
});
