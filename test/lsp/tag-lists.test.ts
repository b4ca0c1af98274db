/** The lists of tags in the editor. */
import { expect } from 'chai';
import { rename, renameableAt } from '../../src/lsp/actions/rename.js';
import { complete } from '../../src/lsp/complete/complete.js';
import { hoverAt } from '../../src/lsp/navigate/hover.js';
import { definitionsAt } from '../../src/lsp/navigate/navigate.js';
import { edit, places } from '../support/editor/editing.js';

const common = 'tags:\n  queue: {order: 10, description: The brokers}\n';

function open(tag: string, lastHost = '{name: db1}') {
  const hosts = `hosts:\n  - {name: "mq[1:3]"}\n  - {name: web1}\n  - {name: web2}\n  - ${lastHost}\n`;
  const editing = edit({
    'inventory.yaml': `include: [common.yaml]\ntags:\n  ${tag}\n${hosts}`,
    'common.yaml': common,
  });
  return { ...editing, located: editing.located(), analyses: editing.session.analyses() };
}

describe('the editor, for a tag that lists its hosts,', () => {
  for (const [tag, labels] of [
    ['queue: {hosts: [|>]}', ['mq1', 'mq2', 'mq3', 'web1', 'web2', 'db1']],
    ['queue: {hosts: ["mq[1:2]", web2, |>]}', ['mq3', 'web1', 'db1']],
    ['queue:\n    hosts:\n      - mq1\n      - |>', ['mq2', 'mq3', 'web1', 'web2', 'db1']],
  ] as const)
    it(`completes ${JSON.stringify(tag)}`, () => {
      const editing = open(tag);
      const offers = complete(editing, editing.text, editing.offset);
      expect(offers.map(({ label }) => label)).to.deep.equal(labels);
    });

  it('offers a tag that two files name once, with its definition', () => {
    const editing = open('queue: {hosts: [mq1]}', '{name: db1, tags: [|>]}');
    const offers = complete(editing, editing.text, editing.offset);
    expect(offers).to.have.length(1);
    expect(offers[0]).to.include({
      label: 'queue',
      detail: 'order 10',
      documentation: 'The brokers',
    });
  });

  const range = 'inventory.yaml:5:13 "mq[1:3]"';
  for (const [tag, hover, definitions] of [
    ['queue: {hosts: [m|>q2]}', '`mq2`\n\ntags, by order: `queue` (10)', [range]],
    ['queue: {hosts: ["m|>q[2:3]"]}', '`queue` (10)', [range]],
    [
      'queue: {hosts: ["w|>eb[1:2]"]}',
      '`queue` (10)',
      ['inventory.yaml:6:12 "web1"', 'inventory.yaml:7:12 "web2"'],
    ],
    ['qu|>eue: {hosts: [mq2]}', 'order 10\n\nThe brokers', ['common.yaml:2:3 "queue"']],
  ] as const)
    it(`describes and finds the name in ${tag}`, () => {
      const { system, located, offset, analyses } = open(tag);
      expect(hoverAt(located, offset, analyses)?.text).to.include(hover);
      expect(places(definitionsAt(system, located, offset, analyses))).to.deep.equal(definitions);
    });

  for (const [tag, expected] of [
    ['queue: {hosts: [w|>eb1]}', 'inventory.yaml:3:19 "web1", inventory.yaml:6:12 "web1"'],
    ['qu|>eue: {hosts: [web1]}', 'common.yaml:2:3 "queue", inventory.yaml:3:3 "queue"'],
    ['queue: {hosts: [w|>eb1, "web[1:2]"]}', 'the range `web[1:2]` at inventory.yaml:3:26 cannot'],
  ] as const)
    it(`renames the name in ${tag}, or refuses`, () => {
      const { session, located, offset, analyses } = open(tag);
      const mention = renameableAt(located, offset) ?? expect.fail('no name there');
      const result = rename(mention, 'front', analyses, session.withOpenTexts());
      expect(
        result.ok ? places(result.value.edits.map(({ span }) => span)).join(', ') : result.error,
      ).to.include(expected);
    });
});
