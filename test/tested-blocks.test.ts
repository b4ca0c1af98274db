/** Where a page says `tested by`, that test takes the block from the page. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { projectRoot } from './support/ansible.js';
import { listTestedBlocks, testedBlocksOf } from './support/pages/tested-blocks.js';

const call = /\btestedBlock\(\s*import\.meta\.url,\s*(['"])(.*?)\1/g;

describe('the blocks that are marked with `tested by`', () => {
  const blocks = listTestedBlocks();

  it('follow their mark directly', () => {
    expect(blocks.filter(({ text }) => text === undefined)).to.deep.equal([]);
  });

  it('are exactly those that the tests read, each once', () => {
    const read = readdirSync(join(projectRoot, 'test'), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.test.ts'))
      .flatMap((name) => {
        const source = readFileSync(join(projectRoot, 'test', name), 'utf8');
        return Array.from(source.matchAll(call), ([, , place]) => `${place} by test/${name}`);
      });
    const marked = blocks.map(({ place, test }) => `${place} by ${test}`);
    expect([...new Set(read)].sort()).to.deep.equal(marked.sort());
  });

  it('are found under their heading, which is not a comment in a block', () => {
    const page =
      '# A\n```\n# comment\n```\n<!-- tested by: a.ts -->\n```sh\n# x\ny\n```\n## B\n<!-- tested by: b.ts -->\nText\n```\nz\n```\n';
    expect(testedBlocksOf('p.md', page)).to.deep.equal([
      { place: 'p.md: A', test: 'a.ts', text: '# x\ny\n' },
      { place: 'p.md: B', test: 'b.ts', text: undefined },
    ]);
  });
});
