/** An inventory that would not fit into the heap is refused, with the limit and a way on. */
import { expect } from 'chai';
import { countValues } from '../src/base/yaml-tokens/count-values.js';
import { ranges, runWithHeap, shapes } from './support/large-inventories.js';
import { temporaryFolder } from './support/temporary-folder.js';
import { writeFiles } from './support/';

/** With 64 MiB, the limit is 437,500 values, and for the analysis 218,750 values and 10,000 hosts. */
const heap = 64;

const cases = [
  ['--list', { 'inventory.yaml': shapes['a long list'](460_000) }, 'the file has more than'],
  ['--list', { 'inventory.yaml': shapes.variables(460_000) }, 'with this file, the inventory has'],
  ['validate', { 'inventory.yaml': ranges(230_000) }, 'values, which is the limit'],
  ['hosts', { 'inventory.yaml': ranges(20_000) }, 'hosts, which is the limit'],
  [
    '--list',
    {
      'inventory.yaml': `include: [more.yaml]\n${shapes.variables(300_000)}`,
      'more.yaml': shapes['a long list'](200_000),
    },
    'with this file, the inventory has',
  ],
] as const;

describe('beyond what the heap holds,', () => {
  for (const [line, files, message] of cases)
    it(`\`${line}\` of ${Object.keys(files).join(' and ')} says "${message}"`, () => {
      const folder = temporaryFolder();
      writeFiles(folder, files);
      const { status, stderr } = runWithHeap(heap, folder, line);
      expect(status).to.equal(1);
      expect(stderr).to.include(message).and.include('--max-old-space-size=');
    });

  it('a larger heap has larger limits', () => {
    const folder = temporaryFolder();
    writeFiles(folder, { 'inventory.yaml': ranges(20_000) });
    expect(runWithHeap(4 * heap, folder, 'hosts')).to.include({ status: 0 });
  });
});

describe('countValues', () => {
  for (const [text, count] of [
    ['[1, [2], {a: b}] # c, d', 7],
    ['{"a":1,"b":[]}', 5],
    ['- a: 1\n  b: 2\n- - x', 7],
    ['a:\nb:\nc: "1, 2"', 6],
    ['a: |\n  - b: [1, 2]', 2],
  ] as const)
    it(`finds ${count} in ${JSON.stringify(text)}`, () => {
      expect(countValues(text, Infinity)).to.equal(count);
    });
});
