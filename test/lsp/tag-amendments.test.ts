/** The amendments of tags in the editor. */
import { expect } from 'chai';
import { fixesFor } from '../../src/lsp/actions/fixes.js';
import { rename, renameableAt } from '../../src/lsp/actions/rename.js';
import { complete } from '../../src/lsp/complete/complete.js';
import { hoverAt } from '../../src/lsp/navigate/hover.js';
import { definitionsAt, mentionsOf } from '../../src/lsp/navigate/navigate.js';
import { edit, places } from '../support/editor/editing.js';

const common = `tags:
  web: {order: 10, description: The front ends, vars: {workers: 4}}
  db: {order: 20, vars: {workers: 1}}
`;

function open(tag: string) {
  const editing = edit({
    'inventory.yaml': `include: [common.yaml]\ntags:\n  ${tag}\nhosts:\n  - {name: web1, tags: [web]}\n`,
    'common.yaml': common,
  });
  return { ...editing, located: editing.located(), analyses: editing.session.analyses() };
}

function offersIn(tag: string) {
  const editing = open(tag);
  return complete(editing, editing.text, editing.offset);
}

describe('the editor, for an amendment of a tag,', () => {
  it('offers to amend the tags of other files', () => {
    const offers = offersIn('db: {amends: true}\n  |>').filter(({ detail }) =>
      detail?.startsWith('order'),
    );
    expect(offers.map(({ insert }) => insert)).to.deep.equal(['web: {amends: true}']);
  });

  it('offers only the fields that it can have', () => {
    const labels = offersIn('web:\n    amends: true\n    |>').map(({ label }) => label);
    expect(labels).to.have.members(
      'defaults description hosts includes match order priority transport vars'.split(' '),
    );
  });

  it('describes the tag, and finds its definition', () => {
    const { system, located, offset, analyses } = open('w|>eb: {amends: true}');
    expect(hoverAt(located, offset, analyses)?.text).to.include(
      'order 10\n\nThe front ends\n\namended at `inventory.yaml:3:3`',
    );
    expect(places(definitionsAt(system, located, offset, analyses))).to.deep.equal([
      'common.yaml:2:3 "web"',
    ]);
  });

  it('lists it among the references, and renames it with the tag', () => {
    const { session, located, offset, analyses } = open('w|>eb: {amends: true}');
    const references = ['inventory.yaml:3:3 "web"', 'inventory.yaml:5:25 "web"'];
    const mention = renameableAt(located, offset) ?? expect.fail('no name there');
    const uses = mentionsOf(mention, analyses).filter(({ isDefinition }) => !isDefinition);
    expect(places(uses.map(({ span }) => span))).to.have.members(references);
    const result = rename(mention, 'front', analyses, session.withOpenTexts());
    const edits = result.ok ? result.value.edits : expect.fail(result.error);
    expect(places(edits.map(({ span }) => span))).to.have.members([
      'common.yaml:2:3 "web"',
      ...references,
    ]);
  });

  it('raises the order of the definition to end a conflict', () => {
    const { located, analyses } = open(
      'web: {amends: true, vars: {zone: a}}|>\n  eu: {order: 10, hosts: [web1], vars: {zone: b}}',
    );
    const { analysis } = located;
    const fixes = analysis.resolution.diagnostics.flatMap((diagnostic) =>
      fixesFor(diagnostic, analysis, analyses),
    );
    const edits = fixes.find(({ title }) => title.includes('`web`'))?.edits ?? [];
    expect(places(edits.map(({ span }) => span))).to.deep.equal(['common.yaml:2:16 "10"']);
  });

  it('ranks its value between those of its tag and of the next order', () => {
    const { system, located, offset, analyses } = open(
      'web: {amends: true, vars: {workers: 8, text: "{{ wor|>kers }}"}}',
    );
    const spans = definitionsAt(system, located, offset, analyses);
    expect(spans.flatMap((span) => places([span]))).to.deep.equal([
      'common.yaml:3:26 "workers"',
      'inventory.yaml:3:30 "workers"',
      'common.yaml:2:56 "workers"',
    ]);
  });
});
