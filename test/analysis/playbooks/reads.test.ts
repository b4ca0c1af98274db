/** What the files of plays read: variables, the variables of other hosts, and groups. */
import { expect } from 'chai';
import { findUses } from '../../../src/analysis/search/uses.js';
import { lineOf } from '../../../src/analysis/playbooks/model.js';
import { listNamedTargets } from '../../../src/analysis/playbooks/named-targets.js';
import { findFirstRead, hasNameOutsideTopKeys } from '../../../src/analysis/playbooks/reads.js';
import { listDistinctScopes } from '../../../src/analysis/playbooks/scope-files.js';
import type { Span } from '../../../src/base/source/source.js';
import { openInMemory } from '../../support/analysis/memory-project.js';
import { play, task, template } from '../../support/analysis/name-projects.js';

const withRole = play('roles: [app]');
const textAt = ({ source, start, end }: Span): string => source.text.slice(start, end);

describe('the first read of a variable in the play and in its role', () => {
  const meta = { 'roles/app/meta/main.yml': 'dependencies: [{role: b, when: port}]' };
  for (const [title, files, expected] of [
    ['a condition', task('{ping: {}, when: port}'), [undefined, 'roles/app/tasks/main.yml:1']],
    [
      'a later file',
      { ...task('ping:'), ...template('{{ port }}') },
      [undefined, 'roles/app/templates/a.j2:1'],
    ],
    ['a dependency', meta, [undefined, 'roles/app/meta/main.yml:1']],
    [
      'the play alone',
      { ...play('roles: [app], vars: {a: "{{ port }}"}'), ...task('ping:') },
      ['site.yml:1', undefined],
    ],
  ] as const)
    it(`is found in ${title}`, () => {
      const project = openInMemory({ ...withRole, ...files });
      const spans = listDistinctScopes(project).map((own) => findFirstRead(project, own, 'port'));
      expect(spans.map((span) => span && lineOf(span))).to.deep.equal(expected);
    });

  it('may be any whole word but a key at the start of a line', () => {
    const texts = ['port', 'a[port:]', 'ports\nport', 'port: 1', 'a: 1\nport: 1', 'ports a_port'];
    const sources = texts.map((text) => ({ path: '/a', name: 'a', text }));
    // Later rounds are answered from an index.
    for (let round = 0; round < 40; round++)
      expect(sources.filter((source) => hasNameOutsideTopKeys(source, 'port'))).to.deep.equal(
        sources.slice(0, 3),
      );
  });
});

describe('a template', () => {
  it('is not every file of a project below a folder `templates`', () => {
    const files = { ...withRole, ...task('{ping: {}, when: port and groups.db}') };
    const project = openInMemory(files, '/templates/p');
    expect(findUses(project, 'port').uses).to.have.length(1);
    expect(
      listDistinctScopes(project).filter((scope) => findFirstRead(project, scope, 'port')),
    ).to.have.length(1);
    expect(listNamedTargets(project, [], (name) => name === 'db')).to.have.length(1);
  });
});

describe('the groups and hosts', () => {
  const describeTargets = (files: Record<string, string>): string =>
    listNamedTargets(openInMemory(files), [], (name) => !/^(?:all|other)$/.test(name))
      .map(({ name, how, span }) => `${how} ${name === textAt(span) ? name : 'elsewhere'}`)
      .join(', ');

  for (const [hosts, expected] of [
    ['"web:!db:&été[10:20]"', 'pattern web, pattern db, pattern été'],
    ['["*web", "~db", "{{ a }}:b", 1, c]', 'pattern c'],
  ] as const)
    it(`that the pattern ${hosts} names`, () => {
      expect(describeTargets({ 'site.yml': `- {hosts: ${hosts}}\n` })).to.equal(expected);
    });

  for (const [code, expected] of [
    [
      "groups['other'] + groups['a-b'] + groups.été + groups.db",
      'groups a-b, groups été, groups db',
    ],
    [
      'groups.a + groups.keys + groups.keyset + groups.target',
      'groups a, groups keyset, groups target',
    ],
    ["groups.get('a', []) + groups.get('b' ~ c) + d.get('e') + groups.pop('f')", 'groups a'],
    ["groups.a + other.b + other['c'] + groups['d e'] + groups[f]", 'groups a'],
    ["'a' in group_names and 'b' not in group_names", 'group_names a, group_names b'],
    ["groups.a and b ~ 'c' in group_names and d in group_names", 'groups a'],
    ["groups.a and 'b' | c in group_names and 'd' ~ 'e' in names", 'groups a'],
  ] as const)
    it(`that ${code} names`, () => {
      expect(describeTargets({ ...withRole, ...template(`{{ ${code} }}`) })).to.equal(expected);
    });
});
