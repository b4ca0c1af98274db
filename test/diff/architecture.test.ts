/** Only `publish/` and the printers of `diff` word or hide anything. `../architecture.test.ts` checks the order of its rooms. */
import { readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect } from 'chai';
import { readLiterals } from '../support/diff/sentences.js';
import { code, namedImportsOf, root, sourcesIn } from '../support/source-text.js';

const files = sourcesIn(join(root, 'diff')).map((file) => relative(root, file));

describe('the code of diff that compares', () => {
  // Only `publish/` and the printers may use the functions of these two, which they share.
  const layout = ['diff/model/change-line.ts', 'diff/model/host-words.ts'];
  const comparing = files.filter(
    (file) => /^diff\/(?!publish\/|output\/)/.test(file) && !layout.includes(file),
  );
  const listImports = (isWrong: (name: string, to: string) => boolean): readonly string[] =>
    comparing.flatMap((file) =>
      namedImportsOf(file).flatMap(({ name, to }) => (isWrong(name, to) ? `${file}: ${name}` : [])),
    );

  it('has no sentence, apart from the errors and diagnostics of finding and loading a side', () => {
    const literals = comparing.map((file) => ({
      file,
      ...readLiterals(readFileSync(join(root, file), 'utf8')),
    }));
    const kinds = new Set(literals.flatMap((each) => each.kinds));
    // The kinds that the analysis declares have two words at most. A key may add a name to one.
    const isKind = (phrase: string): boolean =>
      (kinds.has(phrase) ? /^[a-z]+(?: [a-z]+){1,2}$/ : /^[a-z]+ [a-z]+(?:\n…)?$/).test(phrase);
    const counts = literals
      .filter(({ file }) => !file.startsWith('diff/sides/'))
      .map(
        ({ file, phrases }) => [file, phrases.filter((phrase) => !isKind(phrase)).length] as const,
      )
      .filter(([, count]) => count > 0);
    expect(Object.fromEntries(counts)).to.deep.equal({
      'diff/compare/skeleton-folders.ts': 1,
      'diff/compare/unread-environments.ts': 2,
      'diff/inventory/consumers.ts': 1,
      'diff/plays/compare-plays.ts': 1,
    });
  });

  it('imports nothing that makes phrases or lines', () => {
    const isWording = (name: string, to: string): boolean =>
      (layout.includes(to) && /^[a-z]/.test(name)) ||
      /^base\/text\/(?:counted|fold-ranges|shorten|some-names)\.ts$/.test(to) ||
      /^(?:adviseOnSettings|describeFault|summarizeCode)$/.test(name);
    // That text only tells whether two faults are alike.
    expect(listImports(isWording)).to.deep.equal(['diff/failures/old-failures.ts: describeFault']);
  });

  it('may recognise and mark a secret, but imports nothing else of `base/secrecy/`', () => {
    const allowed =
      /^(?:[A-Z]|(?:is|find|holds|names|endsWith)[A-Z]|(?:asSensitive|classifyName|holderBelow|secretFileLabel|textsIn)$)/;
    const isHiding = (name: string, to: string): boolean =>
      to.startsWith('base/secrecy/') ? !allowed.test(name) : /^(?:redact|conceal)/.test(name);
    expect(listImports(isHiding)).to.deep.equal([]);
    expect(comparing.filter((file) => /<redacted>|not shown/.test(code(file)))).to.deep.equal([]);
  });
});
