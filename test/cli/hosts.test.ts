/** `hosts`: its selection, output formats and messages. */
import { expect } from 'chai';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { alignColumns } from '../../src/base/text/columns.js';
import { shellWords } from '../../src/base/text/shell-words.js';
import { runCommandLine } from '../support/command-line.js';
import { expectGolden, fixtureFolder, systemIn } from '../support/golden.js';
import { memorySystem } from '../support/memory-system.js';

describe('fixtures: hosts', () => {
  for (const name of readdirSync(fixtureFolder('hosts'))) {
    it(name, async () => {
      const folder = fixtureFolder('hosts', name);
      const runs = JSON.parse(readFileSync(join(folder, 'runs.json'), 'utf8')) as string[][];
      const transcript: string[] = [];
      for (const args of runs) {
        const { exitCode, stdout, stderr } = await runCommandLine(systemIn(folder), [
          'hosts',
          ...args,
        ]);
        transcript.push(
          `$ hosts ${args.map((arg) => (/^[\w,.*/@-]+$/.test(arg) ? arg : JSON.stringify(arg))).join(' ')}\n${stdout}${stderr}${exitCode === 0 ? '' : `exit code ${exitCode}\n`}`,
        );
      }
      expectGolden(join(folder, 'expected.txt'), transcript.join('\n'), folder);
    });
  }
});

const inventory =
  'tags: {web: {vars: {cpus: 4}}}\nhosts: [{name: "web[1:2]", tags: [web]}, {name: db1}]\n';

const refused: readonly (readonly [args: readonly string[], stderr: RegExp])[] = [
  [['--columns', 'host', '--format', 'names'], /--columns requires --format table/],
  [
    ['--format', 'table', '--columns', 'hots'],
    /unknown column `hots`: expected host, address, .* or vars\.PATH; did you mean `host`\?/,
  ],
  [['--format', 'table', '--columns', 'vars.'], /unknown column `vars\.`/],
  [['--port', '9100', '--format', 'table'], /--port requires --format prometheus/],
  [['--format', 'prometheus', '--port', '0'], /--port expects a number from 1 to 65535, got "0"/],
  [['--vars', '--format', 'csv'], /--vars requires --format json/],
  [['--where', ' '], /--where requires an expression, got an empty string/],
  [['--limit', 'a', '--limit', 'b'], /--limit can only be used once/],
  [['.'], /expected a host pattern, got the file or folder \.; use -i \. /],
  [
    ['./inventory.yaml'],
    /expected a host pattern, got the file or folder \.\/inventory\.yaml; use -i \.\/inventory\.yaml /,
  ],
];

describe('hosts', () => {
  for (const [args, message] of refused) {
    it(`rejects ${args.join(' ')}`, async () => {
      const { exitCode, stdout, stderr } = await runCommandLine(
        memorySystem({ '/inventory.yaml': inventory }),
        ['hosts', ...args],
      );
      expect({ exitCode, stdout }).to.deep.equal({ exitCode: 2, stdout: '' });
      expect(stderr).to.match(message);
    });
  }

  it('writes to a new file, and replaces one only with --force', async () => {
    const system = memorySystem({
      '/inventory.yaml': inventory,
      '/targets.json': 'old',
      '/link': { linkTo: '/targets.json' },
    });
    const run = async (...args: string[]): Promise<unknown> => {
      const { exitCode, stdout } = await runCommandLine(system, ['hosts', 'web1', ...args]);
      return { exitCode, stdout };
    };
    expect(await run('-o', 'new.txt')).to.deep.equal({ exitCode: 0, stdout: '' });
    expect(system.files.get('/new.txt')).to.equal('web1\n');
    expect(await run('-o', 'targets.json')).to.deep.equal({ exitCode: 1, stdout: '' });
    expect(system.files.get('/targets.json')).to.equal('old');
    expect((await runCommandLine(system, ['hosts', '-o', '/', '--force'])).stderr).to.contain(
      'cannot be written: it is a folder (choose a file in it)',
    );
    expect(await run('-o', 'link', '--force')).to.deep.equal({ exitCode: 0, stdout: '' });
    expect(system.files.get('/targets.json')).to.equal('web1\n');
    expect([...system.files.keys()].filter((path) => path.endsWith('.new'))).to.deep.equal([]);
    expect(await run('-o', '-')).to.deep.equal({ exitCode: 0, stdout: 'web1\n' });
  });

  for (const [format, row] of [
    ['table', '{{.Name}}  {"b": ["{{.ID}}"]}'],
    ['csv', '{{.Name}},"{""b"": [""{{.ID}}""]}"'],
  ] as const)
    it(`prints the text of an unsafe value in a cell of the format ${format}`, async () => {
      const text =
        'hosts: [{name: web1, vars: {a: !unsafe "{{.Name}}", m: {b: [!unsafe "{{.ID}}"]}}}]\n';
      const args = ['hosts', '--format', format, '--columns', 'vars.a,vars.m'];
      const { stdout } = await runCommandLine(memorySystem({ '/inventory.yaml': text }), args);
      expect(stdout.split('\n')[1]).to.equal(row);
    });

  it('accepts an inventory without hosts if there are no filters', async () => {
    const { exitCode, stdout, stderr } = await runCommandLine(
      memorySystem({ '/inventory.yaml': 'hosts: []\n' }),
      ['hosts'],
    );
    expect({ exitCode, stdout, stderr }).to.deep.equal({ exitCode: 0, stdout: '', stderr: '' });
  });

  it('reports errors of all hosts with a pattern, otherwise only those of the selected hosts', async () => {
    const system = memorySystem({
      '/inventory.yaml':
        'tags: {a: {vars: {x: 1}}, b: {vars: {x: 2}}}\nhosts: [{name: good, tags: [a]}, {name: bad, tags: [a, b]}]\n',
    });
    expect((await runCommandLine(system, ['hosts', '--host', 'good'])).stdout).to.equal('good\n');
    const { exitCode, stderr } = await runCommandLine(system, ['hosts', 'good']);
    expect(exitCode).to.equal(1);
    expect(stderr).to.include('[resolve/equal-order-conflict]');
  });
});

describe('columns', () => {
  it('are truncated to the width of a terminal, the widest first', () => {
    const rows = [
      ['HOST', 'TAGS', 'X'],
      ['web1', 'base,web,site-a,production', 'größe'],
      ['日本', 'x', ''],
    ];
    expect(alignColumns(rows, undefined)).to.deep.equal([
      'HOST  TAGS                        X',
      'web1  base,web,site-a,production  größe',
      '日本  x',
    ]);
    expect(alignColumns(rows, 28)).to.deep.equal([
      'HOST  TAGS             X',
      'web1  base,web,site-…  größe',
      '日本  x',
    ]);
    expect(alignColumns([['a-long-name.example.org', 'x-and-y-and-z']], 33)).to.deep.equal([
      'a-long-name.example.org  x-and-y…',
    ]);
    expect(alignColumns([['a\x1b[31mb']], undefined)).to.deep.equal(['a\\x1b[31mb']);
  });
});

describe('shell words', () => {
  for (const [text, words] of [
    ['-J a -o "B c" ', ['-J', 'a', '-o', 'B c']],
    [String.raw`-o 'A="b c"' x\ y "q\"r" ''`, ['-o', 'A="b c"', 'x y', 'q"r', '']],
    [String.raw`pa$"word" $'a\n'`, ['pa$word', String.raw`$a\n`]],
    ["-o 'open", undefined],
    ['trailing\\', undefined],
  ] as const) {
    it(`are split: ${text}`, () => {
      expect(shellWords(text)).to.deep.equal(words);
    });
  }
});
