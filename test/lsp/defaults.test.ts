/** `defaults` in the editor. */
import { expect } from 'chai';
import { complete } from '../../src/lsp/complete/complete.js';
import { hoverAt } from '../../src/lsp/navigate/hover.js';
import { rename, renameableAt } from '../../src/lsp/actions/rename.js';
import { edit } from '../support/editor/editing.js';

const hosts = 'hosts: [{name: h, tags: [web]}, {name: own, tags: [web], vars: {size: large}}]\n';
const declared = 'variables: {size: {type: {enum: [small, large]}}}\n';

describe('the editor, for defaults,', () => {
  for (const [place, text, label] of [
    ['the top level', 'tags: {web: {}}\ndefa|>\n', 'defaults'],
    ['a tag', 'tags:\n  web:\n    defa|>\n', 'defaults'],
    ['their names', 'tags: {web: {}}\ndefaults:\n  si|>\n', 'size'],
    ['their values', 'tags:\n  web:\n    defaults:\n      size: |>\n', 'small'],
  ] as const)
    it(`completes ${place}`, () => {
      const editing = edit({ 'inventory.yaml': declared + hosts + text });
      const offers = complete(
        { ...editing, located: editing.located(), analyses: editing.session.analyses() },
        editing.text,
        editing.offset,
      );
      expect(offers.map((offer) => offer.label)).to.include(label);
    });

  for (const [text, name, expected] of [
    [
      `defaults: {si|>ze: 1, a: "{{ size }}"}\ntags: {web: {defaults: {size: 2}}}\n`,
      'scale',
      '4 edits',
    ],
    [
      'tags: {w|>eb: {defaults: {a: 1}}, db: {includes: [], hosts: [h], defaults: {a: 2}}}\n',
      'app',
      'would change',
    ],
  ] as const)
    it(`judges a rename to ${name}`, () => {
      const { session, located, offset } = edit({ 'inventory.yaml': hosts + text });
      const mention = renameableAt(located(), offset) ?? expect.fail('no name there');
      const result = rename(mention, name, session.analyses(), session.withOpenTexts());
      expect(result.ok ? `${result.value.edits.length} edits` : result.error).to.include(expected);
    });

  it('says which hosts get one', () => {
    const { located, offset, session } = edit({
      'inventory.yaml': `${hosts}tags: {web: {defaults: {si|>ze: small}}}\n`,
    });
    expect(hoverAt(located(), offset, session.analyses())?.text).to.match(
      /"small"[^]*defaults of web[^]*1 host: h\n[^]*"large"[^]*1 host: own/,
    );
  });
});
