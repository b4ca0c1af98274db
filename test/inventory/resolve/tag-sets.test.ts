/** Hosts share a tag set only if they have the same tags, however many tags the inventory has. */
import { expect } from 'chai';
import type { Tag } from '../../../src/inventory/model/inventory.js';
import { tagSetsOf } from '../../../src/inventory/resolve/tag-sets.js';
import { resolutionOf } from '../../support/diff/diff-sides.js';

describe('tag sets', () => {
  it('stay distinct with more than 65,536 tags', () => {
    const { inventory } = resolutionOf('tags: {t: {}}\nhosts: [{name: h}]').resolved;
    const [model, definition] = [inventory.tags.get('t'), inventory.hosts[0]?.definition];
    if (model === undefined || definition === undefined) throw new Error('invalid inventory');
    const tags = new Map<string, Tag>();
    for (let order = 0; order <= 123_456; order++)
      tags.set(`t${order}`, { ...model, name: `t${order}`, order });
    const tagSetOf = tagSetsOf({ ...inventory, tags });
    const equalIn16Bits = [[0], [65_536], [0, 1, 2], [0, 1, 65_538], [65_536, 65_537, 65_538]];
    const equalAsText = [[49, 50, 51, 52, 53, 54], [123_456]];
    for (const orders of [...equalIn16Bits, ...equalAsText]) {
      const names = orders.map((order) => `t${order}`);
      const set = tagSetOf({ ...definition, tags: { names, withSpans: () => [] } });
      expect(set.tags.map(({ name }) => name)).to.deep.equal(names);
    }
  });
});
