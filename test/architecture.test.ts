/**
 * Enforces the layers of `src/README.md`, forbids import cycles, and restricts which files may
 * import each external module. Imports are read as text.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect } from 'chai';

const root = fileURLToPath(new URL('../src/', import.meta.url));
const map = readFileSync(join(root, 'README.md'), 'utf8');
const packages = fileURLToPath(new URL('../packages/', import.meta.url));

/** Lowest layer first. Modules in the same layer may not import each other. */
const layers: readonly (readonly string[])[] = readLayers();

function readLayers(): string[][] {
  const [, section = ''] = map.split('\n## Layers\n');
  const rows = [...section.matchAll(/^\| (`[^|]*) \|/gm)];
  return rows.map(([, names = '']) =>
    [...names.matchAll(/`([^`]+)`/g)].map(([, name = '']) => name),
  );
}

/** The folders and files that may import each external module. */
const allowedImporters: Readonly<Record<string, readonly string[]>> = {
  yaml: ['syntax'],
  'js-yaml': ['syntax'],
  '@inventory-script/report-page/shape': ['report'],
  '@inventory-script/jinja': ['expr'],
  '@inventory-script/jinja/open-templates': ['upstream/template-danger.ts'],
  '@inventory-script/jinja/values': ['expr'],
  ajv: ['schema', 'types/schema-check.ts'],
  yargs: ['cli/arguments/yargs-parse.ts'],
  'ansible-vault': ['vault/cipher.ts'],
  '@aws-sdk/client-s3': ['state/s3/sdk-exports.ts'],
  '@aws-sdk/credential-provider-ini': ['state/s3/sdk-exports.ts'],
  '@aws-sdk/credential-provider-node': ['state/s3/sdk-exports.ts'],
  '@smithy/core/config': ['state/s3/sdk-exports.ts'],
  '@smithy/core/protocols': ['state/s3/sdk-exports.ts'],
  'node:tls': ['platform/proxy-request.ts'],
  'node:stream': ['state/s3/transport.ts'],
  'vscode-languageserver/node': ['lsp'],
  'vscode-languageserver-textdocument': ['lsp/server.ts', 'lsp/protocol/text-documents.ts'],
  '@hpcc-js/wasm-graphviz': ['cli/graph/graphviz.ts'],
  chokidar: ['cli/watch/watch-files.ts'],
  papaparse: ['host-sources/read-csv.ts'],
  'https-proxy-agent': ['platform/proxy-request.ts'],
  picomatch: ['load/paths.ts'],
  'fastest-levenshtein': ['text/suggest.ts'],
  'node:fs': [
    'platform/system.ts',
    'platform/machine.ts',
    'platform/machine-files.ts',
    'platform/machine-secrets.ts',
    'platform/raw-path.ts',
    'cli/terminal/output.ts',
    'cli/terminal/progress.ts',
    'cache',
  ],
  'node:crypto': [
    'state/s3/objects.ts',
    'host-sources/source-digest.ts',
    'cache',
    'platform/system.ts',
    'platform/machine.ts',
  ],
  'node:tty': ['cli/terminal/output.ts', 'platform/machine-secrets.ts'],
  'node:readline': ['platform/machine-secrets.ts'],
  'node:worker_threads': ['cli/terminal/progress.ts'],
  'node:http': ['platform/http-request.ts'],
  'node:https': ['platform/http-request.ts', 'platform/proxy-request.ts'],
  'node:zlib': ['cache', 'platform/http-request.ts'],
  'node:net': ['platform/network-route.ts', 'text/address.ts'],
  'node:module': ['platform/lazy-package.ts', 'cli/parts.ts'],
  'node:util': ['cli/arguments/quick-parse.ts', 'diagnostics', 'cli/terminal/painter.ts'],
  'node:os': ['cache', 'platform/machine.ts'],
  'node:child_process': ['platform/system.ts', 'platform/machine-secrets.ts'],
};

/** May be imported anywhere: pure functions. */
const free = new Set(['node:path', 'node:url', '@inventory-script/jinja/template-markers']);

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
  return layers.findIndex((names) => names.includes(moduleOf(file)));
}

/** The name of a file's module in the table of layers: its top folder, or a subfolder with a row of its own. */
function moduleOf(file: string): string {
  const [top = '', subfolder = ''] = file.replace(/\.ts$/, '').split('/');
  return layers.flat().includes(`${top}/${subfolder}`) ? `${top}/${subfolder}` : top;
}

describe('in the sources,', () => {
  it('every file belongs to a layer, and every layer has files', () => {
    const empty = layers
      .flat()
      .filter((name) => !existsSync(join(root, name)) && !files.includes(`${name}.ts`));
    expect(empty).to.deep.equal([]);
    expect(files.filter((file) => layerOf(file) < 0)).to.deep.equal([]);
    expect(files.length).to.be.greaterThan(50);
  });

  it('a file imports from its own folder and from the layers below it', () => {
    const wrong = imports
      .filter(({ to }) => to.startsWith('.') && !to.includes('package.json'))
      .map(({ from, to }) => ({
        from,
        to: relative(root, resolve(root, dirname(from), to)).replace(/\.js$/, '.ts'),
      }))
      .filter(({ from, to }) => moduleOf(from) !== moduleOf(to) && layerOf(to) >= layerOf(from));
    expect(wrong).to.deep.equal([]);
  });

  it('there are no import cycles, not even between types', () => {
    for (const folder of [root, join(packages, 'jinja/src'), join(packages, 'report-page/src')]) {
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
    const allowed = /^(?:platform\/|lsp\/protocol\/channel\.ts|cli\/|cache\/)/;
    expect(files.filter((file) => !allowed.test(file) && touches.test(code(file)))).to.deep.equal(
      [],
    );
  });

  it('one module decodes input, and one starts Git', () => {
    const usersOf = (pattern: RegExp): string[] => files.filter((file) => pattern.test(code(file)));
    expect(usersOf(/new TextDecoder/)).to.have.members([
      'source/decode.ts',
      'cli/terminal/output.ts',
    ]);
    expect(usersOf(/\.run\(\s*'git'/)).to.deep.equal(['git/run-git.ts']);
  });

  it('no module prints directly', () => {
    expect(files.filter((file) => /\bconsole\./.test(code(file)))).to.deep.equal([]);
  });

  it('no array is spread into a built-in function, where a large one would overflow the stack', () => {
    const calls = [root, ...readdirSync(packages).map((name) => join(packages, name, 'src'))]
      .filter((folder) => existsSync(folder))
      .flatMap(sourcesIn)
      .flatMap((file) =>
        spreadCalls(code(relative(root, file))).map((name) => `${relative(root, file)}: ${name}`),
      );
    // This call runs for every host, so it must be fast. It checks the length of its array first.
    expect(calls).to.deep.equal(['resolve/tag-sets.ts: fromCharCode']);
  });

  it('the map names folders and files that exist', () => {
    const named = [...map.matchAll(/`([a-z][\w./-]*(?:\/|\.ts|\.json))`/g)]
      .map((match) => match[1] ?? '')
      .filter((name) => !/^(?:test|packages|scripts)\//.test(name));
    const existing = [...files, 'schema/inventory.schema.json'];
    expect(
      named.filter((name) => !existing.some((file) => `/${file}`.includes(`/${name}`))),
    ).to.deep.equal([]);
  });
});

function code(file: string): string {
  return readFileSync(join(root, file), 'utf8').replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, '');
}

/** Returns the names of the variadic built-in functions that a source calls with a spread argument. */
function spreadCalls(source: string): readonly string[] {
  const tokens =
    /'(?:[^'\\\n]|\\.)*'|\b(push|unshift|splice|Math\.max|Math\.min|fromCharCode|fromCodePoint)\(|\.{3}|[()[\]{}]/g;
  const calls: string[] = [];
  // One entry for each open bracket: the name of the built-in function, if the bracket starts its arguments.
  const brackets: (string | undefined)[] = [];
  for (const [token, name] of source.matchAll(tokens)) {
    const callee = brackets.at(-1);
    if (name !== undefined || '([{'.includes(token)) brackets.push(name);
    else if (')]}'.includes(token)) brackets.pop();
    else if (token === '...' && callee !== undefined) calls.push(callee);
  }
  return calls;
}

function sourcesIn(folder: string): readonly string[] {
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.tsx?$/.test(name) && !name.endsWith('.d.ts'))
    .map((name) => join(folder, name));
}

/** Lists the static imports, late imports and Node built-ins of a source file. */
function importsOf(text: string): readonly string[] {
  const uses = text
    .replace(/\/\*[\s\S]*?\*\/|\/\/.*/g, '')
    .matchAll(
      /^(?:import|export|\}) .*from '([^']+)'|(?:import|require\w*)\(\s*'([^']+)'|(?:lazyPackage|getBuiltinModule)\(\s*'([^']+)'/gm,
    );
  return Array.from(uses, ([, imported, required, late]) => imported ?? required ?? late ?? '');
}

/** Finds the import cycles in a folder, and returns the path of each. */
function importCycles(folder: string): readonly string[] {
  const sources = new Set(sourcesIn(folder));
  const cycles: string[] = [];
  const done = new Set<string>();
  const way: string[] = [];
  const visit = (file: string): void => {
    if (done.has(file)) return;
    const start = way.indexOf(file);
    if (start >= 0) {
      const round = [...way.slice(start), file].map((name) => relative(folder, name));
      cycles.push(round.join(' → '));
      return;
    }
    way.push(file);
    for (const to of importsOf(readFileSync(file, 'utf8'))) {
      const target = resolve(dirname(file), to).replace(/\.js$/, '');
      for (const name of [`${target}.ts`, `${target}.tsx`]) if (sources.has(name)) visit(name);
    }
    way.pop();
    done.add(file);
  };
  for (const file of sources) visit(file);
  return cycles;
}
