/** Every command handles an input at a fixed limit of `docs/limits.md`, and refuses one just beyond it. */
import { readFileSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { runCommandLine, type CommandOutput } from './support/command-line.js';
import { importServers } from './support/import.js';
import { lines, type Files } from './support/inventory/large-inventories.js';
import { testRepository, writeFiles } from './support/repository.js';
import { temporaryFolder } from './support/temporary-folder.js';

const [server] = await importServers(1);

const run = (folder: string, line: string): Promise<CommandOutput> =>
  runCommandLine(server.systemIn(folder), line.split(' '));

const playbook =
  '- hosts: all\n  tasks:\n    - copy:\n        dest: /etc/x\n        content: "{{ x }}"\n';

const host = 'hosts:\n  - name: first\n';
const inventory = (text: string): Files => ({ 'inventory.yaml': host + text });
const nest = (open: string, close: string, depth: number, leaf: number): string =>
  `${open.repeat(depth)}${leaf}${close.repeat(depth)}`;

function chain(length: number, fileAt: (at: number, isLast: boolean) => [string, string]): Files {
  return Object.fromEntries(Array.from({ length }, (_, at) => fileAt(at, at === length - 1)));
}

const withPattern = (pattern: string, value: string): Files =>
  inventory(`variables:\n  x: {type: string, pattern: "${pattern}"}\nvars:\n  x: ${value}\n`);

const composing = (expression: string): Files =>
  inventory(`ansible:\n  strict: true\n  compose:\n    x: "${expression}"\n`);

interface Row {
  readonly name: string;
  readonly limit: number;
  /** The host `first` gets a variable `x` that has the digit `leaf` in it. */
  readonly write: (size: number, leaf: number) => Files;
  readonly refusal: string;
  /** A command to run before the others. */
  readonly preparation?: string;
}

const rows: readonly Row[] = [
  {
    name: 'a chain of includes',
    limit: 500,
    write: (size, leaf) =>
      chain(size, (at, isLast) => [
        `${at || 'inventory'}.yaml`,
        isLast ? `${host}vars: {x: ${leaf}}\n` : `include: [${at + 1}.yaml]\n`,
      ]),
    refusal: 'more than 500 files',
  },
  {
    name: 'a chain of upstreams',
    limit: 100,
    write: (size, leaf) => ({
      ...inventory(`upstreams: {u: {source: u0}}\nvars: {x: ["\${u.a}", ${leaf}]}\n`),
      ...chain(size, (at, isLast) => [
        `u${at}/inventory.yaml`,
        isLast
          ? 'hosts: []\nexports: {a: {value: 1}}\n'
          : `hosts: []\nupstreams: {u: {source: ../u${at + 1}}}\nexports: {a: {value: "\${u.a}"}}\n`,
      ]),
    }),
    refusal: 'more than 100 inventories',
    preparation: 'apply --all',
  },
  {
    name: 'nested maps',
    limit: 100,
    write: (size, leaf) => inventory(`vars:\n  x: ${nest('{a: ', '}', size - 2, leaf)}\n`),
    refusal: 'more than 100 levels',
  },
  {
    name: 'nested lists',
    limit: 100,
    write: (size, leaf) => inventory(`vars:\n  x: ${nest('[', ']', size - 2, leaf)}\n`),
    refusal: 'more than 100 levels',
  },
  {
    name: 'aliases of a thousand values',
    limit: 100,
    write: (size, leaf) =>
      inventory(
        `vars:\n  a: &a [${'0, '.repeat(998)}${leaf}]\n  x:\n${lines(size, () => '    - *a')}`,
      ),
    refusal: 'more than 100000 values',
  },
  {
    name: 'digits of a number',
    limit: 4300,
    write: (size, leaf) => inventory(`vars:\n  x: ${String(leaf).repeat(size)}\n`),
    refusal: 'more than 4300 digits',
  },
  {
    name: 'characters of a pattern',
    limit: 10_000,
    write: (size, leaf) =>
      withPattern(`^${'a'.repeat(size - 6)}[0-9]`, `${'a'.repeat(size - 6)}${leaf}`),
    refusal: 'at most 10000',
  },
  {
    name: 'repetitions of a thousand characters in a pattern',
    limit: 29,
    write: (size, leaf) =>
      withPattern(`(?:${'a'.repeat(1000)}){${size}}`, `${'a'.repeat(1000 * size)}${leaf}`),
    refusal: 'once its repetitions are expanded',
  },
  {
    name: 'characters that an expression builds',
    limit: 1_000_000,
    write: (size, leaf) => composing(`'${leaf}' * ${size}`),
    refusal: 'more than the limit of 1000000',
  },
  {
    name: 'items that an expression builds',
    limit: 100_000,
    write: (size, leaf) => composing(`[${leaf}] * ${size}`),
    refusal: 'more than the limit of 100000',
  },
];

/** These print the value of `x`. */
const printing = [
  '--list',
  '--host first',
  'show',
  'show --format yaml',
  'show --format text',
  'get first x',
  'render first /etc/x',
];

const others = [
  'explain first x',
  'validate',
  'lint',
  'hosts',
  'graph',
  'tasks first',
  'report --output report.html',
  'eject --output plain',
];

/** A repository in which the digit has changed from 6 to 7. */
function project({ write }: Row, size: number): string {
  const repository = testRepository({ ...write(size, 6), 'site.yml': playbook });
  repository.write(write(size, 7));
  return repository.root;
}

async function expectAnswer(folder: string, line: string, exitCode = 0): Promise<string> {
  const result = await run(folder, line);
  expect(result.exitCode, `${line}: ${result.stderr.slice(0, 1000)}`).to.equal(exitCode);
  return result.stdout;
}

async function expectRefusal(folder: string, line: string, refusal: string): Promise<void> {
  const { exitCode, stdout, stderr } = await run(folder, line);
  expect((stdout + stderr).replaceAll(/\s+/g, ' '), line).to.include(refusal);
  expect(exitCode, line).to.not.equal(0);
}

for (const row of rows)
  describe(`with ${row.name}, the commands`, function () {
    it(`handle ${row.limit}`, async () => {
      const folder = project(row, row.limit);
      if (row.preparation !== undefined) await expectAnswer(folder, row.preparation);
      for (const line of printing) expect(await expectAnswer(folder, line), line).to.include('7');
      for (const line of ['diff', 'diff --tasks'])
        expect(await expectAnswer(folder, line, 1), line).to.include('first');
      expect(await expectAnswer(folder, 'affected')).to.include('inventory.yaml');
      for (const line of [...others, 'format', 'format --check']) await expectAnswer(folder, line);
    });

    it('refuse one more', async () => {
      const folder = project(row, row.limit + 1);
      for (const line of [...printing, ...others, 'diff'])
        await expectRefusal(folder, line, row.refusal);
    });
  });

describe('a vault password', () => {
  function withPassword(length: number): string {
    const folder = temporaryFolder();
    const files = inventory('exports: {a: {type: string, sensitive: true}}\n');
    writeFiles(folder, { ...files, password: 'p'.repeat(length) });
    return folder;
  }
  const line = 'apply --set a=hunter2 --vault-password-file password';

  it('may have 64 KiB', async () => {
    const folder = withPassword(2 ** 16);
    await expectAnswer(folder, line);
    expect(readFileSync(join(folder, '.inventory.state.json'), 'utf8')).to.include(
      '$ANSIBLE_VAULT',
    );
  });

  it('may not have more', async () => {
    await expectRefusal(withPassword(2 ** 16 + 1), line, 'larger than 64 KiB');
  });
});

describe('a file with one byte too many is refused:', () => {
  const exporting = inventory('exports: {a: {type: string}}\n');
  const withSource = (origin: string): Files =>
    inventory(
      `  - {each: s, name: "\${s.name}"}\nhost_sources:\n  s: {type: json, ${origin}, fields: {name: string}}\n`,
    );
  const reading = ['--list', 'validate', 'lint', 'hosts'];

  for (const [path, mebibytes, files, commands] of [
    ['inventory.yaml', 256, {}, [...reading, 'format']],
    ['hosts.json', 256, withSource('file: hosts.json'), reading],
    ['.inventory.hosts/s.json', 256, withSource('command: [./list]'), reading],
    ['.inventory.state.json', 128, exporting, ['exports', 'state show', 'apply --set a=b']],
    ['values.json', 128, exporting, ['apply --set-file values.json']],
  ] as const)
    it(path, async () => {
      const folder = temporaryFolder();
      const limit = mebibytes * 2 ** 20;
      writeFiles(folder, { ...files, [path]: '' });
      // The file is sparse, and takes no space.
      truncateSync(join(folder, path), limit + 1);
      for (const line of commands) await expectRefusal(folder, line, `the limit is ${limit}`);
    });
});
