/** The command line and the editor report the same diagnostics for every fixture. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import type { Diagnostic } from '../../src/base/diagnostics/diagnostic.js';
import { createSession } from '../../src/lsp/session/session.js';
import { validatePath } from '../../src/inventory/pipeline.js';
import { decodeLeniently } from '../../src/base/source/decode.js';
import { fixtureFolder, systemIn, formatDiagnostics } from '../support/golden.js';

/** Reads a file as an editor does, without a byte-order mark. */
function opened(path: string): string {
  return decodeLeniently(readFileSync(path));
}

function summarize(diagnostics: readonly Diagnostic[]): string[] {
  return diagnostics.map((diagnostic) => formatDiagnostics([diagnostic])).sort();
}

describe('the editor reports the same as validate', () => {
  for (const name of readdirSync(fixtureFolder('diagnostics'))) {
    const folder = fixtureFolder('diagnostics', name);
    const path = join(folder, 'inventory.yaml');
    // The editor never reads Ansible's own format as ours.
    if (!existsSync(path) || name === 'ansible-yaml') continue;
    it(name, () => {
      const system = systemIn(folder);
      const expected = validatePath(system, path).diagnostics;
      const session = createSession(system, { folders: [folder] });
      session.put(path, opened(path));
      session.update();
      const [root] = session.analyses().filter((each) => each.path === path);
      expect(summarize(root?.resolution.diagnostics ?? [])).to.deep.equal(summarize(expected));
    });

    it(`${name}, after it is typed in`, () => {
      const system = systemIn(folder);
      const text = opened(path);
      const session = createSession(system, { folders: [folder] });
      session.put(path, text.slice(0, -3));
      session.update();
      session.put(path, text);
      const changed = session.update();
      const [root] = session.analyses().filter((each) => each.path === path);
      const reported = root?.resolution.diagnostics ?? [];
      // Text in an editor cannot contain invalid bytes or a byte order mark.
      if (!/^load-(?:not-text|shebang-bom)/.test(name))
        expect(summarize(reported)).to.deep.equal(
          summarize(validatePath(system, path).diagnostics),
        );
      for (const [file, fileDiagnostics] of changed)
        expect(summarize(fileDiagnostics)).to.include.members(
          summarize(reported.filter((each) => each.span.source.path === file)),
        );
    });
  }
});
