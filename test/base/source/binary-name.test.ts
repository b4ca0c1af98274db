/** The files that no search for text reads. */
import { expect } from 'chai';
import { hasBinaryName } from '../../../src/base/source/binary-name.js';

describe('the name of a binary file', () => {
  const rows = {
    'a/logo.PNG': true,
    'libicu.so.50.2': true,
    'app.so.j2': false,
    'ld.so.conf': false,
  };
  for (const [path, isBinary] of Object.entries(rows))
    it(`${isBinary ? 'is' : 'is not'} ${path}`, () => {
      expect(hasBinaryName(path)).to.equal(isBinary);
    });
});
