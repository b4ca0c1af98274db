import { expect } from 'chai';
import { isWithin } from '../../../src/base/source/relative-path.js';

describe('whether a path is within a folder', () => {
  for (const [folder, path, expected] of [
    ['/srv/web', '/srv/web', true],
    ['/srv/web', '/srv/web/hosts', true],
    ['/srv/web', '/srv/website', false],
    ['/srv/web', '/srv', false],
    ['/srv/web', '/srv/web/../db', false],
    ['/srv/web/', '/srv/web/hosts', true],
    ['/', '/srv', true],
  ] as const)
    it(`${path} is ${expected ? '' : 'not '}within ${folder}`, () => {
      expect(isWithin(folder, path)).to.equal(expected);
    });
});
