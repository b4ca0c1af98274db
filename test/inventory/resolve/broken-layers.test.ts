/** A missing required variable is reported only for the hosts whose layers have no errors. */
import { expect } from 'chai';
import { diagnostic } from '../../../src/base/diagnostics/diagnostic.js';
import { layersLackedBy } from '../../../src/inventory/resolve/broken-layers.js';
import { resolutionOf } from '../../support/diff/diff-sides.js';

/** The hosts that are reported to lack a variable if this file is included. Host `a` has no tags. */
function reportedHosts(included: string): string {
  const { diagnostics } = resolutionOf({
    'inventory.yaml':
      'include: [more.yaml]\nvariables: {v: {type: any, required: true}}\nhosts: [{name: a}]',
    'more.yaml': included,
  });
  const missing = diagnostics.filter(({ code }) => code === 'resolve/required-variable');
  expect(diagnostics.length, 'the included file has a problem').to.be.above(missing.length);
  return missing.flatMap(({ message }) => message.match(/(?<=`)[abc](?=`)/g)).join(' ');
}

describe('a required variable', () => {
  const tagged = 'hosts: [{name: b, tags: [t]}]\n';
  for (const [included, hosts] of [
    ['include: [missing.yaml]', ''],
    ['[1]', ''],
    ['vars: 1', ''],
    ['vras: {}', ''],
    ['vars: {a-b: 1}', 'a'],
    ['services: {s: 1}', 'a'],
    ['services: {s: 1}\nvars: 1', ''],
    ['tags: 1', ''],
    ['upstreams: {x: 1}', 'a'],
    ...['plugin', 'secret_sources', 'types', 'variables', 'exports', 'state', 'ansible'].map(
      (section) => [`${section}: {x: 1}`, 'a'] as const,
    ),
    [`${tagged}tags: {t: {description: [], services: 1}}`, 'a b'],
    ['hosts: [1, {tags: []}]', 'a'],
    ['hosts: [{vars: 1, name: b}, {name: c}]', 'a c'],
    ['hosts:\n- vras: 1\n  name: b', 'a'],
    [`${tagged}tags: {t: 1}`, 'a'],
    [`${tagged}tags: {t: {order: x}}`, 'a b'],
    [`${tagged}tags: {t: {order: x, vars: 1}}`, 'a'],
    [`${tagged}tags: {t: {}, u: 1}`, 'a b'],
  ] as const)
    it(`is missing on "${hosts}" with ${JSON.stringify(included)}`, () => {
      expect(reportedHosts(included)).to.equal(hosts);
    });
});

describe('an error at the boundary of a host', () => {
  const text = 'hosts: [ {name: a} ]';
  const [start, end] = [text.indexOf('{'), text.indexOf('}') + 1];
  for (const [position, offset, isBroken] of [
    ['before its start', start - 1, false],
    ['at its start', start, true],
    ['at its end', end, true],
    ['after its end', end + 1, false],
  ] as const)
    it(`${isBroken ? 'breaks' : 'does not break'} it ${position}`, () => {
      const { loaded, resolved } = resolutionOf(text);
      const { documents } = loaded.workspace;
      const errors = documents.map(({ source }) =>
        diagnostic('resolve/expression', { source, start: offset, end: offset }, 'an error'),
      );
      const lacksLayer = layersLackedBy(documents, errors, true);
      expect(resolved.inventory.hosts.map((host) => lacksLayer(host, []))).to.deep.equal([
        isBroken,
      ]);
    });
});
