import { expect } from 'chai';
import { useProjectEditors } from '../../support/editor/project-editor.js';
import { checkParity } from './parity.js';
import { shop } from './shop.js';

const firstSeed = Number(process.env.SEED ?? 1);
const projects = Number(process.env.EDITOR_PROJECTS ?? 4);

describe('after any edits of a project, also on disk,', () => {
  const start = useProjectEditors();

  it('hovers equal `explain`, and diagnostics equal `lint`', async () => {
    const counts = { values: 0, findings: 0 };
    await Promise.all(
      Array.from({ length: projects }, (_, index) => checkParity(start, firstSeed + index, counts)),
    );
    expect(counts.values).to.be.above(projects * 5);
    expect(counts.findings).to.be.at.least(projects * 3);
  });

  it('half-typed text never causes an error in the server', async () => {
    const editor = await start(shop);
    for (const [name, text] of Object.entries(shop)) {
      for (let end = firstSeed % 23; end < text.length; end += 23) {
        await editor.type(name, text.slice(0, end));
        for (const method of ['hover', 'completion', 'definition', 'references'])
          await editor.at(method, name, Math.max(0, end - 1), {
            context: { includeDeclaration: true },
          });
      }
      await editor.close(name);
    }
    expect(
      editor.received<{ type: number }>('window/logMessage').filter(({ type }) => type === 1),
    ).to.deep.equal([]);
  });
});
