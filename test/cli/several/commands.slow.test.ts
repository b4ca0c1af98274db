/** The commands that work on several inventories at once. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import fc from 'fast-check';
import { maxMarkdownLength } from '../../../src/diff/output/render-markdown.js';
import { overlay, type System } from '../../../src/base/platform/system.js';
import { runCommandLine } from '../../support/command-line.js';
import { memorySystem } from '../../support/memory-system.js';
import { testRepository } from '../../support/repository.js';
import { isSarif } from '../../support/ci/sarif.js';

const run = (system: System, line: string) => runCommandLine(system, line.split(' '));
const inventory = (host: string, tag = 'base'): string =>
  `include: [../common.yaml]\nhosts: [{name: ${host}, tags: [${tag}]}]\n`;
const files = {
  '/common.yaml': 'tags: {base: {vars: {up: yes}}}\n',
  '/a/inventory.yaml': inventory('a1'),
  '/b/inventory.yaml': inventory('b1', 'bsae'),
};

/** Generates `count` files from their index. */
function numbered(
  count: number,
  fileOf: (number: number) => [string, string],
): Record<string, string> {
  return Object.fromEntries(Array.from({ length: count }, (_, number) => fileOf(number)));
}

describe('validate with several inventories', () => {
  const system = memorySystem(files);

  for (const line of [
    'validate -r',
    'validate a b',
    'validate -i a -i b',
    'validate --recursive a .',
  ])
    it(`prints a line for each, a total, and shared messages once: ${line}`, async () => {
      const { exitCode, stdout, stderr } = await run(system, line);
      expect(exitCode).to.equal(1);
      expect(stdout.split('\n')).to.deep.equal([
        'a/inventory.yaml: 1 host, 1 tag, 0 services: valid (0 errors, 1 warning)',
        'b/inventory.yaml: 1 host, 1 tag, 0 services: NOT valid (1 error, 1 warning)',
        '2 inventories: 1 passed, 1 failed (1 error, 1 warning)',
        '',
      ]);
      expect(stderr.match(/^\S+ \w+/gm)).to.deep.equal([
        'b/inventory.yaml:2:27: error',
        'common.yaml:1:26: warning',
      ]);
    });

  it('continues after a missing inventory, and fails if there is none', async () => {
    const { exitCode, stdout } = await run(system, 'validate missing a');
    expect(exitCode).to.equal(1);
    expect(stdout).to.include('2 inventories: 1 passed, 1 not found');
    expect((await run(memorySystem({ '/a.txt': '' }), 'validate -r')).exitCode).to.equal(1);
  });

  it('suggests --recursive for a folder of inventories', async () => {
    expect((await run(system, 'validate .')).stderr).to.include('or use `--recursive` for all');
    expect((await run(system, 'show .')).stderr).to.not.include('--recursive');
  });

  it('prints one document as JSON or SARIF', async () => {
    expect(JSON.parse((await run(system, 'validate -r --json')).stdout)).to.deep.include({
      errors: 1,
      warnings: 1,
      inventories: [
        { file: 'a/inventory.yaml', errors: 0, warnings: 1 },
        { file: 'b/inventory.yaml', errors: 1, warnings: 1 },
      ],
    });
    const sarif: unknown = JSON.parse((await run(system, 'validate -r --format sarif')).stdout);
    expect(isSarif(sarif)).to.equal(true);
    expect(sarif).to.have.nested.property('runs[0].results').with.length(2);
  });

  it('logs what GitHub cannot annotate, and prevents names from injecting workflow commands', async () => {
    const broken = memorySystem(
      numbered(12, (number) => [`/::add-mask::${number}/inventory.yaml`, 'hosts: 1\n']),
    );
    const { stdout } = await run(broken, 'validate -r --format github');
    expect(stdout.match(/^::[\w-]+/gm)).to.deep.equal(Array(10).fill('::error'));
    expect(stdout.match(/yaml:1:8: error/g)).to.have.length(2);
  });

  it('finds exactly what separate runs find', async () => {
    const parts = [
      'tags: {base: {vars: {up: yes, my-port: 1}}}',
      'tags: {web: {includes: [base], vars: {up: 2, my_port: 2}, services: {s: {}}}}',
      'tags: {web: {order: 5, vars: {list: !append [1], upp: 1}}, db: {oder: 1}}',
      'vars: {list: [0], id: "${net.id}"}',
      'upstreams: {net: {source: net}}',
      'variables: {up: int, id: int}',
      'services: {s: {order: 1, file: service.yaml}}',
      'services: {t: {order: 1, binaries: {p: {type: deb, package: "${net.id}"}}}}',
      'host_defaults: {tags: [db]}\nhosts: [{name: shared}]',
    ];
    const diagnosticsOf = async (fleet: System, operands: string): Promise<string[]> =>
      (
        JSON.parse((await run(fleet, `validate --json ${operands}`)).stdout) as {
          diagnostics: Record<string, string>[];
        }
      ).diagnostics.map(({ file, line, column, message }) => [file, line, column, message].join());
    const includes = fc.shuffledSubarray(parts.map((_, number) => `../${number}.yaml`));
    await fc.assert(
      fc.asyncProperty(fc.tuple(includes, includes), async (lists) => {
        const fleet = memorySystem({
          ...numbered(parts.length, (number) => [`/${number}.yaml`, `${parts[number] ?? ''}\n`]),
          ...numbered(2, (number) => [
            `/i${number}/inventory.yaml`,
            `include: [${lists[number]?.join() ?? ''}]\nhosts: [{name: h, tags: [web]}]\n`,
          ]),
          '/service.yaml': 'configs: {c: {path: "/etc/${net.id}", template: {inline: a}}}\n',
          '/net/inventory.yaml': 'hosts: []\nexports: {id: {value: abc}}\n',
        });
        const separate = new Set([
          ...(await diagnosticsOf(fleet, 'i0')),
          ...(await diagnosticsOf(fleet, 'i1')),
        ]);
        expect(await diagnosticsOf(fleet, 'i0 i1')).to.have.members([...separate]);
      }),
      { numRuns: 40 },
    );
  });
});

describe('shared files', () => {
  for (const line of ['validate -r', 'lint -r', 'doctor -r', 'report --index out'])
    it(`are read once by ${line}`, async () => {
      const system = memorySystem(files);
      const paths: string[] = [];
      const readFile: System['readFile'] = (path) => {
        paths.push(path);
        return system.readFile(path);
      };
      const { exitCode, stdout } = await run(overlay(system, { readFile }), line);
      expect(exitCode).to.equal(1);
      expect(stdout).to.match(/^a\/inventory.yaml: [^]*^b\/inventory.yaml: [^]*^2 inventories: /m);
      expect(paths.filter((path) => path.endsWith('.yaml'))).to.have.members(Object.keys(files));
    });
});

describe('validate --together', () => {
  const rows: [template: string, warning: RegExp][] = [
    [
      'hosts: [{name: "db[1:9]", vars: {rack: N}}]',
      /^[^\n]*host `db1` is defined differently in `a.yaml` and `b.yaml`; the differences are in `rack`[^\n]*\[ansible\/name-clash\]\n$/,
    ],
    [
      'hosts: [{name: db, tags: [tN]}]\ntags: {tN: {}}',
      /host `db` is defined differently .*; the differences are in its tags/,
    ],
    [
      'hosts: []\ntags: {my-tag: {vars: {rack: N}}}',
      /group `my_tag` is defined differently .*; the differences are in `rack`/,
    ],
    [
      'hosts: []\nservices: {s: {order: 1, binaries: {p: {type: deb, package: pgN}}}}',
      /`service_s` is defined differently .*; the differences are in its components/,
    ],
    ['hosts: [{name: db, vars: {rack: 1, onlyN: 1}}]', /^$/],
    ['hosts: [{name: dbN, vars: {rack: N}}]', /^$/],
  ];
  for (const [template, warning] of rows)
    it(`compares ${JSON.stringify(template)}`, async () => {
      const system = memorySystem({
        '/a.yaml': template.replaceAll('N', '1'),
        '/b.yaml': template.replaceAll('N', '2'),
      });
      const { exitCode, stderr } = await run(system, 'validate -r --together');
      expect(exitCode).to.equal(0);
      expect(stderr).to.match(warning);
      expect((await run(system, 'validate -r')).stderr).to.equal('');
    });
});

describe('lint --fix with several inventories', () => {
  it('removes from a shared file once, and keeps what another inventory uses', async () => {
    const { system, root } = testRepository({
      'a/tags.yaml': 'tags:\n  alpha: {order: 1}\n  beta: {order: 2}\n  unused: {order: 3}\n',
      'a/inventory.yaml': 'include: [tags.yaml]\nhosts: [{name: a1, tags: [alpha]}]\n',
      'b/inventory.yaml': 'include: [../a/tags.yaml]\nhosts: [{name: b1, tags: [beta]}]\n',
    });
    expect(
      (await run(system(), 'lint -r --consumers . --fix --dry-run')).stdout.match(
        /tags.yaml.*would remove/g,
      ),
    ).to.have.length(1);
    expect(JSON.parse((await run(system(), 'lint -r --fix --json')).stdout)).to.include({
      fixed: 1,
      errors: 0,
    });
    expect(readFileSync(join(root, 'a/tags.yaml'), 'utf8')).to.equal(
      'tags:\n  alpha: {order: 1}\n  beta: {order: 2}\n',
    );
  });
});

describe('format with several inventories', () => {
  it('reports and rewrites a shared file once', async () => {
    const system = memorySystem({ ...files, '/common.yaml': 'tags:    {base: {}}\n' });
    const { exitCode, stderr } = await run(system, 'format -r --check');
    expect(exitCode).to.equal(1);
    expect(stderr).to.match(/^common\.yaml:1:.*\n$/);
    expect(JSON.parse((await run(system, 'format a b --json')).stdout)).to.deep.include({
      formatted: ['common.yaml'],
    });
    expect((await run(system, 'format -r --check')).exitCode).to.equal(0);
  });
});

describe('diff with several inventories', () => {
  let system: System;
  before(() => {
    const repository = testRepository({
      'common.yaml': 'tags: {base: {vars: {port: 1}}}\n',
      'a/inventory.yaml': inventory('a1'),
      'alone/inventory.yaml': 'hosts: []\n',
      'b/inventory.yaml': inventory('b1', ''),
      'old/inventory.yaml': 'hosts: [{name: o1}]\n',
    });
    repository.commit({
      'common.yaml': 'tags: {base: {vars: {port: 2}}}\n',
      old: undefined,
      'new/inventory.yaml': 'hosts: [{name: n1}]\n',
    });
    repository.write({ 'b/inventory.yaml': inventory('b1', 'unknown') });
    system = repository.system();
  });

  it('follows the changed target of an inventory that is a link', async () => {
    const repository = testRepository({
      'hosts.txt': 'hosts: []\n',
      'inventory.yaml': { linkTo: 'hosts.txt' },
    });
    repository.write({ 'hosts.txt': 'hosts: [{name: a}]\n' });
    const { stdout } = await run(repository.system(), 'diff -r --git HEAD');
    expect(stdout).to.include('+ a  no tags');
  });

  it('reports which inventories differ between two revisions', async () => {
    const { exitCode, stdout } = await run(system, 'diff -r HEAD~1..HEAD');
    expect(exitCode).to.equal(1);
    expect(stdout).to.include('~ variable port  1 → 2');
    expect(stdout).to.include(`
5 inventories
~ a/inventory.yaml: 1 variable changes on 1 of 1 host (a1).
  b/inventory.yaml: no differences
~ new/inventory.yaml: added with 1 host
~ old/inventory.yaml: removed with 1 host
  alone/inventory.yaml: not affected
`);
  });

  const rows: [operands: string, exitCode: number, statuses: string][] = [
    ['HEAD~1 a b', 2, 'changed errors'],
    ['-i a -i b HEAD~1 HEAD', 1, 'changed equal'],
    ['HEAD~1..HEAD a', 1, 'changed'],
    ['--git a alone', 0, 'unaffected unaffected'],
    ['-r b HEAD~1 HEAD', 0, 'equal'],
    ['-r HEAD~1 ./old', 1, 'changed'],
    ['-r a new', 1, 'changed'],
  ];
  for (const [operands, expected, statuses] of rows)
    it(`compares ${operands}`, async () => {
      const { exitCode, stdout, stderr } = await run(system, `diff --json ${operands}`);
      expect(exitCode, stderr).to.equal(expected);
      const { inventories } = JSON.parse(stdout) as { inventories: { status: string }[] };
      expect(inventories.map(({ status }) => status).join(' ')).to.equal(statuses);
    });

  it('fits any number of changes into one comment', async () => {
    const vars = JSON.stringify(
      numbered(60, (number) => [`variable_${number}`, 'long value '.repeat(4)]),
    );
    const folders = memorySystem({
      ...numbered(50, (number) => [`/old/${number}.yaml`, 'hosts: [{name: a}]\n']),
      ...numbered(50, (number) => [`/new/${number}.yaml`, `hosts: [{name: a, vars: ${vars}}]\n`]),
    });
    const { stdout } = await run(folders, 'diff -r old new --markdown');
    expect(stdout.length).to.be.within(maxMarkdownLength * 0.9, maxMarkdownLength);
    expect(stdout.match(/^! \d+\.yaml: /gm)).to.have.length(50);
    expect(stdout).to.match(
      /```\n\n… and \d+ more lines, too many for a comment\. To see all changes, run `inventory-script diff --recursive old new`\.\n/,
    );
    expect(stdout.split('\n').at(-2))
      .to.match(/^Compared /)
      .and.not.include('.yaml');
  });
});

describe('affected with a folder in place of a revision', () => {
  it('suggests -i, whether or not the folder is in the working directory', async () => {
    const { system } = testRepository({ 'sites/web/inventory.yaml': 'hosts: []\n' });
    expect((await run(system('sites'), 'affected web')).stderr).to.include('use -i web');
    expect((await run(system(), 'affected web')).stderr).to.include('use -i');
  });

  it('suggests -i if the folder is itself the repository', async () => {
    const { root, system } = testRepository({ 'inventory.yaml': 'hosts: []\n' });
    const { stderr } = await run(overlay(system(), { cwd: '/' }), `affected ${root}`);
    expect(stderr).to.include(`use -i ${root}`);
  });
});
