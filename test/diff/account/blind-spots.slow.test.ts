/**
 * The ledger must catch what the comparison misses. So these tests bundle the program with lines that can blind the
 * comparison to one kind of edit, and expect no all-clear.
 */
import { mkdirSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { expect } from 'chai';
import { build } from 'esbuild';
import type { DiffEdit } from '../../support/diff/diff-edits.js';

const root = fileURLToPath(new URL('../../../', import.meta.url));

interface BlindSpot {
  /** A file in `src/diff`, a text in it, and the statement that blinds it when it runs before that text. */
  readonly patches: readonly (readonly [file: string, before: string, statement: string])[];
  /** `«old→new»` gives both sides. */
  readonly files: Readonly<Record<string, string>>;
  readonly line: RegExp;
}

const blindSpots: Readonly<Record<string, BlindSpot>> = {
  'a keyword': {
    patches: [
      [
        'files/call-parts.ts',
        'return !/^(?:notify|listen|collections)$/',
        "if (key === 'environment') return false;",
      ],
    ],
    files: { 'roles/app/tasks/main.yml': '- {command: migrate, environment: {DEBUG: «a→b»}}' },
    line: /\? environment\.DEBUG .* roles\/app\/tasks\/main\.yml:1$/m,
  },
  'an argument': {
    patches: [
      [
        'files/call-parts.ts',
        'const segments = segmentsOf(value);',
        "if (key === 'shell') continue;",
      ],
    ],
    files: { 'roles/app/tasks/main.yml': '- user: {name: app, shell: /bin/«false→bash»}' },
    line: /\? shell .* roles\/app\/tasks\/main\.yml:1$/m,
  },
  'the type of a variable': {
    patches: [
      ['files/call-parts.ts', "const value = only?.kind === 'value'", "return 'text';"],
      ['plays/changed-names.ts', 'const listEntries = (maps', 'return [];'],
    ],
    files: {
      'roles/app/tasks/main.yml': '- uri: {url: /api, body: {size: "{{ size }}"}}',
      'roles/app/defaults/main.yml': 'size: «1→"1"»',
    },
    line: /\? size .* roles\/app\/defaults\/main\.yml:1/,
  },
  'a kind of file': {
    patches: [
      [
        'tasks/pair/call-comparer.ts',
        'const parts = Object.values(partsOfCall(call))',
        "if (moduleOf(call) === 'script') return 'script';",
      ],
    ],
    files: {
      'roles/app/tasks/main.yml': '- script: clean.sh',
      'roles/app/files/clean.sh': 'rm -r /«tmp→var»/app',
    },
    line: /roles\/app\/files\/clean\.sh /,
  },
  'the order of plays': {
    patches: [['tasks/pair/pair-calls.ts', 'const certain = findMoved(', "return () => 'no';"]],
    files: {
      'site.yml': [
        '- {hosts: all, name: «Stop→Start», tasks: [command: «stop→start»]}',
        '- {hosts: all, name: «Start→Stop», tasks: [command: «start→stop»]}',
      ].join('\n'),
    },
    line: /\? play .* site\.yml:\d$/m,
  },
};

/** The statements run only while the environment variable `BLIND_TO` is the title of their blind spot. */
function addBlindSpots(path: string, text: string): string {
  let patched = text.replaceAll('import.meta.url', JSON.stringify(pathToFileURL(path).href));
  for (const [title, { patches }] of Object.entries(blindSpots))
    for (const [file, before, statement] of patches) {
      if (relative(join(root, 'src/diff'), path) !== file) continue;
      expect(patched.split(before), `${file} has \`${before}\` once`).to.have.length(2);
      const guarded = `if (process.env.BLIND_TO === ${JSON.stringify(title)}) { ${statement} }\n`;
      patched = patched.replace(before, () => guarded + before);
    }
  return patched;
}

describe('diff --tasks, when the comparison is blind to', () => {
  let folder = '';
  let diff: DiffEdit;

  before(async function () {
    // In this folder, the bundle finds the packages that it leaves out.
    mkdirSync(join(root, 'node_modules/.cache'), { recursive: true });
    folder = mkdtempSync(join(root, 'node_modules/.cache/blind-'));
    const outfile = join(folder, 'diff.mjs');
    await build({
      entryPoints: [join(root, 'test/support/diff/diff-edits.ts')],
      outfile,
      bundle: true,
      format: 'esm',
      platform: 'node',
      packages: 'external',
      plugins: [
        {
          name: 'blind spots',
          setup: (bundle) => {
            bundle.onLoad({ filter: /\.ts$/ }, ({ path }) => ({
              contents: addBlindSpots(path, readFileSync(path, 'utf8')),
              loader: 'ts',
            }));
          },
        },
      ],
    });
    diff = ((await import(pathToFileURL(outfile).href)) as { diffFolders: DiffEdit }).diffFolders;
  });

  after(() => {
    rmSync(folder, { recursive: true, force: true });
    delete process.env.BLIND_TO;
  });

  for (const [title, { files, line }] of Object.entries(blindSpots))
    it(`${title}, withholds the all-clear`, async () => {
      const project = {
        'inventory.yaml': 'hosts: [{name: web1}]',
        'site.yml': '- {hosts: all, roles: [app]}',
        ...files,
      };
      const [old = {}, current = {}] = ['$1', '$2'].map((side) =>
        Object.fromEntries(
          Object.entries(project).map(([path, text]) => [
            path,
            `${text.replaceAll(/«([^→]*)→([^»]*)»/g, side)}\n`,
          ]),
        ),
      );
      const review = (blindTo: string) => {
        process.env.BLIND_TO = blindTo;
        return diff(old, current, ['--tasks']);
      };

      const sighted = await review('nothing');
      expect(sighted.stdout)
        .to.include('Changes 1 of 1 host (web1)')
        .and.not.include('no effect was found');

      const blind = await review(title);
      expect(blind.stdout)
        .to.match(/^Cannot tell what changes\./)
        .and.include('edited, but no effect was found')
        .and.match(line);
      expect(blind.exitCode).to.equal(1);
    });
});
