/** The suggestions for all diagnostic fixtures: every consumer gets the same edits, regardless of the help text. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect } from 'chai';
import type { Diagnostic } from '../../../src/base/diagnostics/diagnostic.js';
import { renderGithub } from '../../../src/base/diagnostics/render-github.js';
import { renderJson } from '../../../src/base/diagnostics/render-json.js';
import { renderSarif } from '../../../src/base/diagnostics/render-sarif.js';
import { applySuggestions } from '../../../src/inventory/fix/apply-suggestions.js';
import { fixesFor } from '../../../src/lsp/actions/fixes.js';
import { createSession } from '../../../src/lsp/session/session.js';
import { validatePath } from '../../../src/inventory/pipeline.js';
import { fixtureFolder, systemIn } from '../../support/golden.js';
import { memorySystem } from '../../support/memory-system.js';
import { isSarif } from '../../support/ci/sarif.js';

const fixtures = readdirSync(fixtureFolder('diagnostics'))
  .map((name) => join(fixtureFolder('diagnostics', name), 'inventory.yaml'))
  .filter((path) => existsSync(path));

/** The fixes of a diagnostic in each format. */
function printedFixes(diagnostic: Diagnostic): object {
  const sarif = JSON.parse(renderSarif([diagnostic], { version: '1' })) as {
    runs: [{ results: [{ fixes?: unknown }] }];
  };
  const json = JSON.parse(renderJson([diagnostic])) as { diagnostics: [{ suggestions?: unknown }] };
  expect(isSarif(sarif)).to.equal(true);
  return {
    sarif: sarif.runs[0].results[0].fixes,
    json: json.diagnostics[0].suggestions,
    github: renderGithub([diagnostic])
      .trimEnd()
      .split('%0A')
      .filter((line) => /^(?:possible )?fix: /.test(line)),
  };
}

describe('suggestions', () => {
  it('are printed with columns in characters', () => {
    const system = memorySystem({
      '/a.yaml': 'tags: {web: {}}\nhosts: [{vars: {a: 😀}, name: a, tags: [wbe]}]\n',
    });
    const deletedRegion = { startLine: 2, startColumn: 40, endLine: 2, endColumn: 43 };
    expect(validatePath(system, '/a.yaml').diagnostics.map(printedFixes)).to.deep.equal([
      {
        sarif: [
          {
            description: { text: 'Replace with `web`' },
            artifactChanges: [
              {
                artifactLocation: { uri: 'a.yaml' },
                replacements: [{ deletedRegion, insertedContent: { text: 'web' } }],
              },
            ],
          },
        ],
        json: [
          {
            replacement: 'web',
            certain: true,
            file: 'a.yaml',
            line: 2,
            column: 40,
            endLine: 2,
            endColumn: 43,
          },
        ],
        github: ['fix: Replace with `web`'],
      },
    ]);
  });

  it('stay the same if every help is reworded', () => {
    let count = 0;
    for (const path of fixtures) {
      const session = createSession(systemIn(dirname(path)), { folders: [dirname(path)] });
      session.put(path, new TextDecoder().decode(readFileSync(path)));
      session.update();
      for (const analysis of session.analyses())
        for (const diagnostic of analysis.resolution.diagnostics) {
          const reworded = { ...diagnostic, help: 'did you mean `something_else`?' };
          expect(fixesFor(reworded, analysis, [analysis])).to.deep.equal(
            fixesFor(diagnostic, analysis, [analysis]),
          );
          expect(printedFixes(reworded)).to.deep.equal(printedFixes(diagnostic));
          count += diagnostic.suggestions?.length ?? 0;
        }
    }
    expect(count).to.be.above(80);
  });

  it('never add an error when they are applied, and leave nothing for a second run', () => {
    let count = 0;
    for (const path of fixtures) {
      const { applied, system, before, after } = applySuggestions(systemIn(dirname(path)), [path]);
      if (applied.length === 0) continue;
      const [oldErrors = [], newErrors = []] = [...before, ...after].map(({ diagnostics }) =>
        diagnostics.filter(({ severity }) => severity === 'error').map(({ code }) => code),
      );
      expect(oldErrors, path)
        .to.include.members(newErrors)
        .and.have.length.at.least(newErrors.length);
      expect(applySuggestions(system, [path]).files, path).to.deep.equal([]);
      count += applied.length;
    }
    expect(count).to.be.above(25);
  });
});
