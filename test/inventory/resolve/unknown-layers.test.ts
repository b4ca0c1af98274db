/** How a value that is not known yet merges with the value of another layer. */
import { expect } from 'chai';
import { emitList } from '../../../src/ansible/output/list.js';
import { resolutionOf } from '../../support/diff/diff-sides.js';

const network = `
exports: {text: {type: string}, name: {type: string}, map: {type: map<any>}, list: {type: list<any>}}
hosts: []
`;

/**
 * Returns the diagnostic codes if there are any, otherwise `unknown` or the merged value as JSON.
 * `@x` is a reference to the export `x`.
 */
function merged(lower: string, higher: string, order: number): string {
  const { resolved, diagnostics } = resolutionOf({
    'network/inventory.yaml': network,
    'inventory.yaml': `
upstreams: {network: {source: network}}
tags: {a: {vars: {v: ${lower}}}, b: {order: ${order}, vars: {v: ${higher}}}}
hosts: [{name: web1, tags: [a, b]}]
`.replace(/@(\w+)/g, (_, name: string) => `"\${network.${name}}"`),
  });
  if (diagnostics.length > 0) return diagnostics.map(({ code }) => code).join(' ');
  const list = JSON.parse([...emitList(resolved, true)].join('')) as {
    _meta: { hostvars: { web1: { v: unknown } } };
  };
  const json = JSON.stringify(list._meta.hostvars.web1.v);
  return json.includes('undef(') ? 'unknown' : json;
}

describe('with unknown values,', () => {
  for (const [lower, higher, order, expected] of [
    ['@map', '{k: 1}', 1, 'unknown'],
    ['@map', '{k: {l: !append [1]}}', 1, 'unknown'],
    ['@map', '!replace {k: 1}', 1, '{"k":1}'],
    ['@text', '{k: 1}', 1, '{"k":1}'],
    ['@list', '{k: 1}', 1, '{"k":1}'],
    ['@list', '!append [1]', 1, 'unknown'],
    ['@list', '[1]', 1, '[1]'],
    ['@text', '!append [1]', 1, 'resolve/append-to-non-list'],
    ['{k: 1}', '@map', 1, 'unknown'],
    ['@text', '@text', 0, 'unknown'],
    ['@text', '@name', 0, 'resolve/equal-order-conflict'],
    ['@text', 'x', 0, 'resolve/equal-order-conflict'],
  ] as const)
    it(`${lower} at order 0 and ${higher} at order ${order} give ${expected}`, () => {
      expect(merged(lower, higher, order)).to.equal(expected);
    });
});
