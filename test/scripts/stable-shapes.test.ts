import { expect } from 'chai';
import { withStableShapes } from '../../scripts/build/stable-shapes.mjs';

describe('the spreads in the built program', () => {
  it('starts each literal that adds to a spread with an empty one', async () => {
    expect(await withStableShapes('a={...b,c:{...d,...e}},f={...g,h}')).to.equal(
      'a={...null,...b,c:{...null,...d,...e}},f={...null,...g,h}',
    );
  });

  it('leaves copies, patterns and texts as they are', async () => {
    const code = 'let{...a}=b,c={...a},d="é{...a,b}",e=`{...a,b}`,f=/{...a,b}/,g={b,...a}';
    expect(await withStableShapes(code)).to.equal(code);
  });
});
