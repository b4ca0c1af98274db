/** `scripts/build/build.mjs` on a tiny project, whose output is easy to predict. */
import { spawnSync } from 'node:child_process';
import {
  cpSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { expect } from 'chai';
import { projectRoot, temporaryFolder } from '../support/ansible.js';

const root = temporaryFolder('project');

function write(path: string, text: string): void {
  mkdirSync(join(root, path, '..'), { recursive: true });
  writeFileSync(join(root, path), text);
}

function run(...args: string[]): { status: number | null; stdout: string; stderr: string } {
  return spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
}

const build = (): ReturnType<typeof run> => run(join(projectRoot, 'scripts/build/build.mjs'), root);

const schema = {
  type: 'object',
  properties: { plugin: { type: 'string', minLength: 2 } },
  definitions: { part_file: { type: 'object', properties: {} }, part: { type: 'string' } },
};
const main = `
  import { inventory, part_file } from '../inventory/schema/inventory-validator.generated.js';
  function describe(): string {
    const ok = inventory({ plugin: 'gena' });
    return JSON.stringify([ok, inventory({ plugin: 'g' }), inventory.errors?.[0]?.instancePath, part_file({}), part_file([])]);
  }
  console.log(describe());
`;

it('`npx tsc` is the native compiler', () => {
  expect(run(join(projectRoot, 'node_modules/.bin/tsc'), '--version').stdout).to.match(
    /^Version 7\./,
  );
});

describe('scripts/build/build.mjs', () => {
  before(() => {
    for (const name of ['package.json', 'tsconfig.json', 'tsconfig.build.json'])
      cpSync(join(projectRoot, name), join(root, name));
    symlinkSync(join(projectRoot, 'node_modules'), join(root, 'node_modules'));
    write('src/inventory/schema/inventory.schema.json', JSON.stringify(schema));
    mkdirSync(join(root, 'src/base/diagnostics/catalogue'), { recursive: true });
    write('src/cli/main.ts', main);
    for (const part of ['ansible/hot', 'program']) write(`src/cli/${part}.ts`, 'export {};\n');
    write(
      'src/index.ts',
      `import { distance } from 'fastest-levenshtein';\n/** Edits. */\nexport function edits(a: string, b: string): number { return distance(a, b); }\n`,
    );
  });

  it('builds the program, the library, its types and the licences without output', () => {
    expect(build()).to.include({ status: 0, stdout: '', stderr: '' });
    expect(run('dist/cli.cjs').stdout).to.equal('[true,false,"/plugin",true,false]\n');
    const script = `import('./dist/index.js').then((library) => console.log(library.edits('home', 'hoem')))`;
    expect(run('-e', script)).to.include({ stdout: '2\n', stderr: '' });
    expect(readFileSync(join(root, 'dist/index.js'), 'utf8')).to.match(
      /from ["']fastest-levenshtein["']/,
    );
    expect(readFileSync(join(root, 'dist/index.d.ts'), 'utf8')).to.equal(
      '/** Edits. */\ndeclare function edits(a: string, b: string): number;\n\nexport { edits };\n',
    );
    expect(readFileSync(join(root, 'dist/THIRD-PARTY-LICENSES.txt'), 'utf8')).to.match(
      /^ajv 8\.\d+\.\d+ \(MIT\)\n\nThe MIT License/,
    );
  });

  it('keeps the names of functions, for stack traces', () => {
    expect(readFileSync(join(root, 'dist/cli.cjs'), 'utf8')).to.include('function describe(');
  });

  it('does not rewrite unchanged files', () => {
    const paths = [
      'dist/cli.cjs',
      'dist/index.js',
      'src/inventory/schema/inventory-validator.generated.js',
      'src/inventory/schema/inventory-validator.generated.d.ts',
    ];
    const times = (): number[] => paths.map((path) => statSync(join(root, path)).mtimeMs);
    const before = times();
    expect(build().status).to.equal(0);
    expect(times()).to.deep.equal(before);
  });

  it('shows errors in a source, and fails', () => {
    write('src/cli/main.ts', 'import { lost } from "./lost.js";\nconsole.log(lost);\n');
    const { status, stdout, stderr } = build();
    expect({ status, stdout }).to.deep.equal({ status: 1, stdout: '' });
    expect(stderr).to.include('Could not resolve "./lost.js"').and.include('src/cli/main.ts:1:21');
    expect(stderr.trimEnd().split('\n').at(-1)).to.equal(
      'build: the sources cannot be bundled (see above)',
    );
  });

  it('loads late modules at the first call, and rejects those that export more than functions', () => {
    const head = '/** Late.\n * Loads late: few need it.\n */\n';
    write(
      'src/late.ts',
      `${head}console.log('loaded');\nexport const double = (n: number) => n * 2;\n`,
    );
    write(
      'src/cli/main.ts',
      'import { double } from "../late.js";\nconsole.log("started");\nconsole.log(double(21));\n',
    );
    expect(build()).to.include({ stderr: '', status: 0 });
    expect(run('dist/cli.cjs').stdout).to.equal('started\nloaded\n42\n');

    write(
      'src/late.ts',
      `${head}export class Late {}\nexport const limit = 3;\nexport function f() {}\n`,
    );
    write(
      'src/cli/main.ts',
      'import { f, limit, Late } from "../late.js";\nf(new Late(), limit);\n',
    );
    expect(build()).to.include({
      status: 1,
      stdout: '',
      stderr:
        'build: late modules can only export functions\nsrc/late.ts exports Late\nsrc/late.ts exports limit\n',
    });
    expect(run('dist/cli.cjs').stdout).to.equal('started\nloaded\n42\n');
  });

  it('gives all parts the same copy of a module, and removes the files of earlier builds', () => {
    const head = '/** Loads late: few need it. */\nimport { Fault } from "./fault.js";\n';
    write('src/fault.ts', 'export class Fault {}\n');
    write('src/late.ts', `${head}export const make = () => new Fault();\n`);
    write('src/later.ts', `${head}export const isFault = (x: unknown) => x instanceof Fault;\n`);
    write(
      'src/cli/main.ts',
      'import { make } from "../late.js";\nimport { isFault } from "../later.js";\nconsole.log(isFault(make()));\n',
    );
    write('dist/old.cjs', '');
    expect(build()).to.include({ stderr: '', status: 0 });
    expect(run('dist/cli.cjs').stdout).to.equal('true\n');
    expect(readdirSync(join(root, 'dist'))).to.not.include('old.cjs');
  });

  it('names a schema that cannot be compiled, and fails', () => {
    write(
      'src/inventory/schema/inventory.schema.json',
      JSON.stringify({ type: 'object', requird: [] }),
    );
    expect(build()).to.include({
      status: 1,
      stdout: '',
      stderr: 'build: strict mode: unknown keyword: "requird"\n',
    });
  });
});
