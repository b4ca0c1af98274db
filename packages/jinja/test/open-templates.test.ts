/** Checks that template tags are delimited as in Jinja's lexer. */
import { expect } from 'chai';
import { openTemplates } from '../src/open-templates.js';

describe('open templates', () => {
  // The open part is between ‹ and ›; without ›, it extends to the end.
  const table: readonly string[] = [
    'plain',
    'a ‹{{ b }}› c ‹{% if d %}›e‹{% endif %}›',
    "‹{{ '}}' ~ x }}› y",
    '‹{{ "%}\\"}}" ~ x }}› y',
    "‹{{ {'a': {'b': 1}} ~ x }}› y",
    "‹{% set a = {'b': 5 %} ~ x",
    "‹{% set a = {'b': 5} %}› x",
    "‹{# ' #}› x ‹{#} x #}›",
    '{% raw %} {{ x {%- endraw +%} ‹{{ x }}›',
    '‹{% raw %} {{ x }}',
    "‹{{ 'x }}",
    '‹{{ ) }} x',
    '‹{{ x -}}›}',
    '‹{{{ x }}',
  ];
  for (const marked of table) {
    it(marked, () => {
      const text = marked.replace(/[‹›]/g, '');
      const actual = openTemplates(text)
        .toReversed()
        .reduce(
          (result, { start, end }) =>
            `${result.slice(0, start)}‹${result.slice(start, end)}${end === Infinity ? '' : `›${result.slice(end)}`}`,
          text,
        );
      expect(actual).to.equal(marked);
    });
  }

  it('record the ranges of string literals and comments', () => {
    const text = '{{ a ~ "b" }} c {# d #} {% if \'}}\' %}';
    const texts = openTemplates(text).flatMap((template) => template.texts);
    expect(texts.map(({ start, end }) => text.slice(start, end))).to.deep.equal([
      '"b"',
      '{# d #}',
      "'}}'",
    ]);
  });
});
