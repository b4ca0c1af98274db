/** What the transcripts cannot show of a review's layout: long reviews, and a terminal. */
import { expect } from 'chai';
import { detail, row, section, value, aside } from '../../../src/diff/output/page.js';
import { renderMarkdown } from '../../../src/diff/output/render-markdown.js';
import { renderText } from '../../../src/diff/output/render-text.js';
import { diffFolders } from '../../support/diff/diff-edits.js';

const numbers = Array.from({ length: 100 }, (_, index) => index);
const playbook = (word: string, count = 100) => ({
  'inventory.yaml': 'hosts: [{name: web1}]',
  'site.yml': JSON.stringify([
    {
      hosts: 'all',
      tasks: numbers.slice(0, count).map((n) => ({ name: `Step ${n}.`, command: `${word} ${n}` })),
    },
  ]),
});

describe('a long review', () => {
  it('folds no edit', async () => {
    const { stdout } = await diffFolders(playbook('old'), playbook('new'), ['--tasks']);
    expect(stdout.match(/old \d+ → new \d+/g)).to.have.length(100);
  });

  it('folds additions after 30 lines, and still names them', async () => {
    const review = (...flags: string[]) =>
      diffFolders(playbook('run', 0), playbook('run'), ['--tasks', ...flags]);
    const { stdout } = await review();
    expect(stdout.match(/run \d+/g)).to.have.length(30);
    expect(stdout.match(/Step \d+\./g)).to.have.length(100);
    expect((await review('-v')).stdout.match(/run \d+/g)).to.have.length(100);
  });

  it('keeps its failures and what is not known within the limit of a comment', () => {
    const sections = ['Fails', ...numbers.map((n) => `On web${n}`), 'Not known'].flatMap((title) =>
      section(title, [numbers.map((n) => row('~', [`line ${n} of ${title}`]))]),
    );
    const comment = renderMarkdown(
      { verdict: () => 'Fails.', sections, closing: () => '' },
      { limit: 5000 },
    );
    expect(comment.length).to.be.at.most(5000);
    expect(comment).to.contain('line 0 of Fails').and.contain('line 0 of Not known');
    expect(comment).to.contain('more lines, too many for a comment');
  });
});

describe('a review in a terminal', () => {
  const line = '  listen   one two three four five six seven  ';
  const entry = [
    row('~', [
      'variable greeting',
      value('"good   morning to all" → "good night"'),
      aside('all.yml:1'),
    ]),
    detail('+', [value(line)]),
    detail(' ', ['these words are ours, and so they wrap']),
  ];
  const page = {
    verdict: () => 'It changes.',
    sections: section('On web1', [entry]),
    closing: () => '',
  };

  it('wraps prose, but no value', () => {
    expect(
      renderText(page, { paint: (_style, text) => text, width: 30 })
        .split('\n')
        .slice(3, -1),
    ).to.deep.equal([
      '~ variable greeting',
      '      "good   morning to all" → "good night"',
      '      all.yml:1',
      `    + ${line}`,
      '    these words are ours, and',
      '      so they wrap',
    ]);
  });

  it('makes values bright, and places dim', () => {
    const text = renderText(page, { paint: (style, words) => `<${style}|${words}>` });
    expect(text).to.contain('variable greeting  <title|"good').and.contain('< |all.yml:1>');
  });
});
