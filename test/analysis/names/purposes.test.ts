/** What a text does with a name, whether it always reads it, and the reads in Jinja that is parsed but not rendered. */
import { expect } from 'chai';
import { listReadsOfText } from '../../../src/analysis/jinja/read-text.js';
import type { NameRead } from '../../../src/analysis/names/reads.js';

function listReads(text: string): readonly NameRead[] {
  const span = { source: { path: '/a.j2', name: 'a.j2', text }, start: 0, end: text.length };
  return listReadsOfText({ value: text, span, form: 'file' });
}

describe('the read of `x`', () => {
  for (const [text, purpose, isInBranch] of [
    ['{{ x }}', 'value', false],
    ['{% if (x) | default(true) %}{% endif %}', 'truth', false],
    ['{% if a and x %}{% endif %}', 'truth', true],
    ['{{ x | ternary(1, 2) }}', 'truth', false],
    ['{{ a or x }}', 'value', true],
    ['{% if (x | default(1)) | lower | bool %}{% endif %}', 'decoded', false],
    ["{{ 1 if 'no' == x }}", 'decoded', false],
    ['{{ a | default(x) | default(1) }}', 'value', true],
    ['{% for a in x %}{% endfor %}', 'value', false],
    ['{% for a in b %}{% else %}{{ x }}{% endfor %}', 'value', true],
    ['{% macro a() %}{{ x }}{% endmacro %}', 'value', true],
  ] as const)
    it(`in ${text}`, () => {
      expect(listReads(text).find(({ name }) => name === 'x')).to.include({ purpose, isInBranch });
    });
});

describe('the reads in Jinja that is not rendered', () => {
  for (const [text, names] of [
    ['{% for a in menu if a recursive %}{{ loop(a.kids) }}{{ sep }}{% endfor %}', 'menu sep'],
    ['{% for a in recursive.recursive recursive %}{% endfor %}', 'recursive'],
    ['{% autoescape flag %}{% set a = 1 %}{{ title }}{% endautoescape %}{{ a }}', 'flag title a'],
    ['{% for a, (b, c) in pairs %}{{ a ~ b ~ c ~ d }}{% endfor %}', 'pairs d'],
    ['{% for ((a, b), c), d in pairs %}{{ a ~ b ~ c ~ d }}{% endfor %}', 'pairs'],
    ['{% set (a, b), c = pair %}{{ a ~ c }}', 'pair'],
    ['{% block a scoped %}{{ title }}{% endblock %}', 'title'],
    ['{% for a, (b in pairs %}{% endfor %}', ''],
  ] as const)
    it(text, () => {
      expect(
        listReads(text)
          .map(({ name }) => name)
          .join(' '),
      ).to.equal(names);
    });
});
