/** Hosts with many tags and maps with many keys are merged by faster code, which must give the same values. */
import { expect } from 'chai';
import { emitList } from '../../../src/ansible/output/list.js';
import { resolutionOf } from '../../support/diff/diff-sides.js';

type Variables = Record<string, unknown>;

function hostvarsOf(tags: readonly string[], hostTags: readonly string[]): Variables {
  const { resolved, diagnostics } = resolutionOf(
    `tags: {${tags.join(', ')}}\nhosts: [{name: web1, tags: [${hostTags.join(', ')}]}]\n`,
  );
  expect(diagnostics.map(({ message }) => message)).to.deep.equal([]);
  const list = JSON.parse([...emitList(resolved, true)].join('')) as {
    _meta: { hostvars: { web1: Variables } };
  };
  return list._meta.hostvars.web1;
}

for (const count of [3, 13, 64, 65, 131]) {
  describe(`a host with ${count} tags`, () => {
    const names = Array.from({ length: count }, (_, index) => `t${1000 + index}`);
    const ownNames = Object.fromEntries(names.map((name) => [name, name]));
    const builtIn = { inventory_services: [], inventory_tags: names };

    it('merges maps, appends lists and replaces scalars by ascending order', () => {
      const tags = names.map((name, order) => {
        const list = `${order === 0 ? '' : '!append '}[${name}]`;
        const map = `{last: ${name}, ${name}: ${name}}`;
        return `${name}: {order: ${order}, vars: {scalar: ${name}, map: ${map}, list: ${list}}}`;
      });
      const last = names.at(-1);
      const expected = { ...builtIn, list: names, map: { last, ...ownNames }, scalar: last };
      expect(JSON.stringify(hostvarsOf(tags, names.toReversed()))).to.equal(
        JSON.stringify(expected),
      );
    });

    it('merges maps of the same order, sorted by tag name', () => {
      const tags = names.map((name) => `${name}: {vars: {same: 1, map: {${name}: ${name}}}}`);
      expect(JSON.stringify(hostvarsOf(tags, names.toReversed()))).to.equal(
        JSON.stringify({ ...builtIn, map: ownNames, same: 1 }),
      );
    });

    it('has each tag in a chain of includes exactly once', () => {
      const tags = names.map(
        (name, order) => `${name}: {order: ${order}, includes: [${names[order - 1] ?? ''}]}`,
      );
      expect(hostvarsOf(tags, names.slice(-2))).to.deep.equal(builtIn);
    });
  });
}
