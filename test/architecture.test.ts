/**
 * Enforces the order of the wings in `src/README.md` and of the folders in their pages, forbids import cycles, and restricts which files may
 * import each external module. Imports are read as text.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';
import { mentions, testFiles } from '../scripts/test-files.mjs';
import { groupedBy } from '../src/base/data/grouped-by.js';
import { allowedImporters, free } from './support/allowed-importers.js';
import {
  code,
  importCycles,
  importsOf,
  namedImportsOf,
  root,
  sourcesIn,
  spreadCalls,
} from './support/source-text.js';

const map = readFileSync(join(root, 'README.md'), 'utf8');
const packages = fileURLToPath(new URL('../packages/', import.meta.url));

const wings = Array.from(
  /^## Wings$[^#]*/m.exec(map)?.[0].matchAll(/^\| \[?`([^`]+)`/gm) ?? [],
  ([, name = '']) => name,
);
const pagesOfWings = wings.flatMap((wing) => {
  const path = join(root, wing, 'README.md');
  return existsSync(path) ? { wing, text: readFileSync(path, 'utf8') } : [];
});

/** The wings, or the folders that their pages list, in order. A module may import only those that come before it. */
const modules: readonly string[] = wings.flatMap((wing) => {
  const text = pagesOfWings.find((page) => page.wing === wing)?.text ?? '';
  const [, table = ''] = /only those in the rows above it\.\n\n((?:\|.*\n)+)/.exec(text) ?? [];
  const folders = Array.from(table.matchAll(/^\| `([^`]+)` \|/gm), ([, name = '']) => wing + name);
  return folders.length > 0 ? folders : wing;
});

interface Import {
  readonly from: string;
  readonly to: string;
}

const files = readdirSync(root, { recursive: true, encoding: 'utf8' }).filter(
  (name) => name.endsWith('.ts') && !name.endsWith('.d.ts'),
);
const imports: readonly Import[] = files.flatMap((from) =>
  importsOf(readFileSync(join(root, from), 'utf8')).map((to) => ({ from, to })),
);

function layerOf(file: string): number {
  return modules.findIndex((name) => file.startsWith(name));
}

describe('among the tests,', () => {
  // In parallel mode, mocha fails for such a file without naming it.
  it('no file is empty', () => {
    expect(testFiles.filter((path) => !mentions(path, /\(/))).to.deep.equal([]);
  });
});

describe('in the sources,', () => {
  it('every file belongs to a folder of the map, and every folder has files', () => {
    const empty = modules.filter((name) => !existsSync(join(root, name)));
    expect(empty).to.deep.equal([]);
    expect(files.filter((file) => layerOf(file) < 0)).to.deep.equal([]);
    expect(files.length).to.be.greaterThan(50);
  });

  it('a file imports only from earlier wings, and from earlier folders of its own wing', () => {
    const wrong = imports
      .filter(({ to }) => to.startsWith('.') && !to.includes('package.json'))
      .map(({ from, to }) => ({
        from,
        to: relative(root, resolve(root, dirname(from), to)).replace(/\.js$/, '.ts'),
      }))
      .filter(({ from, to }) => layerOf(to) > layerOf(from));
    expect(wrong).to.deep.equal([]);
  });

  it('`--list`, `--host` and the plugin reach only the first four wings, however late', () => {
    const reached = new Set(['cli/ansible/hot.ts', 'cli/ansible/stored.ts']);
    const importsByFile = groupedBy(imports, ({ from }) => from);
    for (const file of reached)
      for (const { to } of importsByFile.get(file) ?? [])
        if (to.startsWith('.') && !to.includes('package.json'))
          reached.add(join(dirname(file), to).replace(/\.js$/, '.ts'));
    expect(reached).to.include('ansible/fetch/netbox/netbox-records.ts');
    const reachedWings = new Set([...reached].map((file) => file.replace(/\/.*/, '/')));
    expect([...reachedWings]).to.have.members([...wings.slice(0, 4), 'cli/']);
  });

  it('a file of diff imports only from its own room and from earlier ones', () => {
    const home = 'diff/';
    const [table = ''] = readFileSync(join(root, home, 'README.md'), 'utf8').split(/^## /m);
    const rooms = Array.from(table.matchAll(/^\| `(.+?)` \|/gm), ([, names = '']) =>
      names.split('`, `'),
    );
    // A folder is one room as a whole, so no room gets a single file of a later one.
    expect(rooms.flat().filter((name) => /\/./.test(name))).to.deep.equal([]);
    const roomOf = (file: string): number =>
      rooms.findIndex((names) => names.some((name) => file.startsWith(home + name)));
    expect(files.filter((file) => file.startsWith(home) && roomOf(file) < 0)).to.deep.equal([]);
    const wrong = imports.filter(
      ({ from, to }) =>
        from.startsWith(home) &&
        to.startsWith('.') &&
        roomOf(join(dirname(from), to).replace(/\.js$/, '.ts')) > roomOf(from),
    );
    expect(wrong).to.deep.equal([]);
  });

  const listTargets = (room: string): readonly string[] =>
    imports
      .filter(({ from, to }) => from.startsWith(room) && to.startsWith('.'))
      .map(({ from, to }) => join(dirname(from), to))
      .filter((target) => !target.startsWith(room));

  it('the printers of diff know the review, and not the comparison', () => {
    const ofDiff = listTargets('diff/output/').filter((to) => to.startsWith('diff/'));
    expect([...new Set(ofDiff)]).to.have.members(
      ['review.js', 'both.js', 'change-line.js', 'host-sets.js', 'host-words.js'].map(
        (name) => `diff/model/${name}`,
      ),
    );
  });

  it('the code of diff that compares imports nothing that prints or hides a value', () => {
    const targets = imports
      .filter(({ from, to }) => from.startsWith('diff/') && to.startsWith('.'))
      .filter(({ from }) => !/^diff\/(?:publish|output)\//.test(from))
      .map(({ from, to }) => ({ from, to: join(dirname(from), to) }));
    const importersOf = (pattern: RegExp): readonly string[] => [
      ...new Set(targets.filter(({ to }) => pattern.test(to)).map(({ from }) => from)),
    ];
    expect(importersOf(/^diff\/(?:publish|output)\//)).to.deep.equal(['diff/make-review.ts']);
    expect(importersOf(/^query\/(?:render|tasks)\//)).to.deep.equal([]);
  });

  it('the ledger of diff shares no reading of tasks with the comparison', () => {
    const allowed =
      /^(?:base|formats|ansible\/files)\/|^analysis\/(?:playbooks\/(?:model|nodes|project-files|scopes)|search\/(?:project-gaps|uses)|templates\/fact-keys)\.js$|^diff\/(?:model\/(?:boolean-options|both|comparison|evidence|model|reasons|settings-text)|plays\/changed-files)\.js$/;
    const targets = listTargets('diff/ledger/');
    expect(targets).to.include('diff/model/evidence.js');
    expect(targets.filter((to) => !allowed.test(to))).to.deep.equal([]);
    const borrowing = files.filter(
      (file) =>
        file.startsWith('diff/ledger/') &&
        /\b(?:findModule|callOf)\b/.test(readFileSync(join(root, file), 'utf8')),
    );
    expect(borrowing).to.deep.equal([]);
  });

  it('only the files of the analysis walk and scan a project', () => {
    const walkers = imports
      .filter(({ to }) => /\/(?:walk-folders|scan-files)\.js$/.test(to))
      .map(({ from }) => from);
    expect(walkers).to.have.members(['ansible/files/files.ts', 'ansible/files/folders.ts']);
  });

  it('only the analysis imports the interpreter of plays', () => {
    const importers = imports
      .filter(({ from, to }) =>
        resolve(root, dirname(from), to).startsWith(join(root, 'analysis/plays/')),
      )
      .map(({ from }) => dirname(from))
      .filter((folder) => !folder.startsWith('analysis/plays'));
    expect(new Set(importers)).to.deep.equal(
      new Set([
        'analysis/traces',
        'analysis/host-files',
        'analysis/catalog',
        'analysis/catalog/faults',
        'analysis/names',
      ]),
    );
  });

  it('the commands, the editor and their printers get no step or run of the interpreter', () => {
    const forbidden = listAliases(['Step', 'TaskStep', 'PlayRun', 'PlannedPlay']);
    const wrong = files
      .filter((file) => /^(?:cli|lsp|query)\//.test(file))
      .flatMap((file) =>
        namedImportsOf(file)
          .filter(({ name, to }) => forbidden.has(`${to} ${name}`) || isInternalOfPlays(to, name))
          .map(({ name }) => `${file}: ${name}`),
      );
    expect(wrong).to.deep.equal([]);
    // These forms would hide a name from this test.
    expect(
      files.filter(
        (file) =>
          !/^(?:formats|inventory)\//.test(file) &&
          /^(?:import|export) (?:type )?\*.*'\./m.test(code(file)),
      ),
    ).to.deep.equal([]);
    expect([...forbidden]).to.include('analysis/traces/steps.ts PlayRun');
  });

  it('the types of an answer import nothing from the interpreter or its questions', () => {
    const sources = namedImportsOf('analysis/answer-model/model.ts').map(({ to }) => to);
    expect(sources).to.include('ansible/layers/fold.ts');
    expect(sources.filter((to) => /^analysis\/(?:plays|traces)\//.test(to))).to.deep.equal([]);
  });

  it('there are no import cycles, not even between types', () => {
    for (const folder of [
      root,
      join(root, '../scripts/trials'),
      join(packages, 'jinja/src'),
      join(packages, 'report-page/src'),
    ]) {
      expect(importCycles(folder)).to.deep.equal([]);
    }
  });

  it('the Jinja engine imports nothing from the program, and external modules only for digests and addresses', () => {
    const folder = join(packages, 'jinja/src');
    const taken = sourcesIn(folder).flatMap((file) =>
      importsOf(readFileSync(file, 'utf8')).filter(
        (to) => !to.startsWith('.') || !resolve(dirname(file), to).startsWith(folder),
      ),
    );
    expect(new Set(taken)).to.deep.equal(new Set(['node:crypto', 'node:net']));
  });

  it('each external module is imported only by its designated files', () => {
    const wrong = imports.filter(({ from, to }) => {
      if (to.startsWith('.') || free.has(to)) return false;
      return !(allowedImporters[to] ?? []).some(
        (door) => from === door || from.startsWith(`${door}/`),
      );
    });
    expect(wrong).to.deep.equal([]);
  });

  it('the report page shares only the shape of its data, and uses neither the disk nor the network', () => {
    const page = fileURLToPath(new URL('../packages/report-page/src/', import.meta.url));
    const packages: Readonly<Record<string, readonly string[]>> = {
      '@tanstack/virtual-core': ['virtual.ts', 'list.tsx'],
      '@leeoniya/ufuzzy': ['match.ts'],
    };
    const sources = readdirSync(page)
      .filter((name) => /\.tsx?$/.test(name))
      .map((name) => [name, readFileSync(join(page, name), 'utf8')] as const);
    const taken = sources.flatMap(([name, text]) =>
      [...text.matchAll(/from '([^']+)'/g)].map(([, to = '']) => [name, to] as const),
    );
    expect(
      taken.filter(
        ([name, to]) =>
          !to.startsWith('./') && !to.startsWith('preact') && packages[to]?.includes(name) !== true,
      ),
    ).to.deep.equal([]);
    expect(
      sources
        .filter(([, text]) =>
          /\b(?:fetch|XMLHttpRequest|WebSocket|sendBeacon|innerHTML|dangerouslySetInnerHTML|eval|localStorage)\b|\bimport\(/.test(
            text,
          ),
        )
        .map(([name]) => name),
    ).to.deep.equal([]);
  });

  it('only the entry point and the system access `process`', () => {
    const touches =
      /\bprocess\.(?:argv|env|exit|exitCode|cwd|std\w+|platform|arch|version|versions|pid|hrtime|getuid|kill|on)\b/;
    const allowed = /^(?:base\/platform\/|lsp\/protocol\/channel\.ts|cli\/|ansible\/cache\/)/;
    expect(files.filter((file) => !allowed.test(file) && touches.test(code(file)))).to.deep.equal(
      [],
    );
  });

  it('one module decodes input, and one starts Git', () => {
    const usersOf = (pattern: RegExp): string[] => files.filter((file) => pattern.test(code(file)));
    expect(usersOf(/new TextDecoder/)).to.have.members([
      'base/source/decode.ts',
      'base/source/code-pages.ts',
      'cli/terminal/output.ts',
    ]);
    expect(usersOf(/\.run\(\s*'git'/)).to.deep.equal(['base/git/run-git.ts']);
  });

  it('no module prints directly', () => {
    expect(files.filter((file) => /\bconsole\./.test(code(file)))).to.deep.equal([]);
  });

  it('no export can be reassigned, because the build copies the exports of shared files', () => {
    expect(files.filter((file) => /^export (?:let|var) /m.test(code(file)))).to.deep.equal([]);
  });

  it('no array is spread into a built-in function, where a large one would overflow the stack', () => {
    const calls = [root, ...readdirSync(packages).map((name) => join(packages, name, 'src'))]
      .filter((folder) => existsSync(folder))
      .flatMap(sourcesIn)
      .flatMap((file) =>
        spreadCalls(code(relative(root, file))).map((name) => `${relative(root, file)}: ${name}`),
      );
    // This call runs for every host, so it must be fast. It checks the length of its array first.
    expect(calls).to.deep.equal(['inventory/resolve/tag-sets.ts: fromCharCode']);
  });

  it('the map names folders and files that exist', () => {
    const pages = pagesOfWings.filter(({ wing }) => wing !== 'diff/').map(({ text }) => text);
    const named = [...[map, ...pages].join('').matchAll(/`([a-z][\w./-]*(?:\/|\.ts|\.json))`/g)]
      .map((match) => match[1] ?? '')
      .filter((name) => !/^(?:src|test|packages|scripts)\//.test(name));
    const existing = [...files, 'inventory/schema/inventory.schema.json'];
    expect(
      named.filter((name) => !existing.some((file) => `/${file}`.includes(`/${name}`))),
    ).to.deep.equal([]);
  });
});

/** `FILE NAME` for each export that is one of these types of the interpreter: itself, a re-export, or a type made of it. */
function listAliases(names: readonly string[]): ReadonlySet<string> {
  const aliases = new Set(
    ['trace', 'run-playbooks'].flatMap((file) =>
      names.map((name) => `analysis/plays/${file}.ts ${name}`),
    ),
  );
  const importers = files.flatMap((file) => namedImportsOf(file).map((one) => ({ ...one, file })));
  for (const alias of aliases)
    for (const { file, local } of importers.filter(({ to, name }) => `${to} ${name}` === alias)) {
      const exported = new RegExp(
        String.raw`^export (?:(?:type )?\{[^}]*\b${local}\b(?: as (\w+))?|(?:type|interface) (\w+) (?:=|extends) ${local}\b)`,
        'gm',
      );
      for (const [, renamed, derived] of code(file).matchAll(exported))
        aliases.add(`${file} ${renamed ?? derived ?? local}`);
    }
  return aliases;
}

/** Apart from the answers, they may only open a project, or pass its plays on unopened. */
function isInternalOfPlays(path: string, name: string): boolean {
  const openers =
    /^(?:PlaybookOptions|Plays|viewAsNamed|open(?:Plays|NamedPlays|ProjectOf|ExplainedProject))$/;
  return path.startsWith('analysis/traces/') && !openers.test(name);
}
