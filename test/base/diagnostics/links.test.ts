/** No output links to a placeholder address. */
import { expect } from 'chai';
import { findPublishedUrl, urlOfCode } from '../../../src/base/diagnostics/catalogue.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';

describe('the link to a code', () => {
  const code = 'check/unknown-tag';

  it('follows the address of the project, unless that is a placeholder', () => {
    expect(findPublishedUrl(code, 'https://example.org/fleet')).to.equal(
      'https://example.org/fleet/blob/main/docs/codes.md#checkunknown-tag',
    );
    expect(findPublishedUrl(code, 'https://example.invalid/fleet')).to.equal(undefined);
  });

  it('is always a URL for programs, which is the published one or holds the entry', () => {
    const { protocol, pathname } = new URL(urlOfCode(code));
    expect(decodeURIComponent(pathname)).to.include(
      protocol === 'data:' ? 'A host or a tag names a tag' : 'docs/codes.md',
    );
  });

  for (const line of [
    `explain ${code}`,
    `explain ${code} --json`,
    'validate --json',
    'validate --format sarif',
    'validate --format github',
  ])
    it(`is no placeholder in \`${line}\``, async () => {
      const files = { '/fleet/inventory.yaml': 'hosts: [{name: web1, tags: [web]}]\n' };
      const system = memorySystem(files, { cwd: '/fleet' });
      const { stdout, stderr } = await runCommandLine(system, line.split(' '));
      expect(stdout + stderr)
        .to.include(code)
        .and.not.to.include('.invalid');
    });
});
