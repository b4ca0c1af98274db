/** The rules of host patterns as tables. `host-pattern.test.ts` compares the same functions with Ansible itself. */
import { expect } from 'chai';
import { compileGlob } from '../../../src/inventory/patterns/glob.js';
import { matchHosts } from '../../../src/ansible/output/host-pattern.js';
import { readBack } from '../../../src/ansible/output/read-back.js';
import { splitPattern } from '../../../src/inventory/patterns/split-pattern.js';
import { nowhere, type Spanned } from '../../../src/base/source/source.js';
import { resolutionOf } from '../../support/diff/diff-sides.js';

function split(value: string): Spanned<string>[] {
  return splitPattern({ value, span: { ...nowhere, start: 0, end: value.length } });
}

describe('a glob', () => {
  const names = ['a', 'b', 'c', 'ab', 'a.', '-', '!', '^', ']', '[a', '[]', '[!]'];
  for (const [glob, matches] of [
    ['a', 'a'],
    ['a*', 'a ab a.'],
    ['**b', 'b ab'],
    ['*a*', 'a ab a. [a'],
    ['a?', 'ab a.'],
    ['?.', 'a.'],
    ['[ac]', 'a c'],
    ['[a!c]', 'a c !'],
    ['[a-c]', 'a b c'],
    ['[a-a]', 'a'],
    ['[c-a]', ''],
    ['a[c-a]', ''],
    ['[!c-a]b', 'ab'],
    ['[a-]', 'a -'],
    ['[^a]', 'a ^'],
    ['[!a-c]', '- ! ^ ]'],
    ['[]a]', 'a ]'],
    ['[!]a-c]', '- ! ^'],
    ['[a', '[a'],
    ['[]', '[]'],
    ['[!]', '[!]'],
    ['a[b]', 'ab'],
  ] as const)
    it(`${glob} matches ${matches || 'nothing'}`, () => {
      expect(names.filter(compileGlob(glob)).join(' ')).to.equal(matches);
    });
});

describe('a list of host patterns', () => {
  for (const address of [
    'web:22',
    'web[01:12]:22',
    '192.0.2.1:22',
    '2001:db8::1',
    'Web[a:f:2].example:22',
    '1:2:3:4:5:6:7:8',
    '1:2::',
    '::1',
    '::',
    '1::[a:f]',
    '0:0:0:0:0:0:1.2.3.4',
    '::ffff:1.2.3.[4:5]',
    '0:0:0:0:0:ffff:1.2.3.4',
    '[2001:db8::1]:22',
  ])
    it(`keeps the address ${address} whole`, () => {
      expect(split(address).map(({ value }) => value)).to.deep.equal([address]);
    });

  for (const [text, ...parts] of [
    [' a , ,b:c', 'a', 'b:c'],
    ['web:!db old', 'web', '!db', 'old'],
    ['web[0:1]:db', 'web[0:1]', 'db'],
    ['1:2:3:4:5:6::7:8', '1', '2', '3', '4', '5', '6', '7', '8'],
    ['a[b[0]:c[d[e', 'a[b[0]', 'c', 'd', 'e'],
    ['web:22x', 'web', '22x'],
    ['x:web:22', 'x', 'web', '22'],
    ['x[::1]:22', 'x[::1]', '22'],
    ['[::1]:22x', '[::1]', '22x'],
  ] as const)
    it(`splits "${text}" and keeps the positions`, () => {
      expect(split(text).map(({ value }) => value)).to.deep.equal(parts);
      expect(split(text).map(({ span }) => text.slice(span.start, span.end))).to.deep.equal(parts);
    });
});

describe('a host pattern', () => {
  const inventory = `
tags: {web: {}, db: {}, base: {}, zone: {includes: [base]}, empty: {}, many: {}}
hosts:
  - {name: web1, tags: [web, zone]}
  - {name: web2, tags: [web, db]}
  - {name: webcam}
  - {name: "n[0:11]", tags: [many]}
`;

  it('selects hosts in the order of Ansible, and points at the parts that fail', () => {
    const ansibleView = readBack(resolutionOf(inventory).resolved);
    for (const [pattern, hosts, ...faultyParts] of [
      ['web', 'web1 web2'],
      ['db,web', 'web2 web1'],
      ['base', 'web1'],
      ['', 'web1 web2 webcam n0 n1 n2 n3 n4 n5 n6 n7 n8 n9 n10 n11'],
      ['empty', ''],
      ['ungrouped', 'webcam'],
      ['web*', 'web1 web2 webcam'],
      ['~web', 'web1 web2 webcam'],
      ['~web[1]', 'web1'],
      ['~zone|db', 'web2 web1'],
      ['&db', 'web2'],
      ['!many', 'web1 web2 webcam'],
      ['!web1,web', 'web2'],
      ['&db,web', 'web2'],
      ['web[!1]', 'web2'],
      ['many[10]', 'n10'],
      ['many[-1]', 'n11'],
      ['many[9:10]', 'n9 n10'],
      ['many[10:]', 'n10 n11'],
      ['many[1-2]', 'n1 n2'],
      ['many[3:0]', 'n3'],
      ['n[1]0', 'n10'],
      ['empty[0]', ''],
      ['web,!gone[0]', 'web1 web2', 'gone'],
      ['web,db[1]', '', 'db[1]'],
      ['gone,db,!', '', 'gone', ''],
    ] as const) {
      const { value, diagnostics } = matchHosts(ansibleView, split(pattern));
      expect(value.join(' '), pattern).to.equal(hosts);
      expect(
        diagnostics.map(({ span }) => pattern.slice(span.start, span.end)),
        pattern,
      ).to.deep.equal(faultyParts);
    }
  });

  it('chooses between a host and a group of the same name as Ansible does', () => {
    const group = { name: 'web', hosts: ['member'], children: [], vars: undefined };
    const ansibleView = {
      hosts: new Set(['web', 'member']),
      groups: new Map([
        ['all', { ...group, name: 'all' }],
        ['web', group],
      ]),
      membersOf: (name: string) => (name === 'web' ? ['member'] : ['web', 'member']),
    };
    for (const [pattern, hosts] of [
      ['web', 'web'],
      ['&web', 'member'],
      ['!web', 'web'],
      ['web[0:]', 'member'],
      ['~web', 'member web'],
      ['we?', 'member web'],
    ] as const)
      expect(matchHosts(ansibleView, split(pattern)).value.join(' '), pattern).to.equal(hosts);
  });

  it('reports a slow regular expression once', () => {
    const hosts = new Set(['1', '2'].map((digit) => 'a'.repeat(40) + digit));
    const { diagnostics } = matchHosts(
      { hosts, groups: new Map(), membersOf: () => [] },
      split('~(a+)+\\1$'),
    );
    expect(diagnostics.filter(({ message }) => message.includes('takes too long'))).to.have.length(
      1,
    );
  });

  it('sees groups and hosts in the order in which Ansible reads them', () => {
    const { groups, hosts } = readBack(
      resolutionOf(
        'tags: {Z: {}, a: {includes: [Z]}, b: {}}\nhosts: [{name: x, tags: [b]}, {name: w, tags: [Z]}]',
      ).resolved,
    );
    expect([...groups.keys()]).to.deep.equal(['all', 'ungrouped', 'Z', 'a', 'b']);
    expect([...hosts]).to.deep.equal(['w', 'x']);
  });
});
