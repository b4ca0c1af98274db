import { runInNewContext } from 'node:vm';
import { expect } from 'chai';
import { shapesBanner, withStableShapes } from '../../scripts/build/stable-shapes.mjs';

describe('the spreads in the built program', () => {
  const literals = `let calls = 0; const next = () => ({ a: ++calls });
    JSON.stringify([{...next(), b: {...next(), ...next()}}, {...(0, {...next(), c: 1}), a: 0}, {...calls > 9 && next(), calls}])`;

  for (const node of ['20.19.0', '24.0.0'])
    it(`give the same objects in Node.js ${node}, and evaluate each operand once`, async () => {
      const changed = await withStableShapes(literals);
      expect(changed).to.include('...spreadsSecond?');
      expect(runInNewContext(shapesBanner + changed, { process: { versions: { node } } })).to.equal(
        runInNewContext(literals),
      );
    });

  it('stay as they are in copies, patterns and texts', async () => {
    const code = 'let{...a}=b,c={...a},d="é{...a,b}",e=`{...a,b}`,f=/{...a,b}/,g={b,...a}';
    expect(await withStableShapes(code)).to.equal(code);
  });
});
