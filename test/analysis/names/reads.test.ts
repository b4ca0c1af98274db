/** The reads that the syntax tree gives: their guards, keys and places. */
import { expect } from 'chai';
import { findReads, type Guard } from '../../../src/analysis/names/reads.js';
import { textAt } from '../../../src/base/source/source.js';
import { openInMemory } from '../../support/analysis/memory-project.js';
import { nameOf, projectOf, readRows, type Verdict } from './read-rows.js';

function verdictOf(guards: readonly Guard[]): Verdict {
  const kinds = new Set(guards.map(({ kind }) => kind));
  if (kinds.has('none')) return 'unguarded';
  if (kinds.has('asked')) return 'asked';
  return kinds.has('optional') ? 'optional' : 'no read';
}

const wordOf = (guard: Guard): string => (guard.kind === 'none' ? 'none' : guard.by);

/** Each read as its name and keys, as they stand at their places, with their guards. */
function describeReads(files: Record<string, string>, name: string): readonly string[] {
  return findReads(openInMemory(files), name).map((read) =>
    [read, ...read.keys].map(({ span, guard }) => `${textAt(span)}:${wordOf(guard)}`).join(' '),
  );
}

const inTemplate = (text: string, keywords = ''): Record<string, string> => ({
  'site.yml': `- hosts: all\n  tasks: [{template: {src: a.j2, dest: /a}, ${keywords}}]\n`,
  'templates/a.j2': text,
});

describe('the reads of a name', () => {
  const project = openInMemory(projectOf(readRows));
  for (const [index, { title, verdict }] of readRows.entries())
    it(`${verdict}: ${title}`, () => {
      const reads = findReads(project, nameOf(index));
      expect(verdictOf(reads.map(({ guard }) => guard))).to.equal(verdict);
      for (const { span } of reads) expect(textAt(span)).to.equal(nameOf(index));
    });

  for (const [text, expected] of [
    ["{{ groups['old'][0] }}", ['groups:none old:none 0:none']],
    ['{{ groups[name].old }}', ['groups:none']],
    ["{{ groups.get('old', []) }}", ['groups:none old:default']],
    ['{{ groups.old | sort | default([]) }}', ['groups:default old:default']],
    ['{{ groups.items() }}', ['groups:none']],
    ["{{ groups.old if 'old' in groups }}", ['groups:none old:condition', 'groups:none old:test']],
    ["{{ groups.old if 'old' in group_names }}", ['groups:none old:condition']],
    ["{{ groups.old if 'new' in group_names }}", ['groups:none old:none']],
    ["{{ groups.old if 'old' not in group_names }}", ['groups:none old:none']],
    ["{{ groups.old if 'old' in group_names or a }}", ['groups:none old:none']],
    ['{% if groups is defined %}{% endif %}{{ groups }}', ['groups:test', 'groups:none']],
    ['{% for a in b %}{% set groups = 1 %}{% endfor %}{{ groups }}', ['groups:none']],
    ["{{ a | map('extract', hostvars, ['groups', 'old']) }}", ['groups:none old:none']],
    ["{{ lookup('file', '/keys/{{ groups.old }}') }}", ['groups:none old:none']],
    ["{{ '{{ groups.old }}' }}", []],
    ['{{ groups.old }} {{ .Name }}', []],
  ] as const)
    it(`gives the keys and guards of ${text}`, () => {
      expect(describeReads(inTemplate(text), 'groups')).to.deep.equal(expected);
    });

  it('guards a key in a template by the `when` of its task', () => {
    const files = inTemplate('{{ groups.old }}{{ groups.new }}', `when: "'old' in group_names"`);
    expect(describeReads(files, 'groups')).to.deep.equal([
      'groups:none old:condition',
      'groups:none new:none',
    ]);
  });

  it('needs a `when` on every way into a file', () => {
    const render = 'template: {src: a.j2, dest: /a}';
    const site = `- hosts: all\n  tasks: [{${render}, when: port is defined}, {${render}}]\n`;
    const files = { ...inTemplate('{{ port }}'), 'site.yml': site };
    expect(describeReads(files, 'port')).to.have.members(['port:test', 'port:none']);
  });

  it('takes no template for copied because of a name that only a run knows', () => {
    const site = "- hosts: all\n  tasks: [{copy: {src: '{{ a }}/{{ b }}', dest: /a}}]\n";
    const files = { ...inTemplate('{{ port }}'), 'site.yml': site };
    expect(describeReads(files, 'port')).to.deep.equal(['port:none']);
  });

  it('ends if files include each other', () => {
    const files = {
      ...inTemplate("{{ port }}{% include 'a.j2' %}"),
      'site.yml': '- hosts: all\n  tasks: [{include_tasks: a.yml}, {meta: noop, when: port|d}]\n',
      'a.yml': '[{include_tasks: a.yml}, {template: {src: a.j2, dest: /a}}]\n',
    };
    expect(describeReads(files, 'port')).to.have.members(['port:default', 'port:none']);
  });
});
