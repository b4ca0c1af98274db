/** Which variables can differ between two lists of maps. With Git, an unchanged file is one object in both. */
import { expect } from 'chai';
import { openFiles } from '../../../src/ansible/files/files.js';
import { mapsOf } from '../../../src/analysis/playbooks/fields.js';
import { openProjectFiles } from '../../../src/analysis/playbooks/project-files.js';
import { mapBoth } from '../../../src/diff/model/both.js';
import { findChangedInMaps } from '../../../src/diff/plays/changed-names.js';
import { memorySystem } from '../../support/memory-system.js';

const texts = {
  '/p/a': 'port: 1',
  '/p/b': 'port: 2',
  '/p/c': 'size: 1',
  '/p/copy': '{port: 1, level: 1}',
};

const rows = [
  ['a b c', 'a b c', ''],
  ['c a b', 'c b a', 'port'],
  ['a c', 'c a', ''],
  ['a b', 'a b a', 'port'],
  ['a c', 'a', 'size'],
  ['a b', 'copy b', 'level'],
] as const;

describe('the variables that can differ', () => {
  for (const [old, current, names] of rows)
    it(`are "${names}" between ${old} and ${current}`, () => {
      const files = openProjectFiles(openFiles(memorySystem(texts)), ['/p']);
      const maps = mapBoth<string, ReturnType<typeof mapsOf>>({ old, new: current }, (list) =>
        list.split(' ').flatMap((name) => mapsOf(files.parseIf(`/p/${name}`).root)),
      );
      expect(findChangedInMaps(maps).join()).to.equal(names);
    });
});
