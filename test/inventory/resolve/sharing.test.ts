/** Hosts share merged values instead of copying them, which keeps large inventories small and fast. */
import { expect } from 'chai';
import { resolutionOf } from '../../support/diff/diff-sides.js';

const inventory = `
vars: {single: {k: [1]}, pair: {a: 1, gone: 1}}
tags: {web: {vars: {pair: {b: 2, gone: !unset }}}, db: {}}
hosts:
  - {name: a, tags: [web]}
  - {name: b, tags: ["web"]}
  - {name: alone, tags: [web, db]}
  - {name: "range[1:2]", tags: [web], vars: {pair: {c: 3}}}
  - {name: custom, tags: [web], vars: {pair: {c: 4}}}
`;

describe('merged variables', () => {
  it('are one list for hosts with the same tags, and for a range', () => {
    const lists = resolutionOf(inventory).resolved.hosts.map((host) => host.variables());
    expect(lists.map((list) => lists.indexOf(list))).to.deep.equal([0, 0, 2, 3, 3, 5]);
  });

  it('are not kept in memory for a single host', () => {
    const { hosts } = resolutionOf(inventory).resolved;
    const uncached = hosts.filter((host) => host.variables() !== host.variables());
    expect(uncached.map(({ host }) => host.name)).to.deep.equal(['alone', 'custom']);
  });

  it('are shared between tag sets if they come from one or two layers', () => {
    const [a = [], , alone, , , custom = []] = resolutionOf(inventory).resolved.hosts.map((host) =>
      host.variables(),
    );
    expect(alone).to.have.ordered.members(a);
    expect([...a, ...custom].map(({ scope, id }) => [scope, id >= 0])).to.deep.equal([
      ['pair', true],
      ['layer', true],
      ['set', false],
      ['layer', true],
    ]);
  });
});
