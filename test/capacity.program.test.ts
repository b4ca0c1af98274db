/** An inventory that would not fit into the heap is refused, with the limit and a way on. */
import { expect } from 'chai';
import { countValues } from '../src/base/yaml-tokens/count-values.js';
import {
  lines,
  ranges,
  runWithHeap,
  shapes,
  withValues,
  type Files,
} from './support/inventory/large-inventories.js';
import { writeFiles } from './support/repository.js';
import { temporaryFolder } from './support/temporary-folder.js';

/** With 64 MiB, the limit is 437,500 values, and for the analysis 218,750 values and 10,000 hosts. */
const heap = 64;

const beyond = (name: keyof typeof shapes) => (): Files => withValues(shapes[name], 450_000);
const inventory = (text: string): Files => ({ 'inventory.yaml': text });
const withFile = 'with this file, the inventory has more than 437500 values';

const cases: readonly (readonly [string, string, () => Files, string])[] = [
  [
    '--list',
    'a long list',
    () => inventory(`vars: {list: [${'1, '.repeat(450_000)}]}`),
    'the file has more than 437500 values',
  ],
  ['--list', 'many variables', beyond('variables'), withFile],
  ['--list', 'many aliases in one variable', beyond('aliases'), withFile],
  ['--list', 'a long table', beyond('a table'), withFile],
  ['--list', 'many JSON records', beyond('JSON records'), withFile],
  ['validate', 'large ranges', () => inventory(ranges(230_000)), 'more than 437500 values'],
  ['hosts', 'large ranges', () => inventory(ranges(20_000)), 'hosts, which is the limit'],
  [
    '--list',
    'two files',
    () => ({
      'inventory.yaml': `include: [more.yaml]\nvars:\n${lines(14_000, (at) => `  v${at}: 1`)}`,
      'more.yaml': `vars:\n  list:\n${lines(150_000, () => '  - 1')}`,
    }),
    withFile,
  ],
  [
    'show --format yaml',
    'one large host',
    () => withValues(shapes['a list of words'], 200_000),
    'with the values of `first` as YAML',
  ],
  [
    'eject --output plain',
    'hosts that inherit much',
    () => inventory(`vars:\n${lines(50, (at) => `  v${at}: 1`)}hosts: [{name: "h[1:2000]"}]\n`),
    'with the final values of all hosts',
  ],
  ['eject --output plain', 'many tags', () => shapes.tags.write(900), 'with a group for each tag'],
];

function run(files: Files, line: string, mebibytes = heap) {
  const folder = temporaryFolder();
  writeFiles(folder, files);
  return runWithHeap(mebibytes, folder, line);
}

describe('beyond what the heap holds,', () => {
  for (const [line, name, files, message] of cases)
    it(`\`${line}\` refuses ${name}`, () => {
      const { status, output } = run(files(), line);
      expect(status).to.equal(1);
      expect(output).to.include(message).and.include('--max-old-space-size=128');
      if (line === '--list') expect(output).to.include('[syntax/too-large]');
    });

  for (const name of ['hosts with variables', 'bare hosts', 'a map of maps'] as const)
    it(`a file with ${name} is refused before the parser finds its error`, () => {
      const text = withValues(shapes[name], 442_000)['inventory.yaml'] ?? '';
      expect(run(inventory(`${text}a: b: c\n`), '--list').output).to.include(withFile);
    });

  it('a larger heap has larger limits', () => {
    expect(run(inventory(ranges(20_000)), 'hosts', 4 * heap).status).to.equal(0);
  });
});

describe('what hosts share counts once', () => {
  const map = `{${lines(50, (at) => `v${at}: 1,`).replaceAll('\n', ' ')}}`;

  it('if an alias repeats it', () => {
    const hosts = lines(5000, (at) => `  - {name: h${at}, vars: *shared}`);
    const text = `hosts:\n  - {name: first, vars: &shared ${map}}\n${hosts}`;
    expect(run(inventory(text), 'validate').status).to.equal(0);
  });

  it('in `show`', () => {
    const { status, output } = run(
      inventory(`vars: ${map}\nhosts: [{name: "h[1:12000]"}]`),
      'show',
    );
    expect(status).to.equal(0);
    expect(JSON.parse(output)).to.have.property('hosts').with.lengthOf(12_000);
  });
});

describe('a long list', () => {
  it('has the layout of a short one', () => {
    const list = Array.from({ length: 2001 }, (_, at) => [at]);
    const text = `hosts: [{name: h, vars: {list: ${JSON.stringify(list)}}}]`;
    const { output } = run(inventory(text), 'show');
    expect(JSON.parse(output)).to.have.deep.nested.property('hosts[0].vars.list', list);
    expect(output).to.equal(`${JSON.stringify(JSON.parse(output), undefined, 2)}\n`);
  });
});

describe('countValues', () => {
  for (const [text, count] of [
    ['[1, [2], {a: b}] # c, d', 7],
    ['{"a":1,"b":[]}', 5],
    ['{a, b,}', 5],
    ['[a: 1, b]', 5],
    ['? a\n? b', 4],
    ['- a: 1\n  b: 2\n- - x', 7],
    ['a:\nb:\nc: "1, 2"', 6],
    ['a: |\n  - b: [1, 2]', 2],
    ['a'.repeat(48), 2],
    [`€${'a'.repeat(47)}`, 3],
  ] as const)
    it(`finds ${count} in ${JSON.stringify(text)}`, () => {
      expect(countValues(text, Infinity).values).to.equal(count);
    });

  it('finds the entries of each section', () => {
    const text =
      'hosts:\n- name: a\n  tags:\n  - b\n- {name: c}\n"vars":\n  a: |\n    b: 1\n  c:\n    d: 1\ntags: {a: 1}\n';
    const { sections } = countValues(text, Infinity);
    expect(sections.map(({ key, entries }) => [key, entries])).to.deep.equal([
      ['hosts', 2],
      ['vars', 2],
      ['tags', 0],
    ]);
  });
});
