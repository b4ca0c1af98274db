/** The chain of includes that messages show for a tag. */
import { expect } from 'chai';
import { includeChains } from '../../../src/inventory/resolve/tag-sets.js';
import { resolutionOf } from '../../support/diff/diff-sides.js';

const names = Array.from({ length: 21 }, (_, index) => `t${index}`);

/** Each tag includes the next one. */
function chain(listed: readonly string[], target: string): readonly string[] | undefined {
  const definitions = names.map(
    (name, index) => `${name}: {includes: [${names[index + 1] ?? ''}]}`,
  );
  const { tags } = resolutionOf(`tags: {${definitions.join(', ')}}\nhosts: []`).resolved.inventory;
  const tag = tags.get(target);
  return tag && includeChains(listed, tags)(tag);
}

describe('a chain of includes', () => {
  it('starts at the nearest listed tag', () => {
    expect(chain(['t0', 't1'], 't3')).to.deep.equal(['t1', 't2', 't3']);
  });

  it('is shortened if it has more than 20 tags', () => {
    expect(chain(['t0'], 't19')).to.deep.equal(names.slice(0, 20));
    expect(chain(['t0'], 't20')).to.deep.equal(['t0', '… (2 more)', ...names.slice(3)]);
  });
});
