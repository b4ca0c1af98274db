/** The page of `report` knows which groups carry values in place of hosts (`variables: groups`). */
import { expect } from 'chai';
import { pageCarriers } from '../../../src/query/report/page-carriers.js';
import { resolutionOf } from '../../support/diff/diff-sides.js';

describe('report, with `variables: groups`', () => {
  it('names the groups that carry values instead of hosts', () => {
    const { resolved } = resolutionOf(
      'tags: {web: {vars: {"a.b": {c: [1]}, d-e: {f: 1}}}}\nhosts: [{name: x, tags: [web]}, {name: y, tags: [web]}, {name: z, vars: {d-e: {f: 1}}}]\nansible: {variables: groups}\n',
    );
    const [[name, variables, hosts] = [], ...otherCarriers] = pageCarriers(resolved);
    expect(otherCarriers).to.deep.equal([]);
    expect(name).to.match(/^inventory_values_/);
    expect(variables).to.include.members(['["a.b"]', 'd-e']);
    expect(hosts).to.deep.equal([0, 1]);
  });
});
