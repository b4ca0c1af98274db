/** The patterns of tags in the editor. */
import { expect } from 'chai';
import { rename, renameableAt } from '../../src/lsp/actions/rename.js';
import { complete } from '../../src/lsp/complete/complete.js';
import { hoverAt } from '../../src/lsp/navigate/hover.js';
import { definitionsAt, mentionAt, mentionsOf } from '../../src/lsp/navigate/navigate.js';
import { edit, places } from '../support/editor/editing.js';

function open(tag: string) {
  const hosts = 'hosts:\n  - {name: app1, tags: [web]}\n  - {name: db1, tags: [eu]}\n';
  const editing = edit({
    'inventory.yaml': `include: [common.yaml]\n${hosts}tags:\n  ${tag}\n`,
    'common.yaml': 'tags:\n  web: {}\n  eu: {}\n',
  });
  return { ...editing, located: editing.located(), analyses: editing.session.analyses() };
}

describe('the editor, for a tag with a pattern,', () => {
  for (const [tag, completed] of [
    ['near: {match: "|>"}', 'near: {match: "eu"}'],
    ['near: {match: "web:&e|>"}', 'near: {match: "web:&eu"}'],
    ['near: {match: "!e|>x:web"}', 'near: {match: "!eu:web"}'],
    ['near: {match: [web, "&|>"]}', 'near: {match: [web, "&eu"]}'],
    ['near:\n    match: web:&|>', 'match: web:&eu\n'],
    ['near:\n    match: web:|>', 'match: web:eu\n'],
    ['near:\n    match:|>', 'match: eu\n'],
    ['near:\n    match:\n      - web\n      - |>', '- web\n      - eu\n'],
  ] as const)
    it(`completes ${JSON.stringify(tag)}`, () => {
      const { text, offset, ...editing } = open(tag);
      const offers = complete(editing, text, offset);
      const offer = offers.find(({ label }) => label === 'eu') ?? expect.fail('no offer');
      expect(text.slice(0, offer.start) + offer.insert + text.slice(offer.end)).to.include(
        completed,
      );
    });

  for (const [tag, labels] of [
    ['near: {match: "web:!|>"}', ['web', 'eu', 'all', 'app1', 'db1']],
    ['near: {match: "~app|>"}', []],
  ] as const)
    it(`offers ${labels.length} names in ${tag}`, () => {
      const { text, offset, ...editing } = open(tag);
      expect(complete(editing, text, offset).map(({ label }) => label)).to.deep.equal(labels);
    });

  for (const [tag, definition] of [
    ['near: {match: "web:&e|>u"}', 'common.yaml:3:3 "eu"'],
    ['near: {match: [all, "!d|>b1"]}', 'inventory.yaml:4:12 "db1"'],
    ['near:\n    match: >-\n      web,\n      &e|>u', 'common.yaml:3:3 "eu"'],
  ] as const)
    it(`finds the definition from ${JSON.stringify(tag)}`, () => {
      const { system, located, offset, analyses } = open(tag);
      expect(places(definitionsAt(system, located, offset, analyses))).to.deep.equal([definition]);
    });

  it('shows the pattern and its hosts on the tag', () => {
    const { located, offset, analyses } = open('ne|>ar: {match: "all:!eu"}');
    expect(hoverAt(located, offset, analyses)?.text)
      .to.include('matches `all:!eu`')
      .and.include('app1');
  });

  it('finds each term that names a tag, but no wildcard', () => {
    const { located, offset, analyses } = open('near: {match: "w|>eb:web*:&web"}');
    const mention = mentionAt(located, offset) ?? expect.fail('no name there');
    expect(places(mentionsOf(mention, analyses).map(({ span }) => span))).to.have.members([
      'common.yaml:2:3 "web"',
      'inventory.yaml:3:25 "web"',
      'inventory.yaml:6:18 "web"',
      'inventory.yaml:6:28 "web"',
    ]);
  });

  for (const [tag, expected] of [
    ['near: {match: "web:!e|>u"}', 'inventory.yaml:4:24 "eu", inventory.yaml:6:23 "eu"'],
    ['near: {match: "all:!d|>b1"}', 'inventory.yaml:4:12 "db1", inventory.yaml:6:23 "db1"'],
    ['near: {match: "db*"}\n  far: {match: d|>b1}', 'the groups of `db1` would change'],
  ] as const)
    it(`renames the name in ${JSON.stringify(tag)}, or refuses`, () => {
      const { session, located, offset, analyses } = open(tag);
      const mention = renameableAt(located, offset) ?? expect.fail('no name there');
      const result = rename(mention, 'front', analyses, session.withOpenTexts());
      expect(
        result.ok ? places(result.value.edits.map(({ span }) => span)).join(', ') : result.error,
      ).to.include(expected);
    });
});
